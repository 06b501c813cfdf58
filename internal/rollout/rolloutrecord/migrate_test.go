// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
)

func TestEachRevisionOfADecodedRecordHasGapsWithAKind(t *testing.T) {
	stored := func(edition int, cause string) *Revision {
		return &Revision{Checks: edition, Gaps: []finding.Gap{{Rule: finding.MissingFile, LegacyCause: cause}}}
	}
	want := finding.Doubt("", "local:///a.js")
	want.Rule = finding.MissingFile
	data, err := Record{
		Desired: Revision{Checks: finding.Edition, Gaps: []finding.Gap{want}},
		Stable:  stored(6, "uncertain "+want.Hash), Previous: stored(5, "uncertain local:///a.js"),
	}.Encode()
	require.NoError(t, err)
	record, err := DecodeRecord(data)
	require.NoError(t, err)
	require.Len(t, record.Revisions(), 3)
	for _, revision := range record.Revisions() {
		assert.Equal(t, []finding.Gap{want}, revision.Gaps, revision.Checks)
	}
}
