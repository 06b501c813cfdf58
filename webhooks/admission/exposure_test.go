// SPDX-License-Identifier: Apache-2.0

package admission_test

import (
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admission/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/webhooks/admission"
)

// exposing returns a valid service with further fields in spec.expose, and with a status.
func exposing(fields, status string) string {
	return strings.Replace(good, "spec: {",
		"status: {"+status+"}, spec: {expose: {ports: [{name: a, port: 80}], "+fields+"}, ", 1)
}

func TestTheFieldsOfALoadBalancerAreCheckedWithTheChartValues(t *testing.T) {
	const (
		balancer = "type: LoadBalancer, "
		ranges   = "loadBalancerSourceRanges: [192.0.2.0/24]"
		classA   = "loadBalancerClass: a"
		classB   = "loadBalancerClass: b"
		deployed = `conditions: [{type: Deployed, status: "True"}, {type: ReleaseFailed, status: "False"},
  {type: Error, status: "False"}]`
		misfit    = "spec.expose.loadBalancerSourceRanges: Forbidden: needs the type LoadBalancer"
		immutable = "cannot change on an existing load balancer"
	)
	for name, c := range map[string]struct{ chart, old, fields, refusal, warning string }{
		"the default type":         {fields: ranges, refusal: misfit},
		"the chart's type":         {chart: balancer, fields: ranges},
		"the chart's ranges":       {chart: balancer + ranges, fields: "type: NodePort"},
		"the chart's policy":       {chart: balancer + "externalTrafficPolicy: Local", fields: "type: ClusterIP"},
		"the chart's class":        {chart: balancer + classA, fields: "type: ClusterIP"},
		"own ranges and own type":  {chart: balancer + ranges, fields: "type: NodePort, " + ranges, refusal: misfit},
		"an emptied class":         {chart: balancer + classA, fields: "type: NodePort, loadBalancerClass: ''"},
		"an unchanged mistake":     {old: exposing(ranges, ""), fields: ranges},
		"a range with host bits":   {fields: balancer + "loadBalancerSourceRanges: [10.0.0.1/8]", refusal: "Ranges[0]"},
		"another class":            {balancer, exposing(classA, deployed), classB, immutable, ""},
		"a removed class":          {balancer, exposing(classA, deployed), "", immutable, ""},
		"a class of the chart":     {balancer + classA, exposing("", deployed), classB, immutable, ""},
		"a corrected class":        {balancer, exposing(classA, ""), classB, "", immutable},
		"the class of a policy":    {balancer, exposing("", deployed), classB, "", immutable},
		"a class for a new type":   {"", exposing("", deployed), balancer + classB, "", ""},
		"a class goes with a type": {"", exposing(balancer+classA, deployed), "", "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			configured, err := config.Load("../../watches.yaml", func(string) string { return "" })
			require.NoError(t, err)
			chart := &config.Service{}
			require.NoError(t, yaml.Unmarshal([]byte("expose: {"+c.chart+"}"), &chart.Values))
			webhooks := &admission.Webhooks{
				Catalogue: configured.Service.Catalogue, Effective: chart.Decode,
				Metrics: admission.NewMetrics(prometheus.NewRegistry()), Clock: clock.RealClock{},
			}
			r := &rig{handlers: webhooks.Handlers()}
			response := r.post(t, validateService, review(t, admissionv1.Update, exposing(c.fields, ""), c.old, nil))
			require.Equal(t, c.refusal == "", response.Allowed, response.Result.Message)
			assert.Contains(t, response.Result.Message, c.refusal)
			assert.Equal(t, c.warning != "", strings.Contains(strings.Join(response.Warnings, "\n"), immutable))
		})
	}
}
