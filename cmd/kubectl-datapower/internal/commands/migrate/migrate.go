// SPDX-License-Identifier: Apache-2.0

// Package migrate implements the command that moves a running service from IBM's operator.
//
// A StatefulSet cannot change its selector, but it adopts pods without an owner that have its labels and names. So the
// command labels the old pods, orphans them, and lets the operator create its own StatefulSet. The ordinary rollout
// then replaces the pods. Before that, the command copies the generated Secrets and marks the PVCs. It keeps no state
// of its own: each run reads from the cluster which steps are left.
package migrate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/preview"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/rollout"
	"github.com/datapower-operator/datapower-operator/internal/service/foreign"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
)

// ErrRefused is returned if the check finds an obstacle.
var ErrRefused = errors.New("the service cannot move yet, and nothing was changed")

// migration is one run of the command.
type migration struct {
	cli.Options
	cli.Clients
	name, operatorNamespace string
	yes                     bool
	timeout                 time.Duration
	// accepted has the IDs of obstacles.
	accepted []string
}

// state is what the cluster has for the service.
type state struct {
	service *v1beta3.DataPowerService
	old     foreign.Gateways
}

func (s state) isPaused() bool { return operating.Of(s.service.Annotations).Pause.Active() }

// hasNoStepsLeft reports whether only the rollout is left. Once our StatefulSet exists, a pause is no part of the move.
func (s state) hasNoStepsLeft() bool {
	asksForMove := func(conditionType string) bool {
		condition := meta.FindStatusCondition(s.service.Status.Conditions, conditionType)
		return condition != nil && condition.Reason == datapower.ReasonForeignGateways
	}
	// Pending keeps its reason for a moment after the hand-over.
	isAwaited := asksForMove(datapower.ConditionDeployed) ||
		(asksForMove(datapower.ConditionPending) && !foreign.IsHandedOver(s.service))
	isReleased := !s.isPaused() && !isAwaited
	return s.old.IsAdoptable() && (s.old.HasOwnSet || isReleased)
}

// NewCommand returns the command migrate.
func NewCommand(o cli.Options) *cobra.Command {
	const short = "Move a running service from IBM's operator to this one"
	m := migration{Options: o}
	cmd := o.Command("migrate NAME", short, func(ctx context.Context, c cli.Clients, name string) error {
		m.Clients = c
		m.name = name
		return m.run(ctx)
	})
	cmd.Long = short + `.

The command checks the service and asks. It then keeps the generated Secrets and the PVCs, hands the running pods to
this operator's StatefulSet, ends the pause, and follows the rollout that replaces one pod at a time. After a failure,
run the same command again.`
	cmd.Flags().BoolVarP(&m.yes, "yes", "y", false, "skip the confirmation; this accepts no problem")
	cmd.Flags().StringSliceVar(&m.accepted, "accept", nil, "move in spite of the problems with these IDs")
	cmd.Flags().DurationVar(&m.timeout, "timeout", 0, "stop following the rollout after this time, for example 15m")
	preview.BindOperatorNamespace(cmd, &m.operatorNamespace)
	return cmd
}

func (m migration) run(ctx context.Context) error {
	if m.timeout < 0 {
		return fmt.Errorf("%w: --timeout must not be negative", cli.ErrUsage)
	}
	found, err := m.read(ctx)
	if err != nil {
		return err
	}
	if found.hasNoStepsLeft() {
		remaining := cmp.Or(strings.Join(found.old.Names(), ", "), "none")
		fmt.Fprintf(m.Out, "This operator already manages %s/%s. Old pods that it has not replaced: %s.\n",
			m.Namespace, m.name, remaining)
	} else if err := m.move(ctx, found); err != nil {
		return err
	}
	if operating.Of(found.service.Annotations).Hibernate {
		fmt.Fprintf(m.Out, "The service still hibernates. To wake it, run: kubectl annotate dp %s -n %s %s-\n",
			m.name, m.Namespace, datapower.HibernateAnnotation)
		return nil
	}
	return rollout.Watch(ctx, m.Options, m.Clients, m.name, m.timeout)
}

// command returns the command that repeats this run, and accepts some obstacles.
func (m migration) command(accepted []string) string {
	command := fmt.Sprintf("kubectl datapower migrate %s -n %s", m.name, m.Namespace)
	if m.operatorNamespace != "" {
		command += " --operator-namespace=" + m.operatorNamespace
	}
	if len(accepted) > 0 {
		command += " --accept=" + strings.Join(accepted, ",")
	}
	return command
}

// move checks, asks, and hands the gateways over.
func (m migration) move(ctx context.Context, found state) error {
	approved, err := m.check(ctx, found)
	if err != nil {
		return err
	}
	if m.yes {
		fmt.Fprintln(m.ErrOut, approved.question)
		return m.handOver(ctx, found, approved.writes)
	}
	if !m.Confirmed(approved.question + "\n") {
		return cli.ErrNotConfirmed
	}
	// The answer may have taken long, and a gateway may have failed meanwhile.
	if found, err = m.read(ctx); err != nil || found.hasNoStepsLeft() {
		return err
	}
	if approved, err = m.check(ctx, found); err != nil {
		return err
	}
	return m.handOver(ctx, found, approved.writes)
}

func (m migration) read(ctx context.Context) (found state, err error) {
	if found.service, err = m.ReadService(ctx, m.name); err != nil {
		return found, err
	}
	wanted := ptr.Deref(found.service.Spec.Replicas, v1beta3.DefaultReplicas)
	found.old, err = foreign.Find(ctx, m.Objects, client.ObjectKeyFromObject(found.service), wanted)
	return found, err
}
