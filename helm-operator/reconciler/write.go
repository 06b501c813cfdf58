package reconciler

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/inventory"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/watch"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

// errDeleted ends a reconcile whose custom resource was deleted in the meantime.
var errDeleted = errors.New("the resource was deleted")

// writer writes the objects of one custom resource during one reconcile.
type writer struct {
	client     client.Client
	live       client.Reader
	controller *watch.Controller
	cr         *unstructured.Unstructured
	inventory  *inventory.Inventory
	// ignored are the rules of the annotation ignore-drift.
	ignored []config.IgnoreRule
	// refused are the objects that the API server has refused.
	refused []apply.Ref
	// failed are the objects of the last batch whose check or write has failed, except by a conflict.
	failed []apply.Ref
	// hasWritten is true once a write was sent, even if that write has failed.
	hasWritten bool
}

// batch is what one call of [writer.write] writes.
type batch struct {
	objects []*unstructured.Unstructured
	// leftOut are objects that are neither checked nor written.
	leftOut []apply.Ref
	// final are the objects as they will be after the rollout, or nil. They are only checked.
	final   []*unstructured.Unstructured
	scope   scope
	current inventory.Current
	// justRead has the live objects that the stage of this batch has read.
	justRead map[apply.Ref]*unstructured.Unstructured
	// isFirstInstall is true if the custom resource has neither objects nor a deployed release.
	isFirstInstall bool
	// hasCheckedTemplate is true for a step of a rollout whose pods were checked before: see [apply.Writer.Staging].
	hasCheckedTemplate bool
	// isFallback is true for the objects of a [kind.Fallback]. hasFallback is true if one can replace the batch.
	isFallback, hasFallback bool
	// store writes the objects that the chart does not render. store and record may be nil.
	store  func(context.Context, kind.ExistenceCheck) error
	record kind.Commit
}

// scope selects the objects of a batch that may be written.
type scope int

const (
	allObjects     scope = iota // Objects that differ are written, and objects that the batch lacks are pruned.
	driftedObjects              // Only objects that have changed or vanished since the last write are written.
	givenObjects                // Each object of the batch is written.
)

// write is the only path on which the reconciler applies a rendered object. For a workload, the order is always: check,
// record, write. So a workload that fails its check is not recorded, and no pod starts before the record names its
// template.
func (w *writer) write(ctx context.Context, b batch) ([]apply.Change, error) {
	applier := apply.Writer{
		Client: w.client, Owner: apply.OwnerOf(w.cr), PrunedManagers: w.controller.Watch.DriftManagers,
		Ignored: slices.Concat(w.controller.Watch.IgnoreDrift, w.ignored), Staging: b.hasCheckedTemplate,
		HasFallback: b.hasFallback, JustRead: b.justRead,
	}
	w.failed = nil
	c, err := w.check(ctx, applier, b)
	if err != nil {
		return nil, err
	}
	// A new resource has no objects that could have been orphaned.
	if !b.isFirstInstall || slices.ContainsFunc(slices.Concat(c.supporting, c.workloads), apply.Plan.Exists) {
		if err := w.stillExists(ctx); err != nil {
			return nil, err
		}
	}
	if err := w.writeSupporting(ctx, applier, b, c); err != nil || slices.ContainsFunc(b.leftOut, isWorkload) {
		return c.changes, err
	}
	// The check of a new pod can end only now if that pod needs a ServiceAccount among the supporting objects.
	for i, plan := range c.workloads {
		if c.workloads[i], err = applier.FinishCheck(ctx, plan); err != nil {
			return c.changes, w.noteFailure(plan.Ref, err)
		}
	}
	if err := record(ctx, b.record); err != nil {
		return c.changes, err
	}
	if err := w.applyAll(ctx, applier, c, c.workloads); err != nil || b.scope != allObjects {
		return c.changes, err
	}
	keep := func(ref apply.Ref) bool {
		isNeededLater := b.isFallback && admitsPods(ref)
		return c.keeps(ref) || ref.Kind == secretKind || isNeededLater
	}
	pruned, err := w.prune(ctx, b.current, keep)
	return append(c.changes, pruned...), err
}

// admitsPods reports whether the check of a pod can depend on an object. A fallback keeps such an object, because a new
// permission takes effect only after a moment, and the next attempt needs it.
func admitsPods(ref apply.Ref) bool { return ref.Kind == "ServiceAccount" || ref.Kind == "RoleBinding" }

// writeSupporting writes everything that pods need before they start. Blank objects come first. So if a quota or a
// policy refuses a blank object, only other blank objects can have been created.
func (w *writer) writeSupporting(ctx context.Context, applier apply.Writer, b batch, c *checked) error {
	for _, u := range c.blank {
		change, err := applier.Write(ctx, u, false)
		if err := w.remember(c, apply.RefOf(u), change, err); err != nil {
			return err
		}
	}
	if b.store != nil { // The existence of the resource was checked just now.
		if err := b.store(ctx, func() error { return nil }); err != nil {
			return err
		}
	}
	return w.applyAll(ctx, applier, c, c.supporting)
}

func (w *writer) applyAll(ctx context.Context, applier apply.Writer, c *checked, plans []apply.Plan) error {
	for _, plan := range plans {
		change, err := applier.Apply(ctx, plan)
		if err := w.remember(c, plan.Ref, change, err); err != nil {
			return err
		}
	}
	return nil
}

// remember notes the response to a write, and returns its error.
func (w *writer) remember(c *checked, ref apply.Ref, change apply.Change, err error) error {
	w.hasWritten = true
	if err != nil {
		return w.noteFailure(ref, err)
	}
	w.inventory.Wrote(ref, c.digests[ref], change.Metadata, time.Now())
	if change.Verb != apply.Unchanged {
		c.changes = append(c.changes, change)
	}
	return nil
}

// record saves the record of a rollout. save is nil for a kind without a record.
func record(ctx context.Context, save func(context.Context) error) error {
	if save == nil {
		return nil
	}
	return save(ctx)
}

// stillExists reads the custom resource from the API server, and returns errDeleted when it is being deleted. Call it
// before an object gets its owner reference back: `kubectl delete --cascade=orphan` removes these references, and the
// garbage collector would delete an object that has one again.
func (w *writer) stillExists(ctx context.Context) error {
	live := &metav1.PartialObjectMetadata{}
	live.SetGroupVersionKind(w.cr.GroupVersionKind())
	if err := w.live.Get(ctx, client.ObjectKeyFromObject(w.cr), live); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("read the resource again: %w", err)
	}
	if live.GetUID() != w.cr.GetUID() || !live.GetDeletionTimestamp().IsZero() {
		return errDeleted
	}
	return nil
}

func (w *writer) existenceCheck(ctx context.Context) kind.ExistenceCheck {
	return sync.OnceValue(func() error { return w.stillExists(ctx) })
}
