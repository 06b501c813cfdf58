// SPDX-License-Identifier: Apache-2.0

package kind

import (
	"context"
	"errors"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
)

// ErrNotStaged is returned instead of a [Step] when the kind needs the rendered objects again.
var ErrNotStaged = errors.New("the rendered workload is not known")

// ErrNoFallback is wrapped by the error of a fallback that cannot be deployed.
var ErrNoFallback = errors.New("the recorded spec cannot be used")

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

// Staging is what the steps of a rollout may know about the reconcile.
type Staging struct {
	Resource *unstructured.Unstructured
	Cluster  Cluster
	Objects  View
	Exists   ExistenceCheck
	// Live, which may be nil, reads the workload from the API server. The reconciler checks its changes against the
	// same response, which saves a request.
	Live client.Reader
	// Render renders the objects of the step Stage again, with recorded settings merged over the spec.
	Render func(settings map[string]any) ([]*unstructured.Unstructured, error)
	// LeftOut are the objects that the reconciler will not write, because the API server does not accept them.
	LeftOut []apply.Ref
	// Inputs is the digest of the inputs that the step Stage got the objects of. DeployedInputs is the digest of the
	// inputs that the status names, and is empty before the first deployment.
	Inputs, DeployedInputs string
	// Deployed is true if the chart is deployed. The reconciler then repairs drift by itself.
	Deployed bool
	// Busy is true if the deployment of this reconcile has ended with [ErrBusy], so that drift was not checked.
	Busy bool
	// IsCurrent is true if the recorded change was made from the present inputs.
	IsCurrent bool
	// IsRefused is true if the last attempt to deploy the present inputs was refused or blocked.
	IsRefused bool
	// Ignored are the rules of the watch and of the annotation ignore-drift.
	Ignored apply.Ignored
	// Unedited reports whether an object still has the spec that the reconciler wrote or checked last.
	Unedited func(kind schema.GroupKind, object metav1.Object) bool
}
