// SPDX-License-Identifier: Apache-2.0

package apply

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply/driftrule"
)

// EnforcedFieldsAnnotation on a rendered object lists the fields that no rule of [Ignored] applies to, as JSON pointers
// with commas between them. The pointers must not lead into a list.
//
// The write that takes a field off the list enforces that field once more. So a workload that was stopped gets its
// rendered replicas back, and only then are they left to others again.
const EnforcedFieldsAnnotation = "helm.sdk.operatorframework.io/enforced-fields"

// Enforce adds those of the pointers to [EnforcedFieldsAnnotation] that a rule could otherwise change.
func (rules Ignored) Enforce(object *unstructured.Unstructured, pointers ...string) {
	enforced := enforcedFields(object)
	for _, pointer := range pointers {
		overlaps := func(rule string) bool { return isAtOrBelow(pointer, rule) || isAtOrBelow(rule, pointer) }
		if slices.ContainsFunc(rules.pointers(object.GetKind()), overlaps) {
			enforced = append(enforced, pointer)
		}
	}
	if len(enforced) > 0 {
		setAnnotation(object, EnforcedFieldsAnnotation, strings.Join(enforced, ","))
	}
}

var escapeStep = strings.NewReplacer("~", "~0", "/", "~1")

// AnnotationPointer returns the JSON pointer of an annotation.
func AnnotationPointer(key string) string {
	return "/metadata/annotations/" + escapeStep.Replace(key)
}

// asWritten returns a copy of a rendered object in which the ignored fields have their live values, unless they are
// enforced.
func (rules Ignored) asWritten(rendered, live *unstructured.Unstructured) *unstructured.Unstructured {
	out := rendered.DeepCopy()
	rules.keepLive(out, live)
	for _, pointer := range enforcedFields(rendered, live) {
		restore(out, rendered, pointer)
	}
	restore(out, rendered, AnnotationPointer(EnforcedFieldsAnnotation))
	return out
}

// restore copies a field of the rendered object into out, if that field was rendered.
func restore(out, rendered *unstructured.Unstructured, pointer string) {
	if value, found, _ := unstructured.NestedFieldNoCopy(rendered.Object, driftrule.StepsOf(pointer)...); found {
		// This fails only if the live object has a scalar where the chart renders a map. The rule then wins.
		_ = unstructured.SetNestedField(out.Object, value, driftrule.StepsOf(pointer)...)
	}
}

// enforcedFields returns the valid pointers in the annotations of the objects.
func enforcedFields(objects ...metav1.Object) []string {
	var pointers []string
	for _, object := range objects {
		pointers = append(pointers, strings.Split(object.GetAnnotations()[EnforcedFieldsAnnotation], ",")...)
	}
	return slices.DeleteFunc(pointers, func(pointer string) bool { return !strings.HasPrefix(pointer, "/") })
}

func setAnnotation(object metav1.Object, key, value string) {
	meta := metav1.ObjectMeta{Annotations: object.GetAnnotations()}
	metav1.SetMetaDataAnnotation(&meta, key, value)
	object.SetAnnotations(meta.Annotations)
}
