// SPDX-License-Identifier: Apache-2.0

package deploy

import (
	"maps"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/kubectl/pkg/cmd/apply"
	"k8s.io/kubectl/pkg/util"
)

// This file compares built objects with live ones. A hash in a name proves nothing, because anyone can edit the data.

// hasContentOf reports whether an object is a ConfigMap whose data, labels and annotations equal the live ones. It is
// false if the object has any further field.
func (c configMaps) hasContentOf(o object) bool {
	live := c[o.GetName()]
	if live == nil || !isConfigMap(o.Unstructured) {
		return false
	}
	var built corev1.ConfigMap
	if runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(o.Object, &built, true) != nil {
		return false
	}
	annotations := maps.Clone(live.Annotations)
	delete(annotations, corev1.LastAppliedConfigAnnotation)
	return equality.Semantic.DeepEqual(built, corev1.ConfigMap{
		TypeMeta:  built.TypeMeta,
		Namespace: live.Namespace, Name: live.Name, Labels: live.Labels, Annotations: annotations,
		Data: live.Data, BinaryData: live.BinaryData, Immutable: live.Immutable,
	})
}

// wasAppliedAs reports whether a live ConfigMap already has the marks that this apply would leave. kubectl needs those
// marks to remove a key later.
func wasAppliedAs(live *corev1.ConfigMap, o object, kubectl *apply.ApplyOptions) bool {
	if kubectl.ServerSideApply {
		return len(live.ManagedFields) == 1 && isApplyOf(live.ManagedFields[0], kubectl.FieldManager)
	}
	text, err := util.GetModifiedConfiguration(o.DeepCopy(), false, unstructured.UnstructuredJSONScheme)
	return err == nil && live.Annotations[corev1.LastAppliedConfigAnnotation] == string(text)
}

func isApplyOf(entry metav1.ManagedFieldsEntry, manager string) bool {
	return entry.Manager == manager && entry.Operation == metav1.ManagedFieldsOperationApply
}

// haveSameContent ignores the status, and the bookkeeping of the API server and of kubectl. It changes the objects.
func haveSameContent(a, b *unstructured.Unstructured) bool {
	for _, u := range []*unstructured.Unstructured{a, b} {
		delete(u.Object, "status")
		for _, field := range []string{"managedFields", "resourceVersion", "generation"} {
			unstructured.RemoveNestedField(u.Object, "metadata", field)
		}
		annotations := map[string]string{}
		maps.Copy(annotations, u.GetAnnotations())
		delete(annotations, corev1.LastAppliedConfigAnnotation)
		u.SetAnnotations(annotations)
	}
	return equality.Semantic.DeepEqual(a.Object, b.Object)
}
