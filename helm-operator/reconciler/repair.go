package reconciler

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	utiljson "k8s.io/apimachinery/pkg/util/json"

	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
)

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

// repairDeployed repairs the deployed objects while the custom resource cannot be rendered. A new process does not know
// the deployed values, and repairs nothing until the resource is valid again.
func (q *request) repairDeployed(ctx context.Context) error {
	now, err := q.observe(ctx)
	if err != nil || len(q.known.values) == 0 || now.digest() == q.known.digest() {
		return err
	}
	previous := render.Request{Name: q.cr.GetName(), Namespace: q.cr.GetNamespace()}
	if err := utiljson.Unmarshal(q.known.values, (*map[string]any)(&previous.Values)); err != nil {
		return fmt.Errorf("decode the deployed values: %w", err)
	}
	if reviser, ok := q.source.(values.Reviser); ok {
		if err := reviser.ReviseDeployed(ctx, q.cr, previous.Values); err != nil {
			return err
		}
	}
	if previous.Capabilities, err = q.discovery.Get(); err != nil {
		return err
	}
	result, err := q.chart.Render(previous)
	if err != nil {
		return fmt.Errorf("render the deployed values: %w", err)
	}
	changes, err := q.write(ctx, now, result, drifted)
	q.recordChanges(repair, "", changes)
	if errors.Is(err, errDeleted) {
		return nil
	}
	return err
}
