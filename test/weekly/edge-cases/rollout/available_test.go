// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

func TestOnlyALostGatewayIsAnOutage(t *testing.T) {
	gates := map[string]string{"available-gated": rollouttest.Gated, "available-plain": "rolloutGate: null"}
	for namespace, gate := range gates {
		t.Run(namespace, func(t *testing.T) {
			s := shared.Start(t, namespace, gate, "replicas: 1")
			outages := func() string {
				return s.Kubectl("get", "events", "--field-selector=reason=Outage", "--output=name")
			}
			s.Promotes(s.Desired())
			s.Runs(s.Change("dp/gw", rollouttest.NewEnv))
			for annotation, reason := range map[string]string{"stop": "Stopped", "hibernate": "Hibernated"} {
				s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/"+annotation+"=true")
				s.Says("dp/gw", "Available", "False "+reason)
				s.Gone("pod/gw-0")
				assert.Equal(t, "0/0", s.Field("dp/gw", ".status.gateways"))
				s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/"+annotation+"-")
				s.Says("dp/gw", "Available", "True GatewaysReady")
			}
			s.Ready("gw")
			assert.Empty(t, outages())

			s.Deny("CREATE", "pods", "false", "run", "probe", "--image=probe")
			s.Kubectl("delete", "pod/gw-0")
			s.Says("dp/gw", "Available", "False Outage", "0 of 1")
			s.Eventually("an event reports the outage", func() bool { return outages() != "" })
		})
	}
}

func TestAVersionWithoutItsLicenceIsUnfinishedAndCannotBeAccepted(t *testing.T) {
	s := shared.Start(t, "new-licence", rollouttest.Gated, "replicas: 1")
	version, pod := s.Field("dp/gw", ".spec.version"), s.UIDs("pod/gw-0")
	s.Patch("dp/gw", `{"spec":{"version":"11.0.0.3"}}`)
	s.Says("dp/gw", "Stalled", "True LicenseNotAccepted")
	s.Says("dp/gw", "Ready", "False")
	s.Says("dp/gw", "Available", "True")
	assert.Contains(t, s.Plugin("status gw", 1), "LicenseNotAccepted")
	assert.Regexp(t, "kubectl --kubeconfig .* edit dp", s.Plugin("accept gw", 1))

	s.Plugin("undo gw --yes", 0)
	assert.Equal(t, version, s.Field("dp/gw", ".spec.version"))
	s.Ready("gw")
	assert.Equal(t, pod, s.UIDs("pod/gw-0"))
}

func TestALoadBalancerWithoutAnAddressIsAWarning(t *testing.T) {
	s := shared.Start(t, "no-address", "replicas: 1", "expose: {type: LoadBalancer, ports: [{name: web, port: 8080}]}")
	setAddresses := func(list string) {
		s.Kubectl("patch", "service/gw", "--subresource=status", "--type=merge",
			`--patch={"status":{"loadBalancer":{"ingress":`+list+`}}}`)
	}
	s.Says("dp/gw", "Warning", "True", "the load balancer has no address")
	setAddresses(`[{"hostname":"shop.example"}]`)
	s.Says("dp/gw", "Warning", "False")
	setAddresses("null")
	s.Says("dp/gw", "Warning", "True", "the load balancer has no address")
}
