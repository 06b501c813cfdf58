// SPDX-License-Identifier: Apache-2.0

// Package kind declares what a kind of custom resource adds to the reconciler. A [Kind] has what is fixed at setup, and
// begins a [Run] for each reconcile. An implementation embeds [Plain] or [PlainRun], and writes only the methods that
// it needs.
package kind

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
)

// Kind is shared by all reconciles, and must be safe for concurrent use. The package values explains the embedded
// interfaces.
type Kind interface {
	// Begin starts one reconcile. It sends no request.
	Begin(cr *unstructured.Unstructured, cluster values.Cluster) Run
	// Forget drops the cache of a resource that is gone.
	Forget(name types.NamespacedName)

	// ReferencedKinds are the kinds of all objects that References may return.
	ReferencedKinds() []schema.GroupVersionKind
	// References lists the inputs of a resource. A change of an input reconciles the resource.
	References(cr *unstructured.Unstructured) ([]values.Reference, error)
	// Generated lists the Secrets that the reconciler creates with random text before the first render.
	Generated(cr *unstructured.Unstructured) ([]values.GeneratedSecret, error)
	// IsStored reports whether [Run.Write] and [Run.Prune] manage an object. The reconciler leaves such objects alone.
	IsStored(cr metav1.Object, object *metav1.PartialObjectMetadata) bool
	// HasFallbacks reports whether [Run.Fallbacks] can return anything.
	HasFallbacks() bool
	// ConditionTypes are the types that [Run.Report] may return.
	ConditionTypes() []string
	// ReportNeedsWatches reports whether [Run.Report] must wait until the required watches have listed their objects.
	ReportNeedsWatches() bool

	Validator
	values.KindRequirer
	values.Watcher
	values.Notifier
	values.ChangeObserver
	values.Preparer
	Retainer
	values.Hibernator
}

// Retainer keeps users' data from being deleted with a resource.
type Retainer interface {
	// Retain removes the resource's owner reference from the objects that must outlive the resource, and adds no
	// reference. It runs in the states that deploy no spec, even during a pause, and so must not wait for a
	// kind that is not listed.
	Retain(ctx context.Context, cr *unstructured.Unstructured) error
}

// Validator checks the resources of a kind.
type Validator interface {
	// Validate returns a *values.BlockedError for an invalid resource. The reconciler validates a valid resource again
	// only after a change of the spec or the annotations.
	Validate(cr *unstructured.Unstructured) error
	// ValidateRecorded checks chart values that come from a record, because a tenant can forge the record.
	ValidateRecorded(chartValues map[string]any) error
}

// Run is one reconcile of one resource. A step leaves its results for later steps in the fields of the Run.
//
// The methods are listed in the order of a reconcile. Finish and Report also run if all other steps were skipped.
type Run interface {
	// Load reads the record of the rollout. It may add fields to the spec before anything else reads the spec.
	Load(ctx context.Context, in values.Staging) error
	// UpdateMetadata puts the user's labels and annotations on the existing objects that the chart does not render.
	// After an error, the reconcile goes on, and is repeated.
	UpdateMetadata(ctx context.Context, objects values.Objects) error
	// AddMetadata does the same for a generated Secret or a Helm release before it is written. It sends no request.
	AddMetadata(object metav1.Object) error
	// Restore returns the former data of missing generated Secrets, by name. The other Secrets get new content,
	// unless Restore also returns an error. A *values.LostError concerns only the Secrets that it names.
	Restore(ctx context.Context, missing []string) (map[string]map[string][]byte, error)
	// Values computes the chart value operator. A *values.BlockedError stops the deployment.
	Values(ctx context.Context) (map[string]any, error)
	// IsRecorded reports whether the record was made from the deployed inputs, and whether the deployed objects still
	// fit the pods. Otherwise the chart is deployed again.
	IsRecorded(ctx context.Context, in values.Staging) (bool, error)

	// Stage returns the objects to apply instead of the rendered ones.
	Stage(ctx context.Context, in values.Staging, rendered Objects) (Objects, Commit, error)
	// Write creates the missing objects that the values name and the chart does not render. It runs between the check
	// and the write of the staged objects, and in each reconcile while those objects are up to date.
	Write(ctx context.Context, exists values.ExistenceCheck) error
	// Fallbacks returns what to deploy while the resource is invalid or refused, the best choice first.
	Fallbacks(ctx context.Context, in values.Staging) ([]Fallback, error)
	// Repair returns the Run that stages the objects of the last deployment again, if there is no fallback. Repair may
	// change the deployed chart values.
	Repair(ctx context.Context, deployed map[string]any) (Run, error)

	// NextStep returns the next stage of the workload. It writes nothing.
	NextStep(ctx context.Context, in values.Staging) (values.Step, error)
	// Prune deletes the objects of Write that nothing needs any more. The events are recorded even after an error.
	Prune(ctx context.Context, exists values.ExistenceCheck, hibernating bool) ([]values.Event, error)

	// Finish frees what the inputs occupy, and returns the current warnings about the inputs and the stored objects.
	Finish() []string
	// Report computes the kind's part of the status. Nil conditions mean that the kind cannot report now.
	Report(ctx context.Context, objects values.Objects) (values.Report, error)
}

// Objects are rendered or staged objects.
type Objects = []*unstructured.Unstructured

// Commit saves the record of a rollout just before the workload is written. It is nil if there is no record.
type Commit = func(context.Context) error

// Fallback is a form of a resource that can be deployed without the resource's inputs.
type Fallback struct {
	// Resource has the spec to render. If that spec has new values, Baseline has the spec without them. Resource is
	// validated, but only if Baseline is valid.
	Resource, Baseline *unstructured.Unstructured
	// Run takes the steps Values and Stage.
	Run Run
}

// Opaque carries a [Kind] through code outside helm-operator/. It has no exported members, so the interfaces of this
// package are not part of the module's public API. The zero value carries [Plain].
type Opaque struct{ kind Kind }

// Wrap hides a kind.
func Wrap(k Kind) Opaque { return Opaque{k} }

// Unwrap returns the hidden kind.
func Unwrap(o Opaque) Kind {
	if o.kind == nil {
		return Plain{}
	}
	return o.kind
}
