// SPDX-License-Identifier: Apache-2.0

package kind

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/event"
)

// Plain is the [Kind] that adds nothing to its chart.
type Plain struct{}

func (Plain) Begin(*unstructured.Unstructured, Cluster) Run                   { return PlainRun{} }
func (Plain) Forget(types.NamespacedName)                                     {}
func (Plain) ReferencedKinds() []schema.GroupVersionKind                      { return nil }
func (Plain) References(*unstructured.Unstructured) ([]Reference, error)      { return nil, nil }
func (Plain) Generated(*unstructured.Unstructured) ([]GeneratedSecret, error) { return nil, nil }
func (Plain) IsStored(metav1.Object, *metav1.PartialObjectMetadata) bool      { return false }
func (Plain) HasFallbacks() bool                                              { return false }
func (Plain) ConditionTypes() []string                                        { return nil }
func (Plain) Validate(*unstructured.Unstructured) error                       { return nil }
func (Plain) ValidateRecorded(map[string]any) error                           { return nil }
func (Plain) RequiredKinds(*unstructured.Unstructured) ([]RequiredKind, error) {
	return nil, nil
}
func (Plain) Watches() []Watch                                              { return nil }
func (Plain) Changed() <-chan event.GenericEvent                            { return make(chan event.GenericEvent) }
func (Plain) OnChange(_, _ *unstructured.Unstructured)                      {}
func (Plain) OnSynced()                                                     {}
func (Plain) BeforeApply(context.Context, *unstructured.Unstructured) error { return nil }
func (Plain) Retain(context.Context, *unstructured.Unstructured) error      { return nil }
func (Plain) BeforeDelete(context.Context, *unstructured.Unstructured) (bool, error) {
	return true, nil
}
func (Plain) KeptKinds() []schema.GroupKind { return nil }

// PlainRun is the [Run] that applies the objects as the chart renders them.
type PlainRun struct{}

func (PlainRun) Load(context.Context, Staging) error        { return nil }
func (PlainRun) UpdateMetadata(context.Context, View) error { return nil }
func (PlainRun) AddMetadata(metav1.Object) error            { return nil }
func (PlainRun) Restore(context.Context, []string) (map[string]map[string][]byte, error) {
	return nil, nil
}
func (PlainRun) Values(context.Context) (map[string]any, error)         { return nil, nil }
func (PlainRun) IsRecorded(context.Context, Staging) (bool, error)      { return true, nil }
func (PlainRun) Write(context.Context, ExistenceCheck) error            { return nil }
func (PlainRun) Fallbacks(context.Context, Staging) ([]Fallback, error) { return nil, nil }
func (PlainRun) Repair(context.Context, map[string]any) (Run, error)    { return PlainRun{}, nil }
func (PlainRun) NextStep(context.Context, Staging) (Step, error) {
	return Step{}, nil
}
func (PlainRun) Prune(context.Context, ExistenceCheck, bool) ([]Event, error) {
	return nil, nil
}
func (PlainRun) Finish() []string { return nil }

func (PlainRun) Stage(_ context.Context, _ Staging, rendered Objects) (Objects, Commit, error) {
	return rendered, nil, nil
}

func (PlainRun) Report(context.Context, View) (Report, error) {
	return Report{Conditions: []metav1.Condition{}}, nil
}
