//go:build slow

package product_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/env"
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
