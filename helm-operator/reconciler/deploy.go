package reconciler

import (
	"context"
	"errors"
	"time"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/inventory"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
)

// deploy is the action of the states Install, Upgrade and Repair. It renders the chart, writes the objects and the Helm
// release, and puts the new digest into the status.
func (q *request) deploy(ctx context.Context, s state, o observation) (result, error) {
	start := time.Now()
	d, err := q.deployTarget(ctx, target{origin: present, run: q.run, request: o.desired, reportAs: s}, o)
	if err == nil { // A repair renders what the release has already.
		err = q.writeRelease(ctx, o.objects, d.rendered, s != stateRepair)
	}
	res, failed := resultOfDeployment(err)
	if res.outcome != blocked && res.outcome != busy && !errors.Is(err, errDeleted) {
		q.metrics.ObserveAction(string(s), time.Since(start), err)
	}
	if err != nil {
		return res, failed
	}
	digest := inventory.Digest{Inputs: o.present.Inputs, Objects: q.known.inventory.Digest()}
	q.reporter.status.DeployedRelease = &status.DeployedRelease{
		Name: render.ReleaseName(q.cr.GetName()), Revision: q.cr.GetGeneration(),
		Chart: q.chart.Name() + "-" + q.chart.Version(), InventoryDigest: digest.String(),
	}
	q.known.mustDeploy, q.known.failure, q.known.values = false, failure{}, nil
	return result{outcome: applied}, q.rememberValues(o.desired)
}

// resultOfDeployment turns an error that a retry would repeat into the outcome refused. Nothing is rolled back.
func resultOfDeployment(err error) (result, error) {
	switch {
	case errors.Is(err, apply.ErrFormerOwner):
		err = &kind.BlockedError{Reason: datapower.ReasonWaitingForDeletion, Message: err.Error(), Waits: true}
	case apply.Refused(err), errors.Is(err, render.ErrUnsupported):
		return result{outcome: refused, refusal: err}, nil
	}
	return resultOf(err)
}
