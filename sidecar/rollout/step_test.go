// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/types"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

func TestARolloutWaitsForAGatewayWhoseNodeMayBeLost(t *testing.T) {
	clock := clocktesting.NewFakePassiveClock(time.Now())
	r, patience := &Roller{Clock: clock}, peering.NewPatience(clock)
	found := &inspection.Inspection{
		Gateways: []*peering.Gateway{{Name: "gw-0", UID: "uid", Ready: true, Unanswered: true}},
		Problems: map[types.UID]peering.Problem{"uid": {Reason: inspection.ReasonUnreachable}},
	}
	reason := func() string {
		state, err := r.observe(t.Context(), &v1beta3.DataPowerService{}, &appsv1.StatefulSet{}, found, patience, "")
		require.NoError(t, err)
		return state.Reason
	}
	assert.Equal(t, datapower.ReasonWaitingForPods, reason())
	clock.SetTime(clock.Now().Add(time.Hour))
	assert.Empty(t, reason(), "it may never answer")
}
