// SPDX-License-Identifier: Apache-2.0

// Package rollout implements the commands that show and control the rollout of a change.
package rollout

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/revisions"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/undo"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

var (
	// ErrStopped is returned by rollout status when the operator replaces no further gateway.
	ErrStopped = errors.New("the rollout is stopped")
	// ErrNotPausable is returned when the operator does not replace the gateways.
	ErrNotPausable = errors.New("the rollout cannot be paused")
)

// byKubernetes says who replaces the gateways while the StatefulSet has a rolling update, and why.
func byKubernetes(r revisions.Revisions) string {
	const who = "replaced by Kubernetes itself"
	switch {
	case r.Manual():
		return who + ", because spec.updateStrategy.mode is manual"
	case rolloutstate.PlanOf(r.Set).Policy.Operated:
		return who
	}
	return who + ", because the service has no rollout gate, no extra pod and no monitored peering"
}

// progressing returns the condition that says what a rollout waits for, or nil.
func progressing(rollout *v1beta1.DataPowerRollout) *metav1.Condition {
	return meta.FindStatusCondition(rollout.Status.Conditions, datapower.ConditionProgressing)
}

func NewCommand(o cli.Options) *cobra.Command {
	const pause, resume = "Pause the rollout after the current gateway", "Resume a paused rollout"
	return cli.Group("rollout", "Show or control a rollout, or restart gateways",
		newStatus(o), newHistory(o), undo.NewCommand(o), newAccept(o), newRetry(o), newPromote(o), newAbort(o),
		newRestart(o),
		o.Command("pause NAME", pause, func(ctx context.Context, c cli.Clients, name string) error {
			r, err := revisions.Read(ctx, c, name)
			if err != nil {
				return err
			}
			if r.Manual() {
				return fmt.Errorf("%w: spec.updateStrategy.mode of %s/%s is manual: set its partition instead",
					ErrNotPausable, c.Namespace, name)
			}
			if err := c.Annotate(ctx, r.Service, datapower.PauseRolloutAnnotation, "true"); err != nil {
				return err
			}
			returnsWith := "the stable revision"
			if rolloutstate.PlanOf(r.Set).FirstInstallation {
				returnsWith = "the new revision, because no revision is stable yet"
			}
			fmt.Fprintf(o.Out, "The operator replaces no further gateway of %s/%s. A deleted pod returns with %s.\n",
				c.Namespace, name, returnsWith)
			fmt.Fprintf(o.Out, "To continue, run kubectl datapower rollout resume %s -n %s\n", name, c.Namespace)
			return nil
		}),
		o.Command("resume NAME", resume, func(ctx context.Context, c cli.Clients, name string) error {
			service := &v1beta3.DataPowerService{ObjectMeta: metav1.ObjectMeta{Namespace: c.Namespace, Name: name}}
			if err := c.Annotate(ctx, service, datapower.PauseRolloutAnnotation, nil); err != nil {
				return err
			}
			fmt.Fprintf(o.Out, "The rollouts of %s/%s are no longer paused.\n", c.Namespace, name)
			return nil
		}))
}
