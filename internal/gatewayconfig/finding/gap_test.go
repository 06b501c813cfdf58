// SPDX-License-Identifier: Apache-2.0

package finding_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
)

// The causes are spelled out, because the versions 0.7.0 and 0.8.0 have stored them.
func TestTheStoredGapsOfEarlierEditionsHideOnlyWhatTheyCould(t *testing.T) {
	syntax := finding.Finding{
		Rule: finding.FileSyntax, Subject: finding.Subject{Domain: "shop", Name: "local:///a.js"},
		NamedFile: "local:///a.js",
	}
	port := finding.Finding{Rule: finding.UnservedPort}
	const ofFile = `"domain":"shop","rule":"file-syntax",`
	for _, c := range []struct {
		edition                int
		fields                 string
		hidesSyntax, hidesPort bool
	}{
		{5, `"cause":"initCmds"`, false, true},
		{5, `"cause":"other sources"`, false, true},
		{5, `"cause":"limit"`, true, true},
		{5, ofFile + `"cause":"uncertain local:///a.js"`, true, false},
		{5, ofFile + `"cause":"uncertain local:///b.js"`, false, false},
		{5, ofFile + `"cause":"local:///a.js"`, true, false},
		{5, ofFile + `"cause":"local:///b.js"`, false, false},
		{5, `"domain":"shop","cause":"1 in ConfigMap a, key b"`, false, true},
		{6, ofFile + `"cause":"uncertain 438c48a4"`, true, false},
		{6, ofFile + `"cause":"uncertain 0123abcd"`, false, false},
		{6, ofFile + `"cause":"local:///a.js"`, true, false},
		{6, ofFile + `"cause":"limit"`, true, false},
		{6, `"domain":"shop","cause":"hidden commands","count":2`, false, true},
		{7, `"kind":"Unknown"`, false, false},
	} {
		var stored finding.Gap
		require.NoError(t, json.Unmarshal([]byte("{"+c.fields+"}"), &stored))
		gap := stored.Migrate(c.edition)
		assert.Equal(t, c.hidesSyntax, gap.Hides(finding.ScopeOf(syntax)), c.fields)
		assert.Equal(t, c.hidesPort, gap.Hides(finding.ScopeOf(port)), c.fields)
		assert.Equal(t, gap, gap.Migrate(c.edition), "a second migration of %s", c.fields)
	}
}

func TestAStoredGapThatRemainsIsNotClosed(t *testing.T) {
	for cause, found := range map[string]finding.Gap{
		"uncertain 438c48a4": finding.Doubt("shop", "local:///a.js"),
		"local:///a.js":      finding.UnreadFile("shop", "local:///a.js"),
	} {
		found.Rule = finding.FileSyntax
		stored := finding.Gap{Domain: "shop", Rule: finding.FileSyntax, LegacyCause: cause}.Migrate(6)
		assert.Empty(t, finding.Closed([]finding.Gap{stored}, []finding.Gap{found}), cause)
	}
}

func TestHiddenCommandsCloseAGapOnlyIfThereAreFewer(t *testing.T) {
	stored := []finding.Gap{
		finding.Gap{Domain: "shop", LegacyCause: "1 in ConfigMap a, key b"}.Migrate(5),
		finding.Gap{Domain: "shop", LegacyCause: "2 in ConfigMap a, key b"}.Migrate(5),
	}
	for count, isClosed := range map[int]bool{1: true, 2: false, 3: false} {
		later := []finding.Gap{{Kind: finding.GapHiddenCommands, Domain: "shop", Count: count}}
		assert.Equal(t, isClosed, len(finding.Closed(stored, later)) > 0, count)
	}
}
