// SPDX-License-Identifier: Apache-2.0

// Package driftrule carries out one ignore-drift rule, which is a JSON pointer. The writer applies the rules with this
// package, and rollouts use the package to predict and to suspend the effect of a rule.
package driftrule

import (
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// suspendedAnnotation carries the pointers of [Suspend] to the writer. It does not reach the API server.
const suspendedAnnotation = "helm.sdk.operatorframework.io/suspended-rules"

// Suspend switches rules off for one write of an existing object.
func Suspend(rendered *unstructured.Unstructured, pointers []string) {
	if len(pointers) == 0 {
		return
	}
	metadata := metav1.ObjectMeta{Annotations: rendered.GetAnnotations()}
	metav1.SetMetaDataAnnotation(&metadata, suspendedAnnotation, strings.Join(pointers, "\n"))
	rendered.SetAnnotations(metadata.Annotations)
}

// TakeSuspended returns the pointers of [Suspend], and removes them from the object.
func TakeSuspended(rendered *unstructured.Unstructured) []string {
	path := []string{"metadata", "annotations", suspendedAnnotation}
	pointers, found, _ := unstructured.NestedString(rendered.Object, path...)
	if !found {
		return nil
	}
	unstructured.RemoveNestedField(rendered.Object, path...)
	return strings.Split(pointers, "\n")
}

// Keep copies the live value at a pointer into desired.
func Keep(desired, live map[string]any, pointer string) { keepPath(desired, live, StepsOf(pointer)) }

var unescapeStep = strings.NewReplacer("~1", "/", "~0", "~")

// StepsOf returns the keys of a JSON pointer.
func StepsOf(pointer string) []string {
	steps := strings.Split(pointer[1:], "/")
	for i, s := range steps {
		steps[i] = unescapeStep.Replace(s)
	}
	return steps
}

// keepPath keeps the live value at a path. The step "*" stands for each item that both lists have.
func keepPath(desired, live any, steps []string) {
	parents, last := steps[:len(steps)-1], steps[len(steps)-1]
	if at := slices.Index(parents, "*"); at >= 0 {
		items, _ := Walk(desired, steps[:at]).([]any)
		liveItems, _ := Walk(live, steps[:at]).([]any)
		for i := range min(len(items), len(liveItems)) {
			keepPath(items[i], liveItems[i], steps[at+1:])
		}
		return
	}
	if into, ok := Walk(desired, parents).(map[string]any); ok && into[last] != nil {
		from, _ := Walk(live, parents).(map[string]any)
		keepField(into, from, last)
	}
}

func keepField(into, from map[string]any, field string) {
	inner, isMap := into[field].(map[string]any)
	liveInner, liveIsMap := from[field].(map[string]any)
	switch {
	case isMap && liveIsMap:
		for k := range inner {
			keepField(inner, liveInner, k)
		}
	case from[field] == nil:
		delete(into, field)
	default:
		into[field] = from[field]
	}
}

// Walk returns the value at a path, or nil.
func Walk(current any, steps []string) any {
	for _, s := range steps {
		switch c := current.(type) {
		case map[string]any:
			current = c[s]
		case []any:
			i, err := strconv.Atoi(s)
			if err != nil || i < 0 || i >= len(c) {
				return nil
			}
			current = c[i]
		default:
			return nil
		}
	}
	return current
}
