// SPDX-License-Identifier: Apache-2.0

package rolloutstate

import (
	"testing"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

func TestTheAdviceAddsNothingToTheLastCommandOfAnUnprotectedPeering(t *testing.T) {
	service := &metav1.ObjectMeta{Namespace: "prod", Name: "gw"}
	verdict := Verdict{Reason: datapower.ReasonPeeringUnprotected, Message: "kubectl annotate dp gw a=true"}
	assert.Equal(t, verdict.Message+" ; to take the change back: kubectl datapower rollout undo gw -n prod",
		Plan{WayBack: ByUndo}.Advice(verdict, service))
	for _, way := range []WayBack{BySecrets, BySecretsOrSite, NoWayBack} {
		assert.Equal(t, verdict.Message, Plan{WayBack: way}.Advice(verdict, service), way)
	}
}
