// SPDX-License-Identifier: Apache-2.0

package assembly

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/foreign"
)

// The markers are spelled out, because users have stored them.
const (
	markedCommand = "action a\n# VALUE REMOVED: parameter\n  parameter apiKey \"\"\nexit\n"
	markedObject  = `<A name="a"><Password></Password><?value-removed Password?></A>`
)

func refusalOfChange(t *testing.T, from, to checkedService, stableChecks int) string {
	t.Helper()
	stable, desired := from.revision(t, "old", "key"), to.revision(t, "new", "key")
	if stableChecks < finding.TraitsOf(finding.RemovedValue).Since {
		stable.Checks, stable.Mistakes = stableChecks, nil
	}
	record := rolloutrecord.Record{Stable: &stable, Desired: stable}
	return rolloutrecord.FirstRefusal(record, foreign.New, desired.Mistakes) +
		rolloutrecord.MarkerRefusal(record, desired)
}

func TestOnlyAChangeThatAddsAMarkerIsRefused(t *testing.T) {
	renamed := strings.NewReplacer("action a", "action b", `name="a"`, `name="b"`).Replace
	for _, c := range []struct {
		marked string
		with   func(text string) checkedService
	}{
		{markedCommand, func(text string) checkedService { return checkedService{commands: "top\n" + text} }},
		{markedCommand, func(text string) checkedService {
			return checkedService{spec: "initCmds: [./edit]", commands: "exec store:///a.cfg\n" + text}
		}},
		{markedCommand, func(text string) checkedService {
			return checkedService{commands: "top", local: map[string]string{"a.cfg": text}}
		}},
		{markedObject, func(text string) checkedService {
			return checkedService{commands: "top", local: map[string]string{"a.xml": text}}
		}},
	} {
		isRefused := func(from, to string) bool {
			return refusalOfChange(t, c.with(from), c.with(to), finding.Edition) != ""
		}
		assert.True(t, isRefused("", c.marked), c.marked)
		assert.True(t, isRefused(c.marked, c.marked+"\n"+c.marked), "a second marker")
		assert.True(t, isRefused(c.marked, renamed(c.marked)), "a marker in another object")
		assert.False(t, isRefused(c.marked, c.marked), "a renewal")
		assert.False(t, isRefused(c.marked, "\n\nstatistics\n"+strings.ReplaceAll(c.marked, "\n", "\r\n")), "an edit")
		assert.False(t, isRefused(c.marked+"\n"+renamed(c.marked), renamed(c.marked)), "one of two is resolved")
		assert.Empty(t, refusalOfChange(t, c.with(c.marked), c.with(c.marked), 4), "an upgrade of the operator")
	}
}

func TestAGapOfTheStableRevisionHidesNoAddedMarker(t *testing.T) {
	from := checkedService{spec: "image: own", commands: "exec store:///a.cfg"}
	assert.NotEmpty(t, refusalOfChange(t, from, checkedService{commands: markedCommand}, finding.Edition))
}

func TestCleanedCommentsAndRemovedAAAEntriesAreNoMistakes(t *testing.T) {
	service := checkedService{
		commands: "# VALUE REMOVED: a comment\nstatistics # token: \n# VALUE REMOVED: a private key\n# \n",
		local: map[string]string{
			"a.xml": "<a><?value-removed an Authenticate entry with a password?></a>",
			"b.xml": "<a/><?value-removed a private key in a comment or an attribute?>",
		},
	}
	assert.Empty(t, service.revision(t, "a", "key").Mistakes)
}

func TestACandidateShowsWhichMarkersAreNewToAStableRevisionOfAnEarlierEdition(t *testing.T) {
	stable := checkedService{commands: markedCommand}.revision(t, "old", "key")
	stable.Checks, stable.Mistakes = 4, nil
	record := rolloutrecord.Record{Stable: &stable}
	isRefused := func(candidate, commands string, gaps ...finding.Gap) bool {
		record.Desired = checkedService{commands: candidate}.revision(t, "candidate", "key")
		record.Desired.Gaps = gaps
		next := checkedService{commands: commands}.revision(t, "new", "key")
		return rolloutrecord.MarkerRefusal(record, next) != ""
	}
	another := strings.ReplaceAll(markedCommand, "action a", "action b")
	assert.True(t, isRefused("top\n"+markedCommand, markedCommand+another))
	assert.False(t, isRefused("top\n"+markedCommand, "statistics\n"+markedCommand), "the candidate has the marker")
	assert.False(t, isRefused("top", markedCommand), "a return to the stable revision")
	assert.False(t, isRefused("top", another, finding.Gap{Kind: finding.GapLimit}), "a limit may hide the marker")
}

func TestAMarkerThatAnEarlierReleaseDeployedStopsNoRenewalBeforeTheFirstStableRevision(t *testing.T) {
	marked := checkedService{commands: markedCommand}.revision(t, "a", "key").Mistakes
	isRefused := func(desired rolloutrecord.Revision) bool {
		return rolloutrecord.FirstRefusal(rolloutrecord.Record{Desired: desired}, foreign.New, marked) != ""
	}
	assert.False(t, isRefused(rolloutrecord.Revision{Hash: "a", Checks: 4}))
	assert.True(t, isRefused(rolloutrecord.Revision{Hash: "a", Checks: finding.Edition}))
	assert.True(t, isRefused(rolloutrecord.Revision{}), "a first installation")
}
