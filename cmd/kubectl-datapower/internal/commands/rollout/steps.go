// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// rechecks follows the cause of a stop, because the status may not show a correction yet.
const rechecks = "; waiting briefly for a newer status"

// stepPrinter prints one line for each step of a rollout. The replacement of one gateway passes through several short
// states. So the printer prints the first state of each gateway, and further states only if they last.
type stepPrinter struct {
	out io.Writer
	// printed has the lines of the present attempt. A line that returns is not printed again.
	printed []string
	attempt attempt
	// updated is the highest number of updated gateways for which a line was printed.
	updated int
	// previous is the line of the previous reading.
	previous string
}

// attempt identifies one try to roll out a revision.
type attempt struct{ hash, retry string }

func (s *stepPrinter) observe(r reading) {
	plan := rolloutstate.PlanOf(r.Set)
	if now := (attempt{plan.Hash, plan.Policy.Retry}); now != s.attempt {
		s.attempt = now
		s.printed = s.printed[max(0, len(s.printed)-1):]
		s.updated = 0
	}
	line := stepLine(r)
	updated := countUpdated(r)
	matters := len(s.printed) == 0 || updated > s.updated || line == s.previous
	s.previous = line
	if matters && !slices.Contains(s.printed, line) {
		cli.Field(s.out, "Step", line)
		s.printed = append(s.printed, line)
		s.updated = max(s.updated, updated)
	}
}

// finish separates the steps from the result.
func (s *stepPrinter) finish() {
	if len(s.printed) > 0 {
		fmt.Fprintln(s.out)
	}
}

// stepLine describes a step in the words of the live view.
func stepLine(r reading) string {
	plan := rolloutstate.PlanOf(r.Set)
	switch {
	case r.state == stateStopped && plan.State == rolloutstate.Rejected && r.Failure() == nil:
		return "rejected (" + cli.OneLine(plan.Verdict.Reason) + ")" + rechecks
	case r.state != stateInProgress:
		return "stopped (" + cli.OneLine(r.stopName) + ")" + rechecks
	}
	if step := r.Service.Status.Step; step != nil {
		return cli.OneLine(strings.TrimPrefix(r.reason, step.Reason+": "))
	}
	return cli.OneLine(r.reason)
}

// gatewayUpdated is the state of a replaced and ready gateway in the status of a DataPowerRollout.
const gatewayUpdated = "Updated"

func countUpdated(r reading) (count int) {
	if r.ByKubernetes() {
		return int(r.Set.Status.UpdatedReplicas)
	}
	for _, gateway := range r.gateways {
		if gateway.State == gatewayUpdated {
			count++
		}
	}
	return count
}
