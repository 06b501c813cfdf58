// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

const (
	surging      = "updateStrategy: {mode: automatic, maxSurge: 1}"
	withoutSurge = `{"spec":{"updateStrategy":{"maxSurge":0}}}`
)

func TestAnExtraPodWithoutANodeKeepsTheGatewayUntilTheUndo(t *testing.T) {
	s := shared.Start(t, "surge-no-node", surging, "replicas: 1")
	first, wasDown := s.UIDs("pod/gw-0"), s.WatchOutage()
	s.Patch("dp/gw", `{"spec":{"nodeSelector":{"pool":"absent"}}}`)
	s.Says("dp/gw", "Ready", "False", "cannot be scheduled", "maxSurge: 0")
	s.Becomes("dp/gw", rollouttest.Counts, "1/1 1 1 Progressing")
	s.Patch("dp/gw", `{"spec":{"nodeSelector":null}}`)
	s.Gone("pod/gw-1")
	s.Ready("gw")
	assert.Equal(t, first, s.UIDs("pod/gw-0"))

	s.Becomes("pod/gw-0", rollouttest.PodRevision, s.Change("dp/gw", rollouttest.NewEnv))
	s.Ready("gw")
	assert.False(t, wasDown.Load())
}

func TestMaxSurgeZeroEndsTheWaitForRoom(t *testing.T) {
	gates := map[string]string{"surge-quota": "debug: false", "surge-quota-gated": rollouttest.QuickGate}
	for namespace, gate := range gates {
		t.Run(namespace, func(t *testing.T) {
			s := shared.Start(t, namespace, surging, gate, "replicas: 1")
			first := s.UIDs("pod/gw-0")
			s.Apply(env.Manifest("v1", "ResourceQuota", "team", "hard: {pods: 1}"))
			s.Becomes("resourcequota/team", ".status.used.pods", "1")
			next := s.Change("dp/gw", rollouttest.NewEnv)
			if gate == rollouttest.QuickGate {
				s.Becomes("dp/gw", rollouttest.Counts, "1/1 1 1 Rejected")
			}
			s.Says("dp/gw", "Stalled", "True", "exceeded quota: team", "maxSurge: 0")
			assert.Equal(t, first, s.UIDs("pod/gw-0"))

			s.Patch("dp/gw", withoutSurge)
			s.Becomes("pod/gw-0", rollouttest.PodRevision, next)
			s.Ready("gw")
		})
	}
}

func TestAConflictOfTheRunningServiceGivesAWarningAndNoExtraPod(t *testing.T) {
	s := shared.Start(t, "surge-conflicts", surging, "replicas: 2")
	s.Patch("dpm/gw", `{"spec":{"monitorGatewayPeering":true}}`)
	s.Says("dp/gw", "Warning", "True", "maxSurge has no effect", "peering is monitored")
	s.Patch("dpm/gw", `{"spec":{"monitorGatewayPeering":false}}`)
	s.Kubectl("annotate", "dp/gw", "helm.sdk.operatorframework.io/ignore-drift=StatefulSet:/spec/replicas")
	s.Says("dp/gw", "Warning", "True", "maxSurge has no effect", "ignore-drift")
	s.Runs(s.Change("dp/gw", rollouttest.NewEnv))
	assert.NotContains(t, s.Kubectl("get", "events"), "gw-2")
	assert.Equal(t, "RollingUpdate", s.Field("statefulset/gw", ".spec.updateStrategy.type"))
}

func TestALostGatewayReturnsWithTheStableRevisionUntilTheExtraPodIsReady(t *testing.T) {
	gates := map[string]string{"surge-lost": "debug: false", "surge-lost-gated": rollouttest.Gated}
	for namespace, gate := range gates {
		t.Run(namespace, func(t *testing.T) {
			s := shared.Start(t, namespace, surging, gate, "replicas: 2")
			good := s.Desired()
			s.Promotes(good)
			// Under a quota, the extra pod could take the room of the lost gateway.
			rollouttest.RequireOfPods(s.Env, "object.metadata.name != 'gw-2'", "gw-2")
			s.Patch("dp/gw", rollouttest.NewEnv)
			s.Becomes("statefulset/gw", ".spec.replicas", "3")
			s.Becomes("poddisruptionbudget/gw", ".spec.minAvailable", "1")
			s.Becomes("poddisruptionbudget/gw",
				"{.status.observedGeneration} {.status.desiredHealthy} {.status.disruptionsAllowed}",
				s.Field("poddisruptionbudget/gw", ".metadata.generation")+" 1 1")

			lost := s.UIDs("pod/gw-0")[0]
			s.Kubectl("delete", "pod/gw-0", "--force", "--wait=false")
			s.Changes("pod/gw-0", ".metadata.uid", lost)
			assert.Equal(t, good, s.Field("pod/gw-0", rollouttest.PodRevision))

			s.Patch("dp/gw", withoutSurge)
			s.Ready("gw")
			s.Becomes("poddisruptionbudget/gw", "{.spec.maxUnavailable}/{.spec.minAvailable}", "1/")
		})
	}
}

func TestMaxSurgeZeroFreesTheRoomOfTheExtraPod(t *testing.T) {
	for _, policy := range []string{"Parallel", "OrderedReady"} {
		t.Run(policy, func(t *testing.T) {
			s := shared.Start(t, "surge-room-"+strings.ToLower(policy), surging, "replicas: 1",
				"podManagementPolicy: "+policy)
			nodes := strings.Fields(s.Kubectl("get", "nodes", "--output=jsonpath={.items[*].metadata.name}"))
			taken := s.Field("pod/gw-0", ".spec.nodeName")
			others := slices.DeleteFunc(nodes, func(node string) bool { return node == taken })
			s.Patch("dp/gw", `{"spec":{"nodeSelector":{"kubernetes.io/hostname":"`+others[0]+`"},
				"affinity":{"podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[
				{"topologyKey":"kubernetes.io/hostname",
				"labelSelector":{"matchLabels":{"datapower.ibm.com/service":"gw"}}}]}}}}`)
			s.Says("dp/gw", "Ready", "False", "gw-0", "maxSurge: 0")
			s.Patch("dp/gw", withoutSurge)
			s.Becomes("pod/gw-0", ".spec.nodeName", others[0])
			s.Ready("gw")
		})
	}
}

func TestMaxSurgeZeroFreesTheQuotaOfTheExtraPod(t *testing.T) {
	for _, policy := range []string{"Parallel", "OrderedReady"} {
		t.Run(policy, func(t *testing.T) {
			s := shared.Start(t, "surge-quota-"+strings.ToLower(policy), surging, "replicas: 1",
				"podManagementPolicy: "+policy, "resources: {requests: {cpu: 500m}, limits: {cpu: 1}}")
			s.Promotes(s.Desired())
			// The quota has room for an old and a new pod, but not for two new pods.
			s.Apply(env.Manifest("v1", "ResourceQuota", "team", "hard: {requests.cpu: 1500m}"))
			s.Becomes("resourcequota/team", `.status.used.requests\.cpu`, "500m")
			s.Patch("dp/gw", `{"spec":{"resources":{"requests":{"cpu":"1"}}}}`)
			s.Says("dp/gw", "Ready", "False", "new pods would be refused")
			s.Delete("pod/gw-0")
			s.Says("dp/gw", "Error", "True", "exceeded quota", "maxSurge: 0")

			s.Patch("dp/gw", withoutSurge)
			s.Gone("pod/gw-1")
			s.Eventually("the gateway has returned", func() bool {
				endBackoff(s)
				return s.Get("pod/gw-0") != nil
			})
			s.Ready("gw")
		})
	}
}

// endBackoff makes Kubernetes try again at once to create a pod that a quota has refused. The backoff of the
// StatefulSet controller can exceed the test's patience. A write of the status is no drift.
func endBackoff(s *rollouttest.Service) {
	s.Helper()
	s.PatchStatus("statefulset/gw",
		fmt.Sprintf(`{"status":{"conditions":[{"type":"Room","status":"True","message":%q}]}}`, time.Now()))
}
