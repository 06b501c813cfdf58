// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/progress"
)

// nothingToInspect are the reasons with which PeeringHealthy stays Unknown although nothing is wrong.
var nothingToInspect = []string{datapower.ReasonNotMonitored, datapower.ReasonNotManaged, datapower.ReasonNoPods}

// progress returns the monitor's state for kstatus. health is the new condition PeeringHealthy.
func (s *subject) progress(health metav1.Condition, now time.Time) progress.State {
	switch {
	case s.service == nil:
		return progress.WithoutService(s.monitor, s.ready().Message, now)
	case s.healthIsOutdated():
		return progress.Reconciling(datapower.ReasonNotInspectedYet, messageNotInspected)
	case health.Status == metav1.ConditionFalse:
		return progress.Stalled(health.Reason, health.Message)
	case health.Status == metav1.ConditionUnknown && !slices.Contains(nothingToInspect, health.Reason):
		return progress.Reconciling(health.Reason, health.Message)
	}
	return progress.State{}
}

// healthIsOutdated reports whether the monitor's spec has changed since the last complete inspection.
func (s *subject) healthIsOutdated() bool {
	isConcluded := s.result != nil && !s.result.interim
	if isConcluded || s.set == nil || !s.monitoringEnabled() {
		return false
	}
	observed := s.status.ObservedGeneration // It is 0 if the CRD of another operator lacks the field.
	specChanged := observed != 0 && observed != s.monitor.Generation
	return specChanged || progress.IsReconciling(s.status.Conditions, datapower.ReasonNotInspectedYet)
}
