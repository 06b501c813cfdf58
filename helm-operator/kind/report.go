// SPDX-License-Identifier: Apache-2.0

package kind

import (
	"context"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
)

// View is what the reconciler knows about a custom resource, its rendered objects and the watched kinds.
type View interface {
	// Conditions are the newest conditions of the custom resource: those of this reconcile, and those that [Run.Report]
	// returned last.
	Conditions() []metav1.Condition
	// Outdated reports whether an object from a cache is older than the last write to it.
	Outdated(kind schema.GroupKind, object metav1.Object) bool
	// UID returns the UID of a rendered object, "" when it does not exist.
	UID(kind schema.GroupKind, name string) types.UID
	// Listed reports whether the cache has all objects of a kind of [Kind.Watches], and returns the watched version.
	Listed(kind schema.GroupKind) (schema.GroupVersionKind, bool)
	// Warnings are those about the inputs and the stored objects.
	Warnings() []string
	// Refused returns the objects that the API server has refused, while the condition ReleaseFailed is True.
	Refused() []apply.Ref
}

// Report is the kind's part of a status.
type Report struct {
	// Fields are all fields of the status that belong to the kind, as JSON. A nil value removes a field.
	Fields map[string]any
	// Conditions replace the kind's earlier ones. Their transition times are not set.
	Conditions []metav1.Condition
	Events     []Event
	// RequeueAfter is the time until the status changes without an event; 0 when it does not.
	RequeueAfter time.Duration
	// AfterWrite, which may be nil, runs once the status is written or up to date. If it fails, the custom resource is
	// reconciled again.
	AfterWrite func(context.Context) error
}

// Event is recorded once.
type Event struct {
	// Type is Normal or Warning.
	Type   string
	Reason string
	Note   string
}
