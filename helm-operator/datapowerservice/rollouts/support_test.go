// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
)

// moveListener promotes the revision "new", which listens on port 8081 instead of 8080. Both pods run it.
func (f *fixture) moveListener() {
	f.targetPort, f.services.ports.Open = 8081, []int32{8081}
	f.passCanary()
	f.advance()
	f.startPod("gw-0", "new", corev1.ConditionTrue)
	f.startPod("gw-1", "new", corev1.ConditionTrue)
}

func TestANewTargetPortTakesEffectOnlyWhenReadyGatewaysListenOnIt(t *testing.T) {
	for name, c := range map[string]struct {
		prepare        func(*fixture)
		image          string
		open, unserved []int32
		target         int32
	}{
		"the gateways listen on both ports": {image: "old", open: []int32{8080, 8081}, target: 8081},
		"no revision has the listener":      {image: "old", open: []int32{8080}, unserved: []int32{8081}, target: 8080},
		"only the candidate has it":         {image: "new", open: []int32{8081}, target: 8080},
		"the listener has moved": {
			prepare: (*fixture).moveListener, image: "new", open: []int32{8081}, target: 8081,
		},
		"the listener has moved back": {prepare: func(f *fixture) {
			f.moveListener()
			f.startPod("gw-0", "old", corev1.ConditionTrue)
			f.startPod("gw-1", "old", corev1.ConditionTrue)
		}, image: "old", open: []int32{8080}, unserved: []int32{8081}, target: 8080},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			if c.prepare != nil {
				c.prepare(f)
			}
			f.targetPort, f.services.ports.Open, f.services.ports.Unserved = 8081, c.open, c.unserved
			f.deploy(c.image)
			require.Len(t, f.service.Spec.Ports, 1)
			assert.Equal(t, c.target, f.service.Spec.Ports[0].TargetPort.IntVal)
		})
	}
}

func TestADeploymentIsDueWhenTheRecordNoLongerFitsTheStatusOrThePods(t *testing.T) {
	for name, c := range map[string]struct {
		prepare    func(*fixture)
		isRecorded bool
	}{
		"the operator has restarted":    {(*fixture).restart, true},
		"a change was not written":      {func(f *fixture) { f.record("new") }, false},
		"the pods have another port":    {(*fixture).moveListener, false},
		"the Service has followed them": {func(f *fixture) { f.moveListener(); f.deploy("new") }, true},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			c.prepare(f)
			isRecorded, err := f.stager.IsRecorded(t.Context(), f.in)
			require.NoError(t, err)
			assert.Equal(t, c.isRecorded, isRecorded)
		})
	}
}
