// SPDX-License-Identifier: Apache-2.0

package reconciler

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/inventory"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
)

// origin says where the values of a deployment come from.
type origin int

const (
	present    origin = iota // The values are those of the custom resource. One refused object stops all writes.
	recorded                 // The values are those of a [kind.Fallback]. A refused object is left out.
	remembered               // The values were deployed last. Only drift is repaired, and a refused object is left out.
)

// target is a form of the custom resource that can be deployed.
type target struct {
	origin  origin
	request render.Request
	// run stages the rendered objects.
	run kind.Run
	// fallback is set if the origin is recorded.
	fallback kind.Fallback
	// isLastResort is true if no other target is tried after this one. Then even the workload may be left out.
	isLastResort bool
	// skipped are the objects that are left out without another attempt.
	skipped omission
	// reportAs names the changes in events.
	reportAs state
}

// deployment is the result of [request.deployTarget].
type deployment struct {
	rendered render.Result
	omission
}

// omission has the objects that were not written, and their errors.
type omission struct {
	leftOut []apply.Ref
	cause   error
}

// deployTarget renders a target, writes its objects, and records the changes. Whenever an object must be left out, the
// other objects are staged again, because the next step of a rollout may depend on that object.
func (q *request) deployTarget(ctx context.Context, t target, o observation) (d deployment, err error) {
	if d.rendered, err = q.render(t.request, t.origin); err != nil {
		return d, err
	}
	isNeeded := func(ref apply.Ref) bool {
		return t.origin == present || (isWorkload(ref) && !t.isLastResort) || slices.Contains(d.leftOut, ref)
	}
	d.omission = t.skipped
	before := maps.Clone(q.known.inventory.Objects)
	for {
		b, err := q.batchFor(ctx, t, d, o)
		if err != nil {
			return d, err
		}
		changes, err := q.writer.write(ctx, b)
		// After a write, the digest in the status is outdated until the caller renews it.
		q.known.mustDeploy = q.known.mustDeploy || (q.writer.hasWritten && t.origin != remembered)
		if err == nil {
			q.reporter.recordChanges(ctx, q.metrics, t.reportAs, o.present.Inputs,
				reportable(changes, t.reportAs, before, o))
		}
		if len(q.writer.failed) == 0 || slices.ContainsFunc(q.writer.failed, isNeeded) {
			return d, err
		}
		d.omission = omission{slices.Concat(d.leftOut, q.writer.failed), errors.Join(d.cause, err)}
	}
}

// render returns a *kind.BlockedError if the chart or the validation refuses the values.
func (q *request) render(request render.Request, from origin) (render.Result, error) {
	start := time.Now()
	rendered, err := q.chart.Render(request)
	q.metrics.ObserveRender(time.Since(start))
	if err == nil && from == recorded {
		err = q.kind.ValidateRecorded(request.Values)
	}
	if err != nil {
		return rendered, &kind.BlockedError{Reason: datapower.ReasonRenderError, Message: err.Error()}
	}
	return rendered, nil
}

// batchFor returns the rendered objects in the form that the present stage of a rollout needs.
func (q *request) batchFor(ctx context.Context, t target, d deployment, o observation) (b batch, err error) {
	b = batch{objects: d.rendered.Objects, current: o.objects, leftOut: d.leftOut}
	b.justRead = map[apply.Ref]*unstructured.Unstructured{}
	staging := q.staging(ctx)
	staging.Inputs, staging.LeftOut, staging.Live = o.present.Inputs, d.leftOut, stagingReader{q.client, b.justRead}
	staging.Render = func(settings map[string]any) (_ []*unstructured.Unstructured, err error) {
		request := t.request
		if request.Values, err = q.overrides.Merge(request.Values, settings); err != nil {
			return nil, err
		}
		rendered, err := q.render(request, recorded)
		return rendered.Objects, err
	}
	switch t.origin {
	case present:
		b.isFirstInstall = len(o.objects.Cached) == 0 && !o.hasRelease
		b.store = t.run.Write
		b.hasFallback = q.kind.HasFallbacks() && q.reporter.wasDeployed()
		if staging.Inputs != staging.DeployedInputs { // A rollout must not begin if its end would be refused.
			b.final = b.objects
		}
	case remembered:
		b.scope, staging.Inputs = driftedObjects, staging.DeployedInputs
	case recorded:
		b.isFallback = true
	}
	b.objects, b.record, err = t.run.Stage(ctx, staging, b.objects)
	return b, err
}

// reportable returns the changes that get an event. A repair can also take a step of a rollout. Such a write to an
// object without drift is not reported as DriftCorrected. before is the inventory before the writes.
func reportable(changes []apply.Change, s state, before map[apply.Ref]inventory.Object, o observation) []apply.Change {
	return slices.DeleteFunc(slices.Clone(changes), func(c apply.Change) bool {
		wasIntact := before[c.Ref].Fingerprint != "" && o.objects.Fingerprints[c.Ref] == before[c.Ref].Fingerprint
		return s == stateRepair && (wasIntact || o.present.Objects == o.deployed.Objects)
	})
}
