// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/evidence"
	"github.com/datapower-operator/datapower-operator/internal/rollout/gaterequest"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

// rejectedService returns a user whose revision gw-2 is rejected, and who has the evidence of some revision.
func rejectedService(t *testing.T, revision string) *Terminal {
	verdict := rolloutstate.Verdict{Reason: datapower.ReasonRequestFailed, Message: "request greeting failed"}
	service := Running(2, "False")
	service.Status.RolloutState = string(rolloutstate.Rejected)
	service.Status.Conditions = append(service.Status.Conditions, metav1.Condition{
		Type: datapower.ConditionStalled, Status: "True", Reason: verdict.Reason,
		Message: rolloutstate.Plan{}.Advice(verdict, service),
	})
	set := StatefulSet("gw-2", appsv1.OnDeleteStatefulSetStrategyType)
	plan := rolloutstate.Plan{State: rolloutstate.Rejected, Hash: "hash", Desired: "gw-2", Verdict: verdict}
	set.Annotations = map[string]string{datapower.RolloutPlanAnnotation: string(MustJSON(t, plan))}
	u := newTerminal(t, service, set, Monitor(true))
	found := evidence.Evidence{
		Time: Before(time.Minute), Revision: revision, Verdict: verdict, Pod: "gw-1", Container: "datapower",
		Log: "first\nkubectl get is only text\x1b[2J\nlast\n",
		Requests: []gaterequest.Exchange{
			{Name: "closed", Request: "GET / on port 81", Problem: "port 81 refused the connection"},
			{
				Name: "greeting", Request: "GET / on port 80", Problem: "wrong body", ExpectedText: "hello",
				Response: &gaterequest.Response{
					Status: 200, ContentType: "text/\u009bplain", Body: []byte("bye\a\nProblem   none"),
					Truncated: true,
				},
			},
		},
	}
	metadata := metav1.ObjectMeta{Namespace: "prod", Name: evidence.SecretName("gw")}
	require.NoError(t, found.Write(t.Context(), u.Objects, u.Objects, metadata))
	return u
}

func TestTheEvidenceIsPrintedAsHarmlessText(t *testing.T) {
	u := rejectedService(t, "gw-2")
	require.NoError(t, u.Run("logs", "gw", "--rejected", "--tail=2", "--context=wanted"))
	Golden(t, "rejected.txt", u.Out.String())
}

func TestOnlyTheEvidenceOfThePresentRejectionIsOffered(t *testing.T) {
	const command = "kubectl datapower logs gw --rejected -n prod\n"
	for revision, want := range map[string]error{"gw-2": nil, "gw-1": evidence.ErrNone} {
		u := rejectedService(t, revision)
		require.NoError(t, u.Run("status", "gw"))
		assert.Equal(t, want == nil, strings.Contains(u.Out.String(), command))
		err := u.Run("rollout", "status", "gw")
		require.Error(t, err)
		assert.Equal(t, want == nil, strings.HasSuffix(err.Error()+"\n", command))
		assert.ErrorIs(t, u.Run("logs", "pod/gw-1", "--rejected"), want)
		assert.ErrorIs(t, u.Run("logs", "gw", "--rejected"), want)
	}
}

func TestAllAdviceKeepsTheContext(t *testing.T) {
	for _, line := range []string{
		"status", "status gw", "rollout status gw", "rollout pause gw", "reset-peering gw -y",
	} {
		u := rejectedService(t, "gw-2")
		_ = u.Run(strings.Fields(line + " --context wanted")...) // rollout status fails.
		printed := u.Out.String() + u.Problem.String()
		require.Contains(t, printed, "kubectl ", line)
		assert.Equal(t, strings.Count(printed, "kubectl "), strings.Count(printed, " --context wanted "), printed)
	}
}
