// SPDX-License-Identifier: Apache-2.0

package status

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/service/reasons"
)

// colour is the ANSI code of a colour. The zero value is the terminal's own colour.
type colour int

const (
	red colour = iota + 31
	green
	yellow
)

// line is one fact about a service.
type line struct {
	label  string
	colour colour
	// cells are the columns after the label.
	cells []string
	// deadline adds a countdown, unless it is nil.
	deadline *metav1.Time
}

func newLine(label string, c colour, cells ...string) line {
	for i := range cells {
		cells[i] = cli.OneLine(cells[i]) // Users can forge each text.
	}
	return line{label: label, colour: c, cells: cells}
}

// text returns the cells with a separator between them.
func (l line) text(separator string, now time.Time) string {
	text := strings.Join(l.cells, separator)
	if l.deadline != nil {
		text += fmt.Sprintf(", %.0f s left", max(0, l.deadline.Sub(now)).Seconds())
	}
	return text
}

// serviceLines say whether clients are served.
func serviceLines(s Screen) []line {
	version := s.Service.Version
	if s.Service.Reconciled != "" && s.Service.Reconciled != version {
		version += " (" + s.Service.Reconciled + ")"
	}
	summary := fmt.Sprintf("%d of %d gateways ready", s.Service.Ready, s.Service.Desired)
	// The phase is Pending during each rollout and after a rejection, which says nothing about the clients.
	if s.Service.Phase != string(datapower.PhasePending) || !s.isServing() {
		summary = cmp.Or(s.Service.Phase, "no phase yet") + ", " + summary
	}
	return []line{
		newLine("Service", 0, s.Service.Namespace+"/"+s.Service.Name+": "+summary),
		newLine("Version", 0, cli.Dash(version)),
		servingLine(s),
	}
}

// problemLines has each problem with its next steps. A brief problem has only its first sentence, which is the cause.
// shown has the printed sentences, which later lines must not repeat.
func problemLines(s Screen, isBrief bool) (lines []line, shown shownText) {
	var advised []string // The step of a soak has the next steps that its warnings have too.
	if s.Step != nil {
		for _, l := range stepLines(s)[1:] {
			advised = append(advised, l.cells...)
		}
	}
	for _, p := range s.Problems {
		parts := sentences(p.Message)
		if isBrief {
			parts = parts[:1]
		}
		for i, sentence := range parts {
			parts[i] = withoutRepeatedAdvice(sentence, p.NextStep)
		}
		shown = append(shown, parts...)
		lines = append(lines, newLine("Problem", red, cli.Explain(p.Reason, strings.Join(parts, "; "))))
		for step := range strings.SplitSeq(p.NextStep, reasons.Separator) { // Each command ends a line.
			if !slices.Contains(advised, step) {
				lines = append(lines, newLine("Next step", 0, step))
			}
		}
	}
	return lines, shown
}

// withoutRepeatedAdvice removes the last clause of a sentence if that clause has a command that the next steps repeat.
func withoutRepeatedAdvice(sentence, nextSteps string) string {
	at := strings.LastIndex(sentence, ": ")
	_, command, hasCommand := strings.Cut(sentence[at+1:], "kubectl ")
	if at > 0 && hasCommand && strings.Contains(nextSteps, command) {
		return sentence[:at]
	}
	return sentence
}

// stepLines say what the rollout waits for. The commands that end a wait for a promotion get their own lines.
func stepLines(s Screen) []line {
	before, _, awaitsPromotion := strings.Cut(s.Step.Message, rolloutstate.UntilPromotion)
	if !awaitsPromotion {
		step := newLine("Step", yellow, s.Step.Message)
		step.deadline = ptr.Deref(s.Canary, v1beta3.Canary{}).Deadline
		return []line{step}
	}
	lines := []line{newLine("Step", yellow, before+rolloutstate.UntilPromotion)}
	steps := stepFor(s, ProblemView{Reason: datapower.ReasonAwaitingPromotion}, false)
	for step := range strings.SplitSeq(steps, reasons.Separator) {
		lines = append(lines, newLine("Next step", 0, step))
	}
	return lines
}

// rolloutLines say what the rollout does, and why.
func rolloutLines(s Screen) []line {
	lines := []line{newLine("Rollout", 0, cmp.Or(s.Rollout, "none"))}
	isFinished := s.Rollout == string(rolloutstate.Stable) && s.Step == nil
	switch {
	case s.Cause != "" && isFinished && len(s.Problems) > 0: // The problem may be about a newer edit.
		lines = append(lines, newLine("Change", 0, s.Cause+" (finished)"))
	case s.Cause != "":
		lines = append(lines, newLine("Change", 0, s.Cause))
	}
	lines = append(lines, commitLines(s)...)
	if s.Step != nil {
		lines = append(lines, stepLines(s)...)
	}
	if s.looksFine() && s.canBeTested() {
		lines = append(lines, newLine("Responses", 0, "not checked: run "+testCommand(s)))
	}
	return lines
}

// commitLines name the commit of the newest revision, and that of the stable revision if it is another commit.
func commitLines(s Screen) (lines []line) {
	if s.Commit != "" {
		lines = append(lines, newLine("Commit", 0, s.Commit))
	}
	if s.StableCommit != "" && s.StableCommit != s.Commit {
		lines = append(lines, newLine("Stable", 0, "commit "+s.StableCommit))
	}
	return lines
}

// testCommand returns the command that checks the responses, which the operator does only during a rollout.
func testCommand(s Screen) string {
	return "kubectl datapower test " + s.Service.Name + " -n " + s.Service.Namespace
}

// servingLine is based on the pods, because the condition Available is outdated while the operator is down.
func servingLine(s Screen) line {
	deaf := s.deafPod()
	switch available := s.condition(datapower.ConditionAvailable); {
	case deaf != nil:
		return newLine("Serving", red, deaf.Listeners+" of pod "+deaf.Name)
	case s.isServing():
		return newLine("Serving", green, "yes")
	case available.Status == metav1.ConditionFalse:
		return newLine("Serving", red, "no ("+available.Reason+")")
	}
	return newLine("Serving", red, "no")
}

var checkColours = map[v1beta3.CheckResult]colour{
	v1beta3.CheckRetrying: yellow, v1beta3.CheckPassed: green, v1beta3.CheckFailed: red,
}

// checkLines has the result of each check of the canary, without what the problems say.
func checkLines(s Screen, shown shownText) (lines []line) {
	for _, check := range ptr.Deref(s.Canary, v1beta3.Canary{}).Checks {
		result := strings.TrimSuffix(string(check.Result)+": "+shown.omitFrom(check.Message), ": ")
		lines = append(lines, newLine("Check", checkColours[check.Result], check.Name, result))
	}
	return lines
}

// gatewayLines has the revision, the role and the traffic of each gateway.
func gatewayLines(s Screen) (lines []line) {
	for _, pod := range s.Pods {
		revision, traffic, c := strings.TrimPrefix(pod.Revision, s.Service.Name+"-"), "gets traffic", green
		if pod.Revision == s.Revision {
			revision += " (newest)"
		}
		if !pod.Traffic {
			state, _ := pod.shownState()
			traffic = "no traffic (" + cmp.Or(state, "Pending") + ")"
			c = yellow
		}
		lines = append(lines, newLine("Gateway", c, pod.Name, revision, roleOf(s, pod.Name), traffic))
	}
	return lines
}

// roleOf returns the role of a pod in the rollout, or else its role in the peerings.
func roleOf(s Screen, pod string) string {
	var peerings []v1beta2.MonitoredPeering
	for _, gateway := range s.Peering.Gateways {
		if gateway.Name == pod {
			peerings = gateway.Peerings
		}
	}
	switch {
	case pod == ptr.Deref(s.Canary, v1beta3.Canary{}).Pod:
		return "canary"
	case s.plan.ExtraPod > 0 && gatewaypod.Ordinal(pod) == s.plan.ExtraPod:
		return "extra"
	case slices.ContainsFunc(peerings, func(p v1beta2.MonitoredPeering) bool { return p.Primary }):
		return "primary"
	case len(peerings) > 0:
		return "replica"
	}
	return "-"
}
