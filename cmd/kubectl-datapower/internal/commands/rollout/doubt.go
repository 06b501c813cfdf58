// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"errors"
	"fmt"
	"io"

	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/revisions"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

var (
	// ErrHeld is returned instead of [cli.ErrSoaking] if a doubt or an obstacle holds the soak. The change has not
	// failed, but the approval of a deployment would not end the soak.
	ErrHeld = errors.New("the soak does not end by itself")
	// ErrNotApproved is returned when such a hold keeps a deployment from promoting its change.
	ErrNotApproved = errors.New("the change is not promoted")
)

// doubtedRollout returns the rollout whose soak waits for a person because of the canary's errors, or nil.
func doubtedRollout(r revisions.Revisions) *v1beta1.DataPowerRollout {
	soaking := soakingRollout(r)
	if soaking == nil || !rolloutstate.PlanOf(r.Set).IsInDoubt(rolloutstate.SoakOf(soaking), r.Service) {
		return nil
	}
	return soaking
}

// holdError returns the result of a wait for a soak that no approval ends.
func (f statusFlags) holdError() error {
	if f.deployment != nil && f.deployment.CheckApproval != nil {
		return ErrNotApproved
	}
	return ErrHeld
}

// doubtError has the numbers, and ends with the command for each decision.
func (f statusFlags) doubtError(service *v1beta3.DataPowerService, doubted *v1beta1.DataPowerRollout) error {
	number := rolloutstate.Number(doubted)
	return fmt.Errorf("%w, because %s\nTo reject the change, run:\n  %s\nIf the errors are harmless, run:\n  %s",
		f.holdError(), cli.OneLine(rolloutstate.SoakOf(doubted).DescribeDoubt()),
		rolloutstate.AbortCommand(number, service), rolloutstate.PromoteCommand(number, service))
}

// printOverriddenErrors shows the numbers that a promotion overrides, if the check has any.
func printOverriddenErrors(w io.Writer, soaking *v1beta1.DataPowerRollout) {
	for _, check := range ptr.Deref(soaking.Status.Canary, v1beta3.Canary{}).Checks {
		if check.Name == datapower.ErrorsCheck && check.Result == v1beta3.CheckRetrying {
			fmt.Fprintf(w, "The promotion overrides the check errors: %s.\n", cli.OneLine(check.Message))
		}
	}
}
