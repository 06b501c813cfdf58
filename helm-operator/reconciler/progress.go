package reconciler

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/status"
)

// progressOf returns the condition Stalled or Reconciling, or nil if the resource is up to date. The kind decides if it
// reports one of the two conditions. Otherwise the conditions of the release decide, so that a spec that is not
// deployed never looks finished.
func progressOf(release, ofKind []metav1.Condition) *metav1.Condition {
	for i := range ofKind {
		if slices.Contains(status.ProgressTypes, ofKind[i].Type) {
			return &ofKind[i]
		}
	}
	for _, failure := range []string{datapower.ConditionReleaseFailed, datapower.ConditionIrreconcilable} {
		if c := meta.FindStatusCondition(release, failure); c != nil && c.Status == metav1.ConditionTrue {
			return &metav1.Condition{Type: datapower.ConditionStalled, Reason: c.Reason, Message: c.Message}
		}
	}
	deployed := meta.FindStatusCondition(release, datapower.ConditionDeployed)
	if deployed == nil || deployed.Status == metav1.ConditionTrue ||
		deployed.Reason == datapower.ReasonHibernated || deployed.Reason == datapower.ReasonKindNotServed {
		return nil
	}
	return &metav1.Condition{Type: datapower.ConditionReconciling, Reason: deployed.Reason, Message: deployed.Message}
}

// setProgress sets the given one of the conditions Stalled and Reconciling, and removes the other. nil removes both.
// A new reason gets a new transition time, so that a kind can tell how long it has waited for that reason.
func (r *reporter) setProgress(progress *metav1.Condition) {
	for _, conditionType := range status.ProgressTypes {
		before := meta.FindStatusCondition(r.status.Conditions, conditionType)
		continues := before != nil && progress != nil &&
			before.Type == progress.Type && before.Reason == progress.Reason
		if !continues {
			meta.RemoveStatusCondition(&r.status.Conditions, conditionType)
		}
	}
	if progress != nil {
		r.set(progress.Type, metav1.ConditionTrue, progress.Reason, progress.Message)
	}
}
