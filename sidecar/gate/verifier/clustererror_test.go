// SPDX-License-Identifier: Apache-2.0

package verifier

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/gate"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// overloaded fails each read of a single object.
type overloaded struct{ client.Reader }

func (overloaded) Get(context.Context, client.ObjectKey, client.Object, ...client.GetOption) error {
	return apierrors.NewServiceUnavailable("etcd is slow")
}

// verifyingWithToken creates a service whose request needs a Secret.
func (b *bench) verifyingWithToken() types.NamespacedName {
	require.NoError(b, b.Create(b.Context(), &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "token"}, Data: map[string][]byte{"key": []byte("a")},
	}))
	request := get("/a")
	request.Headers = []v1beta3.RequestHeader{{Name: "Authorization", ValueFrom: &v1beta3.HeaderSource{
		SecretKeyRef: v1beta3.SecretKey{Name: "token", Key: "key"},
	}}}
	return b.verifying("shop", "gw", request)
}

func TestTheGateNamesAnErrorOfTheAPIServerAndPassesAfterIt(t *testing.T) {
	for name, fail := range map[string]func(*bench){
		"the request": func(b *bench) { b.sender.Live = overloaded{b.Client} },
		"the reading": func(b *bench) {
			b.problem = peering.Problem{
				Reason: inspection.ReasonPinFailed, Message: "etcd is slow", IsClusterError: true,
			}
		},
	} {
		synctest.Test(t, func(t *testing.T) {
			b := newBench(t, healthy)
			key := b.verifyingWithToken()
			usual := b.problem
			fail(b)
			for range 12 {
				b.send(key)
				require.Zero(t, b.gate(key), name)
				time.Sleep(benchTimeout / 4)
			}
			g, current := b.read(key)
			shown := gatewaypod.Condition(g.Pods[1], datapower.PodConditionRolloutGate)
			assert.Contains(t, shown.Message, "etcd is slow", name)
			assert.Contains(t, gate.Status(b.verifier.Observe(g, current)).Checks[0].Message, "etcd is slow", name)

			b.sender.Live, b.problem = b.Client, usual
			verdict, _ := b.decide(key)
			assert.True(t, verdict.Passed, name)
		})
	}
}

func TestAnUnreadSecretRejectsIfItIsAbsentOrNoOtherGatewayServes(t *testing.T) {
	for want, fail := range map[string]func(*bench){
		"Secret token does not exist": func(b *bench) {
			require.NoError(b, b.DeleteAllOf(b.Context(), &corev1.Secret{}, client.InNamespace("shop")))
		},
		"etcd is slow": func(b *bench) {
			b.sender.Live = overloaded{b.Client}
			old := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "gw-0"}}
			require.NoError(b, b.Delete(b.Context(), old))
		},
	} {
		synctest.Test(t, func(t *testing.T) {
			b := newBench(t, healthy)
			key := b.verifyingWithToken()
			fail(b)
			verdict, _ := b.decide(key)
			assert.Equal(t, datapower.ReasonRequestFailed, verdict.Reason)
			assert.Contains(t, verdict.Message, want)
		})
	}
}
