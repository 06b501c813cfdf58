package reconciler

import (
	"context"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/inventory"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/watch"
)

// confirm is the action of the state UpToDate. It renders nothing, and only restores deleted objects of the store.
func (q *request) confirm(ctx context.Context, o observation) (result, error) {
	q.metrics.CountSkip()
	q.adoptObjects(o.objects)
	q.known.failure, q.known.refused = failure{}, nil // A spec that was refused is tried at once when it returns.
	if err := q.rememberValues(o.desired); err != nil {
		return resultOf(err)
	}
	err := q.run.Write(ctx, q.writer.existenceCheck(ctx))
	switch {
	case apply.Refused(err):
		return result{outcome: refused, refusal: err, requeue: watch.SlowestRetry}, nil
	case err != nil:
		return resultOf(err)
	}
	return result{outcome: applied, requeue: o.objects.Lag}, nil
}

// adoptObjects remembers objects that match the digest in the status. An earlier process may have written them.
func (q *request) adoptObjects(now inventory.Current) {
	for ref := range now.Cached {
		q.known.inventory.Adopt(ref, now)
	}
}
