// SPDX-License-Identifier: Apache-2.0

package status

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"net"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
)

// Write prints a screen as text.
func Write(w io.Writer, s Screen, now time.Time) {
	problems, shown := problemLines(s, false)
	for _, lines := range [][]line{slices.Concat(serviceLines(s), problems, rolloutLines(s)), checkLines(s, shown)} {
		for i, text := range align(lines, now) {
			cli.Field(w, lines[i].label, text)
		}
	}
	tableWidth := math.MaxInt // A script, and a person who looks for a fault, need the whole name of each node.
	if width, _ := cli.TerminalSize(w); width > 0 && s.isHealthy() {
		tableWidth = width
	}
	writePods(w, s.Pods, tableWidth, now)
	if s.Peering.Monitoring {
		writePeering(w, s.Peering, s.shown, now)
	}
	writeEvents(w, s.notableEvents(), now)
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

func writePods(w io.Writer, pods []PodView, width int, now time.Time) {
	if len(pods) == 0 {
		fmt.Fprintln(w, "\nNo pods.")
		return
	}
	table := func(to io.Writer, nodeWidth int) {
		cli.Table(to, "POD\tREADY\tSTATE\tRESTARTS\tIP\tNODE\tAGE", func(row func(...any)) {
			for _, p := range pods {
				state, restarts := p.shownState()
				node := cli.Dash(shortNode(p.Node, nodeWidth))
				row(p.Name, p.Ready, cli.OneLine(state), restarts, cli.Dash(p.IP), node, cli.Age(p.Created, now))
			}
		})
	}
	fits := func(nodeWidth int) bool {
		var out strings.Builder
		table(&out, nodeWidth)
		return widthOf(out.String()) <= width
	}
	nodeWidth := width
	for nodeWidth > minNodeWidth && !fits(nodeWidth) {
		nodeWidth--
	}
	table(w, nodeWidth)
}

// minNodeWidth is the least width of the column NODE, which is shortened so that the table of pods fits the screen.
const minNodeWidth = 12

// shortNode shortens the name of a node. The nodes of a cloud differ at the end of the host name.
func shortNode(name string, width int) string {
	if len(name) <= width {
		return name
	}
	const mark = "..."
	if net.ParseIP(name) == nil {
		name, _, _ = strings.Cut(name, ".")
	}
	if len(name) <= width {
		return name
	}
	return mark + name[len(name)-width+len(mark):]
}

func widthOf(table string) (width int) {
	for row := range strings.SplitSeq(table, "\n") {
		width = max(width, len(row))
	}
	return width
}

func writePeering(w io.Writer, p PeeringScreen, shown shownText, now time.Time) {
	fmt.Fprintln(w)
	cli.Field(w, "Monitor", fmt.Sprintf("%s, peering monitored: %t, healthy: %s (%s)",
		p.Monitor, p.Monitoring, p.Healthy, cmp.Or(p.Reason, "no reason")))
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
	if p.Message != "" && !slices.Contains(texts, p.Message) {
		texts = append(texts, p.Message)
	}
	return strings.Join(texts, "; ")
}

func writeEvents(w io.Writer, events []EventView, now time.Time) {
	if len(events) == 0 {
		return
	}
	cli.Table(w, "LAST\tTYPE\tREASON\tOBJECT\tMESSAGE", func(row func(...any)) {
		for _, e := range events {
			row(cli.Age(e.Last, now), e.Type, e.Reason, e.Object, e.Message)
		}
	})
}
