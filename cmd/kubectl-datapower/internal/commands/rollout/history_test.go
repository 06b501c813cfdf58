// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/releases"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestTheHistoryShowsWhichRevisionsAreStableOrRejected(t *testing.T) {
	rejected := func(r *v1beta1.DataPowerRollout) *v1beta1.DataPowerRollout {
		r.Annotations[datapower.VerdictAnnotation] = `{"reason":"ObjectsDown","message":"shop/partner\nis down"}`
		return r
	}
	const earlier = "Rejected ObjectsDown"
	lint := rolloutstate.Verdict{Reason: "LintFailed", Message: "a file is missing"}
	for name, c := range map[string]struct {
		plan rolloutstate.Plan
		want []string // State and reason of the revisions 1 to 4.
	}{
		"a candidate is blocked": {
			rolloutstate.Plan{State: rolloutstate.Blocked, Stable: "gw-2", Desired: "gw-4", Verdict: lint},
			[]string{"Superseded -", "Stable -", earlier, "Blocked LintFailed"},
		},
		"a candidate is being verified": {
			rolloutstate.Plan{State: rolloutstate.Verifying, Stable: "gw-2", Desired: "gw-4"},
			[]string{"Superseded -", "Stable -", earlier, "Verifying GatewayStarting"},
		},
		"a first installation waits for its requests": {
			rolloutstate.Plan{
				State: rolloutstate.Stable, Desired: "gw-4", FirstInstallation: true,
				Policy: rolloutstate.Policy{Requests: "any"},
			},
			[]string{"Superseded -", "Superseded -", earlier, "Verifying GatewayStarting"},
		},
		"a candidate was promoted": {
			rolloutstate.Plan{State: rolloutstate.Progressing, Stable: "gw-4", Desired: "gw-4"},
			[]string{"Superseded -", "Superseded -", earlier, "Stable GatewayStarting"},
		},
		"a rejected revision was accepted": {
			rolloutstate.Plan{State: rolloutstate.Progressing, Stable: "gw-3", Desired: "gw-3"},
			[]string{"Superseded -", "Superseded -", "Stable -", "Superseded -"},
		},
		"Kubernetes replaces the pods": {
			rolloutstate.Plan{},
			[]string{"Stable -", "Superseded -", earlier, "Progressing GatewayStarting"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			c.plan.Hash = "any"
			plan, err := json.Marshal(c.plan)
			require.NoError(t, err)
			set := StatefulSet("gw-4", appsv1.OnDeleteStatefulSetStrategyType)
			set.Annotations = map[string]string{datapower.RolloutPlanAnnotation: string(plan)}
			set.Status.CurrentRevision = "gw-1"
			u := newTerminal(t, Service(), set, rejected(Rollout(1, true)), Rollout(2, true),
				rejected(Rollout(3, false)),
				ProgressingAs(Rollout(4, false), "True", "GatewayStarting", "gw-1 is starting"))

			require.NoError(t, u.Run("rollout", "history", "gw"))
			var got []string
			for _, line := range strings.Split(strings.TrimSpace(u.Out.String()), "\n")[1:] {
				got = append(got, strings.TrimSuffix(strings.Join(strings.Fields(line)[4:], " "), " - - - true"))
			}
			assert.Equal(t, c.want, got)
		})
	}
}

func TestTheHistoryListsTheRolloutsOfTheService(t *testing.T) {
	u := newTerminal(t, Service(), Rollout(10, false), Rollout(9, true), Forged())
	require.NoError(t, u.Run("rollout", "history", "gw"))
	Golden(t, "rollout-history.txt", u.Out.String())
	u = newTerminal(t, Service())
	require.NoError(t, u.Run("rollout", "history", "gw"))
	assert.Contains(t, u.Out.String(), whenRecorded)
}

func TestTheHistoryNamesTheVersionTheCommitAndTheCause(t *testing.T) {
	rollout := Rollout(1, true)
	metav1.SetMetaDataLabel(&rollout.ObjectMeta, datapower.VersionLabel, "10.6.0.11")
	rollout.Annotations[datapower.CauseAnnotation] = "shop-local/hello.js\x1b[2J"
	deployed := releases.List{}.With(strings.Repeat("c0", 20), "gw-1", true)
	record := &corev1.ConfigMap{
		Namespace: "prod", Name: "gw-deploy-record", Data: map[string]string{releases.Key: deployed.Encode()},
	}
	u := newTerminal(t, Service(), StatefulSet("gw-1", appsv1.OnDeleteStatefulSetStrategyType), rollout, record)
	require.NoError(t, u.Run("rollout", "history", "gw"))
	assert.Contains(t, u.Out.String(), "10.6.0.11   c0c0c0c0c0c0   shop-local/hello.js [2J   true\n")
}

func TestTheHistoryShowsWhichRevisionsCanBeRestored(t *testing.T) {
	first := Rollout(1, true) // The record no longer has this revision, and its ConfigMap has no copy.
	first.Annotations[datapower.ServiceSpecAnnotation] = string(MustJSON(t, SpecWith(t)))
	shop := NewShop(t).Deploy("image: two").Promote().Deploy("image: three").Promote()
	u := shop.Terminal(newTerminal, first, Rollout(2, true), Rollout(3, true))
	require.NoError(t, u.Run("rollout", "history", "gw"))
	assert.Regexp(t, `RESTORABLE\n1 .* false\n2 .* true\n3 .* true\n`, u.Out.String())
}

func TestTheMessageOfARejectionStandsBelowTheTableAndInJSON(t *testing.T) {
	rollout := Rollout(1, false)
	rollout.Annotations[datapower.VerdictAnnotation] = `{"reason":"ObjectsDown","message":"shop/partner is down"}`
	u := newTerminal(t, Service(), rollout)
	require.NoError(t, u.Run("rollout", "history", "gw"))
	assert.Equal(t, "\nRevision 1: shop/partner is down\n", u.Problem.String())
	require.NoError(t, u.Run("rollout", "history", "gw", "-o", "json"))
	assert.JSONEq(t, `{"revisions": [{"revision": 1, "name": "gw-1", "complete": false, "state": "Rejected",
		"created": "2026-01-02T11:00:00Z", "reason": "ObjectsDown", "message": "shop/partner is down",
		"restorable": true}]}`, u.Out.String())

	u = newTerminal(t, Service())
	require.NoError(t, u.Run("rollout", "history", "gw", "-o", "json"))
	assert.JSONEq(t, `{"revisions": []}`, u.Out.String())
}
