// SPDX-License-Identifier: Apache-2.0

//go:build slow

package joining_test

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/fleettest"
)

const rolloutGate = `.status.conditions[?(@.type=="datapower.ibm.com/rollout-gate")]`

// service is the DataPowerService gw, alone in its namespace.
type service struct{ *env.Env }

// gatedPair makes a gated service with two gateways and one entry. New members find both gateways too slow, and found
// a second group.
func gatedPair(t *testing.T, namespace, gate string) *service {
	t.Helper()
	s := &service{Env: shared.In(t, namespace)}
	s.Apply(env.Monitor("gw", "{lifecycleDebounceMs: 1000, monitorGatewayPeering: true}"))
	s.Apply(env.Service("gw", "replicas: 2", "domains: [{name: shop}]", "peering: [{name: sessions, domain: shop}]",
		gate))
	s.healed(2)
	s.Ready("gw")
	require.NoError(t, fleet.Instance(namespace, "gw-1").Member("shop", "sessions").Write("order-17"))
	s.setSlow(true)
	return s
}

// healed waits until the gateways form one group, and the monitor says so.
func (s *service) healed(replicas int) {
	s.Helper()
	fleettest.WaitHealed(s, fleet, s.Namespace, "gw", replicas, s.Patience)
	s.Becomes("statefulset/gw", ".status.readyReplicas", strconv.Itoa(replicas))
	s.Says("dpm/gw", "PeeringHealthy", "True")
}

func (s *service) keptTheData() {
	s.Helper()
	for _, instance := range fleet.ServiceInstances(s.Namespace, "gw") {
		assert.Equal(s, []string{"order-17"}, instance.Member("shop", "sessions").Entries(), instance.Name())
	}
}

func (s *service) setSlow(isSlow bool) {
	for _, instance := range fleet.ServiceInstances(s.Namespace, "gw") {
		instance.Member("shop", "sessions").Slow(isSlow)
	}
}

// founds waits until a pod is kept from traffic because it has founded a second group.
func (s *service) founds(pod string) {
	s.Helper()
	s.Becomes("pod/"+pod, rolloutGate+".message", "the gateway has founded a second group instead of joining "+
		"the running group of peering shop/sessions, whose primary is in pod gw-0")
	assert.NotEqual(s, "True", s.Field("dpm/gw", `.status.conditions[?(@.type=="PeeringHealthy")].status`))
}

func TestANewMemberThatFoundsASecondGroupGetsNoTrafficAndIsReplaced(t *testing.T) {
	t.Parallel()
	s := gatedPair(t, "second-group", "rolloutGate: {}")
	s.Kubectl("scale", "dp/gw", "--replicas=3")
	s.founds("gw-2")
	s.setSlow(false)
	s.Event("gw", "GatewayReplaced", "pod gw-2, which has no data of its own")
	s.healed(3)
	s.keptTheData()
}
