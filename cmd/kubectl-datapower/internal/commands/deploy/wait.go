// SPDX-License-Identifier: Apache-2.0

package deploy

import (
	"context"
	"errors"
	"fmt"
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
	if err := d.checkIsApproved(ctx, service); err != nil {
		return err
	}
	_, err = d.begin(ctx)
	return err
}

// checkIsApproved fails unless the service has the change of the folder.
func (d *deployment) checkIsApproved(ctx context.Context, service *v1beta3.DataPowerService) error {
	changed, err := d.compareService(ctx, service)
	if err != nil || changed == "" {
		return err
	}
	return d.approvalRefusal(changed)
}

func (d *deployment) wait(ctx context.Context) error {
	watch := rollout.Deployment{Timeout: d.timeout}
	if d.promotes {
		watch.CheckApproval = d.checkIsApproved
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
	changed, err := d.compareService(ctx, service)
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
	changed, err := d.compareService(ctx, r.Service)
	return rolloutstate.PlanOf(r.Set), err == nil && changed == ""
}

// compareService returns [comparison.changed] for the service and its ConfigMaps. It prints once what these objects
// have in addition to the folder.
func (d *deployment) compareService(ctx context.Context, live *v1beta3.DataPowerService) (changed string, _ error) {
	found, err := d.target.compare(ctx, d.target.objectsOf(live))
	leftovers := cli.OneLine(strings.Join(found.leftovers, ", "))
	if leftovers != "" && leftovers != d.leftovers {
		fmt.Fprintln(d.Out, "Not in the folder, but set by hand or by an earlier undo, and not removed:", leftovers)
		d.leftovers = leftovers
	}
	return found.changed, err
}
