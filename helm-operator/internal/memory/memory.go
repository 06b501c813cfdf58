// Package memory keeps state about each custom resource between reconciles. A restart loses that state, so everything
// that a deployment or a rollback needs must also be in the API server.
package memory

import (
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// Map holds one value for each custom resource, and is safe for concurrent use. A value needs no lock, because a
// controller never reconciles one resource twice at once.
type Map[T any] struct{ entries sync.Map }

type entry[T any] struct {
	uid   types.UID
	value T
}

// Get returns the value of a resource. A new resource has the zero value, also if it has the name of a deleted one.
func (m *Map[T]) Get(cr metav1.Object) *T {
	name := types.NamespacedName{Namespace: cr.GetNamespace(), Name: cr.GetName()}
	found, _ := m.entries.Load(name)
	e, ok := found.(*entry[T])
	if !ok || e.uid != cr.GetUID() {
		e = &entry[T]{uid: cr.GetUID()}
		m.entries.Store(name, e)
	}
	return &e.value
}

// Forget drops the value of a resource that is gone.
func (m *Map[T]) Forget(name types.NamespacedName) { m.entries.Delete(name) }
