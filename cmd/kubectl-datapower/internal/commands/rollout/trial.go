// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"errors"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
)

// ErrTakenBack is returned when an undo or a revert takes back the edit that a command waits for.
var ErrTakenBack = errors.New("the change was taken back")

// trial follows the first edit that a watch sees before that edit is stable.
type trial struct {
	// before is the revision that the edit replaces. It is nil until the watch has seen an edit.
	before *rolloutrecord.Revision
	// examined is the service's resourceVersion at the last reading of the rollout record. The operator writes the status
	// after each change of the desired revision.
	examined string
}

// judge returns the progress of a reading, or the end of the watch if the edit was taken back.
func (t *trial) judge(ctx context.Context, c cli.Clients, r reading) (progress, error) {
	p := r.progress
	if r.Service.ResourceVersion == t.examined {
		return p, nil
	}
	record, err := rolloutrecord.ReadRecord(ctx, c.Objects, client.ObjectKeyFromObject(r.Service), "")
	switch {
	case apierrors.IsForbidden(err):
		p.unchecked = append(p.unchecked, "whether an edit was taken back, because you may not get ConfigMaps")
		return p, nil
	case err != nil:
		return p, client.IgnoreNotFound(err)
	case t.before != nil && record.IsBackAt(*t.before):
		return progress{state: stateTakenBack, reason: "an undo or a revert has taken the edit back"}, nil
	case t.before == nil && record.HasUnstableEdit():
		// Just after an undo or a revert, the record still has the edit that was taken back.
		isCurrent, err := describesPresent(ctx, c, r.Revisions)
		if !isCurrent {
			return p, err
		}
		t.before = record.Stable
	}
	t.examined = r.Service.ResourceVersion
	return p, nil
}
