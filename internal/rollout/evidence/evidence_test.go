// SPDX-License-Identifier: Apache-2.0

package evidence

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

func TestEvidenceExplainsOnlyItsOwnRejection(t *testing.T) {
	type plan = rolloutstate.Plan
	found := Evidence{Revision: "gw-a", Verdict: rolloutstate.Verdict{Reason: "RequestFailed", Message: "why"}}
	for name, c := range map[string]struct {
		change func(*plan)
		want   bool
	}{
		"the same rejection": {func(*plan) {}, true},
		"a lint error":       {func(p *plan) { p.Verdict.Message = "a file is missing; why" }, true},
		"an undo":            {func(p *plan) { p.Verdict = rolloutstate.Verdict{} }, false},
		"another revision":   {func(p *plan) { p.Desired = "gw-b" }, false},
		"a retry":            {func(p *plan) { p.Verdict.Retry = "1" }, false},
		"other requests":     {func(p *plan) { p.Verdict.Requests = "1" }, false},
		"another finding":    {func(p *plan) { p.Verdict.Message = "other" }, false},
		"a site change": {func(p *plan) {
			p.Desired = "gw-b"
			p.Verdict.IsKept = true
			p.Verdict.Message += "; advice"
		}, true},
	} {
		present := plan{Desired: found.Revision, Verdict: found.Verdict}
		c.change(&present)
		assert.Equal(t, c.want, found.Explains(present), name)
	}
}

func TestOnlyAnotherRejectionReplacesTheEvidence(t *testing.T) {
	cluster := fake.NewClientBuilder().Build()
	store := func(pod types.UID, log string) string {
		metadata := metav1.ObjectMeta{Namespace: "shop", Name: SecretName("gw")}
		require.NoError(t, Evidence{PodUID: pod, Log: log}.Write(t.Context(), cluster, cluster, metadata))
		found, err := Read(t.Context(), cluster, client.ObjectKey{Namespace: "shop", Name: "gw"})
		require.NoError(t, err)
		return found.Log
	}
	assert.Equal(t, "first\xff", store("a", "first\xff"))
	assert.Equal(t, "first\xff", store("a", "the pod terminates"))
	assert.Equal(t, "second", store("b", "second"))
}
