package reconciler

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	utiljson "k8s.io/apimachinery/pkg/util/json"

	"github.com/datapower-operator/datapower-operator/helm-operator/render"
)

// keepDeployed is the action of the state Unusable. It reports the cause, and repairs the deployed objects.
func (q *request) keepDeployed(ctx context.Context, cause error) (result, error) {
	result, err := blockedBy(cause)
	return result, errors.Join(err, q.repairDeployed(ctx))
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

// repairDeployed repairs the deployed objects while a change is invalid or refused. A new process does not know the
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
