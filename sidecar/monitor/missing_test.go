// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

func TestAMissingPeeringIsAFaultUnlessTheGatewayMayStillGetIt(t *testing.T) {
	for name, c := range map[string]struct {
		gateway    peering.Gateway
		generation int64
		isFault    bool
	}{
		"the gateway is up to date": {peering.Gateway{Ready: true}, 1, true},
		"the gateway is outdated":   {peering.Gateway{Ready: true, Outdated: true}, 1, false},
		"the gateway is starting":   {peering.Gateway{}, 1, false},
		"the spec is not deployed":  {peering.Gateway{Ready: true}, 2, false},
	} {
		service := &v1beta3.DataPowerService{ObjectMeta: metav1.ObjectMeta{Generation: c.generation}}
		service.Spec.Peering = []v1beta3.Peering{{Domain: "shop", Name: "limits"}}
		service.Status.Conditions = []metav1.Condition{{Type: datapower.ConditionReady, ObservedGeneration: 1}}
		problems := map[types.UID]peering.Problem{}
		found := &inspection.Inspection{Gateways: []*peering.Gateway{&c.gateway}, Problems: problems}
		found.Pods = []*corev1.Pod{{}}
		addMissing(found, peering.Plan{}, service)
		assert.EqualValues(t, datapower.ReasonPeeringMissing, problems[""].Reason, name)
		assert.Equal(t, c.isFault, !problems[""].Passing, name)
	}
}
