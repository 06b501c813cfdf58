// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/revisions"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// ErrNotAcceptable is returned when accepting would have no effect.
var ErrNotAcceptable = errors.New("nothing to accept")

// overridable are the reasons for a stop that accepting overrides, besides every rejection by the rollout gate. Nothing
// overrides the wait for a pod that cannot start.
var overridable = []string{
	datapower.ReasonObjectsDown, datapower.ReasonPortClosed, datapower.ReasonManagementLost,
	datapower.ReasonGatewaysNotInspected, datapower.ReasonPeeringNotJoined, datapower.ReasonPeeringIncompatible,
	datapower.ReasonRequestFailed, datapower.ReasonPeeringUnprotected,
}

func newAccept(o cli.Options) *cobra.Command {
	var yes bool
	const short = "Continue a rollout that a check has stopped"
	cmd := o.Command("accept NAME", short, func(ctx context.Context, c cli.Clients, name string) error {
		r, err := revisions.Read(ctx, c, name)
		if err != nil {
			return err
		}
		stop, err := stopOf(r)
		if err != nil {
			return err
		}
		fmt.Fprintf(o.Out, "%s: %s\n", stop.reason, cli.OneLine(stop.message))
		question := fmt.Sprintf("This overrides the check and rolls out %s to all gateways of %s/%s.",
			strings.ToLower(stop.title), c.Namespace, name)
		if !yes && !o.Confirmed(question) {
			return cli.ErrNotConfirmed
		}
		if err := c.Annotate(ctx, r.Service, datapower.AcceptRevisionAnnotation, stop.revision); err != nil {
			return err
		}
		fmt.Fprintf(o.Out, "%s is accepted; later revisions are checked again. %s\n",
			stop.title, revisions.NextStep(r.Service))
		return nil
	})
	cmd.Flags().BoolVarP(&yes, "yes", "y", false, "skip the confirmation")
	return cmd
}

// acceptable is a stop that accepting overrides. revision is the value of the annotation that does so.
type acceptable struct{ title, revision, reason, message string }

// stopOf returns the stop of the rollout, or [ErrNotAcceptable].
func stopOf(r revisions.Revisions) (acceptable, error) {
	if plan := rolloutstate.PlanOf(r.Set); plan.Withheld != "" && r.Applied() {
		stop := cmp.Or(plan.Verdict, plan.Obstacle)
		return acceptable{"The change", plan.Withheld, stop.Reason, stop.Message}, nil
	}
	if held := holdOfSoak(r); held.message != "" {
		return held, nil
	}
	if current := r.Current(); current != nil {
		if stop := progressing(current); stop != nil && (slices.Contains(overridable, stop.Reason) || r.Rejected()) {
			title := fmt.Sprintf("Revision %d", rolloutstate.Number(current))
			return acceptable{title, current.Name, stop.Reason, stop.Message}, nil
		}
	}
	p := progressOf(r)
	return acceptable{}, fmt.Errorf("%w: the rollout is %s: %s", ErrNotAcceptable, p.state, cli.OneLine(p.reason))
}

// holdOfSoak returns the obstacle and the doubt that hold a soak. Accepting overrides both, so the message names both.
// The message is empty if neither holds a soak.
func holdOfSoak(r revisions.Revisions) acceptable {
	soaking := soakingRollout(r)
	if soaking == nil {
		return acceptable{}
	}
	obstacle := rolloutstate.PlanOf(r.Set).Obstacle
	var causes []string
	if obstacle.Rejected() {
		causes = append(causes, obstacle.Message)
	}
	if doubtedRollout(r) != nil {
		causes = append(causes, rolloutstate.SoakOf(soaking).DescribeDoubt())
	}
	return acceptable{
		title: fmt.Sprintf("Revision %d", rolloutstate.Number(soaking)), revision: soaking.Name,
		reason: cmp.Or(obstacle.Reason, datapower.ReasonAwaitingPromotion), message: strings.Join(causes, "; also, "),
	}
}
