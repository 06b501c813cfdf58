// SPDX-License-Identifier: Apache-2.0

package config

import (
	"cmp"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

const (
	// fallbackHistoryLimit is the history limit of a caller without chart values. It equals that of the chart.
	fallbackHistoryLimit = 10
	// probePeriodSeconds is what Kubernetes uses for a probe without periodSeconds.
	probePeriodSeconds = 10
)

// StartTimeout returns how long a gateway may take to start: the time that the chart value defaults.startupProbe
// allows. Without that probe it is [gatewaypod.DefaultStartTimeout].
func (s *Service) StartTimeout() time.Duration {
	failures := s.defaultNumber("startupProbe", "failureThreshold")
	if failures <= 0 {
		return gatewaypod.DefaultStartTimeout
	}
	period := cmp.Or(s.defaultNumber("startupProbe", "periodSeconds"), probePeriodSeconds)
	return time.Duration(s.defaultNumber("startupProbe", "initialDelaySeconds")+failures*period) * time.Second
}

// HistoryLimit returns how many DataPowerRollouts a service with this effective spec keeps; 0 keeps all. The chart
// computes the revisionHistoryLimit of the StatefulSet by the same rule.
func (s *Service) HistoryLimit(spec *v1beta3.DataPowerServiceSpec) int {
	strategy := spec.UpdateStrategy
	switch {
	case strategy != nil && strategy.Mode == "automatic" && strategy.RolloutHistoryLimit != nil:
		return int(*strategy.RolloutHistoryLimit)
	case s == nil:
		return fallbackHistoryLimit
	}
	return int(s.defaultNumber("updateStrategy", "rolloutHistoryLimit"))
}

// defaultNumber returns the chart value defaults.<section>.<key>, or 0 if that value is no integer.
func (s *Service) defaultNumber(section, key string) int64 {
	if s == nil {
		return 0
	}
	number, _, _ := unstructured.NestedInt64(s.Values, "defaults", section, key)
	return number
}
