//go:build slow

package product_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/env"
)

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
