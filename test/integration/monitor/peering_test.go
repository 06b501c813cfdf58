// SPDX-License-Identifier: Apache-2.0

//go:build slow

package monitor_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/env"
)

// declared makes a service that has nothing for its peering but spec.peering.
func declared(t *testing.T, namespace string) *service {
	t.Helper()
	s := &service{Env: shared.In(t, namespace)}
	s.Apply(env.Service("gw", "{replicas: 3, domains: [{name: shop}], peering: [{name: sessions, domain: shop}]}"))
	s.There("dpm/gw")
	s.Patch("dpm/gw", `{"spec":{"lifecycleDebounceMs":1000}}`)
	s.healed(3)
	require.NoError(t, s.instance("gw-1").Member("shop", "sessions").Write("order-17"))
	t.Cleanup(func() { s.Delete("dp/gw") })
	return s
}

func (s *service) keptTheData() {
	s.Helper()
	for _, instance := range fleet.ServiceInstances(s.Namespace, "gw") {
		assert.Equal(s, []string{"order-17"}, instance.Member("shop", "sessions").Entries(), instance.Name())
	}
}

func TestSpecPeeringFormsAGroupAndScalesWithoutARestart(t *testing.T) {
	t.Parallel()
	s := declared(t, "declared")
	first, revision := s.instance("gw-0"), s.Field("statefulset/gw", ".status.updateRevision")
	for _, replicas := range []int{4, 2} {
		s.Kubectl("scale", "dp/gw", fmt.Sprint("--replicas=", replicas))
		s.healed(replicas)
		s.keptTheData()
	}
	assert.Same(t, first, s.instance("gw-0"))
	assert.Equal(t, revision, s.Field("statefulset/gw", ".status.updateRevision"))
}

func TestTheSurvivorIsPromotedWhenTwoOfThreeCrash(t *testing.T) {
	s := declared(t, "majority")
	for _, pod := range []string{"gw-1", "gw-0"} {
		s.Patch("node/"+s.Field("pod/"+pod, ".spec.nodeName"), `{"spec":{"unschedulable":true}}`) // no successor gets either address
		s.instance(pod).Close()
	}
	first, second := s.lose("gw-0"), s.lose("gw-1")
	s.Event("gw", "PrimaryPromoted", "pod gw-2")
	first()
	second()
	s.healed(3)
	s.keptTheData()
}
