// SPDX-License-Identifier: Apache-2.0

package finding_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
)

// The causes are spelled out, because version 0.7.0 has stored them.
func TestTheStoredGapsOfTheFifthEditionHideOnlyWhatTheyCould(t *testing.T) {
	syntax := finding.Finding{
		Rule: finding.FileSyntax, Subject: finding.Subject{Domain: "shop", Name: "local:///a.js"},
		NamedFile: "local:///a.js",
	}
	port := finding.Finding{Rule: finding.UnservedPort}
	ofFile := func(cause string) finding.Gap {
		return finding.Gap{Domain: "shop", Rule: finding.FileSyntax, Cause: cause}
	}
	for gap, want := range map[finding.Gap][2]bool{
		{Cause: "initCmds"}: {false, true}, {Cause: "other sources"}: {false, true}, {Cause: "limit"}: {true, true},
		ofFile("uncertain local:///a.js"): {true, false}, ofFile("uncertain local:///b.js"): {false, false},
		ofFile("local:///a.js"): {true, false}, ofFile("local:///b.js"): {false, false},
		{Domain: "shop", Cause: "1 in ConfigMap a, key b"}: {true, true},
	} {
		assert.Equal(t, want, [2]bool{gap.Hides(finding.SpotOf(syntax)), gap.Hides(finding.SpotOf(port))}, gap)
	}
}

func TestHiddenCommandsCloseAGapOnlyIfThereAreFewer(t *testing.T) {
	stored := []finding.Gap{
		{Domain: "shop", Cause: "1 in ConfigMap a, key b"}, {Domain: "shop", Cause: "2 in ConfigMap a, key b"},
	}
	for count, isClosed := range map[int]bool{1: true, 2: false, 3: false} {
		later := []finding.Gap{{Domain: "shop", Cause: finding.HiddenCommands, Count: count}}
		assert.Equal(t, isClosed, len(finding.Closed(stored, later)) > 0, count)
	}
}
