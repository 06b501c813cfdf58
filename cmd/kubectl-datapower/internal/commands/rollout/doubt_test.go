// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"maps"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

const (
	numbers     = "canary 212 (200 faults), old gateway 3 (0)"
	doubtAdvice = ", because the canary has logged errors for too many transactions: " + numbers + `
To reject the change, run:
  kubectl datapower rollout abort gw -n prod --revision=2
If the errors are harmless, run:
  kubectl datapower rollout promote gw -n prod --revision=2`
)

// raiseDoubt does what the sidecar does at the end of a soak.
func raiseDoubt(t *testing.T, u *Terminal) {
	t.Helper()
	rollout := &v1beta1.DataPowerRollout{}
	require.NoError(t, u.Objects.Get(t.Context(), client.ObjectKey{Namespace: "prod", Name: "gw-2"}, rollout))
	soak := rolloutstate.SoakOf(rollout)
	soak.Doubt = numbers
	maps.Copy(rollout.Annotations, annotation(t, datapower.SoakAnnotation, soak))
	rollout.Status.Canary = &v1beta3.Canary{
		Checks: []v1beta3.Check{{Name: datapower.ErrorsCheck, Result: v1beta3.CheckRetrying, Message: numbers}},
	}
	require.NoError(t, u.Objects.Update(t.Context(), rollout))
}

func deploy(t *testing.T, u *Terminal, d Deployment) error {
	t.Helper()
	o := cli.Options{IOStreams: genericiooptions.NewTestIOStreamsDiscard()}
	d.Timeout = time.Minute
	_, err := d.Watch(t.Context(), o, cli.Clients{Objects: u.Cluster(), Namespace: "prod"}, "gw")
	return err
}

func TestADoubtEndsAWaitAndOnlyAPersonOverridesIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		u := verifying(t, v1beta3.RolloutGate{SoakSeconds: new(int32(60))}, datapower.ReasonAwaitingPromotion)
		raiseDoubt(t, u)
		require.EqualError(t, u.Run("rollout", "status", "gw", "--watch"), ErrHeld.Error()+doubtAdvice)
		require.ErrorIs(t, deploy(t, u, Deployment{}), ErrHeld)
		approval := Deployment{CheckApproval: func(context.Context, Outcome) error { return nil }}
		require.EqualError(t, deploy(t, u, approval), ErrNotApproved.Error()+doubtAdvice)
		assert.NotContains(t, ServiceOf(t, u).Annotations, datapower.PromoteRevisionAnnotation)

		require.NoError(t, u.Run("rollout", "accept", "gw", "--yes"))
		assert.Equal(t, "gw-2", ServiceOf(t, u).Annotations[datapower.AcceptRevisionAnnotation])
		require.NoError(t, u.Run("rollout", "promote", "gw", "--revision=2"))
		assert.Contains(t, u.Out.String(), "The promotion overrides the check errors: "+numbers)
		assert.NoError(t, u.Run("rollout", "status", "gw"))
	})
}

func TestAnApprovalFailsOnADoubtThatArisesAfterItsLook(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		u := verifying(t, v1beta3.RolloutGate{AutoPromote: new(false)}, datapower.ReasonAwaitingPromotion)
		approval := Deployment{CheckApproval: func(context.Context, Outcome) error {
			raiseDoubt(t, u)
			return nil
		}}
		require.ErrorIs(t, deploy(t, u, approval), ErrNotApproved)
	})
}

func TestAnApprovalFailsOnADoubtBesideAnObstacle(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		u := supervisedSoak(t)
		raiseDoubt(t, u)
		replan(t, u, func(p *rolloutstate.Plan) {
			p.Obstacle = rolloutstate.Verdict{Reason: datapower.ReasonLintFailed, Message: "a certificate has expired"}
		})
		err := deploy(t, u, Deployment{CheckApproval: func(context.Context, Outcome) error { return nil }})
		require.ErrorIs(t, err, ErrNotApproved)
		assert.Regexp(t, "has expired.* rollout accept gw -n prod$", err)
	})
}
