// SPDX-License-Identifier: Apache-2.0

// Package diff prints the differences between objects, and between the files of ConfigMaps. It hides secret values.
package diff

import (
	"fmt"
	"maps"
	"strings"

	"github.com/rogpeppe/go-internal/diff"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/sidecar/support"
)

// Objects returns the unified diff of the fields that a chart can render, "" for no difference.
func Objects(name string, before, after *unstructured.Unstructured) (string, error) {
	texts := make([]string, 2)
	for i, u := range []*unstructured.Unstructured{before, after} {
		if u.Object == nil {
			continue
		}
		data, err := yaml.Marshal(Plain(u).Object)
		if err != nil {
			return "", fmt.Errorf("write it: %w", err)
		}
		texts[i] = string(data)
	}
	return Texts("live/"+name, "rendered/"+name, texts[0], texts[1]), nil
}

// Texts returns the unified diff of two texts, "" for no difference.
func Texts(from, to, before, after string) string {
	unified := diff.Diff(from, []byte(before), to, []byte(after))
	_, withoutCommand, _ := strings.Cut(string(unified), "\n") // The first line repeats the two names.
	return withoutCommand
}

// Plain removes the fields that the API server sets, and the owner labels and reference of the operator. It hides
// the values of Secrets.
func Plain(u *unstructured.Unstructured) *unstructured.Unstructured {
	out := u.DeepCopy()
	delete(out.Object, "status")
	for _, field := range []string{
		"managedFields", "resourceVersion", "uid", "generation", "creationTimestamp", "ownerReferences",
	} {
		unstructured.RemoveNestedField(out.Object, "metadata", field)
	}
	labels, annotations := out.GetLabels(), out.GetAnnotations()
	delete(labels, apply.OwnerUIDLabel)
	delete(labels, apply.NameHashLabel)
	maps.DeleteFunc(annotations, func(k, _ string) bool {
		return k == "meta.helm.sh/release-name" || k == "meta.helm.sh/release-namespace" ||
			k == corev1.LastAppliedConfigAnnotation || k == apply.KeepAnnotation
	})
	out.SetLabels(labels)
	out.SetAnnotations(annotations)
	for field, left := range map[string]map[string]string{"labels": labels, "annotations": annotations} {
		if len(left) == 0 {
			unstructured.RemoveNestedField(out.Object, "metadata", field)
		}
	}
	if out.GetKind() == "Secret" {
		support.HideData(out)
	}
	return out
}
