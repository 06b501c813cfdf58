// SPDX-License-Identifier: Apache-2.0

package kind

import (
	"cmp"
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
)

// OfHooks adapts the released hooks. Each hook that is nil behaves as in [Plain] and [PlainRun].
func OfHooks(h values.Hooks) Kind {
	retainer, _ := h.Preparer.(Retainer)
	return &hooksKind{
		hooks:          h,
		KindRequirer:   cmp.Or[values.KindRequirer](h.KindRequirer, Plain{}),
		Watcher:        cmp.Or[values.Watcher](h.Watcher, Plain{}),
		Notifier:       cmp.Or[values.Notifier](h.Notifier, Plain{}),
		ChangeObserver: cmp.Or[values.ChangeObserver](h.ChangeObserver, Plain{}),
		Preparer:       cmp.Or[values.Preparer](h.Preparer, Plain{}),
		Retainer:       cmp.Or[Retainer](retainer, Plain{}),
		Hibernator:     cmp.Or[values.Hibernator](h.Hibernator, Plain{}),
	}
}

type hooksKind struct {
	hooks values.Hooks
	values.KindRequirer
	values.Watcher
	values.Notifier
	values.ChangeObserver
	values.Preparer
	Retainer
	values.Hibernator
}

func (k *hooksKind) Begin(cr *unstructured.Unstructured, cluster values.Cluster) Run {
	return hooksRun{hooks: &k.hooks, cr: cr, cluster: cluster}
}

func (k *hooksKind) Forget(name types.NamespacedName) {
	if k.hooks.Store != nil {
		k.hooks.Store.Forget(name)
	}
	if k.hooks.Rollout != nil {
		k.hooks.Rollout.Forget(name)
	}
}

func (k *hooksKind) ReferencedKinds() []schema.GroupVersionKind { return k.hooks.ReferencedKinds }

func (k *hooksKind) References(cr *unstructured.Unstructured) ([]values.Reference, error) {
	return k.hooks.References(cr)
}

func (k *hooksKind) Generated(cr *unstructured.Unstructured) ([]values.GeneratedSecret, error) {
	return k.hooks.Generated(cr)
}

func (k *hooksKind) IsStored(cr metav1.Object, object *metav1.PartialObjectMetadata) bool {
	return k.hooks.Store != nil && k.hooks.Store.Has(cr, object)
}

func (k *hooksKind) HasFallbacks() bool { return k.hooks.Fallbacks != nil }

func (k *hooksKind) ReportNeedsWatches() bool { return k.hooks.Reporter != nil }

func (k *hooksKind) ConditionTypes() []string {
	if k.hooks.Reporter == nil {
		return nil
	}
	return k.hooks.Reporter.ConditionTypes()
}

func (k *hooksKind) Validate(cr *unstructured.Unstructured) error {
	if k.hooks.Validate == nil {
		return nil
	}
	return k.hooks.Validate(cr)
}

func (k *hooksKind) ValidateRecorded(chartValues map[string]any) error {
	if k.hooks.ValidateRecorded == nil {
		return nil
	}
	return k.hooks.ValidateRecorded(chartValues)
}

type hooksRun struct {
	hooks    *values.Hooks
	cr       *unstructured.Unstructured
	cluster  values.Cluster
	isRepair bool
}

func (r hooksRun) Load(ctx context.Context, in values.Staging) error {
	if r.hooks.Rollout != nil {
		if err := r.hooks.Rollout.Load(ctx, in); err != nil {
			return err
		}
	}
	if r.hooks.Complete == nil {
		return nil
	}
	return r.hooks.Complete(ctx, r.cr)
}

func (r hooksRun) UpdateMetadata(ctx context.Context, objects values.Objects) error {
	if r.hooks.Labeler == nil {
		return nil
	}
	return r.hooks.Labeler.UpdateMetadata(ctx, r.cr, objects)
}

func (r hooksRun) AddMetadata(object metav1.Object) error {
	if r.hooks.Labeler == nil {
		return nil
	}
	return r.hooks.Labeler.AddMetadata(r.cr, object)
}

func (r hooksRun) Restore(ctx context.Context, missing []string) (map[string]map[string][]byte, error) {
	if r.hooks.Restorer == nil {
		return nil, nil
	}
	return r.hooks.Restorer.Restore(ctx, r.cr, missing)
}

func (r hooksRun) Values(ctx context.Context) (map[string]any, error) {
	return r.hooks.Values(ctx, r.cr, r.cluster)
}

func (r hooksRun) IsRecorded(ctx context.Context, in values.Staging) (bool, error) {
	if r.hooks.Rollout == nil {
		return true, nil
	}
	return r.hooks.Rollout.IsRecorded(ctx, in)
}

func (r hooksRun) Stage(ctx context.Context, in values.Staging, rendered Objects) (Objects, Commit, error) {
	if r.hooks.Rollout == nil {
		return rendered, nil, nil
	}
	return r.hooks.Rollout.Stage(ctx, in, rendered, r.isRepair)
}

func (r hooksRun) Write(ctx context.Context, exists values.ExistenceCheck) error {
	if r.hooks.Store == nil {
		return nil
	}
	return r.hooks.Store.Write(ctx, r.cr, exists)
}

func (r hooksRun) Fallbacks(ctx context.Context, in values.Staging) ([]Fallback, error) {
	if r.hooks.Fallbacks == nil {
		return nil, nil
	}
	offered, err := r.hooks.Fallbacks(ctx, in)
	var fallbacks []Fallback
	for _, f := range offered {
		fallbacks = append(fallbacks, Fallback{Resource: f.Resource, Baseline: f.Baseline, Run: fallbackRun{hooks: f}})
	}
	return fallbacks, err
}

func (r hooksRun) Repair(ctx context.Context, deployed map[string]any) (Run, error) {
	r.isRepair = true
	if r.hooks.Reviser == nil {
		return r, nil
	}
	return r, r.hooks.Reviser.ReviseDeployed(ctx, r.cr, deployed)
}

func (r hooksRun) NextStep(ctx context.Context, in values.Staging) (values.Step, error) {
	if r.hooks.Rollout == nil {
		return values.Step{}, nil
	}
	return r.hooks.Rollout.NextStep(ctx, in)
}

func (r hooksRun) Prune(ctx context.Context, exists values.ExistenceCheck, hibernating bool) ([]values.Event, error) {
	if r.hooks.Store == nil {
		return nil, nil
	}
	err := r.hooks.Store.Prune(ctx, r.cr, exists, hibernating)
	if r.hooks.EventSource == nil {
		return nil, err
	}
	return r.hooks.EventSource.TakeEvents(r.cr), err
}

func (r hooksRun) Finish() []string {
	if r.hooks.Store == nil {
		return nil
	}
	return r.hooks.Store.Finish(r.cr)
}

func (r hooksRun) Report(ctx context.Context, objects values.Objects) (values.Report, error) {
	if r.hooks.Reporter == nil {
		return PlainRun{}.Report(ctx, objects)
	}
	return r.hooks.Reporter.Report(ctx, r.cr, objects)
}

type fallbackRun struct {
	PlainRun
	hooks values.Fallback
}

func (r fallbackRun) Values(ctx context.Context) (map[string]any, error) { return r.hooks.Values(ctx) }

func (r fallbackRun) Stage(ctx context.Context, in values.Staging, rendered Objects) (Objects, Commit, error) {
	return r.hooks.Stage(ctx, in, rendered)
}
