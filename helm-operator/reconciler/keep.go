package reconciler

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	utiljson "k8s.io/apimachinery/pkg/util/json"

	"github.com/datapower-operator/datapower-operator/helm-operator/render"
	"github.com/datapower-operator/datapower-operator/internal/util/delay"
)

// keepsFailing reports whether the error of an action has repeated, as when the webhook for one kind is down. It is
// false after a write: a fallback would undo that write, and the next reconcile would start without a backoff.
func (q *request) keepsFailing(err error) bool {
	return err != nil && q.known.errors.action.Message() != "" && !q.writer.hasWritten
}

// fallBack keeps the resource operable after an action that could not deploy the spec. A refused change is tried again
// after a backoff, or as soon as the inputs or the objects change.
func (q *request) fallBack(ctx context.Context, o observation, res result) (result, error) {
	if res.outcome == refused {
		q.known.refused = slices.Clone(q.writer.refused)
	}
	requeue, err := q.operate(ctx, q.afterWrites(ctx, o))
	res.requeue = delay.Soonest(res.requeue, requeue, o.objects.Lag)
	if res.outcome != refused {
		return res, err
	}
	after := q.afterWrites(ctx, o)
	if err = errors.Join(err, after.failure); err != nil {
		return result{outcome: unchanged}, errors.Join(res.refusal, err)
	}
	q.known.failure.count(after.present, time.Now())
	res.requeue = delay.Soonest(res.requeue, backoff(q.known.failure.attempts))
	return res, nil
}

// afterWrites observes the objects again, but only after a write. Otherwise an object that the user has just deleted
// would not cause the next attempt.
func (q *request) afterWrites(ctx context.Context, o observation) observation {
	if !q.writer.hasWritten {
		return o
	}
	return q.observeObjects(ctx, o)
}

// operate deploys a fallback, or repairs drift if there is no fallback. It returns the time until a retry, or 0.
func (q *request) operate(ctx context.Context, o observation) (time.Duration, error) {
	if o.failure != nil {
		return 0, o.failure
	}
	fallbacks, err := q.run.Fallbacks(ctx, q.staging(ctx))
	if err != nil {
		return 0, err
	}
	if len(fallbacks) == 0 {
		return 0, q.repairDeployed(ctx, o)
	}
	return q.deployFallback(ctx, fallbacks, o)
}

// rememberValues stores the values of the deployed release. [request.repairDeployed] needs them while the custom
// resource is invalid.
func (q *request) rememberValues(deployed render.Request) error {
	if len(q.known.values) > 0 {
		return nil
	}
	data, err := json.Marshal(deployed.Values)
	if err != nil {
		return fmt.Errorf("encode the values: %w", err)
	}
	q.known.values = data
	return nil
}

// repairDeployed repairs the deployed objects of a resource without a fallback. A new process does not know the
// deployed values, and repairs nothing until a deployment succeeds.
func (q *request) repairDeployed(ctx context.Context, o observation) error {
	if len(q.known.values) == 0 || o.present.Objects == q.known.inventory.Digest() {
		return nil
	}
	previous := render.Request{Name: q.cr.GetName(), Namespace: q.cr.GetNamespace()}
	if err := utiljson.Unmarshal(q.known.values, (*map[string]any)(&previous.Values)); err != nil {
		return fmt.Errorf("decode the deployed values: %w", err)
	}
	repair, err := q.run.Repair(ctx, previous.Values)
	if err != nil {
		return err
	}
	if previous.Capabilities, err = q.discovery.Get(); err != nil {
		return err
	}
	t := target{origin: remembered, run: repair, request: previous, isLastResort: true, reportAs: stateRepair}
	d, err := q.deployTarget(ctx, t, o)
	return errors.Join(err, d.cause)
}
