// SPDX-License-Identifier: Apache-2.0

//go:build slow

package releases_test

import (
	"fmt"
	"slices"
)

// This file draws a history. A draw depends only on the seed and on the service at rest, so a seed repeats its steps.

// mode is how a team works throughout a history.
type mode struct{ hasHashedNames, isServerSide, needsApproval bool }

const modeCount = 8

// modeOf gives consecutive seeds all modes in turn.
func modeOf(seed int) mode {
	return mode{hasHashedNames: seed&1 != 0, isServerSide: seed&2 != 0, needsApproval: seed&4 != 0}
}

func (m mode) String() string {
	return fmt.Sprintf("hashed names=%t, server side=%t, autoPromote=%t",
		m.hasHashedNames, m.isServerSide, !m.needsApproval)
}

// event is something that a team does.
type event struct {
	name string
	// weight is the relative chance of the event. It is 0 while the event is impossible.
	weight func(*history) int
	act    func(*history)
}

// These events are also a part of [history.mergeBeforeApproval].
const (
	approvalByFolder = "an approval with deploy --promote"
	approvalByNumber = "an approval with rollout promote"
)

var events = []event{
	{"a good commit", func(*history) int { return 4 }, (*history).mergeGood},
	{"a bad commit", func(*history) int { return 2 }, (*history).mergeBad},
	{"a revert", func(h *history) int { return when(len(h.commits) > 1, 2) }, (*history).revert},
	{"the newest job again", func(h *history) int { return 1 + when(h.wasUndone, 4) }, (*history).repeatNewestJob},
	{"an old job again", func(h *history) int { return when(len(h.commits) > 1, 3) }, (*history).repeatOldJob},
	{approvalByFolder, approvalWeight, (*history).approveFolder},
	{approvalByNumber, approvalWeight, (*history).approveNumber},
	{"a commit just before an approval", overtakingWeight, (*history).mergeBeforeApproval},
	{"an undo", func(h *history) int { return when(h.now.hasEditOnTrial(), 3) }, (*history).undo},
	{"an undo to the previous release", func(h *history) int { return when(h.hasPrevious(), 4) }, (*history).goBack},
	{"an undo while a job waits", func(*history) int { return 1 }, (*history).undoDuringJob},
	{"a renewal", func(*history) int { return 1 }, (*history).renew},
}

func approvalWeight(h *history) int {
	if len(h.approvals) == 0 {
		return 0
	}
	return 1 + when(h.now.isSoaking(), 4)
}

func overtakingWeight(h *history) int { return when(len(h.approvals) > 0 && h.now.isSoaking(), 5) }

func when(condition bool, weight int) int {
	if condition {
		return weight
	}
	return 0
}

// drawEvent prefers the events that the history has not had yet, so that a short history has many kinds of them.
func (h *history) drawEvent() event {
	var lots []event
	for _, e := range events {
		isNew := !slices.Contains(h.drawn, e.name)
		lots = append(lots, slices.Repeat([]event{e}, e.weight(h)*(1+when(isNew, 1)))...)
	}
	drawn := lots[h.random.IntN(len(lots))]
	h.drawn = append(h.drawn, drawn.name)
	return drawn
}

// drawRelease adds or removes optional parts of the newest release. The result has the given script.
func (h *history) drawRelease(script string) release {
	drawn := h.newestCommit().release
	drawn.script = script
	for _, part := range []*bool{&drawn.hasVariable, &drawn.hasAnnotation, &drawn.hasHelper} {
		if h.random.IntN(2) == 0 {
			*part = !*part
		}
	}
	return drawn
}

// drawGoodRelease sometimes keeps the script, so that only the spec or a key changes.
func (h *history) drawGoodRelease() release {
	newest := h.newestCommit().release
	drawn := h.drawRelease(newest.script)
	if drawn == newest || drawn.isBad() || h.random.IntN(3) > 0 {
		drawn.script = goodScript(len(h.commits))
	}
	return drawn
}

// drawRecent returns one of the last two items.
func drawRecent[T any](h *history, items []T) T {
	return items[len(items)-1-h.random.IntN(min(len(items), 2))]
}
