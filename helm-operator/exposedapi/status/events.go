package status

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
)

// harmless are reasons of conditions that are not True, but are expected or temporary.
var harmless = map[string]bool{
	oda.ReasonExternal: true, oda.ReasonInternal: true, oda.ReasonNotReady: true, oda.ReasonRouteShadowed: true,
}

// Transitions returns an event for each condition that changed its status or its reason.
func Transitions(before, after []metav1.Condition) []kind.Event {
	var events []kind.Event
	for _, c := range after {
		was := meta.FindStatusCondition(before, c.Type)
		if was != nil && was.Status == c.Status && was.Reason == c.Reason || was == nil && harmless[c.Reason] {
			continue
		}
		e := kind.Event{Type: corev1.EventTypeWarning, Reason: c.Reason, Note: c.Message}
		if c.Status == metav1.ConditionTrue || harmless[c.Reason] && (was == nil || was.Status != metav1.ConditionTrue) {
			e.Type = corev1.EventTypeNormal
		}
		events = append(events, e)
	}
	return events
}
