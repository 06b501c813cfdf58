package reconciler

import (
	"context"
	"sync"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/inventory"
)

// view shows a reconcile to the kind. It implements [kind.View].
type view struct {
	q *request
	// objects reads the cache at its first call.
	objects func() (inventory.Current, error)
}

var _ kind.View = view{}

func (q *request) view(ctx context.Context) view {
	return view{q: q, objects: sync.OnceValues(func() (inventory.Current, error) { return q.readObjects(ctx) })}
}

// viewForStatus shows the objects of the reconcile's last cache read, and the writes since that read. A new read could
// lack an object that was deleted just now. The status would then report that object as missing, although the next
// reconcile recreates the object.
func (q *request) viewForStatus(ctx context.Context) view {
	if q.lastObjects == nil {
		return q.view(ctx)
	}
	return view{q: q, objects: sync.OnceValues(func() (inventory.Current, error) { return q.lastObjects(), nil })}
}

func (v view) Conditions() []metav1.Condition { return v.q.reporter.status.Conditions }

func (v view) Warnings() []string { return v.q.reporter.statusWarnings() }

func (v view) Refused() []apply.Ref {
	if !meta.IsStatusConditionTrue(v.Conditions(), datapower.ConditionReleaseFailed) {
		return nil
	}
	return v.q.known.refused
}

func (v view) Outdated(kind schema.GroupKind, object metav1.Object) bool {
	return v.q.known.inventory.Objects[apply.Ref{GroupKind: kind, Name: object.GetName()}].Newer(object)
}

func (v view) UID(kind schema.GroupKind, name string) types.UID {
	now, _ := v.objects()
	ref := apply.Ref{GroupKind: kind, Name: name}
	written, cached := v.q.known.inventory.Objects[ref], now.Cached[ref]
	switch {
	case now.Fingerprints[ref] == "":
		return ""
	case cached == nil || written.Newer(cached):
		return written.UID
	}
	return cached.UID
}

func (v view) Listed(kind schema.GroupKind) (schema.GroupVersionKind, bool) {
	return v.q.controller.Read.Listed(kind)
}
