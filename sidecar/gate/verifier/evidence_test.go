// SPDX-License-Identifier: Apache-2.0

package verifier

import (
	"context"
	"encoding/json"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr/funcr"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/rollout/evidence"
	"github.com/datapower-operator/datapower-operator/internal/rollout/gaterequest"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/sidecar/gate"
)

func failsB(_, path string, _ int) int {
	if path == "/b" {
		return 500
	}
	return 200
}

func TestARejectionKeepsTheLogAndTheFailedResponsesOnlyInTheSecret(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBench(t, failsB)
		key := b.verifying("shop", "gw", get("/a"), get("/b"))
		verdict, _ := b.decide(key)
		found, err := evidence.Read(t.Context(), b.Client, key)
		require.NoError(t, err)
		assert.True(t, found.Explains(rolloutstate.Plan{Desired: "gw-new", Verdict: verdict}))
		assert.Equal(t, "hush-log\n", found.Log)
		require.Len(t, found.Requests, 1)
		assert.Equal(t, &gaterequest.Response{Status: 500, Body: []byte("hush-body of " + canaryIP)},
			found.Requests[0].Response)
		g, current := b.read(key)
		public, err := json.Marshal([]any{g.Service, g.Set, g.Pods, current})
		require.NoError(t, err)
		assert.NotContains(t, string(public), "hush")

		b.editPlan(func(plan *rolloutstate.Plan) { plan.State = rolloutstate.Rejected })
		b.send(key)
		again := gate.Decision{Canary: g.Pods[1], Verdict: rolloutstate.Verdict{Reason: "again"}}
		b.verifier.Evidence.Keep(t.Context(), b.verifier.Observe(g, current), again)
		found, err = evidence.Read(t.Context(), b.Client, key)
		require.NoError(t, err)
		assert.Empty(t, found.Requests, "The responses must leave the memory.")
	})
}

func TestAfterARestartOfTheSidecarTheEvidenceHasOnlyTheLog(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBench(t, failsB)
		key := b.verifying("shop", "gw", get("/b"))
		b.send(key)
		time.Sleep(benchTimeout)
		b.send(key)
		b.restart()
		assert.True(t, b.gate(key).Rejected())
		found, err := evidence.Read(t.Context(), b.Client, key)
		require.NoError(t, err)
		assert.NotEmpty(t, found.Log)
		assert.Empty(t, found.Requests)
	})
}

// failingCreate is an API server that creates nothing.
type failingCreate struct {
	client.Client
	fail func(context.Context) error
}

func (f failingCreate) Create(ctx context.Context, _ client.Object, _ ...client.CreateOption) error {
	return f.fail(ctx)
}

func (b *bench) failCreation(fail func(context.Context) error) {
	b.verifier.Evidence.Writer = failingCreate{b.Client, fail}
}

func TestNoFailureOfTheEvidencePreventsTheVerdict(t *testing.T) {
	block := func(ctx context.Context) error {
		<-ctx.Done()
		return ctx.Err()
	}
	blockLog := func(ctx context.Context, _ *corev1.Pod, _ *corev1.PodLogOptions) (io.ReadCloser, error) {
		return nil, block(ctx)
	}
	refuse := func(context.Context) error { return apierrors.NewBadRequest("a policy quotes hush-log") }
	foreign := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "gw-canary-log"}}
	for name, c := range map[string]struct {
		prepare func(*bench)
		want    error
	}{
		"the log hangs":    {func(b *bench) { b.verifier.Evidence.OpenLog = blockLog }, nil},
		"the write hangs":  {func(b *bench) { b.failCreation(block) }, evidence.ErrNone},
		"a policy refuses": {func(b *bench) { b.failCreation(refuse) }, evidence.ErrNone},
		"a user's Secret": {
			func(b *bench) { require.NoError(b, b.Create(b.Context(), foreign)) }, evidence.ErrForeign,
		},
	} {
		synctest.Test(t, func(t *testing.T) {
			b := newBench(t, failsB)
			var logged string
			b.verifier.Evidence.Log = funcr.New(func(_, line string) { logged += line }, funcr.Options{})
			key := b.verifying("shop", "gw", get("/b"))
			c.prepare(b)
			verdict, took := b.decide(key)
			assert.True(t, verdict.Rejected(), name)
			assert.LessOrEqual(t, took, benchTimeout+5*time.Second, name)
			_, err := evidence.Read(t.Context(), b.Client, key)
			assert.ErrorIs(t, err, c.want, name)
			assert.Contains(t, logged, "Failed to", name)
			assert.NotContains(t, logged, "hush", name)
		})
	}
}
