package reconciler

import (
	"context"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
)

// hibernate is the action of the state Hibernate. It deletes the rendered objects and the Helm release. It keeps the
// custom resource, and objects with users' settings.
func (q *request) hibernate(ctx context.Context) (result, error) {
	now, err := q.readObjects(ctx)
	if err != nil {
		return result{outcome: unchanged}, err
	}
	if len(slices.DeleteFunc(slices.Collect(maps.Keys(now.Cached)), q.holdsSettings)) > 0 {
		if ready, err := q.kind.BeforeDelete(ctx, q.cr); err != nil || !ready {
			return result{outcome: unchanged, requeue: time.Second}, err
		}
		start := time.Now()
		if err := q.writer.stillExists(ctx); err != nil {
			return result{outcome: unchanged}, err
		}
		changes, err := q.writer.prune(ctx, now, q.holdsSettings)
		if q.metrics.ObserveAction(string(stateHibernate), time.Since(start), err); err != nil {
			return result{outcome: unchanged}, err
		}
		changes = slices.DeleteFunc(changes, func(c apply.Change) bool { return c.Ref.Kind == secretKind })
		q.reporter.event(corev1.EventTypeNormal, datapower.ReasonUninstallSuccessful, string(stateHibernate),
			apply.Describe(changes, 15))
	}
	clear(q.known.inventory.Objects)
	q.known.values, q.known.failure, q.reporter.status.DeployedRelease = nil, failure{}, nil
	return result{outcome: hibernated}, nil
}

// hasOrphans reports whether a resource has objects without an owner, and no deployment in its status. A restore from a
// backup leaves that state. Hibernation deletes only owned objects, so a deployment must adopt the orphans first. The
// check reads only the objects that have the name of the resource. The Helm release has another name, so the
// check skips Secrets.
func (q *request) hasOrphans(ctx context.Context) (bool, error) {
	if q.reporter.wasDeployed() {
		return false, nil
	}
	for _, kind := range q.controller.OwnedKinds() {
		ref := apply.Ref{GroupKind: kind.GroupKind(), Name: q.cr.GetName()}
		if ref.Kind == secretKind || q.holdsSettings(ref) {
			continue
		}
		object, err := q.writer.read(ctx, ref)
		if apierrors.IsForbidden(err) { // A deployment could not adopt such an object either.
			continue
		}
		if err != nil {
			return false, err
		}
		if object != nil && apply.RelationOf(object, q.cr.GetUID()) == apply.Orphan {
			return true, nil
		}
	}
	return false, nil
}

// untilHibernation returns the time until the reconcile that must follow an adoption of orphans, or 0. The operator's
// own writes cause no reconcile.
func (q *request) untilHibernation(o observation) time.Duration {
	if o.adoptsFirst && q.reporter.wasDeployed() {
		return conflictRetry
	}
	return 0
}

// holdsSettings reports whether users keep their own settings in a rendered object.
func (q *request) holdsSettings(ref apply.Ref) bool {
	return slices.Contains(q.kind.KeptKinds(), ref.GroupKind)
}
