// SPDX-License-Identifier: Apache-2.0

package v1beta3

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Change is a change that replaces gateways.
type Change struct {
	// ID differs between two successive changes.
	// +optional
	ID string `json:"id,omitempty"`

	// Cause names the fields, files and Secrets that have changed, for example "shop-local/hello.js, spec.env".
	// +optional
	Cause string `json:"cause,omitempty"`

	// CanUndo is true while an edit of the spec or of a ConfigMap has not become the stable revision.
	// kubectl datapower rollout undo takes that edit back.
	// +optional
	CanUndo bool `json:"canUndo,omitempty"`
}

// Step is what a running rollout does or waits for.
type Step struct {
	// Reason names the step, for example GatewayStarting.
	// +required
	Reason string `json:"reason"`

	// Message describes the step, for example "checking shop-3" or "updated 2/3, replacing pod shop-0".
	// +required
	Message string `json:"message"`
}

// Canary has the results of the rollout gate for the first updated gateway.
type Canary struct {
	// Pod is the name of the canary. It is empty after the verdict.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Pod string `json:"pod,omitempty"`

	// Deadline is when the rollout gate rejects the change, unless the canary makes progress.
	// +optional
	Deadline *metav1.Time `json:"deadline,omitempty"`

	// Checks are the checks of the objects and of the errors in a soak, followed by the requests of spec.rolloutGate.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=22
	Checks []Check `json:"checks,omitempty"`
}

// Check is one check of the rollout gate.
type Check struct {
	// Name is "objects", "errors", or "request" followed by the name of a request.
	// +required
	// +kubebuilder:validation:MaxLength=80
	Name string `json:"name"`

	// Result is Pending, Retrying, Passed, Failed or Skipped. A check that is Retrying may still pass before the
	// deadline. A check is Skipped if it has no result, or if an old gateway fails the request in the same way.
	// +required
	Result CheckResult `json:"result"`

	// Message says why the check has not passed, and has the numbers that the check has counted.
	// +optional
	// +kubebuilder:validation:MaxLength=300
	Message string `json:"message,omitempty"`
}

// CheckResult is the result of a check of the rollout gate.
// +kubebuilder:validation:Enum=Pending;Retrying;Passed;Failed;Skipped
type CheckResult string

// The results of a check.
const (
	CheckPending  CheckResult = "Pending"
	CheckRetrying CheckResult = "Retrying"
	CheckPassed   CheckResult = "Passed"
	CheckFailed   CheckResult = "Failed"
	CheckSkipped  CheckResult = "Skipped"
)
