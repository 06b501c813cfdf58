package status

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
)

// transitions returns events for the changes that users need to know: the service became ready or not ready, an error
// appeared or changed its reason, all errors are resolved. Changed numbers and messages cause no event.
func transitions(before, after []metav1.Condition, hasLostPod bool) []kind.Event {
	var events []kind.Event
	wasReady, ready := meta.IsStatusConditionTrue(before, datapower.ConditionReady), meta.IsStatusConditionTrue(after, datapower.ConditionReady)
	switch {
	case ready && !wasReady:
		events = append(events,
			newEvent(corev1.EventTypeNormal, datapower.ReasonReady, find(after, datapower.ConditionReady).Message))
	case wasReady && !ready:
		eventType := corev1.EventTypeNormal
		if hasLostPod && find(after, datapower.ConditionPending).Reason != datapower.ReasonStatefulSetChanging {
			eventType = corev1.EventTypeWarning
		}
		events = append(events,
			newEvent(eventType, datapower.ReasonNotReady, find(after, datapower.ConditionReady).Message))
	}

	available := find(after, datapower.ConditionAvailable)
	if available.Reason == datapower.ReasonOutage && find(before, available.Type).Reason != available.Reason {
		events = append(events, newEvent(corev1.EventTypeWarning, available.Reason, available.Message))
	}
	old, current := find(before, datapower.ConditionError), find(after, datapower.ConditionError)
	hadError, hasError := old.Status == metav1.ConditionTrue, current.Status == metav1.ConditionTrue
	switch {
	case hasError && (!hadError || old.Reason != current.Reason):
		events = append(events, newEvent(corev1.EventTypeWarning, current.Reason, current.Message))
	case hadError && !hasError:
		events = append(events,
			newEvent(corev1.EventTypeNormal, datapower.ReasonErrorCleared, "Resolved: "+old.Message))
	}
	return events
}

// lostPod reports whether fewer pods are ready than when the service was last ready. At that time all of its pods were
// ready. The new pods of a scale-up are not ready either, but they are merely starting.
func lostPod(in Input) bool {
	var ready int32
	if in.StatefulSet != nil {
		ready = readyPods(in)
	}
	serving := max(ready, in.orphanCount(), in.Foreign.Serving)
	return !hibernated(in) && serving < ptr.Deref(in.Service.Status.Replicas, 0)
}

// find returns the condition of a type, or the zero condition.
func find(conditions []metav1.Condition, conditionType string) metav1.Condition {
	if c := meta.FindStatusCondition(conditions, conditionType); c != nil {
		return *c
	}
	return metav1.Condition{}
}

func newEvent(eventType, reason, note string) kind.Event {
	return kind.Event{Type: eventType, Reason: reason, Note: note}
}
