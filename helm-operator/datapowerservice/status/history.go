package status

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// maxHistory bounds status.rolloutHistory, because a service can keep all its rollouts.
const maxHistory = 100

// historyOf names the rollouts, nil when there is none.
func historyOf(in Input) *v1beta3.RolloutHistory {
	var names []string
	newestFirst := slices.SortedFunc(slices.Values(in.Rollouts), rolloutstate.NewestFirst)
	for _, rollout := range newestFirst {
		names = append(names, rollout.Name)
	}
	if len(names) == 0 {
		return nil
	}
	return &v1beta3.RolloutHistory{Current: names[0], Previous: names[1:min(len(names), maxHistory)]}
}

// changeOf returns nil if the record knows no cause.
func changeOf(in Input) *v1beta3.Change {
	if in.Record.Cause == "" {
		return nil
	}
	identity := in.Record.Desired.Hash
	if in.Record.Cause == rolloutstate.RestartCause { // A restart keeps the hash.
		identity += in.Record.Desired.Name
	}
	return &v1beta3.Change{
		ID: datapower.ShortHash(identity), Cause: rolloutstate.CleanCause(in.Record.Cause),
		CanUndo: in.Record.HasEdit && in.Record.HasCandidate(),
	}
}

// changeEvents announces a change once.
func changeEvents(before, after *v1beta3.Change) []kind.Event {
	if after == nil || (before != nil && before.ID == after.ID) {
		return nil
	}
	return []kind.Event{newEvent(corev1.EventTypeNormal, datapower.ReasonChangeDetected, "Changed: "+after.Cause)}
}
