package reconciler

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/helmrelease"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/inventory"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
)

// secretKind is the kind of the Helm release. The operator's other Secrets are not in the inventory.
const secretKind = "Secret"

// writeRelease writes the Helm release if the rendering is new or the release is gone, and deletes earlier releases.
func (q *request) writeRelease(ctx context.Context, now inventory.Current, rendered render.Result, isNew bool) error {
	ref, known := helmrelease.RefOf(render.ReleaseName(q.cr.GetName()), q.cr.GetGeneration()), q.known.inventory
	isCached := now.Cached[ref] != nil
	if _, isKnown := known.Objects[ref]; isCached && !isKnown {
		known.Adopt(ref, now)
	}
	isNameTaken := false
	if isNew || known.HasDrifted(ref, now) {
		release, err := helmrelease.Of(q.cr, q.chart, q.withoutSettings(rendered), time.Now())
		if err != nil {
			return err
		}
		applier := apply.Writer{Client: q.client, Owner: apply.OwnerOf(q.cr)}
		switch written, err := helmrelease.Write(ctx, q.cache, applier, release, isCached, q.run.AddMetadata); {
		case errors.Is(err, helmrelease.ErrNameTaken):
			isNameTaken = true
			const note = "The Helm release with this name is your own, so the operator writes no record"
			q.reporter.event(corev1.EventTypeNormal, datapower.ReasonReleaseNotRecorded, note, note)
		case apply.Refused(err):
			q.reporter.warn(datapower.ReasonReleaseNotRecorded,
				fmt.Sprintf("'helm list' does not show the resource: %v", err))
		case err != nil:
			return err
		default:
			known.Wrote(ref, "", written, time.Now())
		}
	}
	_, err := q.writer.prune(ctx, now, func(other apply.Ref) bool {
		isPresentRecord := other == ref && !isNameTaken // No record may stay in the history of the user's release.
		return isPresentRecord || other.Kind != secretKind
	})
	return err
}

// withoutSettings empties the spec of the objects that hold users' settings. If a user's chart takes such an object
// over, Helm removes each field that the record has and the chart lacks.
func (q *request) withoutSettings(rendered render.Result) render.Result {
	rendered.Objects = slices.Clone(rendered.Objects)
	for i, object := range rendered.Objects {
		if q.holdsSettings(apply.RefOf(object)) {
			rendered.Objects[i] = object.DeepCopy()
			rendered.Objects[i].Object["spec"] = map[string]any{}
		}
	}
	return rendered
}
