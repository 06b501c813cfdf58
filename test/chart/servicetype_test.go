// SPDX-License-Identifier: Apache-2.0

package chart_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v3/pkg/chartutil"
	corev1 "k8s.io/api/core/v1"
)

func TestAChartValueThatDoesNotFitTheTypeOfTheServiceDoesNotApply(t *testing.T) {
	const site = `expose: {type: LoadBalancer, externalTrafficPolicy: Local, loadBalancerClass: internal,
  loadBalancerSourceRanges: [192.0.2.0/24], ports: [{name: a, port: 80}]}`
	type settings struct{ hasPolicy, hasClass, hasRanges bool }
	for serviceType, want := range map[corev1.ServiceType]settings{
		corev1.ServiceTypeClusterIP:    {},
		corev1.ServiceTypeNodePort:     {hasPolicy: true},
		corev1.ServiceTypeLoadBalancer: {hasPolicy: true, hasClass: true, hasRanges: true},
	} {
		t.Run(string(serviceType), func(t *testing.T) {
			own := "expose: {type: " + string(serviceType) + "}"
			service, err := configWith(t, site).Decode(resourceWith(t, own))
			require.NoError(t, err)
			expose := service.Spec.Expose
			assert.Equal(t, want, settings{
				expose.ExternalTrafficPolicy != "", expose.LoadBalancerClass != "",
				expose.LoadBalancerSourceRanges != nil,
			}, "the effective spec")

			rendered := render(t, chartutil.CoalesceTables(values(t, minimal, own), values(t, site)))
			has := func(field string) bool { return rendered.at("Service/"+releaseName+"|spec|"+field) != nil }
			assert.Equal(t, want, settings{
				has("externalTrafficPolicy"), has("loadBalancerClass"), has("loadBalancerSourceRanges"),
			}, "the Service")
		})
	}
}
