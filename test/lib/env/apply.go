// SPDX-License-Identifier: Apache-2.0

package env

import (
	"context"
	"maps"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Apply stores manifests as kubectl apply does. If there are no flags and all objects are new, the Go client creates
// the objects, because a start of kubectl takes much more CPU time. Use [Env.TryApply] to test kubectl itself.
func (e *Env) Apply(manifests string, args ...string) {
	e.Helper()
	if len(args) == 0 {
		if objects := e.newObjectsIn(manifests); len(objects) > 0 {
			require.NoError(e, e.createAsKubectl(objects), manifests)
			return
		}
	}
	_, err := e.TryApply(manifests, args...)
	require.NoError(e, err, manifests)
}

// TryApply runs kubectl apply with manifests that may be refused, and returns what kubectl prints.
func (e *Env) TryApply(manifests string, args ...string) (string, error) {
	return e.TryKubectl(manifests, append([]string{"apply", "--filename=-"}, args...)...)
}

// newObjectsIn returns the objects of manifests. It returns nil if any document needs kubectl, which can merge an
// object that exists, and explain a document that is invalid.
func (e *Env) newObjectsIn(manifests string) []*unstructured.Unstructured {
	objects, err := decodeAll(manifests)
	if err != nil {
		return nil
	}
	seen := map[string]bool{}
	for _, object := range objects {
		if object.GetNamespace() == "" {
			object.SetNamespace(e.Namespace)
		}
		name := object.GetKind() + "/" + object.GetName()
		if seen[name] || !e.isNewInNamespace(object) {
			return nil
		}
		seen[name] = true
	}
	return objects
}

// isNewInNamespace reports whether an object belongs in the test's namespace, and does not exist there.
func (e *Env) isNewInNamespace(object *unstructured.Unstructured) bool {
	if e.Namespace == "" || object.GetNamespace() != e.Namespace {
		return false
	}
	isNamespaced, err := e.Kube.IsObjectNamespaced(object)
	if err != nil || !isNamespaced {
		return false
	}
	err = e.Kube.Get(context.Background(), client.ObjectKeyFromObject(object), object.DeepCopy())
	return apierrors.IsNotFound(err)
}

// createAsKubectl creates objects with kubectl's annotation and field manager, so that a later kubectl apply removes
// the fields that its manifest lacks.
func (e *Env) createAsKubectl(objects []*unstructured.Unstructured) error {
	options := &client.CreateOptions{
		FieldManager: "kubectl-client-side-apply", FieldValidation: metav1.FieldValidationStrict,
	}
	for _, object := range objects {
		if err := setLastApplied(object); err != nil {
			return err
		}
		pruneNulls(object.Object)
		if err := e.Kube.Create(context.Background(), object, options); err != nil {
			return err
		}
	}
	return nil
}

func setLastApplied(object *unstructured.Unstructured) error {
	annotations, _, err := unstructured.NestedStringMap(object.Object, "metadata", "annotations")
	if err != nil {
		return err
	}
	if annotations == nil {
		annotations = map[string]string{}
	}
	delete(annotations, corev1.LastAppliedConfigAnnotation)
	object.SetAnnotations(annotations)
	applied, err := object.MarshalJSON()
	if err != nil {
		return err
	}
	annotations[corev1.LastAppliedConfigAnnotation] = string(applied)
	object.SetAnnotations(annotations)
	return nil
}

// pruneNulls removes the fields whose value is null. The API server would store an empty string for a null in a map.
func pruneNulls(value any) {
	switch value := value.(type) {
	case map[string]any:
		maps.DeleteFunc(value, func(_ string, field any) bool { return field == nil })
		for _, field := range value {
			pruneNulls(field)
		}
	case []any:
		for _, item := range value {
			pruneNulls(item)
		}
	}
}
