// SPDX-License-Identifier: Apache-2.0

package resourcemetrics

import (
	"regexp"
	"slices"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// maxWarnings bounds the kinds of warning of one service, because a tenant can write a status.
const maxWarnings = 24

// explained are the conditions whose reasons have a series.
var explained = []string{datapower.ConditionAvailable, datapower.ConditionStalled, datapower.ConditionReconciling}

// identifier matches the reasons and the kinds of warning that may become the value of a label.
var identifier = regexp.MustCompile(`^\w{1,64}$`)

// assessment reports what the helm-operator has written into the status of a service. Each series has the service's
// name in the labels name and service, so that a rule can join the series with any other metric of the service.
func (c *Collector) assessment(metrics chan<- prometheus.Metric, s *v1beta3.DataPowerService) {
	for state, count := range map[string]*int32{"ready": s.Status.ReadyReplicas, "desired": s.Status.DesiredReplicas} {
		if count != nil { // Another operator's CRD prunes these fields.
			gauge(metrics, c.replicas, float64(*count), s.Namespace, s.Name, s.Name, state)
		}
	}
	for _, conditionType := range explained {
		found := meta.FindStatusCondition(s.Status.Conditions, conditionType)
		if found != nil && identifier.MatchString(found.Reason) {
			gauge(metrics, c.reason, 1, s.Namespace, s.Name, s.Name, conditionType, found.Reason)
		}
	}
	var kinds []string
	for _, warning := range s.Status.Warnings[:min(len(s.Status.Warnings), maxWarnings)] {
		if identifier.MatchString(warning.Kind) && !slices.Contains(kinds, warning.Kind) {
			kinds = append(kinds, warning.Kind)
			gauge(metrics, c.warning, 1, s.Namespace, s.Name, s.Name, warning.Kind)
		}
	}
	if len(kinds) == 0 && meta.IsStatusConditionTrue(s.Status.Conditions, datapower.ConditionWarning) {
		gauge(metrics, c.warning, 1, s.Namespace, s.Name, s.Name, "Unknown")
	}
}
