// SPDX-License-Identifier: Apache-2.0

package reconciler

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/inventory"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
	"github.com/datapower-operator/datapower-operator/internal/util/delay"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// refusedFallback is a fallback that could not be deployed. partial is set if only some objects were left out.
type refusedFallback struct {
	failure
	message string
	partial omission
}

// deployFallback deploys the first fallback whose workload the API server accepts. The status gets the digest of that
// fallback, so an idle resource costs no request. The conditions go on describing the custom resource itself. The
// result is the time until a refused fallback is tried again, or 0.
func (q *request) deployFallback(
	ctx context.Context, fallbacks []kind.Fallback, o observation,
) (requeue time.Duration, _ error) {
	earlier := q.known.refusedFallbacks
	q.known.refusedFallbacks = map[string]refusedFallback{}
	for i, fallback := range fallbacks {
		request, err := q.requestOf(ctx, fallback.Run, fallback.Resource)
		if _, isInvalid := errors.AsType[*kind.BlockedError](err); isInvalid {
			continue
		} else if err != nil {
			return 0, err
		}
		if o.present.Inputs, err = q.digestOf(request); err != nil {
			return 0, err
		}
		if o.present == o.deployed && !o.mustDeploy {
			q.adoptObjects(o.objects)
			return delay.Soonest(requeue, o.objects.Lag), nil
		}
		t := target{origin: recorded, run: fallback.Run, request: request, fallback: fallback}
		t.isLastResort = i == len(fallbacks)-1
		failed := earlier[o.present.Inputs]
		if err := q.tryFallback(ctx, t, o, &failed); err != nil || failed.message == "" {
			return requeue, err
		}
		q.reporter.fallbackWarning = cmp.Or(q.reporter.fallbackWarning, failed.message)
		q.known.refusedFallbacks[o.present.Inputs] = failed
		if requeue = delay.Soonest(requeue, failed.wait(failed.after, time.Now())); failed.partial.cause != nil {
			break
		}
	}
	return requeue, nil
}

// tryFallback deploys a fallback unless it has been refused a short time ago, and notes a refusal in failed.
func (q *request) tryFallback(ctx context.Context, t target, o observation, failed *refusedFallback) (err error) {
	if failed.wait(o.present, time.Now()) > 0 {
		if t.skipped = failed.partial; t.skipped.cause != nil && o.mustDeploy { // The other objects follow a rollout.
			_, err = q.writeFallback(ctx, t, o)
		}
		return err
	}
	failed.partial, err = q.writeFallback(ctx, t, o)
	if err, failed.message = cmp.Or(err, failed.partial.cause), ""; !isFinal(err) {
		return err
	}
	failed.message = text.OneLine("failed to deploy from the rollout record: "+err.Error(), text.MaxNote)
	failed.count(q.afterWrites(ctx, o).present, time.Now())
	return nil
}

// isFinal reports whether the same fallback would fail in the same way.
func isFinal(err error) bool {
	res, _ := resultOfDeployment(err)
	return res.outcome == refused || res.outcome == blocked || errors.Is(err, kind.ErrNoFallback)
}

// writeFallback writes neither the objects of the store nor the Helm release, because both need the inputs. It fails
// unless it has written the workload.
func (q *request) writeFallback(ctx context.Context, t target, o observation) (omission, error) {
	if f := t.fallback; f.Baseline != nil {
		// A rule that is newer than the recorded spec must not stop an operation.
		if err := q.kind.Validate(f.Resource); err != nil && q.kind.Validate(f.Baseline) == nil {
			return omission{}, fmt.Errorf("%w: %w", kind.ErrNoFallback, err)
		}
	}
	t.reportAs = stateUpgrade
	if o.hasRelease && o.present.Objects != o.deployed.Objects {
		t.reportAs = stateRepair
	}
	d, err := q.deployTarget(ctx, t, o)
	if err != nil || slices.ContainsFunc(d.leftOut, isWorkload) {
		return omission{}, cmp.Or(err, d.cause)
	}
	q.adoptKept(o.objects)
	if !o.hasRelease { // The resource wakes from hibernation, or was restored.
		q.reporter.status.DeployedRelease = &status.DeployedRelease{Name: render.ReleaseName(q.cr.GetName())}
	}
	digest := inventory.Digest{Inputs: o.present.Inputs, Objects: q.known.inventory.Digest()}
	if d.cause != nil {
		digest.Objects = "" // The objects never match, so the missing ones are tried again.
	}
	q.reporter.status.DeployedRelease.InventoryDigest, q.known.mustDeploy = digest.String(), false
	return d.omission, nil
}

// adoptKept adds the objects that a fallback leaves alone to the inventory, so that they do not count as drift.
func (q *request) adoptKept(now inventory.Current) {
	for ref, object := range q.known.inventory.Objects {
		if ref.Kind == secretKind && now.Fingerprints[ref] == "" {
			q.known.inventory.Deleted(ref, object.UID)
		}
	}
	for ref := range now.Cached {
		if _, isKnown := q.known.inventory.Objects[ref]; ref.Kind == secretKind || (admitsPods(ref) && !isKnown) {
			q.known.inventory.Adopt(ref, now)
		}
	}
}
