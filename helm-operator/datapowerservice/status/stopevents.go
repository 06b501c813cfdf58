// SPDX-License-Identifier: Apache-2.0

package status

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
)

// announcedStop is the stop of a rollout that has got its event. The conditions cannot serve as this memory, because
// they leave a stop out while the StatefulSet is missing, or while the cache lacks its last write.
type announcedStop struct {
	// isKnown is false until this process has reported on the service.
	isKnown bool
	stop    stopIdentity
}

// stopIdentity is zero if the rollout is not stopped.
type stopIdentity struct{ revision, retry, reason string }

// announceStop is [stopEvents] with the memory of the service.
func (r *Reporter) announceStop(in Input) (events []kind.Event) {
	announced := r.announcedStops.Get(in.Service)
	*announced, events = stopEvents(in, *announced)
	return events
}

// stopEvents announces a stopped rollout once for each change, each reason and each retry.
func stopEvents(in Input, before announcedStop) (announcedStop, []kind.Event) {
	if in.Outdated || in.StatefulSet == nil {
		return before, nil
	}
	halt := haltsOf(in, rolloutOf(in)).with(severityStopped).first()
	after := announcedStop{isKnown: true}
	if halt.reason == "" {
		return after, nil
	}
	after.stop = stopIdentity{in.Record.Desired.Hash, planOf(in).Policy.Retry, halt.reason}
	wasStalled := meta.IsStatusConditionTrue(in.Service.Status.Conditions, datapower.ConditionStalled)
	isKnownChange := len(changeEvents(in.Service.Status.Change, changeOf(in))) == 0
	isOfEarlierProcess := !before.isKnown && wasStalled && isKnownChange
	if after == before || isOfEarlierProcess {
		return after, nil
	}
	return after, []kind.Event{newEvent(corev1.EventTypeWarning, datapower.ReasonRolloutStoppedEvent, halt.cause)}
}
