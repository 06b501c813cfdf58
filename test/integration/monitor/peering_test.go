// SPDX-License-Identifier: Apache-2.0

//go:build slow

package monitor_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/monitortest"
)

// declared makes a service that has nothing for its peering but spec.peering.
func declared(t *testing.T, namespace string) *monitortest.Service {
	t.Helper()
	s := shared.Service(t, namespace)
	s.Apply(env.Service("gw", "{replicas: 3, domains: [{name: shop}], peering: [{name: sessions, domain: shop}]}"))
	s.There("dpm/gw")
	s.Patch("dpm/gw", `{"spec":{"lifecycleDebounceMs":1000}}`)
	s.Healed(3)
	require.NoError(t, s.Instance("gw-1").Member("shop", "sessions").Write("order-17"))
	t.Cleanup(func() { s.Delete("dp/gw") })
	return s
}

func keptTheData(s *monitortest.Service) {
	s.Helper()
	for _, instance := range shared.Fleet.ServiceInstances(s.Namespace, "gw") {
		assert.Equal(s, []string{"order-17"}, instance.Member("shop", "sessions").Entries(), instance.Name())
	}
}

func TestSpecPeeringFormsAGroupAndScalesWithoutARestart(t *testing.T) {
	t.Parallel()
	s := declared(t, "declared")
	first, revision := s.Instance("gw-0"), s.Field("statefulset/gw", ".status.updateRevision")
	for _, replicas := range []int{4, 2} {
		s.Kubectl("scale", "dp/gw", fmt.Sprint("--replicas=", replicas))
		s.Healed(replicas)
		keptTheData(s)
	}
	assert.Same(t, first, s.Instance("gw-0"))
	assert.Equal(t, revision, s.Field("statefulset/gw", ".status.updateRevision"))
}

// The pods stay as they are, so no pod event causes the inspection.
func TestTheGatewaysAreInspectedWhenTheirStatefulSetReturns(t *testing.T) {
	t.Parallel()
	s := declared(t, "orphaned")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause=true")
	s.Kubectl("delete", "statefulset/gw", "--cascade=orphan")
	s.Says("dpm/gw", "PeeringHealthy", "Unknown NotInspectedYet")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-")
	s.Healed(3)
	keptTheData(s)
}

func TestTheSurvivorIsPromotedWhenTwoOfThreeCrash(t *testing.T) {
	s := declared(t, "majority")
	for _, pod := range []string{"gw-1", "gw-0"} {
		s.Patch("node/"+s.Field("pod/"+pod, ".spec.nodeName"), `{"spec":{"unschedulable":true}}`) // no successor gets either address
		s.Instance(pod).Close()
	}
	first, second := s.Lose("gw-0"), s.Lose("gw-1")
	s.Event("gw", "PrimaryPromoted", "pod gw-2")
	first()
	second()
	s.Healed(3)
	keptTheData(s)
}

func TestAllPodsOfSpecPeeringAtOnceHeal(t *testing.T) {
	t.Parallel()
	s := declared(t, "all-declared-pods")
	deleteAllPods(s)
	s.Healed(3)
}

func TestSpecPeeringIsMonitoredUnderAMonitorThatSaysOtherwise(t *testing.T) {
	t.Parallel()
	s := shared.Service(t, "own-monitor")
	s.Apply(env.Monitor("gw", "{lifecycleDebounceMs: 1000, monitorGatewayPeering: false}"))
	s.Apply(env.Service("gw", "{replicas: 2, domains: [{name: shop}], peering: [{name: sessions, domain: shop}]}"))
	t.Cleanup(func() { s.Delete("dp/gw") })
	s.Healed(2)
	require.NoError(t, s.Instance("gw-1").Member("shop", "sessions").Write("order-17"))
	s.Patch("dp/gw", `{"spec":{"env":[{"name":"TZ","value":"UTC"}]}}`)
	s.RolledOut()
	s.Healed(2)
	keptTheData(s)
	s.Event("gw", "PrimaryChanged", "pod gw-1 has replaced the primary in pod gw-0")
}
