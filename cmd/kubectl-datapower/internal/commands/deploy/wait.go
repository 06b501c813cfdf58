// SPDX-License-Identifier: Apache-2.0

package deploy

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/rollout"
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
	found, err := d.target.compareService(ctx, service)
	if err != nil || found.changed == "" {
		return err
	}
	return d.approvalRefusal(found.changed)
}

func (d *deployment) wait(ctx context.Context) error {
	watch := rollout.Deployment{Timeout: d.timeout}
	if d.promotes {
		watch.CheckApproval = d.checkIsApproved
	}
	outcome, failure := watch.Watch(ctx, d.Options, d.target.Clients, d.target.key.Name)
	if outcome.Service == nil {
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

// checkNotReplaced fails unless the service has the change of the folder. It names what the service has in addition.
func (d *deployment) checkNotReplaced(ctx context.Context, service *v1beta3.DataPowerService) error {
	found, err := d.target.compareService(ctx, service)
	if err != nil {
		return err
	}
	if found.changed != "" {
		return d.replacedError(found.changed)
	}
	if len(found.leftovers) > 0 {
		fmt.Fprintf(d.Out, "The folder lacks what an edit by hand or an earlier undo has set, so these stay: %s\n",
			cli.OneLine(strings.Join(found.leftovers, ", ")))
	}
	return nil
}
