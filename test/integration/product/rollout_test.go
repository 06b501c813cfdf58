//go:build slow

package product_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// monitorPeering switches the repair of peerings on or off, and waits for its effect on the StatefulSet.
func monitorPeering(s *env.Env, monitored bool, strategy string) {
	s.Helper()
	s.Patch("dpm/gw", fmt.Sprintf(`{"spec":{"monitorGatewayPeering":%t}}`, monitored))
	s.Becomes("statefulset/gw", ".spec.updateStrategy.type", strategy)
}

func TestTheUpdateStrategyFollowsTheMonitorAndRestartsNoGateway(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "strategy")
	s.Apply(env.Service("gw"))
	s.Ready("gw")
	uid := s.Field("pod/gw-0", ".metadata.uid")
	monitorPeering(s, true, "OnDelete")
	s.Patch("dp/gw", `{"spec":{"updateStrategy":{"mode":"manual","partition":1}}}`)
	s.Becomes("statefulset/gw", ".spec.updateStrategy.rollingUpdate.partition", "1")
	s.Patch("dp/gw", `{"spec":{"updateStrategy":{"mode":"automatic","partition":null}}}`)
	s.Becomes("statefulset/gw", ".spec.updateStrategy.type", "OnDelete")
	monitorPeering(s, false, "RollingUpdate")
	s.Ready("gw")
	assert.Equal(t, uid, s.Field("pod/gw-0", ".metadata.uid"))
}

func TestAPausedRolloutSaysSoAndEndsWhenItIsResumed(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "rollout")
	s.Apply(env.Service("gw"))
	s.Ready("gw")
	s.Patch("dpm/gw", `{"spec":{"lifecycleDebounceMs":1000}}`)
	monitorPeering(s, true, "OnDelete")
	first := s.Changes("dp/gw", ".status.rolloutHistory.current", "")
	s.Kubectl("annotate", "dp", "gw", "datapower.ibm.com/pause-rollout=true")
	s.Patch("dp/gw", `{"spec":{"env":[{"name":"COLOUR","value":"blue"}]}}`)
	s.Says("dp/gw", "Ready", "False", "ready: 1/1, updated: 0/1",
		"the rollout is paused by annotation datapower.ibm.com/pause-rollout")
	paused := s.Changes("dp/gw", ".status.rolloutHistory.current", first)
	s.Says("dpr/"+paused, "Progressing", "False Paused")
	s.Kubectl("annotate", "dp", "gw", "datapower.ibm.com/pause-rollout-")
	s.Ready("gw")
	assert.Equal(t, "blue", s.Field("pod/gw-0", `.spec.containers[0].env[?(@.name=="COLOUR")].value`))
	revision := s.Field("statefulset/gw", ".status.updateRevision")
	s.Becomes("dp/gw", ".status.rolloutHistory.current", revision)
	s.Becomes("dpr/"+revision, ".status.workComplete", "true")
}
