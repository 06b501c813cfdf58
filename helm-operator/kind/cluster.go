// SPDX-License-Identifier: Apache-2.0

package kind

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// RequiredKind is a kind in any of several versions.
type RequiredKind struct {
	schema.GroupKind
	// Versions are alternatives: one of them is enough.
	Versions []string
	// CRD is the name of the CustomResourceDefinition.
	CRD string
}

// Watch is a kind of object that a [Kind] reads from the manager's cache.
type Watch struct {
	// Object selects the kind and what is cached: metadata or whole objects. An unstructured object is watched in any
	// version that the API server serves.
	Object client.Object
	// Requests returns the custom resources to reconcile after a change. before is nil when the object was created,
	// after when it was deleted. A request without a name stands for all custom resources of the namespace.
	Requests func(before, after client.Object) []reconcile.Request
	// Required is true when the reconciler must wait until all objects of the kind are listed.
	Required bool
}

// ExistenceCheck fails when the custom resource is being deleted. Call it before an object gets an owner reference.
type ExistenceCheck func() error

// Reference names an object in the namespace of the custom resource.
type Reference struct {
	schema.GroupVersionKind
	Name string
}

// GeneratedSecret is a Secret that the operator creates with a random value and never changes.
type GeneratedSecret struct {
	Name string
	Key  string
	// Outlives is true when the Secret must be kept after the deletion of the resource, because kept data need it.
	Outlives bool
	// Certificate is true for a Secret with tls.crt, tls.key and ca.crt for mutual TLS, instead of Key.
	Certificate bool
}

// Cluster gives a [Run] access to objects in the cluster. Most results come from caches.
type Cluster interface {
	// Content describes the data of a Secret or ConfigMap in namespace. It returns nil when the object does not exist.
	Content(ctx context.Context, ref Reference, namespace string) (*Content, error)
	// Data returns exactly the data that Content described last, or a conflict error when the object has changed since.
	// They are shared and must not be changed.
	Data(ctx context.Context, ref Reference, namespace string) (map[string][]byte, error)
	// Get returns an object of a kind of [Kind.Watches], and nil when it does not exist.
	Get(ctx context.Context, ref Reference, namespace string) (*unstructured.Unstructured, error)
	// List returns all objects of a kind of [Kind.Watches] in any order. They are shared and must not be changed.
	List(ctx context.Context, kind schema.GroupVersionKind, namespace string) ([]unstructured.Unstructured, error)
}

// Content describes the data of a Secret or ConfigMap. It contains no values.
type Content struct {
	// Version changes with each write to the object, and when the object is created again.
	Version string
	// Hash changes with the data.
	Hash string
	// Seal is the seal that an object of a revision or a rollout record claims, or empty.
	Seal string
	// Size of the keys and values, in bytes.
	Size int
	// Keys is the number of keys.
	Keys int
	// KeyNames are the keys. The set is nil if the objects of the custom resource have too many keys to remember.
	KeyNames sets.Set[string]
}
