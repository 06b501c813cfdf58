package watch

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
)

func TestEditsComeBeforeRechecksAndRechecksBeforeInstalls(t *testing.T) {
	resource := func(name string, generation, observed int64) *unstructured.Unstructured {
		return &unstructured.Unstructured{Object: map[string]any{
			"metadata": map[string]any{"name": name, "generation": generation},
			"status":   map[string]any{"observedGeneration": observed},
		}}
	}
	q, events := priorityqueue.New[reconcile.Request](t.Name()), resourceEvents(kind.Plain{})
	defer q.ShutDown()
	for _, cr := range []*unstructured.Unstructured{
		resource("new", 1, 0), resource("new with the default status", 1, -1),
		resource("unchanged", 2, 2), resource("edited later", 2, 2), resource("edited while down", 3, 2),
	} {
		events.Create(t.Context(), event.CreateEvent{Object: cr, IsInInitialList: true}, q)
	}
	before, after := resource("edited later", 2, 2), resource("edited later", 3, 2)
	events.Update(t.Context(), event.UpdateEvent{ObjectOld: before, ObjectNew: after}, q)

	var order []string
	for range q.Len() {
		request, _ := q.Get()
		order = append(order, request.Name)
	}
	want := []string{"edited while down", "edited later", "unchanged", "new", "new with the default status"}
	assert.Equal(t, want, order)
}
