package reconciler

import (
	"context"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/references"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
)

// passphrase is a source that needs one generated Secret.
type passphrase struct {
	values.None
	outlives bool
}

func (p passphrase) Generated(*unstructured.Unstructured) ([]values.GeneratedSecret, error) {
	return []values.GeneratedSecret{{Name: "gw-passphrase", Key: "passphrase", Outlives: p.outlives}}, nil
}

func TestAGeneratedSecretChangesItsOwnerAndNothingElse(t *testing.T) {
	q, _ := newRequest()
	q.cr.SetAPIVersion("example.test/v1")
	q.cr.SetNamespace("prod")
	q.cr.SetName("gw")
	q.cr.SetUID("uid-gw")
	theirs := metav1.OwnerReference{APIVersion: "example.test/v1", Kind: "Backup", Name: "nightly", UID: "uid-backup"}
	secret := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: "prod", Name: "gw-passphrase", Labels: map[string]string{apply.OwnerUIDLabel: "uid-gw"},
			Annotations: map[string]string{"note": "kept"}, OwnerReferences: []metav1.OwnerReference{theirs},
		},
		Data: map[string][]byte{"passphrase": []byte("never changes")},
	}
	stored := fake.NewClientBuilder().WithObjects(secret, q.cr.DeepCopy()).Build()
	q.Reconciler.live = stored
	q.client = interceptor.NewClient(stored, interceptor.Funcs{
		// The manager's client answers such a read from a cache, which it fills with all Secrets of the cluster.
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
			if _, typed := o.(*corev1.Secret); typed {
				return fmt.Errorf("the content of %s must not be cached", key)
			}
			return c.Get(ctx, key, o, opts...)
		},
	})
	q.known.references = references.NewReader(stored, stored)
	for _, test := range []struct {
		outlives bool
		want     []metav1.OwnerReference
	}{
		{false, []metav1.OwnerReference{theirs, apply.OwnerOf(q.cr).Reference()}},
		{true, []metav1.OwnerReference{theirs}},
	} {
		q.source = passphrase{outlives: test.outlives}
		require.NoError(t, q.ensureGenerated(t.Context()))
		got := &corev1.Secret{}
		require.NoError(t, stored.Get(t.Context(), client.ObjectKeyFromObject(secret), got))
		assert.Equal(t, test.want, got.OwnerReferences)
		assert.Equal(t, secret.Data, got.Data)
		assert.Equal(t, secret.Annotations, got.Annotations)
	}

	// kubectl delete --cascade=orphan removed the owner reference, and the cache does not show the deletion of the
	// resource yet.
	require.NoError(t, stored.Delete(t.Context(), q.cr.DeepCopy()))
	q.source = passphrase{outlives: false}
	require.NoError(t, q.ensureGenerated(t.Context()))
	got := &corev1.Secret{}
	require.NoError(t, stored.Get(t.Context(), client.ObjectKeyFromObject(secret), got))
	assert.Equal(t, []metav1.OwnerReference{theirs}, got.OwnerReferences)
}
