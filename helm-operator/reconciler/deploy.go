package reconciler

import (
	"context"
	"errors"
	"maps"
	"reflect"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/internal/inventory"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
)

// deploy is the action of the states Install, Upgrade and Repair. It renders the chart, writes the objects and the Helm
// release, and puts the new digest into the status.
func (q *request) deploy(ctx context.Context, s state, o observation) (result, error) {
	start := time.Now()
	rendered, err := q.chart.Render(o.desired)
	q.metrics.ObserveRender(time.Since(start))
	if err != nil {
		return q.keepDeployed(ctx, &values.BlockedError{Reason: datapower.ReasonRenderError, Message: err.Error()})
	}
	start, before := time.Now(), maps.Clone(q.known.inventory.Objects)
	changes, err := q.writeRendered(ctx, o.present.Inputs, o.objects, rendered, allObjects)
	if !errors.Is(err, errDeleted) && !errors.Is(err, values.ErrBusy) {
		q.metrics.ObserveAction(string(s), time.Since(start), err)
	}
	if err == nil {
		q.reporter.recordChanges(ctx, q.metrics, s, o.present.Inputs, reportable(changes, s, before, o))
		err = q.writeRelease(ctx, o.objects, rendered, len(changes) > 0)
	}
	if err != nil {
		return q.afterFailure(ctx, o, err)
	}
	digest := inventory.Digest{Inputs: o.present.Inputs, Objects: q.known.inventory.Digest()}
	q.reporter.status.DeployedRelease = &status.DeployedRelease{
		Name: render.ReleaseName(q.cr.GetName()), Revision: q.cr.GetGeneration(),
		Chart: q.chart.Name() + "-" + q.chart.Version(), InventoryDigest: digest.String(),
	}
	q.known.mustDeploy, q.known.failure, q.known.values = false, failure{}, nil
	return result{outcome: applied}, q.rememberValues(o.desired)
}

// reportable returns the changes that get an event. A repair can also take a step of a rollout. Such a write to an
// object without drift is not reported as DriftCorrected. before is the inventory before the writes.
func reportable(changes []apply.Change, s state, before map[apply.Ref]inventory.Object, o observation) []apply.Change {
	return slices.DeleteFunc(slices.Clone(changes), func(c apply.Change) bool {
		wasIntact := before[c.Ref].Fingerprint != "" && o.objects.Fingerprints[c.Ref] == before[c.Ref].Fingerprint
		return s == stateRepair && (wasIntact || o.present.Objects == o.deployed.Objects)
	})
}

// writeRendered writes objects that were rendered from the given inputs. A rollout first gives the workload the pod
// template and the update strategy of its present stage.
func (q *request) writeRendered(
	ctx context.Context, inputs string, now inventory.Current, rendered render.Result, which scope,
) (_ []apply.Change, err error) {
	b := batch{objects: rendered.Objects, scope: which, current: now}
	b.isFirstInstall = len(now.Cached) == 0 && q.reporter.status.DeployedRelease == nil
	if which == allObjects {
		b.store, b.hasFallback = q.hooks.Store, q.hooks.Fallbacks != nil && q.reporter.wasDeployed()
	}
	if q.hooks.Rollout != nil {
		staging := q.staging(ctx)
		b.justRead = map[apply.Ref]*unstructured.Unstructured{}
		staging.Inputs, staging.Live = inputs, stagingReader{q.client, b.justRead}
		if b.objects, b.record, err = q.hooks.Rollout.Stage(ctx, staging, b.objects, which != allObjects); err != nil {
			return nil, err
		}
		if inputs != staging.DeployedInputs { // A rollout must not begin if its end would be refused.
			b.final = postponed(rendered.Objects, b.objects)
		}
	}
	return q.writer.write(ctx, b)
}

// postponed returns the rendered supporting objects that a rollout writes in another form for now.
func postponed(rendered, staged []*unstructured.Unstructured) []*unstructured.Unstructured {
	return slices.DeleteFunc(slices.Clone(rendered), func(u *unstructured.Unstructured) bool {
		isSame := func(other *unstructured.Unstructured) bool { return other == u || reflect.DeepEqual(other, u) }
		return isWorkload(apply.RefOf(u)) || slices.ContainsFunc(staged, isSame)
	})
}

// afterFailure turns an error that a retry would repeat into the outcome refused, and returns all other errors. Nothing
// is rolled back. A refused change is tried again after a backoff, or as soon as the inputs or the objects change.
func (q *request) afterFailure(ctx context.Context, o observation, cause error) (result, error) {
	if q.writer.hasWritten {
		q.known.mustDeploy = true
	}
	switch {
	case errors.Is(cause, apply.ErrFormerOwner):
		return blockedBy(&values.BlockedError{
			Reason: datapower.ReasonWaitingForDeletion, Message: cause.Error(), Waits: true,
		})
	case !apply.Refused(cause) && !errors.Is(cause, render.ErrUnsupported):
		// An error that repeats may concern only the change, as when the webhook for one kind is down. A fallback must
		// not undo a write of this attempt, because that would start the next reconcile without a backoff.
		if q.known.errors.action.Message() != "" && !q.writer.hasWritten && !errors.Is(cause, errDeleted) {
			if _, err := q.operate(ctx, q.observeObjects(ctx, o)); err != nil {
				log.FromContext(ctx).Error(err, "Failed to deploy from the rollout record")
			}
		}
		return result{outcome: unchanged}, cause
	}
	q.known.refused = slices.Clone(q.writer.refused)
	before := q.observeObjects(ctx, o)
	if !q.writer.hasWritten { // An object that the user has deleted since must cause the next attempt.
		before.objects, before.present = o.objects, o.present
	}
	requeue, err := q.operate(ctx, before)
	after := before
	if q.writer.hasWritten {
		after = q.observeObjects(ctx, o)
	}
	if err = errors.Join(err, after.failure); err != nil {
		return result{outcome: unchanged}, errors.Join(cause, err)
	}
	q.known.failure.count(after.present, time.Now())
	return result{outcome: refused, refusal: cause, requeue: sooner(requeue, backoff(q.known.failure.attempts))}, nil
}
