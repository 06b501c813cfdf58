// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/revisions"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// ErrNotPromotable is returned when no canary soaks, or the canary has another revision than the named one.
var ErrNotPromotable = errors.New("nothing to promote")

func newPromote(o cli.Options) *cobra.Command {
	const short = "End the soak of a change, and replace the other gateways after a last check"
	var number int64
	var cmd *cobra.Command
	cmd = o.Command("promote NAME", short, func(ctx context.Context, c cli.Clients, name string) error {
		r, err := revisions.Read(ctx, c, name)
		if err != nil {
			return err
		}
		soaking := soakingRollout(r)
		if soaking == nil {
			p := progressOf(r)
			return fmt.Errorf("%w, because no canary soaks: the rollout is %s: %s",
				ErrNotPromotable, p.state, cli.OneLine(p.reason))
		}
		if cmd.Flags().Changed("revision") && number != rolloutstate.Number(soaking) {
			return fmt.Errorf("%w, because revision %d soaks, and not revision %d: to see both changes, run %s",
				ErrNotPromotable, rolloutstate.Number(soaking), number, rolloutstate.Command("history", r.Service))
		}
		promoted, err := promote(ctx, c, r, soaking, "")
		if err != nil {
			return err
		}
		printOverriddenErrors(o.Out, soaking)
		fmt.Fprintln(o.Out, promoted, revisions.NextStep(r.Service))
		return nil
	})
	cmd.Flags().Int64Var(&number, "revision", 0, "fail unless this revision of rollout history soaks")
	return cmd
}

// promote ends the soak of exactly one revision, and returns a sentence that says so. The proviso is empty, or
// [datapower.UnlessInDoubt].
func promote(
	ctx context.Context, c cli.Clients, r revisions.Revisions, soaking *v1beta1.DataPowerRollout, proviso string,
) (string, error) {
	service := r.Service
	if plan := rolloutstate.PlanOf(r.Set); plan.Obstacle.Rejected() {
		return "", fmt.Errorf("%w: %s", ErrStopped, cli.OneLine(plan.WhyNoPromotion(service)))
	}
	if err := c.Annotate(ctx, service, datapower.PromoteRevisionAnnotation, soaking.Name+proviso); err != nil {
		return "", err
	}
	return fmt.Sprintf("Revision %d of %s/%s is promoted if its canary passes a last check.",
		rolloutstate.Number(soaking), service.Namespace, service.Name), nil
}

// soakingRollout returns the rollout whose canary serves clients, or nil. A newer spec may still be undeployed.
// The function follows the step of the rollout, because the command has no permission to list pods.
func soakingRollout(r revisions.Revisions) *v1beta1.DataPowerRollout {
	plan := rolloutstate.PlanOf(r.Set)
	if len(r.Rollouts) == 0 || r.Rollouts[0].Name != plan.Desired || plan.State != rolloutstate.Verifying {
		return nil
	}
	newest := &r.Rollouts[0]
	hasVerdict := rolloutstate.VerdictOf(newest).Under(plan.Policy) != rolloutstate.Verdict{}
	if hasVerdict || !datapower.IsSoakReason(waitsFor(newest).reason) {
		return nil
	}
	return newest
}

// isSoaking reports whether a canary serves clients, and the end of its soak is still to come.
func isSoaking(r revisions.Revisions, now time.Time) bool {
	soaking := soakingRollout(r)
	if soaking == nil || !r.Applied() {
		return false
	}
	end, _ := rolloutstate.PlanOf(r.Set).SoakEnd(rolloutstate.SoakOf(soaking), r.Service)
	return end.After(now)
}

// withLongSoak ends the wait for a soak that needs a person, or that outlasts the deadline of the context.
func withLongSoak(ctx context.Context, r revisions.Revisions, p progress) progress {
	soaking := soakingRollout(r)
	if p.state != stateInProgress || soaking == nil || !r.Applied() {
		return p
	}
	plan := rolloutstate.PlanOf(r.Set)
	soak := rolloutstate.SoakOf(soaking)
	end, isKnown := plan.SoakEnd(soak, r.Service)
	deadline, hasDeadline := ctx.Deadline()
	isTooLong := hasDeadline && end.After(deadline)
	if isKnown && !isTooLong {
		return p
	}
	reason, message := plan.DescribeSoak(soak, rolloutstate.Number(soaking), r.Service)
	step := r.Service.Status.Step
	if step != nil && step.Reason == reason { // The step may add that the canary gets no traffic.
		message = step.Message
	}
	ended := stoppedBy(stateSoaking, reason, message)
	ended.gateways = p.gateways
	return ended
}

// soakError ends with the command that continues the rollout. A deployment adds its own command for the promotion.
func (f statusFlags) soakError(r reading) error {
	soaking := soakingRollout(r.Revisions)
	plan := rolloutstate.PlanOf(r.Set)
	ending := plan.SoakEnding(rolloutstate.SoakOf(soaking), r.Service)
	if ending == rolloutstate.EndsByAcceptance {
		return fmt.Errorf("%w: %s", f.holdError(), cli.OneLine(plan.WhyNoPromotion(r.Service)))
	}
	if ending == rolloutstate.EndsAfterDoubt {
		return f.doubtError(r.Service, soaking)
	}
	hasOwnCommand := ending != rolloutstate.EndsByPromotion // The reason then ends with that command.
	if r.stopName == datapower.ReasonAwaitingPromotion && hasOwnCommand {
		return fmt.Errorf("%w, and waits for you: %s", cli.ErrSoaking, cli.OneLine(r.reason))
	}
	if f.deployment != nil {
		return fmt.Errorf("%w, and waits for your approval", cli.ErrSoaking)
	}
	command := rolloutstate.PromoteCommand(rolloutstate.Number(soaking), r.Service)
	if r.stopName == datapower.ReasonAwaitingPromotion {
		return fmt.Errorf("%w, and waits for you: to continue, run %s", cli.ErrSoaking, command)
	}
	return fmt.Errorf("%w, and the soak outlasts --timeout: wait for its end, or run %s", cli.ErrSoaking, command)
}
