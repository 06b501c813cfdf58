package reconciler

import (
	"context"
	"errors"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
)

// repairStored restores the stored objects of a release that is up to date, and reports the release.
func (q *request) repairStored(ctx context.Context, missing string) error {
	switch err := q.store.Write(ctx, q.cr, q.existenceCheck(ctx)); {
	case err == nil:
		q.deployed(missing)
	case apply.Refused(err):
		q.requeue = slowestRetry
		q.failed(repair, err)
	case !errors.Is(err, errDeleted):
		return err
	}
	return nil
}

// recordStoreEvents records what the store has done since the last call.
func (q *request) recordStoreEvents() {
	if source, ok := q.store.(values.EventSource); ok {
		for _, e := range source.TakeEvents(q.cr) {
			q.event(e.Type, e.Reason, e.Note, e.Note)
		}
	}
}

func (q *request) pruneStored(ctx context.Context) error {
	defer q.recordStoreEvents()
	if err := q.store.Prune(ctx, q.cr, q.existenceCheck(ctx), q.options.hibernate); !errors.Is(err, errDeleted) {
		return err
	}
	return nil
}

func (q *request) existenceCheck(ctx context.Context) values.ExistenceCheck {
	return sync.OnceValue(func() error { return q.stillExists(ctx) })
}

func storeOf(source values.Source) values.Store {
	if storer, ok := source.(values.Storer); ok && storer.Store() != nil {
		return storer.Store()
	}
	return noStore{}
}

// noStore is the store of a kind whose chart renders all of its objects.
type noStore struct{}

func (noStore) Has(metav1.Object, *metav1.PartialObjectMetadata) bool { return false }

func (noStore) Write(context.Context, *unstructured.Unstructured, values.ExistenceCheck) error {
	return nil
}

func (noStore) Prune(context.Context, *unstructured.Unstructured, values.ExistenceCheck, bool) error {
	return nil
}

func (noStore) Finish(metav1.Object) []string { return nil }

func (noStore) Forget(client.ObjectKey) {}
