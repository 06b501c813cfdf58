// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// ErrNotAcceptable is returned when accepting would have no effect.
var ErrNotAcceptable = errors.New("nothing to accept")

// overridable are the reasons for a stop that accepting overrides, besides every rejection by the rollout gate. Nothing
// overrides the wait for a pod that cannot start.
var overridable = []string{"ObjectsDown", "PortClosed", "ManagementLost", "GatewaysNotInspected"}

func newAccept(o Options) *cobra.Command {
	var yes bool
	const short = "Continue a rollout that a check has stopped"
	cmd := newCommand(o, "accept NAME", short, func(ctx context.Context, c Clients, name string) error {
		r, err := readRevisions(ctx, c, name)
		if err != nil {
			return err
		}
		var stop *metav1.Condition
		current := r.current()
		if current != nil {
			stop = meta.FindStatusCondition(current.Status.Conditions, progressing)
		}
		if stop == nil || !slices.Contains(overridable, stop.Reason) && !r.rejected() {
			p := progressOf(r)
			return fmt.Errorf("%w: the rollout is %s: %s", ErrNotAcceptable, p.state, oneLine(p.reason))
		}
		fmt.Fprintf(o.Out, "%s: %s\n", stop.Reason, oneLine(stop.Message))
		question := fmt.Sprintf("This overrides the check and rolls out revision %d to all gateways of %s/%s.",
			numberOf(*current), c.Namespace, name)
		if !yes && !confirmed(o, question) {
			return ErrNotConfirmed
		}
		if err := annotate(ctx, c, r.service, datapower.AcceptRevisionAnnotation, current.Name); err != nil {
			return err
		}
		fmt.Fprintf(o.Out,
			"Revision %d is accepted; later revisions are checked again. %s\n", numberOf(*current), nextStep(r.service))
		return nil
	})
	cmd.Flags().BoolVarP(&yes, "yes", "y", false, "skip the confirmation")
	return cmd
}
