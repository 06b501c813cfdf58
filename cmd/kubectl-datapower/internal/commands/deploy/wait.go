// SPDX-License-Identifier: Apache-2.0

package deploy

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/revisions"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/rollout"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// This file waits for the folder's own change, and promotes it. A rollout follows whichever change is the newest, so
// each result counts only if the cluster still has the folder's service and ConfigMaps.

// checkApproval takes the place of the plan and the apply if the command promotes.
func (d *deployment) checkApproval(ctx context.Context) error {
	if err := d.checkGuards(ctx); err != nil {
		return err
	}
	service, err := d.target.ReadService(ctx, d.target.key.Name)
	if err != nil {
		return err
	}
	objects := d.target.objectsOf(service)
	if d.checkout.commit != d.record.newest().commit { // The record must not get a commit that was never applied.
		objects = d.target.objects
	}
	if err := d.checkIsApproved(ctx, objects); err != nil {
		return err
	}
	_, err = d.begin(ctx)
	return err
}

// checkSoakingRevision fails unless the soaking revision is the change of the folder. If the service has content that
// the folder lacks, only the revision's name shows that this content is unchanged since the commit's job.
func (d *deployment) checkSoakingRevision(ctx context.Context, soaking rollout.Outcome) error {
	if err := d.checkIsApproved(ctx, d.target.objectsOf(soaking.Service)); err != nil {
		return err
	}
	recorded := d.record.releases().RevisionsOf(d.checkout.describe())
	isOtherRevision := len(recorded) > 0 && !slices.Contains(recorded, soaking.Revision)
	hasOtherContent := d.leftovers != "" || d.target.lacksConfigMapOf(soaking.Service)
	if isOtherRevision && hasOtherContent {
		return d.laterRevisionRefusal()
	}
	return nil
}

// checkIsApproved fails unless the cluster has these objects of the folder.
func (d *deployment) checkIsApproved(ctx context.Context, objects []object) error {
	changed, err := d.compare(ctx, objects)
	if err != nil || changed == "" {
		return err
	}
	return d.approvalRefusal(changed)
}

func (d *deployment) wait(ctx context.Context) error {
	watch := rollout.Deployment{Timeout: d.timeout}
	if d.promotes {
		watch.CheckApproval = d.checkSoakingRevision
	}
	outcome, failure := watch.Watch(ctx, d.Options, d.target.Clients, d.target.key.Name)
	if outcome.Service == nil || errors.Is(failure, rollout.ErrTakenBack) {
		return failure
	}
	if err := d.checkNotReplaced(ctx, outcome.Service); err != nil {
		return err
	}
	d.revision = outcome.Revision
	if failure == nil {
		return nil
	}
	if _, err := d.recordEnd(ctx, ending{revision: d.revision}); err != nil {
		fmt.Fprintf(d.ErrOut, "Warning: the history will not show this commit: %s.\n", cli.OneLine(err.Error()))
	}
	if errors.Is(failure, cli.ErrSoaking) {
		return d.withApproval(failure)
	}
	return failure
}

// checkNotReplaced fails unless the service has the change of the folder.
func (d *deployment) checkNotReplaced(ctx context.Context, service *v1beta3.DataPowerService) error {
	changed, err := d.compare(ctx, d.target.objectsOf(service))
	if err != nil || changed == "" {
		return err
	}
	return d.replacedError(changed)
}

// planIfApplied returns the plan of the rollout if the service already has the change of the folder. It only selects an
// advice, so a failure counts as a difference.
func (d *deployment) planIfApplied(ctx context.Context) (_ rolloutstate.Plan, isApplied bool) {
	r, err := revisions.Read(ctx, d.target.Clients, d.target.key.Name)
	if err != nil {
		return rolloutstate.Plan{}, false
	}
	changed, err := d.compare(ctx, d.target.objectsOf(r.Service))
	return rolloutstate.PlanOf(r.Set), err == nil && changed == ""
}

// compare returns [comparison.changed]. It prints once what the objects have in addition to the folder.
func (d *deployment) compare(ctx context.Context, objects []object) (changed string, _ error) {
	found, err := d.target.compare(ctx, objects)
	leftovers := cli.OneLine(strings.Join(found.leftovers, ", "))
	if leftovers != "" && leftovers != d.leftovers {
		fmt.Fprintln(d.Out, "Not in the folder, but set by hand or by an earlier undo, and not removed:", leftovers)
	}
	d.leftovers = leftovers
	return found.changed, err
}
