// SPDX-License-Identifier: Apache-2.0

// Package manifests builds the kustomizations of config/, and reads the rights that their roles give.
package manifests

import (
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// Namespace is the namespace into which the manifests install the operator.
const Namespace = "datapower-system"

// Overlays are the ways to install the operator with kubectl apply -k.
var Overlays = []string{"default", "install-modes/own-namespace", "install-modes/namespaces"}

// Built is a kustomization of config/ as objects.
func Built(t *testing.T, name string) []*unstructured.Unstructured {
	t.Helper()
	kustomizer := krusty.MakeKustomizer(krusty.MakeDefaultOptions())
	made, err := kustomizer.Run(filesys.MakeFsOnDisk(), env.File(t, "config", name))
	require.NoError(t, err)
	text, err := made.AsYaml()
	require.NoError(t, err)
	return env.Objects(t, string(text))
}

// As gives an object its type, strictly.
func As[T any](t *testing.T, object *unstructured.Unstructured) *T {
	t.Helper()
	var out T
	err := runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(object.Object, &out, true)
	require.NoError(t, err, object.GetName())
	return &out
}

// Lines is each object as JSON.
func Lines(t *testing.T, all []*unstructured.Unstructured) []string {
	t.Helper()
	var out []string
	for _, object := range all {
		text, err := object.MarshalJSON()
		require.NoError(t, err)
		out = append(out, string(text))
	}
	return out
}
