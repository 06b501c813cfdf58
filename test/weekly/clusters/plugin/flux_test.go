// SPDX-License-Identifier: Apache-2.0

//go:build slow

package plugin_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// reconcileLikeFlux removes the fields of kubectl as Flux does. It takes over each manager whose name begins with
// "kubectl", and then applies a manifest without these fields. It returns the annotations that remain.
func reconcileLikeFlux(t *testing.T, u *user, key client.ObjectKey) map[string]string {
	t.Helper()
	service := &v1beta3.DataPowerService{}
	require.NoError(t, u.objects.Get(t.Context(), key, service))
	for i, entry := range service.ManagedFields {
		if strings.HasPrefix(entry.Manager, "kubectl") {
			service.ManagedFields[i].Manager = "kustomize-controller"
			service.ManagedFields[i].Operation = metav1.ManagedFieldsOperationApply
		}
	}
	require.NoError(t, u.objects.Update(t.Context(), service))
	manifest := &unstructured.Unstructured{}
	manifest.SetGroupVersionKind(v1beta3.GroupVersion.WithKind("DataPowerService"))
	manifest.SetNamespace(key.Namespace)
	manifest.SetName(key.Name)
	require.NoError(t, u.objects.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(manifest),
		client.FieldOwner("kustomize-controller"), client.ForceOwnership))
	return manifest.GetAnnotations()
}

func checkFlux(t *testing.T, u *user) {
	paused := map[string]string{datapower.PauseRolloutAnnotation: "true"}
	for name, before := range map[string]map[string]string{
		"new":   {"other": "x"},
		"again": {"other": "x", datapower.PauseRolloutAnnotation: "true"},
	} {
		service := u.create("flux-" + name)
		key := client.ObjectKeyFromObject(service)
		service.Annotations = before
		require.NoError(t, u.objects.Update(t.Context(), service, client.FieldOwner("kubectl-datapower")))

		u.must("rollout", "pause", key.Name)
		assert.Equal(t, paused, reconcileLikeFlux(t, u, key), name)
		u.must("rollout", "resume", key.Name)
		assert.Empty(t, reconcileLikeFlux(t, u, key), name)
	}
}
