// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/revisions"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

// ErrNotAcceptable is returned when accepting would have no effect.
var ErrNotAcceptable = errors.New("nothing to accept")

// overridable are the reasons for a stop that accepting overrides, besides every rejection by the rollout gate. Nothing
// overrides the wait for a pod that cannot start.
var overridable = []string{
	datapower.ReasonObjectsDown, datapower.ReasonPortClosed, datapower.ReasonManagementLost,
	datapower.ReasonGatewaysNotInspected, datapower.ReasonPeeringNotJoined, datapower.ReasonPeeringIncompatible,
	datapower.ReasonRequestFailed,
}

func newAccept(o cli.Options) *cobra.Command {
	var yes bool
	const short = "Continue a rollout that a check has stopped"
	cmd := o.Command("accept NAME", short, func(ctx context.Context, c cli.Clients, name string) error {
		r, err := revisions.Read(ctx, c, name)
		if err != nil {
			return err
		}
		var stop *metav1.Condition
		current := r.Current()
		if current != nil {
			stop = progressing(current)
		}
		if stop == nil || (!slices.Contains(overridable, stop.Reason) && !r.Rejected()) {
			p := progressOf(r)
			return fmt.Errorf("%w: the rollout is %s: %s", ErrNotAcceptable, p.state, cli.OneLine(p.reason))
		}
		fmt.Fprintf(o.Out, "%s: %s\n", stop.Reason, cli.OneLine(stop.Message))
		question := fmt.Sprintf("This overrides the check and rolls out revision %d to all gateways of %s/%s.",
			rolloutstate.Number(current), c.Namespace, name)
		if !yes && !o.Confirmed(question) {
			return cli.ErrNotConfirmed
		}
		if err := c.Annotate(ctx, r.Service, datapower.AcceptRevisionAnnotation, current.Name); err != nil {
			return err
		}
		fmt.Fprintf(o.Out, "Revision %d is accepted; later revisions are checked again. %s\n",
			rolloutstate.Number(current), revisions.NextStep(r.Service))
		return nil
	})
	cmd.Flags().BoolVarP(&yes, "yes", "y", false, "skip the confirmation")
	return cmd
}
