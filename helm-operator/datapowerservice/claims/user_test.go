package claims

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

func (c metadataCache) Get(ctx context.Context, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	return c.kube.Get(ctx, key, o)
}

func handMade(name string) *corev1.PersistentVolumeClaim {
	claim := pvc(name)
	claim.Labels = nil
	return claim
}

func TestTheUserOfEachPVCIsRecordedBeforeTheStatefulSetIsDeleted(t *testing.T) {
	for runsAs, want := range map[int64]string{101: "101", 1000: ""} {
		set := statefulSetOf("service", "Retain")
		set.Spec.Template.Spec.SecurityContext = &corev1.PodSecurityContext{RunAsUser: &runsAs}
		scripts := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "gw-init", Labels: labels}}
		e := newEnv(t, nil, set, scripts,
			handMade("storage-kept-gw-0"), pvc("storage-kept-gw-1"), handMade("storage-kept-other-0"))

		ready, err := e.BeforeDelete(t.Context(), resource())
		require.NoError(t, err)
		assert.True(t, ready)

		claims, users := &corev1.PersistentVolumeClaimList{}, map[string]string{}
		require.NoError(t, e.kube.List(t.Context(), claims))
		for _, claim := range claims.Items {
			users[claim.Name] = claim.Labels["datapower.ibm.com/volume-user"]
		}
		assert.Equal(t,
			map[string]string{"storage-kept-gw-0": want, "storage-kept-gw-1": want, "storage-kept-other-0": ""}, users)
	}
}

func TestAnotherUserOnAHandMadePVCReconcilesTheServicesOfItsNamespace(t *testing.T) {
	before, after := handMade("storage-kept-gw-0"), handMade("storage-kept-gw-0")
	after.Labels = map[string]string{"datapower.ibm.com/volume-user": "1000"}
	all := []reconcile.Request{{NamespacedName: types.NamespacedName{Namespace: "prod"}}}
	assert.Equal(t, all, (&Reconciler{}).requests(before, after))
	assert.Equal(t, all, (&Reconciler{}).requests(nil, after))
	assert.Equal(t, all, (&Reconciler{}).requests(nil, before), "a PVC without a label keeps the generated Secrets")
	assert.Equal(t, all, (&Reconciler{}).requests(pvc(before.Name), before), "the service's label is removed")
	assert.Equal(t, []reconcile.Request{{Namespace: "prod", Name: "a-gw"}, {Namespace: "prod", Name: "gw"}},
		(&Reconciler{}).requests(nil, handMade("data-a-gw-0")), "a replaced PVC may need its mark")
	assert.Empty(t, (&Reconciler{}).requests(nil, handMade("data-postgres")))
}
