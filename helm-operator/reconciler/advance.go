package reconciler

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/watch"
)

// advance takes the next step of a rollout. It also does so after a failed deployment, because a rollback must not
// depend on valid inputs. A refused step causes an event and a new deployment, which reports the refusal in the
// conditions.
func (q *request) advance(ctx context.Context, s state, res result) result {
	if !s.advancesRollout() || errors.Is(res.failure, errDeleted) || q.controller.Read.Missing() != "" {
		return res
	}
	staging := q.staging(ctx)
	staging.Busy = res.outcome == busy
	staging.IsCurrent = res.outcome == applied
	wasRefused := !staging.Deployed && res.outcome != applied // The conditions still have the earlier outcome.
	staging.IsRefused = res.outcome == refused || res.outcome == blocked || wasRefused
	step, err := q.run.NextStep(ctx, staging)
	switch err = errors.Join(err, q.takeStep(ctx, step)); {
	case errors.Is(err, apply.ErrFormerOwner):
		return res
	case !errors.Is(err, kind.ErrNotStaged) && !apply.Refused(err):
		res.failure = errors.Join(res.failure, err)
		return res
	}
	if !q.known.mustDeploy {
		q.known.mustDeploy = true
		res.requeue = conflictRetry
	}
	if apply.Refused(err) {
		res.requeue = cmp.Or(res.requeue, watch.SlowestRetry)
		q.reporter.warn(datapower.ReasonRolloutStepRefused,
			"the API server refused the next step of the rollout: "+err.Error())
	}
	return res
}

func (q *request) takeStep(ctx context.Context, step kind.Step) error {
	if step.Workload == nil {
		return record(ctx, step.Record)
	}
	now, err := q.readObjects(ctx)
	if err != nil {
		return err
	}
	var recordErr error
	before := q.known.inventory.Digest()
	_, err = q.writer.write(ctx, batch{
		objects: []*unstructured.Unstructured{step.Workload}, scope: givenObjects, current: now,
		hasCheckedTemplate: !step.HasUncheckedPods,
		record: func(ctx context.Context) error {
			if recordErr = record(ctx, step.Record); step.NeedsRecord {
				return recordErr
			}
			return nil
		},
	})
	if digest := q.reporter.deployedDigest(); digest.Objects == before {
		// The status describes the new state of the objects, so that they stay up to date.
		digest.Objects = q.known.inventory.Digest()
		q.reporter.status.DeployedRelease.InventoryDigest = digest.String()
	}
	return cmp.Or(err, recordErr)
}

// staging returns what the kind may know about this reconcile.
func (q *request) staging(ctx context.Context) kind.Staging {
	deployed := meta.FindStatusCondition(q.reporter.status.Conditions, datapower.ConditionDeployed)
	return kind.Staging{
		Resource: q.cr, Cluster: q.known.references, Objects: q.view(ctx), Exists: q.writer.existenceCheck(ctx),
		Ignored:        slices.Concat(q.watch.IgnoreDrift, q.options.ignored),
		DeployedInputs: q.reporter.deployedDigest().Inputs,
		Deployed: deployed != nil &&
			(deployed.Status == metav1.ConditionTrue || deployed.Reason == datapower.ReasonKindNotServed),
		Unedited: func(kind schema.GroupKind, object metav1.Object) bool {
			last := q.known.inventory.Objects[apply.Ref{GroupKind: kind, Name: object.GetName()}]
			return last.UID == object.GetUID() && last.Generation == object.GetGeneration()
		},
	}
}
