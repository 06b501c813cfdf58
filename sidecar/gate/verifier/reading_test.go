// SPDX-License-Identifier: Apache-2.0

package verifier

import (
	"context"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

func TestToleratedObjectsExcuseNoPortThatCannotBeComparedWithAnOldGateway(t *testing.T) {
	const open, closed = 8080, 9090
	answering := func(state, code string) *gateway.Client {
		return gatewayAnswering(t, map[string]string{
			"ObjectStatus": fmt.Sprintf(`{"Class":"HTTPSourceProtocolHandler","Name":"web","AdminState":"enabled",
				"OpState":%q,"EventCode":%q}`, state, code),
			"TCPTable": fmt.Sprintf(`{"localIP":"0.0.0.0","localPort":%d,"state":"listen"}`, open),
		})
	}
	up := answering("up", "0x00000000")
	down := answering("down", "0x00b30009")
	for name, c := range map[string]struct {
		canary               *gateway.Client
		isTolerated, isAlone bool
		want                 []int32
	}{
		"the old gateway has another port": {down, true, false, []int32{closed}},
		"there is no old gateway":          {down, true, true, []int32{closed}},
		"the objects reject the change":    {down, false, true, nil},
		"no object is down":                {up, true, false, nil},
	} {
		b := newBench(t, nil)
		key := b.verifying("shop", "gw")
		b.editPlan(func(plan *rolloutstate.Plan) {
			plan.ToleratesObjectsDown = c.isTolerated
			plan.Policy.Ports = []int32{open, closed}
		})
		g, _ := b.read(key)
		canary := g.Pods[1]
		if c.isAlone {
			g.Pods = g.Pods[1:]
		}
		g.Connect = func(_ context.Context, pod *corev1.Pod) (*gateway.Client, peering.Problem) {
			if pod == canary {
				return c.canary, peering.Problem{}
			}
			return up, peering.Problem{}
		}
		found := b.verifier.readCanary(t.Context(), g, canary)
		require.Equal(t, c.canary == down, len(found.down) > 0, name)
		assert.Equal(t, c.want, found.ClosedPorts, name)
	}
}
