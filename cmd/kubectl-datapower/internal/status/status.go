// SPDX-License-Identifier: Apache-2.0

// Package status implements the commands status and peering, which show a service on one screen.
package status

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
)

func NewCommand(o cli.Options) *cobra.Command {
	var watch bool
	cmd := newScreen(o, "status NAME", "Show a service's problem and next step, rollout, pods, peering and events",
		&watch, func(s Screen) any { return s }, Write)
	cmd.Flags().BoolVarP(&watch, "watch", "w", false, "show a live view of the rollout and the gateways until Ctrl-C")
	return cmd
}

// Write prints a screen as text.
func Write(w io.Writer, s Screen, now time.Time) {
	lines := slices.Concat(serviceLines(s), problemLines(s, false), rolloutLines(s))
	for _, text := range slices.Concat(align(lines, now), align(checkLines(s), now)) {
		fmt.Fprintln(w, text)
	}
	writePods(w, s.Pods, now)
	writePeering(w, s.Peering, s.shown, now)
	writeEvents(w, s.Events, s.shown, now)
}

func NewPeering(o cli.Options) *cobra.Command {
	return newScreen(o, "peering NAME", "Show the state of gateway peering at the monitor's last inspection",
		new(false), func(s Screen) any { return s.Peering },
		func(w io.Writer, s Screen, now time.Time) {
			writePeering(w, s.Peering, nil, now)
			writeConditions(w, s.Peering.Conditions)
		})
}

// newScreen returns a command that prints a service as text or as JSON, or shows the live view.
func newScreen(
	o cli.Options, use, short string, watch *bool, pick func(Screen) any, write func(io.Writer, Screen, time.Time),
) *cobra.Command {
	var output cli.Format
	cmd := o.Command(use, short, func(ctx context.Context, c cli.Clients, name string) error {
		if err := output.Check(); err != nil {
			return err
		}
		if *watch && output != "" {
			return fmt.Errorf("%w: --watch has no --output: use kubectl get dp %s --watch -o json", cli.ErrUsage, name)
		} else if *watch {
			return follow(ctx, c, name, liveView(o))
		}
		screen, err := Read(ctx, c, name)
		if err != nil {
			return err
		}
		if output == "json" {
			return cli.WriteJSON(o.Out, pick(screen))
		}
		write(o.Out, screen, o.Clock.Now())
		return nil
	})
	output.Bind(cmd)
	return cmd
}

func writeConditions(w io.Writer, conditions []metav1.Condition) {
	if len(conditions) == 0 {
		return
	}
	cli.Table(w, "CONDITION\tSTATUS\tREASON\tMESSAGE", func(row func(...any)) {
		for _, c := range conditions {
			row(c.Type, c.Status, c.Reason, cli.OneLine(c.Message))
		}
	})
}

func writePods(w io.Writer, pods []PodView, now time.Time) {
	if len(pods) == 0 {
		fmt.Fprintln(w, "\nNo pods.")
		return
	}
	cli.Table(w, "POD\tREADY\tSTATE\tRESTARTS\tIP\tNODE\tAGE", func(row func(...any)) {
		for _, p := range pods {
			row(p.Name, p.Ready, p.State, p.Restarts, cli.Dash(p.IP), cli.Dash(p.Node), cli.Age(p.Created, now))
		}
	})
}

func writePeering(w io.Writer, p PeeringScreen, shown shownText, now time.Time) {
	fmt.Fprintf(w, "\nMonitor   %s, peering monitored: %t, healthy: %s (%s)\n",
		p.Monitor, p.Monitoring, p.Healthy, cmp.Or(p.Reason, "no reason"))
	switch {
	case p.InProgress:
		fmt.Fprintln(w, "Now       inspecting the gateways")
	case p.Pending:
		fmt.Fprintln(w, "Now       waiting until the pods stop changing")
	}
	if work := p.LastWork; work != nil && !work.Completed.IsZero() {
		fmt.Fprintf(w, "Last work %s, %s ago: %d stale peers, %d resets\n",
			work.Result, cli.Age(work.Completed, now), work.StalePeersFound, work.ResetsDone)
	}
	if len(p.Gateways) > 0 {
		cli.Table(w, "GATEWAY\tPEERING\tROLE\tSTATE\tPROBLEM", func(row func(...any)) {
			for _, g := range p.Gateways {
				writeGateway(row, g, shown)
			}
		})
	}
}

func writeGateway(row func(...any), g v1beta2.MonitoredGateway, shown shownText) {
	if g.Reason != "" || len(g.Peerings) == 0 {
		row(g.Name, "-", "-", cmp.Or(g.Reason, "NoPeerings"), cli.Dash(shown.omitFrom(g.Message)))
	}
	for _, peering := range g.Peerings {
		role := "replica"
		if peering.Primary {
			role = "primary"
		}
		state := "Healthy"
		if peering.Message != "" { // without a reason, the monitor leaves it alone
			state = datapower.ReasonNotManaged
		}
		row(g.Name, peering.Domain+"/"+peering.Name, role, cmp.Or(peering.Reason, state),
			cli.Dash(shown.omitFrom(problemOf(peering))))
	}
}

func problemOf(p v1beta2.MonitoredPeering) string {
	var texts []string
	if len(p.StalePeers) > 0 {
		texts = append(texts, "stale peers "+strings.Join(p.StalePeers, " "))
	}
	if len(p.DisconnectedPeers) > 0 {
		texts = append(texts, "no connection to "+strings.Join(p.DisconnectedPeers, " "))
	}
	if p.Message != "" {
		texts = append(texts, p.Message)
	}
	return strings.Join(texts, "; ")
}

func writeEvents(w io.Writer, events []EventView, shown shownText, now time.Time) {
	if len(events) == 0 {
		fmt.Fprintln(w, "\nNo events.")
		return
	}
	cli.Table(w, "LAST\tTYPE\tREASON\tOBJECT\tMESSAGE", func(row func(...any)) {
		for _, e := range events {
			row(cli.Age(e.Last, now), e.Type, e.Reason, e.Object, cli.Dash(shown.omitFrom(e.Message)))
		}
	})
}
