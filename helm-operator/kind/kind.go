// SPDX-License-Identifier: Apache-2.0

// Package kind is the contract between the reconciler and a kind of custom resource. A [Kind] has what is fixed at
// setup, and begins a [Run] for each reconcile. An implementation embeds [Plain] or [PlainRun], and writes only the
// methods that it needs.
package kind

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/event"
)

// ValuesKey is the chart value with the result of [Run.Values]: templates read .Values.operator.
const ValuesKey = "operator"

// Kind is shared by all reconciles, and must be safe for concurrent use.
type Kind interface {
	Validator

	// Begin starts one reconcile. It sends no request.
	Begin(cr *unstructured.Unstructured, cluster Cluster) Run
	// Forget drops the cache of a resource that is gone.
	Forget(name types.NamespacedName)

	// ReferencedKinds are the kinds of all objects that References may return.
	ReferencedKinds() []schema.GroupVersionKind
	// References lists the inputs of a resource. A change of an input reconciles the resource.
	References(cr *unstructured.Unstructured) ([]Reference, error)
	// Generated lists the Secrets that the reconciler creates with random text before the first render.
	Generated(cr *unstructured.Unstructured) ([]GeneratedSecret, error)
	// RequiredKinds lists the optional kinds that a resource needs, and sends no request. The chart omits the objects
	// of a kind that the API server does not serve. The reconciler then deploys the other objects, names the missing
	// CRD in a condition, and adds the objects once that CRD exists.
	RequiredKinds(cr *unstructured.Unstructured) ([]RequiredKind, error)

	// Watches lists the objects that the kind reads besides the references.
	Watches() []Watch
	// Changed yields the resources for which [Run.Values] may return something new, by namespace and name.
	Changed() <-chan event.GenericEvent
	// OnChange serves resources that depend on each other. It is called for each change of a resource, before that
	// resource is reconciled. before is nil after a creation, and after is nil after a deletion.
	OnChange(before, after *unstructured.Unstructured)
	// OnSynced is called after OnChange was called for all existing resources, also if there are none. It may be called
	// more than once.
	OnSynced()

	// BeforeApply prepares the objects that outlive the rendered ones, such as volumes. It runs before the inputs are
	// read, unless the resource is paused or hibernates. An error stops the deployment, as it does in [Run.Values].
	BeforeApply(ctx context.Context, cr *unstructured.Unstructured) error
	// Retain removes the resource's owner reference from the objects that must outlive the resource, and adds no
	// reference. It runs in the states that deploy no spec, even during a pause, and so must not wait for a
	// kind that is not listed.
	Retain(ctx context.Context, cr *unstructured.Unstructured) error
	// BeforeDelete runs before the rendered objects of a hibernating resource are deleted. Nothing is deleted until it
	// returns true, and it is called again after a second.
	BeforeDelete(ctx context.Context, cr *unstructured.Unstructured) (ready bool, err error)
	// KeptKinds are the rendered kinds that hibernation does not delete, because they hold users' settings.
	KeptKinds() []schema.GroupKind

	// IsStored reports whether [Run.Write] and [Run.Prune] manage an object. The reconciler leaves such objects alone.
	IsStored(cr metav1.Object, object *metav1.PartialObjectMetadata) bool
	// HasFallbacks reports whether [Run.Fallbacks] can return anything.
	HasFallbacks() bool
	// ConditionTypes are the types that [Run.Report] may return.
	ConditionTypes() []string
}

// Validator checks the resources of a kind.
type Validator interface {
	// Validate returns a *BlockedError for an invalid resource. The reconciler validates a valid resource again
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
	Load(ctx context.Context, in Staging) error
	// UpdateMetadata puts the user's labels and annotations on the existing objects that the chart does not render.
	// After an error, the reconcile goes on, and is repeated.
	UpdateMetadata(ctx context.Context, objects View) error
	// AddMetadata does the same for a generated Secret or a Helm release before it is written. It sends no request.
	AddMetadata(object metav1.Object) error
	// Restore returns the former data of missing generated Secrets, by name. The other Secrets get new content,
	// unless Restore also returns an error. A *LostError concerns only the Secrets that it names.
	Restore(ctx context.Context, missing []string) (map[string]map[string][]byte, error)
	// Values computes the chart value [ValuesKey] from the cluster, so that the templates need no lookup. A
	// *BlockedError stops the deployment.
	Values(ctx context.Context) (map[string]any, error)
	// IsRecorded reports whether the record was made from the deployed inputs, and whether the deployed objects still
	// fit the pods. Otherwise the chart is deployed again.
	IsRecorded(ctx context.Context, in Staging) (bool, error)

	// Stage returns the objects to apply instead of the rendered ones.
	Stage(ctx context.Context, in Staging, rendered Objects) (Objects, Commit, error)
	// Write creates the missing objects that the values name and the chart does not render. It runs between the check
	// and the write of the staged objects, and in each reconcile while those objects are up to date.
	Write(ctx context.Context, exists ExistenceCheck) error
	// Fallbacks returns what to deploy while the resource is invalid or refused, the best choice first.
	Fallbacks(ctx context.Context, in Staging) ([]Fallback, error)
	// Repair returns the Run that stages the objects of the last deployment again, if there is no fallback. Repair may
	// change the deployed chart values.
	Repair(ctx context.Context, deployed map[string]any) (Run, error)

	// NextStep returns the next stage of the workload. It writes nothing.
	NextStep(ctx context.Context, in Staging) (Step, error)
	// Prune deletes the objects of Write that nothing needs any more. The events are recorded even after an error.
	Prune(ctx context.Context, exists ExistenceCheck, hibernating bool) ([]Event, error)

	// Finish frees what the inputs occupy, and returns the current warnings about the inputs and the stored objects.
	Finish() []string
	// Report computes the kind's part of the status. Nil conditions mean that the kind cannot report now.
	// It is not called until the required watches have listed their objects.
	Report(ctx context.Context, objects View) (Report, error)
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
