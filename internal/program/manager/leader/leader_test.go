package leader

import (
	"context"
	"errors"
	"slices"
	"testing"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

// labelledPods lists the pods with the label, like the cache.
type labelledPods struct{ client.Client }

func (l labelledPods) List(ctx context.Context, list client.ObjectList, _ ...client.ListOption) error {
	return l.Client.List(ctx, list, client.MatchingLabels{Label: "true"})
}

// cluster returns the labeler of pod own in a cluster with these pods, of which some are labelled, and its writes.
func cluster(t *testing.T, uid types.UID, labelled ...string) (*labeler, *[]string) {
	t.Helper()
	var pods []client.Object
	for _, name := range []string{"a", "b", "own"} {
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: name, UID: types.UID("uid-of-" + name)}}
		if slices.Contains(labelled, name) {
			pod.Labels = map[string]string{Label: "true"}
		}
		pods = append(pods, pod)
	}
	var writes []string
	clients := fake.NewClientBuilder().WithScheme(clientgoscheme.Scheme).WithObjects(pods...).WithInterceptorFuncs(interceptor.Funcs{
		Patch: func(ctx context.Context, c client.WithWatch, pod client.Object, patch client.Patch, options ...client.PatchOption) error {
			text, err := patch.Data(pod)
			writes = append(writes, pod.GetName()+" "+string(text))
			return errors.Join(err, c.Patch(ctx, pod, patch, options...))
		},
	}).Build()
	return &labeler{labelled: labelledPods{clients}, client: clients, label: Label, own: podNamed("ns", "own", uid), failures: NewFailures()}, &writes
}

func TestOnlyTheLeaderWearsTheLabel(t *testing.T) {
	const (
		takes  = `own {"metadata":{"labels":{"leader":"true"},"uid":"uid-of-own"}}`
		aLoses = `a {"metadata":{"labels":{"leader":null},"uid":"uid-of-a"}}`
		bLoses = `b {"metadata":{"labels":{"leader":null},"uid":"uid-of-b"}}`
	)
	for name, tc := range map[string]struct{ labelled, want []string }{
		"no pod is labelled":                 {nil, []string{takes}},
		"the own pod is labelled":            {[]string{"own"}, nil},
		"others lose it before it is taken":  {[]string{"a", "b"}, []string{aLoses, bLoses, takes}},
		"another one is labelled beside own": {[]string{"b", "own"}, []string{bLoses}},
	} {
		t.Run(name, func(t *testing.T) {
			l, writes := cluster(t, "uid-of-own", tc.labelled...)
			_, err := l.reconcile(t.Context(), ctrl.Request{})
			require.NoError(t, err)
			assert.Equal(t, tc.want, *writes)

			*writes = nil
			_, err = l.reconcile(t.Context(), ctrl.Request{})
			require.NoError(t, err)
			assert.Empty(t, *writes, "once is enough")

			stopped, stop := context.WithCancel(t.Context())
			stop()
			require.NoError(t, l.resign(stopped))
			var left corev1.PodList
			require.NoError(t, l.labelled.List(t.Context(), &left))
			assert.Empty(t, left.Items, "the next leader finds no other")
		})
	}
}

func TestAPodThatTookTheNameOfTheLeaderLosesTheLabel(t *testing.T) {
	l, writes := cluster(t, "another", "own")
	_, _ = l.reconcile(t.Context(), ctrl.Request{})
	assert.Equal(t, `own {"metadata":{"labels":{"leader":null},"uid":"uid-of-own"}}`, (*writes)[0])

	l, writes = cluster(t, "", "own")
	_, err := l.reconcile(t.Context(), ctrl.Request{})
	require.NoError(t, err)
	assert.Empty(t, *writes, "who does not know its UID takes the name for itself")
}

func TestAFailureIsCountedAndTriedAgain(t *testing.T) {
	l, _ := cluster(t, "uid-of-own")
	l.own.Name = "gone"
	_, err := l.reconcile(t.Context(), ctrl.Request{})
	require.Error(t, err)
	assert.InDelta(t, 1, testutil.ToFloat64(l.failures), 0)
	require.NoError(t, l.write(t.Context(), l.own, nil), "a pod that is gone has no label")
}
