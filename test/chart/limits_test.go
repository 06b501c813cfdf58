// SPDX-License-Identifier: Apache-2.0

package chart_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v3/pkg/chartutil"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/datapower-operator/datapower-operator/internal/config"
)

func TestTheStartTimeoutAndTheHistoryLimitFollowTheChartValues(t *testing.T) {
	const three = "defaults: {updateStrategy: {rolloutHistoryLimit: 3}}\n"
	for chartValues, limit := range map[string]int{
		"": 10,
		"defaults: {startupProbe: {failureThreshold: 720}}":                     10,
		"defaults: {startupProbe: {initialDelaySeconds: 30, periodSeconds: 2}}": 10,
		"defaults: {updateStrategy: {rolloutHistoryLimit: 0}}":                  0,
		three: 3,
		three + "updateStrategy: {mode: automatic}":                         3,
		three + "updateStrategy: {mode: automatic, rolloutHistoryLimit: 0}": 0,
		three + "updateStrategy: {mode: automatic, rolloutHistoryLimit: 5}": 5,
		three + "updateStrategy: {mode: manual, partition: 1}":              3,
	} {
		var set appsv1.StatefulSet
		rendered := renderAssembled(t, chartValues).find("StatefulSet").Object
		require.NoError(t, runtime.DefaultUnstructuredConverter.FromUnstructured(rendered, &set))
		probe := set.Spec.Template.Spec.Containers[0].StartupProbe
		allowed := time.Duration(probe.InitialDelaySeconds+probe.FailureThreshold*probe.PeriodSeconds) * time.Second

		merged, err := chartutil.CoalesceValues(loadChart(t), values(t, chartValues))
		require.NoError(t, err)
		loaded, err := config.NewService(merged, nil, nil)
		require.NoError(t, err)
		configurations := []*config.Service{loaded}
		if chartValues == "" { // a caller without a configuration gets the chart's own values
			configurations = append(configurations, nil)
		}
		for _, configuration := range configurations {
			service, err := configuration.Decode(&unstructured.Unstructured{})
			require.NoError(t, err)
			assert.Equal(t, allowed, configuration.StartTimeout(), chartValues)
			assert.Equal(t, limit, configuration.HistoryLimit(&service.Spec), chartValues)
		}
	}
}
