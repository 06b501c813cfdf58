// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"context"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// reportInterim writes the result of an inspection that has not been concluded, because the operator still works or
// waits. Such a result raises no alarm: PeeringHealthy is Unknown for a new problem, and stays False for a known fault.
func (r *Reconciler) reportInterim(ctx context.Context, s *subject) error {
	if s.found == nil || (s.result != nil && !s.result.interim) {
		return nil
	}
	if s.concluded == nil {
		s.concluded = s.monitor.Status.DeepCopy()
	}
	s.show(s.found, s.plan)
	s.result.interim = true
	last := meta.FindStatusCondition(s.status.Conditions, datapower.ConditionPeeringHealthy)
	for at, trouble := range s.result.troubles {
		isKnownFault := last != nil && last.Status == metav1.ConditionFalse && last.Reason == string(trouble.Reason)
		s.result.troubles[at].Passing = !isKnownFault
	}
	s.describe(r.Clock.Now())
	return r.write(ctx, s)
}
