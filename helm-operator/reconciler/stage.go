package reconciler

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/status"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
)

// mustRender is a value of known.inputs that matches no digest, so that the next reconcile deploys the chart again.
const mustRender = "must render"

func (q *request) staging(ctx context.Context) values.Staging {
	now := func() current {
		now, _ := q.observe(ctx) // It fails only when the cache has stopped.
		return now
	}
	return values.Staging{
		Resource: q.cr, Cluster: q.known.references, Objects: rendered{request: q, now: now},
		Exists: q.existenceCheck(ctx), Deployed: meta.IsStatusConditionTrue(q.status.Conditions, status.Deployed),
		Unedited: func(kind schema.GroupKind, object metav1.Object) bool {
			last := q.known.objects[apply.Ref{GroupKind: kind, Name: object.GetName()}]
			return last.uid == object.GetUID() && last.generation == object.GetGeneration()
		},
	}
}

// convergeAndAdvance deploys the chart, and then advances the workload even if the deployment has failed.
func (q *request) convergeAndAdvance(ctx context.Context) error {
	err := q.converge(ctx)
	if q.read.missing() != "" {
		return err
	}
	return errors.Join(err, q.advance(ctx, errors.Is(err, values.ErrBusy)))
}

// advance applies the next stage of the workload, if there is one. After a refusal, the chart is deployed again,
// so that the conditions report the refusal. While the inputs are invalid, only an event reports it.
func (q *request) advance(ctx context.Context, busy bool) error {
	staging := q.staging(ctx)
	staging.Busy = busy
	workload, err := q.stager.Advance(ctx, staging)
	if workload != nil {
		err = errors.Join(err, q.applyStage(ctx, workload))
	}
	switch {
	case errors.Is(err, errDeleted), errors.Is(err, apply.ErrFormerOwner):
		return nil
	case !errors.Is(err, values.ErrNotStaged) && !apply.Refused(err):
		return err
	}
	if q.known.inputs != "" && q.known.inputs != mustRender {
		q.known.inputs, q.requeue = mustRender, conflictRetry
	}
	if apply.Refused(err) {
		q.requeue = cmp.Or(q.requeue, slowestRetry)
		q.warn(datapower.ReasonRolloutStepRefused,
			"the API server refused the next step of the rollout: "+err.Error())
	}
	return nil
}

func (q *request) applyStage(ctx context.Context, workload *unstructured.Unstructured) error {
	digest, err := digestOf(workload)
	if err != nil {
		return err
	}
	w := q.writer()
	w.Staging = true
	plan, err := w.Check(ctx, workload, true)
	if err != nil {
		return err
	}
	if err := q.stillExists(ctx); err != nil {
		return err
	}
	change, err := w.Apply(ctx, plan)
	if err != nil {
		return err
	}
	before := q.known.digest()
	q.known.written = q.clock.Now()
	q.known.remember(plan.Ref, digest, change.Metadata)
	if release := q.known.release; release != nil && strings.HasSuffix(release.InventoryDigest, "-"+before) {
		// The status describes the new state of the objects, so that a restart finds them up to date.
		updated := *release
		updated.InventoryDigest = strings.TrimSuffix(release.InventoryDigest, before) + q.known.digest()
		q.known.release, q.status.DeployedRelease = &updated, &updated
	}
	return nil
}

func stagerOf(source values.Source) values.Stager {
	if staged, ok := source.(values.Staged); ok && staged.Stager() != nil {
		return staged.Stager()
	}
	return noStager{}
}

// noStager is the stager of a kind whose objects are applied as they are rendered.
type noStager struct{}

func (noStager) Load(context.Context, values.Staging) error { return nil }

func (noStager) Stage(
	_ context.Context, _ values.Staging, rendered []*unstructured.Unstructured, _ bool,
) ([]*unstructured.Unstructured, func(context.Context) error, error) {
	return rendered, func(context.Context) error { return nil }, nil
}

func (noStager) Advance(context.Context, values.Staging) (*unstructured.Unstructured, error) {
	return nil, nil
}

func (noStager) Forget(types.NamespacedName) {}
