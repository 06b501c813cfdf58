// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"context"
	"maps"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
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
	fault, plan := s.knownFault(), s.plan
	plan.Findings = maps.Clone(plan.Findings)
	for target, finding := range plan.Findings { // A new process waits once more, but the advice for a fault stays.
		finding.Passing = finding.Passing && finding.Reason != fault
		plan.Findings[target] = finding
	}
	s.show(s.found, plan)
	s.result.interim = true
	for at, trouble := range s.result.troubles {
		s.result.troubles[at].Passing = trouble.Reason != fault
	}
	s.describe(r.Clock.Now())
	return r.write(ctx, s)
}

// knownFault returns the reason of PeeringHealthy if that condition is False, or else "".
func (s *subject) knownFault() peering.Reason {
	last := meta.FindStatusCondition(s.status.Conditions, datapower.ConditionPeeringHealthy)
	if last == nil || last.Status != metav1.ConditionFalse {
		return ""
	}
	return peering.Reason(last.Reason)
}
