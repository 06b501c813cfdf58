package reconciler

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/internal/helmrelease"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/internal/inventory"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
)

// secretKind is the kind of the Helm release. The operator's other Secrets are not in the inventory.
const secretKind = "Secret"

// writeRelease writes the Helm release after a change or when the release is gone, and deletes earlier releases.
func (q *request) writeRelease(ctx context.Context, now inventory.Current, rendered render.Result, changed bool) error {
	ref, known := helmrelease.RefOf(render.ReleaseName(q.cr.GetName()), q.cr.GetGeneration()), q.known.inventory
	isCached := now.Cached[ref] != nil
	if _, isKnown := known.Objects[ref]; isCached && !isKnown {
		known.Adopt(ref, now)
	}
	if changed || known.HasDrifted(ref, now) {
		release, err := helmrelease.Of(q.cr, q.chart, rendered, time.Now())
		if err != nil {
			return err
		}
		applier := apply.Writer{Client: q.client, Owner: apply.OwnerOf(q.cr)}
		switch written, err := helmrelease.Write(ctx, q.cache, applier, release, isCached, q.addMetadata); {
		case errors.Is(err, helmrelease.ErrNameTaken) || apply.Refused(err):
			q.reporter.warn(datapower.ReasonReleaseNotRecorded,
				fmt.Sprintf("'helm list' does not show the resource: %v", err))
		case err != nil:
			return err
		default:
			known.Wrote(ref, "", written, time.Now())
		}
	}
	_, err := q.writer.prune(ctx, now, func(other apply.Ref) bool { return other == ref || other.Kind != secretKind })
	return err
}
