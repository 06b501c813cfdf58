package reconciler

import (
	"context"
	"errors"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
)

// hibernate deletes the rendered objects. It keeps the custom resource, and objects with users' settings.
func (q *request) hibernate(ctx context.Context) error {
	now, err := q.observe(ctx)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(slices.Collect(maps.Keys(now.cached)), func(ref apply.Ref) bool { return !q.keptInHibernation(ref) }) {
		if preparer, ok := q.source.(values.Preparer); ok {
			if ready, err := preparer.BeforeDelete(ctx, q.cr); err != nil || !ready {
				q.requeue = waitingRetry / 10
				return err
			}
		}
		start := q.clock.Now()
		changes, err := q.deleteRendered(ctx, now)
		if errors.Is(err, errDeleted) {
			return nil
		}
		q.metrics.ObserveAction(hibernate, q.clock.Since(start), err)
		if err == nil {
			err = q.deleteRecords(ctx, now, apply.Ref{})
		}
		if err != nil {
			return err
		}
		q.event(corev1.EventTypeNormal, datapower.ReasonUninstallSuccessful, hibernate, apply.Describe(changes, 15))
	}
	q.known.inputs, q.known.values, q.known.release, q.known.objects = "", nil, nil, map[apply.Ref]knownObject{}
	q.known.failure, q.status.DeployedRelease = failure{}, nil
	q.status.ObservedGeneration = q.cr.GetGeneration()
	q.set(status.Deployed, metav1.ConditionFalse, datapower.ReasonHibernated,
		"the objects are deleted until annotation "+datapower.HibernateAnnotation+" is removed")
	q.set(status.ReleaseFailed, metav1.ConditionFalse, datapower.ReasonHibernated, "")
	q.set(status.Irreconcilable, metav1.ConditionFalse, datapower.ReasonHibernated, "")
	return nil
}

func (q *request) deleteRendered(ctx context.Context, now current) ([]apply.Change, error) {
	if err := q.stillExists(ctx); err != nil {
		return nil, err
	}
	w := apply.Writer{Client: q.client, Owner: apply.OwnerOf(q.cr)}
	return q.prune(ctx, w, now, func(ref apply.Ref) bool { return ref.Kind == secretGVK.Kind || q.keptInHibernation(ref) })
}

func (q *request) keptInHibernation(ref apply.Ref) bool {
	hibernator, ok := q.source.(values.Hibernator)
	return ok && slices.Contains(hibernator.KeptKinds(), ref.GroupKind)
}
