// SPDX-License-Identifier: Apache-2.0

package histories_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

const seeds = 1000

func parse(t *testing.T, text string) histories.History {
	t.Helper()
	h, err := histories.Parse(text)
	require.NoError(t, err)
	return h
}

func index(h histories.History, kinds ...histories.Kind) int {
	return slices.IndexFunc(h.Events, func(e histories.Event) bool { return slices.Contains(kinds, e.Kind) })
}

func TestASeedAlwaysGivesTheSameHistoryAndItsTextCanBeReplayed(t *testing.T) {
	for seed := range uint64(seeds) {
		h := histories.Generate(seed)
		require.Equal(t, h, histories.Generate(seed))
		require.Equal(t, h, parse(t, h.String()))
	}
}

func TestTheGeneratorDrawsEveryEventAndMostlyAddsOneToAMistake(t *testing.T) {
	troubles := []histories.Kind{
		histories.BadFile, histories.BadResponse, histories.BadNode, histories.BadMove, histories.BadPorts,
		histories.Pause, histories.Invalid, histories.DeleteInput,
	}
	drawn, shapes, combined := map[histories.Kind]bool{}, map[histories.Shape]bool{}, 0
	for seed := range uint64(seeds) {
		h := histories.Generate(seed)
		shapes[h.Shape] = true
		for _, event := range h.Events {
			drawn[event.Kind] = true
		}
		if i := index(h, troubles...); i >= 0 && i < len(h.Events)-1 {
			combined++
		}
	}
	assert.Len(t, drawn, len(histories.Kinds()))
	assert.Greater(t, len(shapes), 80)
	assert.Greater(t, combined, seeds*3/4)
}

func TestParseNamesWhatIsWrong(t *testing.T) {
	for text, want := range map[string]string{
		"replicas=2":               "no colon",
		"gate: undo/now":           "add replicas=N",
		"replicas=9:":              `"replicas=9" is not part of a shape`,
		"replicas=2 fast:":         `"fast" is not part of a shape`,
		"replicas=2: explode/now":  `"explode/now" is unknown`,
		"replicas=2: undo":         "no known wait",
		"replicas=2: scale/now":    "needs a number",
		"replicas=2: scale=-1/now": "needs a number",
		"replicas=2: field=x/now":  "needs an equals sign and one of [affinity",
		"replicas=2: ports=x/now":  "joined by plus signs",
		"replicas=2: ports/now":    "joined by plus signs",
		"replicas=2: undo=1/now":   "takes no number",
	} {
		_, err := histories.Parse(text)
		assert.ErrorContains(t, err, want, text)
	}
}

func TestShrinkKeepsOnlyWhatTheFailureNeeds(t *testing.T) {
	long := parse(t, "replicas=4 gate peering ordered partition=1: "+
		"pause/now bad-file/pod scale=3/now undo/briefly delete-pod=0/now stop/quiet")
	runs := 0
	fails := func(h histories.History) bool {
		runs++
		bad := index(h, histories.BadFile)
		meets := bad >= 0 && index(h, histories.DeletePod) > bad && h.Events[bad].Wait == histories.UntilPod
		return meets && h.Shape.Gate && h.Shape.Replicas > 1
	}
	assert.Equal(t, "replicas=2 gate: bad-file/pod delete-pod=0/quiet", histories.Shrink(long, 100, fails).String())

	for budget := range 8 {
		runs = 0
		shrunk := histories.Shrink(long, budget, fails)
		assert.Equal(t, budget, runs)
		assert.True(t, fails(shrunk))
	}
}

func TestAHistoryNeedsTheCorrectionOfEachMistakeThatAnUndoCouldBringBack(t *testing.T) {
	h := parse(t, "replicas=1: bad-file/now fix-file/now good-spec/now stop/now")
	var needed []histories.Kind
	for _, event := range histories.Recovery() {
		if h.Needs(event.Kind) {
			needed = append(needed, event.Kind)
		}
	}
	assert.Equal(t, []histories.Kind{histories.FixFile, histories.Start}, needed)
}
