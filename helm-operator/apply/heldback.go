// SPDX-License-Identifier: Apache-2.0

package apply

import (
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// HeldBack returns the pointers of the rules that keep a change from an existing object. before and after are the
// object as the chart renders it without and with the change.
func (rules Ignored) HeldBack(before, after *unstructured.Unstructured) []string {
	return slices.DeleteFunc(rules.pointers(after.GetKind()), func(pointer string) bool {
		rule := Ignored{{Kind: after.GetKind(), Paths: []string{pointer}}}
		return reflect.DeepEqual(rule.asWritten(after, before), after)
	})
}
