package reconciler

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	utiljson "k8s.io/apimachinery/pkg/util/json"

	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
)

// keepDeployed is the action of the state Unusable. It reports the cause, and keeps the resource operable.
func (q *request) keepDeployed(ctx context.Context, cause error) (result, error) {
	result, err := blockedBy(cause)
	o := q.observeObjects(ctx, observation{})
	isIntact := o.present.Objects == o.deployed.Objects && !o.mustDeploy
	if errors.Is(cause, values.ErrBusy) && (isIntact || !o.hasRelease) {
		return result, err // The inputs are read in a moment.
	}
	requeue, operateErr := q.operate(ctx, o)
	result.requeue = sooner(result.requeue, sooner(requeue, o.objects.Lag))
	return result, errors.Join(err, operateErr)
}

// backOff is the action of the state BackingOff.
func (q *request) backOff(ctx context.Context, o observation) (result, error) {
	requeue, err := q.operate(ctx, o)
	return result{outcome: unchanged, requeue: sooner(requeue, sooner(o.backoff, o.objects.Lag))}, err
}

// operate keeps the objects right while a change is invalid or refused. It returns the time until a retry, or 0.
func (q *request) operate(ctx context.Context, o observation) (time.Duration, error) {
	var fallbacks []values.Fallback
	if o.failure == nil && q.hooks.Fallbacks != nil {
		fallbacks, o.failure = q.hooks.Fallbacks(ctx, q.staging(ctx))
	}
	switch {
	case o.failure != nil:
		return 0, o.failure
	case len(fallbacks) == 0:
		return 0, q.repairDeployed(ctx)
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
func (q *request) repairDeployed(ctx context.Context) error {
	now, err := q.readObjects(ctx)
	if err != nil || len(q.known.values) == 0 || now.Digest() == q.known.inventory.Digest() {
		return err
	}
	previous := render.Request{Name: q.cr.GetName(), Namespace: q.cr.GetNamespace()}
	if err := utiljson.Unmarshal(q.known.values, (*map[string]any)(&previous.Values)); err != nil {
		return fmt.Errorf("decode the deployed values: %w", err)
	}
	if q.hooks.Reviser != nil {
		if err := q.hooks.Reviser.ReviseDeployed(ctx, q.cr, previous.Values); err != nil {
			return err
		}
	}
	if previous.Capabilities, err = q.discovery.Get(); err != nil {
		return err
	}
	rendered, err := q.chart.Render(previous)
	if err != nil {
		return fmt.Errorf("render the deployed values: %w", err)
	}
	changes, err := q.writeRendered(ctx, q.reporter.deployedDigest().Inputs, now, rendered, driftedObjects)
	q.reporter.recordChanges(ctx, q.metrics, stateRepair, "", changes)
	return err
}
