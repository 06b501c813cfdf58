package values

import (
	"context"
	"errors"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
)

// ErrNotStaged is returned by [Stager.Advance] when the stager needs the rendered objects again.
var ErrNotStaged = errors.New("the rendered workload is not known")

// ErrNoFallback is wrapped by the error of a [Fallback] that cannot be deployed.
var ErrNoFallback = errors.New("the recorded spec cannot be used")

// Stager decides in which form the workload of a custom resource is applied.
type Stager interface {
	// Load reads what the stager has stored. It runs first in each reconcile, also for a hibernating resource.
	Load(ctx context.Context, in Staging) error
	// Stage returns the objects to apply instead of the rendered ones. The reconciler calls commit just before it
	// applies the workload. isRepair is true if the objects were rendered from earlier values.
	Stage(ctx context.Context, in Staging, rendered []*unstructured.Unstructured, isRepair bool) (
		staged []*unstructured.Unstructured, commit func(context.Context) error, err error)
	// Advance returns the workload if it must be applied again, and nil otherwise. It needs no rendering, so it also
	// runs while the custom resource or its references are invalid.
	Advance(ctx context.Context, in Staging) (*unstructured.Unstructured, error)
	// Forget drops the state of a custom resource that is gone.
	Forget(name types.NamespacedName)
}

// Rollout is a [Stager] that keeps a record of what it deploys. The reconciler calls NextStep instead of Advance.
type Rollout interface {
	Stager
	// IsRecorded reports whether the record was made from the deployed inputs, and whether the deployed objects still
	// fit the pods. Otherwise the chart is deployed again.
	IsRecorded(ctx context.Context, in Staging) (bool, error)
	// NextStep returns the next stage of the workload. It writes nothing.
	NextStep(ctx context.Context, in Staging) (Step, error)
}

// Step takes a workload to its next stage. The reconciler checks the workload, calls Record, and writes the workload.
type Step struct {
	// Workload is nil if only the record may have changed.
	Workload *unstructured.Unstructured
	// Record, which may be nil, saves the record. Its failure stops the step only if NeedsRecord is true.
	Record      func(context.Context) error
	NeedsRecord bool
	// HasUncheckedPods is true if the API server must check the pods of the workload before the step.
	HasUncheckedPods bool
}

// Fallback is a form of a custom resource that can be deployed without the resource's references.
type Fallback struct {
	// Resource has the spec to render. If that spec has new values, Baseline has the spec without them. Resource is
	// validated, but only if Baseline is valid.
	Resource, Baseline *unstructured.Unstructured
	// Values and Stage replace [Source.Values] and [Stager.Stage].
	Values func(context.Context) (map[string]any, error)
	Stage  func(ctx context.Context, in Staging, rendered []*unstructured.Unstructured) (
		staged []*unstructured.Unstructured, commit func(context.Context) error, err error)
}

// Staging gives a [Stager] access to one reconcile.
type Staging struct {
	Resource *unstructured.Unstructured
	Cluster  Cluster
	Objects  Objects
	Exists   ExistenceCheck
	// Live, which may be nil, reads the workload from the API server. The reconciler checks its changes against the
	// same response, which saves a request.
	Live client.Reader
	// Serves, which may be nil, reports whether the API server serves a kind. It is true in case of doubt.
	//
	// Deprecated: The reconciler leaves it nil. Render returns only objects of served kinds.
	Serves func(schema.GroupVersionKind) bool
	// Render renders the objects of [Stager.Stage] again, with recorded settings merged over the spec.
	Render func(settings map[string]any) ([]*unstructured.Unstructured, error)
	// LeftOut are the objects that the reconciler will not write, because the API server does not accept them.
	LeftOut []apply.Ref
	// Inputs is the digest of the inputs that [Stager.Stage] got the objects of. DeployedInputs is the digest of the
	// inputs that the status names, and is empty before the first deployment.
	Inputs, DeployedInputs string
	// Deployed is true if the chart is deployed. The reconciler then repairs drift by itself.
	Deployed bool
	// Busy is true if the deployment of this reconcile has ended with [ErrBusy], so that drift was not checked.
	Busy bool
	// IsCurrent is true if the recorded change was made from the present inputs.
	IsCurrent bool
	// Ignored are the rules of the watch and of the annotation ignore-drift.
	Ignored apply.Ignored
	// Unedited reports whether an object still has the spec that the reconciler wrote or checked last.
	Unedited func(kind schema.GroupKind, object metav1.Object) bool
}
