// SPDX-License-Identifier: Apache-2.0

package founder

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/peeringstart"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

var (
	request = ctrl.Request{NamespacedName: types.NamespacedName{Name: "gw"}}
	begun   = metav1.NewTime(time.Now().Truncate(time.Second))
)

// startingPod returns a pod with a peering whose container runs.
func startingPod(name string, sign peeringstart.Sign) *corev1.Pod {
	running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: begun}}
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
		Name: name, UID: types.UID(name), Labels: map[string]string{datapower.ServiceLabel: "gw"},
		Annotations: map[string]string{
			revision.PeeringsAnnotation: "shop/sessions", datapower.PeeringStartAnnotation: sign.String(),
		},
	}}
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: datapower.ContainerName, State: running}}
	return pod
}

// wordsAfter reconciles several times, and returns the word of each pod.
func wordsAfter(t *testing.T, r *reconciler, reconciles int) (words []peeringstart.Word) {
	for range reconciles {
		_, err := r.Reconcile(t.Context(), request)
		require.NoError(t, err)
	}
	_, pods, err := list(t.Context(), r.client, request.NamespacedName)
	require.NoError(t, err)
	for _, pod := range pods {
		words = append(words, pod.Sign.Word)
	}
	return words
}

func TestTheSignOfAnotherPodOrContainerNamesNoFounder(t *testing.T) {
	restored := startingPod("gw-1", peeringstart.Sign{Word: peeringstart.Found, Pod: "other", Container: begun.Unix()})
	restarted := startingPod("gw-2", peeringstart.Sign{Word: peeringstart.Found, Pod: "gw-2", Container: 1})
	c := fake.NewClientBuilder().WithObjects(startingPod("gw-0", peeringstart.Sign{}), restored, restarted).Build()
	assert.Equal(t, []peeringstart.Word{peeringstart.Found, peeringstart.Wait, peeringstart.Wait},
		wordsAfter(t, &reconciler{client: c, live: c}, 2))
}

func TestAPodOfAReleaseThatStartsHasTheTurn(t *testing.T) {
	released := startingPod("gw-1", peeringstart.Sign{})
	released.Annotations = nil
	released.Spec.Containers = []corev1.Container{{Env: []corev1.EnvVar{{Name: "DATAPOWER_OPERATOR_PEERS"}}}}
	c := fake.NewClientBuilder().WithObjects(startingPod("gw-0", peeringstart.Sign{}), released).Build()
	assert.Equal(t, []peeringstart.Word{peeringstart.Wait, peeringstart.Unsigned},
		wordsAfter(t, &reconciler{client: c, live: c}, 2))
}

func TestALeaderWithAnOldListNamesNoSecondFounder(t *testing.T) {
	c := fake.NewClientBuilder().WithObjects(startingPod("gw-1", peeringstart.Sign{})).Build()
	leader := &reconciler{client: c, live: c}
	wordsAfter(t, leader, 1)
	// A second leader lists the claim of gw-1. Before it writes, pod 0 appears, and the first leader prefers pod 0.
	overtaken := interceptor.NewClient(c, interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, pods client.ObjectList, opts ...client.ListOption) error {
			require.NoError(t, c.List(ctx, pods, opts...))
			require.NoError(t, c.Create(ctx, startingPod("gw-0", peeringstart.Sign{})))
			wordsAfter(t, leader, 2)
			return nil
		},
	})
	assert.Equal(t, []peeringstart.Word{peeringstart.Found, peeringstart.Wait},
		wordsAfter(t, &reconciler{client: c, live: overtaken}, 1))
}

func TestNoRequestIsSentUnlessAPodWaits(t *testing.T) {
	member := startingPod("gw-0", peeringstart.Sign{Word: peeringstart.Found, Pod: "gw-0", Container: begun.Unix()})
	member.Status.ContainerStatuses[0].Started = new(true)
	unpeered := startingPod("gw-1", peeringstart.Sign{})
	unpeered.Annotations = nil
	cache := fake.NewClientBuilder().WithObjects(member, unpeered).Build()
	result, err := (&reconciler{client: cache}).Reconcile(t.Context(), request) // Any use of live would panic.
	require.NoError(t, err)
	assert.Zero(t, result)
}
