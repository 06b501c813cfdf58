// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"slices"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// interruption reports whether a service with a ready gateway has none for some time. If the number of gateways does
// not explain that, the note does.
func (f Facts) interruption() (isInterrupted bool, note string) {
	if f.isForeign() { // The pods of another operator lack our labels, so they are not observed.
		isAlone := f.gateways() == 1 && !f.Staged.Record.Policy.Surge
		return isAlone && f.restarts() > 0, ""
	}
	isDown := func(pod rolloutstate.Pod) bool { return !pod.Ready || pod.Terminating }
	serving := slices.DeleteFunc(slices.Clone(f.Staged.Observation.Pods), isDown)
	if len(serving) == 0 {
		return false, ""
	}
	staying := slices.DeleteFunc(serving, f.isRemovedAtOnce)
	policy := f.Staged.Record.Policy
	switch {
	case len(staying) == 0:
		return true, "the scale-down removes all ready gateways"
	case policy.Surge:
		return false, ""
	case f.gateways() == 1:
		return f.restarts() > 0, ""
	case policy.Operated, f.isOrdered(): // The gateways that are not ready are replaced first.
		return false, ""
	case f.lastGateway() != "":
		return false, ""
	}
	// The user controls the update, and Kubernetes deletes the highest pod without looking at the others.
	first := staying[0]
	isHighest := gatewaypod.Ordinal(first.Name) == f.gateways()-1
	if len(staying) == 1 && isHighest && f.isReplaced(first) {
		return true, first.Name + " is the only ready gateway, and restarts first"
	}
	return false, ""
}

// lastGateway returns the pod that the operator will keep until another gateway is ready, or "".
func (f Facts) lastGateway() string {
	if f.restarts() == 0 {
		return ""
	}
	// The operator decides in the same way when a pause or the wait for a place has ended.
	record := f.Staged.Record
	record.Place = rolloutstate.PlaceHeld
	observed := f.Staged.Observation
	observed.Paused = false
	return rolloutrecord.Decide(record, observed).LastGateway
}

// isRemovedAtOnce reports whether a scale-down deletes a pod even if the lower pods are not ready.
func (f Facts) isRemovedAtOnce(pod rolloutstate.Pod) bool {
	ordinal := gatewaypod.Ordinal(pod.Name)
	set := f.Staged.Observation.Set
	isExtraPod := set != nil && set.Plan.ExtraPod > 0 && ordinal == f.gateways()
	return ordinal >= f.gateways() && !isExtraPod && !f.isOrdered()
}

func (f Facts) isOrdered() bool {
	return f.Staged.Observation.Set != nil && f.Staged.Observation.Set.IsOrdered
}
