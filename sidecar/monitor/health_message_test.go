// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

func TestTheMessageOfPeeringHealthyBeginsWithTheFault(t *testing.T) {
	of := func(pod string, problem peering.Problem) trouble {
		return trouble{pod: &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: pod}}, Problem: problem}
	}
	health := healthOf(&result{gateways: make([]v1beta2.MonitoredGateway, 3), troubles: []trouble{
		of("gw-0", peering.Problem{Reason: peering.ReasonLinkDown, Message: "effect", Passing: true}),
		of("gw-2", peering.Problem{Reason: datapower.ReasonPeeringMissing, Message: "cause"}),
	}})
	assert.Equal(t, "1 of 3 gateways healthy; gw-2: PeeringMissing: cause; gw-0: LinkDown: effect", health.Message)
}
