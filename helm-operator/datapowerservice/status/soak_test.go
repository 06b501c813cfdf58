// SPDX-License-Identifier: Apache-2.0

package status

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/certificate"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/traffic"
)

// soaking lets the canary gw-2 wait for a person since the epoch.
func soaking(in *Input) {
	rollingOut("Verifying", 1, "soaking gw-2")(in)
	in.StatefulSet.Annotations[datapower.RolloutPlanAnnotation] = `{"hash": "a", "state": "Verifying",
		"stable": "gw-old", "desired": "gw-new", "isEdit": true,
		"policy": {"operated": true, "gate": {"autoPromote": false}}}`
	pod(2, `status: {conditions: [{type: Ready, status: "True"},
		{type: datapower.ibm.com/rollout-gate, status: "True", reason: Soaking}]}`)(in)
	in.Rollouts[0].Status.Conditions[0].Reason = datapower.ReasonAwaitingPromotion
	in.Rollouts[0].Annotations = map[string]string{
		datapower.SoakAnnotation: `{"pod": "gw-2", "since": "` + epoch.Format(time.RFC3339) + `"}`,
	}
}

func TestASoakIsProgressAndWarnsOnlyAfterADay(t *testing.T) {
	in := healthy(t, soaking)
	got := Compute(in)
	assert.Equal(t, "Soaking", got.RolloutState)
	assert.Equal(t, "True AwaitingPromotion: soaking gw-2", computed(got, datapower.ConditionReconciling))
	assert.Empty(t, got.Warnings)

	in.Now = in.Now.Add(got.RequeueAfter)
	assert.Equal(t, epoch.Add(24*time.Hour), in.Now)
	got = Compute(in)
	require.Len(t, got.Warnings, 1)
	assert.Equal(t, datapower.WarningPromotionOverdue, got.Warnings[0].Kind)
	assert.Contains(t, got.Warnings[0].Message, "rollout promote gw -n gateways")
}

func TestAServiceWhoseOnlyGatewaySoaksIsNotReady(t *testing.T) {
	in := healthy(t, soaking, set("{spec: {replicas: 1}, status: {replicas: 1, readyReplicas: 1}}"))
	in.Pods = in.Pods[2:]
	got := Compute(in)
	assert.Equal(t, "Soaking", got.RolloutState)
	assert.Regexp(t, "^False .*not promoted yet", computed(got, datapower.ConditionReady))
	assert.Regexp(t, "^True", computed(got, datapower.ConditionAvailable))
}

func TestASoakNamesWaitingSecretsAndTheCertificatesOfItsCanary(t *testing.T) {
	in := healthy(t, soaking)
	in.Record.Stable = &rolloutrecord.Revision{Secrets: map[string]string{"tls": "a", "admin": "a"}}
	in.Record.Desired.Secrets = map[string]string{"tls": "b", "admin": "a"}
	in.Record.Desired.Certificates = []certificate.Use{{NotAfter: epoch.Unix()}}
	warnings := Compute(in).Warnings
	require.Len(t, warnings, 2)
	assert.Equal(t, datapower.WarningCertificateExpired, warnings[0].Kind)
	assert.Equal(t, datapower.WarningRenewalWaits, warnings[1].Kind)
	assert.Contains(t, warnings[1].Message, `Secret "tls" reaches only the canary`)
}

func TestTheStepSaysIfTheServiceDoesNotSelectTheCanary(t *testing.T) {
	in := healthy(t, soaking)
	in.Record.Arranged = &traffic.Arrangement{Selected: "gw-old"}
	assert.Contains(t, Compute(in).Step.Message, "the canary gets no traffic")
	in.Record.Arranged.IsNarrowed = true // The Service is about to widen.
	assert.Equal(t, "soaking gw-2", Compute(in).Step.Message)
}

func TestAHeldChangeNamesTheGatewaysThatLackTheStableRevision(t *testing.T) {
	in := healthy(t, soaking)
	in.Pods[0].Labels = map[string]string{appsv1.ControllerRevisionHashLabelKey: "gw-older"}
	warnings := Compute(in).Warnings
	require.Len(t, warnings, 1)
	assert.Equal(t, datapower.WarningGatewaysOutdated, warnings[0].Kind)
	assert.Regexp(t, ": gw-0$", warnings[0].Message)
}
