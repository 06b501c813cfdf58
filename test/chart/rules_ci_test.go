// SPDX-License-Identifier: Apache-2.0

//go:build slow

package chart_test

import (
	"maps"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/test/lib/specrules"
)

func TestTheChartAndTheOperatorRefuseTheSameSpecs(t *testing.T) {
	catalogue := configWith(t, "").Catalogue
	for name, rule := range specrules.InCRD { // The tests of the API check the messages of these rules.
		t.Run(name, func(t *testing.T) {
			errs := refusalsInGo(t, rule, catalogue)
			require.Len(t, errs, 1)
			assert.Equal(t, rule.Path, errs[0].Field)
		})
	}
	for name, rule := range specrules.InWebhook {
		t.Run(name, func(t *testing.T) {
			assert.EqualError(t, refusalsInGo(t, rule, catalogue).ToAggregate(), rule.Path+": "+rule.Message)
		})
	}
}

// The chart is rendered without the operator's values, as helm template does, and with them.
func TestTheChartAndTheOperatorAgreeOnWhoReplacesThePods(t *testing.T) {
	const (
		monitorDefault = "defaults: {monitor: {monitorGatewayPeering: true}}"
		monitorOff     = "defaults: {monitor: {monitorGatewayPeering: false}}"
		peering        = "peering: [{name: a, domain: default}]\n"
		gate           = "rolloutGate: {}\n"
		manual         = "updateStrategy: {mode: manual, partition: 1}"
		autoscaled     = "podAutoScaling: {method: HPA, hpa: {maxReplicas: 3}}"
		surge          = "updateStrategy: {mode: automatic, maxSurge: 1}"
	)
	bySidecar := map[string]any{"type": "OnDelete"}
	byKubernetes := func(partition int64) map[string]any {
		return map[string]any{"type": "RollingUpdate", "rollingUpdate": map[string]any{"partition": partition}}
	}
	for name, c := range map[string]struct {
		chartValues, spec string
		// monitored is whether the new default monitor watches peering.
		monitored bool
		strategy  map[string]any
	}{
		"a plain service":                 {"", "", false, byKubernetes(0)},
		"an empty list of peerings":       {"", "peering: []", false, byKubernetes(0)},
		"monitoring is off":               {monitorOff, "", false, byKubernetes(0)},
		"monitoring is the default":       {monitorDefault, "", true, bySidecar},
		"a peering":                       {"", peering, true, bySidecar},
		"a peering in the chart values":   {peering, "", true, bySidecar},
		"a peering although it is off":    {monitorOff, peering, true, bySidecar},
		"a peering and automatic updates": {"", peering + "updateStrategy: {mode: automatic}", true, bySidecar},
		"a peering and manual updates":    {"", peering + manual, true, byKubernetes(1)},
		"a gate":                          {"", gate, false, bySidecar},
		"a gate in the chart values":      {gate, "", false, bySidecar},
		"a gate and manual updates":       {"", gate + manual, false, byKubernetes(1)},
		"an extra pod":                    {surge, "", false, bySidecar},
		"an extra pod and an autoscaler":  {surge, autoscaled, false, byKubernetes(0)},
	} {
		t.Run(name, func(t *testing.T) {
			cr, configuration := resourceWith(t, c.spec), configWith(t, c.chartValues)
			added, err := datapowerservice.NewValues(configuration).WithoutInputs(t.Context(), cr, anyInputs{})
			require.NoError(t, err)
			assert.Equal(t, map[string]any{"external": false, "peering": c.monitored}, added["monitor"])

			alone := values(t, minimal, c.chartValues, c.spec)
			withOperator := maps.Clone(alone)
			withOperator["operator"] = map[string]any{"monitor": added["monitor"], "surge": added["surge"]}
			for _, m := range []*manifest{render(t, alone), render(t, withOperator)} {
				assert.Equal(t, c.monitored, m.at("DataPowerMonitor|spec|monitorGatewayPeering") == true)
				assert.Equal(t, c.strategy, m.at("StatefulSet|spec|updateStrategy"))
			}

			service, err := configuration.Decode(cr)
			require.NoError(t, err)
			onDelete := c.strategy["type"] == bySidecar["type"]
			policy := rolloutstate.PolicyOf(service, c.monitored)
			assert.Equal(t, onDelete, policy.Operated)
			if !onDelete {
				assert.Equal(t, c.strategy, byKubernetes(int64(policy.Partition)))
			}
			assert.Equal(t, policy, rolloutstate.PolicyOf(service, onDelete), "the helm-operator passes the strategy")
		})
	}
}
