package secrets

import (
	"context"
	"errors"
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
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/references"
)

func TestAGeneratedSecretChangesItsOwnerAndNothingElse(t *testing.T) {
	cr := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "example.test/v1", "kind": "Demo"}}
	cr.SetNamespace("prod")
	cr.SetName("gw")
	cr.SetUID("uid-gw")
	passphrase := func(outlives bool) []kind.GeneratedSecret {
		return []kind.GeneratedSecret{{Name: "gw-passphrase", Key: "passphrase", Outlives: outlives}}
	}
	theirs := metav1.OwnerReference{APIVersion: "example.test/v1", Kind: "Backup", Name: "nightly", UID: "uid-backup"}
	secret := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: "prod", Name: "gw-passphrase", Labels: map[string]string{apply.OwnerUIDLabel: "uid-gw"},
			Annotations: map[string]string{"note": "kept"}, OwnerReferences: []metav1.OwnerReference{theirs},
		},
		Data: map[string][]byte{"passphrase": []byte("never changes")},
	}
	stored := fake.NewClientBuilder().WithObjects(secret).Build()
	keeper := Keeper{Resource: cr, References: references.NewReader(stored, stored)}
	keeper.Exists = func() error { return nil }
	keeper.Client = interceptor.NewClient(stored, interceptor.Funcs{
		// The manager's client answers such a read from a cache, which it fills with all Secrets of the cluster.
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
			if _, typed := o.(*corev1.Secret); typed {
				return fmt.Errorf("the content of %s must not be cached", key)
			}
			return c.Get(ctx, key, o, opts...)
		},
	})
	for _, test := range []struct {
		outlives bool
		want     []metav1.OwnerReference
	}{
		{false, []metav1.OwnerReference{theirs, apply.OwnerOf(cr).Reference()}},
		{true, []metav1.OwnerReference{theirs}},
	} {
		require.NoError(t, keeper.Ensure(t.Context(), passphrase(test.outlives)))
		got := &corev1.Secret{}
		require.NoError(t, stored.Get(t.Context(), client.ObjectKeyFromObject(secret), got))
		assert.Equal(t, test.want, got.OwnerReferences)
		assert.Equal(t, secret.Data, got.Data)
		assert.Equal(t, secret.Annotations, got.Annotations)
	}

	// kubectl delete --cascade=orphan removed the owner reference, and the cache does not show the deletion of the
	// resource yet.
	errDeleted := errors.New("the resource was deleted")
	keeper.Exists = func() error { return errDeleted }
	require.ErrorIs(t, keeper.Ensure(t.Context(), passphrase(false)), errDeleted)
	got := &corev1.Secret{}
	require.NoError(t, stored.Get(t.Context(), client.ObjectKeyFromObject(secret), got))
	assert.Equal(t, []metav1.OwnerReference{theirs}, got.OwnerReferences)
}
