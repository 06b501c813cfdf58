// SPDX-License-Identifier: Apache-2.0

//go:build slow

package chart_test

import (
	"maps"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// fieldManager is what the operator applies the rendered objects as.
const fieldManager = "datapower-helm-operator"

func TestARealAPIServerTakesEveryRender(t *testing.T) {
	t.Parallel()
	server := startAPIServer(t)
	t.Run("with duplicates that admission accepts", func(t *testing.T) { duplicatesAreRefusedOrNoObstacle(t, server) })
	resources := map[string]sample{}
	maps.Copy(resources, samples(t))
	renders := map[string]*manifest{}
	for name, s := range resources {
		renders["sample "+name] = renderAs(t, s.release, s.spec)
	}
	for name, f := range fixtures(t) {
		renders[name] = renderAs(t, f.release, f.mustAssemble(t))
		prune(t, f.values) // keys that are chart values and no fields
		resources["fixture "+name] = sample{f.release, f.values}
	}
	for _, m := range renders {
		makeNamespaces(t, server, m)
	}

	t.Run("as a dry run of server-side apply", func(t *testing.T) {
		for name, m := range renders {
			t.Run(name, func(t *testing.T) {
				for _, object := range m.objects {
					assert.NoError(t, apply(t, server, object, client.DryRunAll), "%s %s", object.GetKind(), object.GetName())
				}
			})
		}
	})
	t.Run("applied twice, with nothing left to change", func(t *testing.T) {
		for _, object := range renders["full"].objects {
			require.NoError(t, apply(t, server, object), object.GetKind())
			assert.Eventually(t, func() bool { // a controller may be writing the status of a new object
				first := current(t, server, object).GetResourceVersion()
				require.NoError(t, apply(t, server, object), object.GetKind())
				return first == current(t, server, object).GetResourceVersion()
			}, time.Minute, 100*time.Millisecond, object.GetKind())
		}
	})
	t.Run("as resources that went through the API server", func(t *testing.T) {
		for name, s := range resources {
			t.Run(name, func(t *testing.T) { throughTheServer(t, server, s) })
		}
	})
}

// startAPIServer starts an API server with the definitions of this repository and of the vertical autoscaler.
func startAPIServer(t *testing.T) client.Client {
	t.Helper()
	return env.New(t, cluster.Options{}, crdFolder, "testdata/crds").Kube
}

func makeNamespaces(t *testing.T, server client.Client, m *manifest) {
	t.Helper()
	for _, object := range m.objects {
		err := server.Create(t.Context(), &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: object.GetNamespace()}})
		if !apierrors.IsAlreadyExists(err) {
			require.NoError(t, err)
		}
	}
}

// apply applies an object as the operator does; a field that the API server does not know is an error.
func apply(t *testing.T, server client.Client, object *unstructured.Unstructured, options ...client.ApplyOption) error {
	t.Helper()
	options = append(options, client.FieldOwner(fieldManager), client.ForceOwnership)
	strict := client.WithFieldValidation(server, metav1.FieldValidationStrict)
	return strict.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(object.DeepCopy()), options...)
}

func current(t *testing.T, server client.Client, object *unstructured.Unstructured) *unstructured.Unstructured {
	t.Helper()
	live := &unstructured.Unstructured{}
	live.SetGroupVersionKind(object.GroupVersionKind())
	require.NoError(t, server.Get(t.Context(), client.ObjectKeyFromObject(object), live))
	return live
}

// throughTheServer creates a resource, reads it back with what the server made of it, and renders that: the result must be
// what the resource's own text renders.
func throughTheServer(t *testing.T, server client.Client, s sample) {
	t.Helper()
	resource := &unstructured.Unstructured{Object: map[string]any{"spec": s.spec}}
	resource.SetGroupVersionKind(schema.GroupVersionKind{Group: "datapower.ibm.com", Version: "v1beta3", Kind: "DataPowerService"})
	resource.SetName(s.release.name)
	resource.SetNamespace(s.release.namespace)
	require.NoError(t, server.Create(t.Context(), resource))
	spec := current(t, server, resource).Object["spec"].(map[string]any)
	assert.Equal(t, renderAs(t, s.release, s.spec).text(), renderAs(t, s.release, spec).text())
}
