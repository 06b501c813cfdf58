// SPDX-License-Identifier: Apache-2.0

package migrate

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/preview"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/forecast"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/move"
)

// deployable are the effects of a plan with which the operator deploys a service.
var deployable = []string{forecast.Nothing, forecast.Update, forecast.Restart, forecast.Outage}

// approval is the result of a check that has passed.
type approval struct {
	question string
	// writes must precede the hand-over.
	writes []move.Write
}

// check changes nothing. It returns [ErrRefused] with all obstacles that the user has not accepted.
func (m migration) check(ctx context.Context, found state) (approval, error) {
	plan, assumptions, err := preview.PlanOfMove(ctx, m.Options, m.name, m.operatorNamespace)
	if err != nil {
		return approval{}, err
	}
	compared := ptr.Deref(plan.Move, move.Result{})
	obstacles := slices.Concat(obstaclesOf(found, plan), compared.Obstacles)
	if !slices.ContainsFunc(obstacles, m.stands) {
		approved := approval{questionOf(found, plan, assumptions), compared.Writes}
		return approved, m.try(ctx, found, approved.writes)
	}
	return approval{}, fmt.Errorf("%w%s", ErrRefused, m.describe(obstacles))
}

// stands reports whether the user has not accepted an obstacle.
func (m migration) stands(obstacle move.Obstacle) bool {
	return obstacle.ID == "" || !slices.Contains(m.accepted, obstacle.ID)
}

// describe lists the obstacles that stand, and ends with the command that accepts those which have an ID.
func (m migration) describe(obstacles []move.Obstacle) string {
	var text strings.Builder
	var ids []string
	isAcceptable := false
	for _, obstacle := range obstacles {
		title := "Problem"
		if obstacle.ID != "" {
			ids = append(ids, obstacle.ID)
			title += " " + obstacle.ID
		}
		if !m.stands(obstacle) {
			continue
		}
		isAcceptable = isAcceptable || obstacle.ID != ""
		fmt.Fprintf(&text, "\n\n%s: %s", title, cli.OneLine(obstacle.Cause))
		for step := range strings.Lines(obstacle.Remedy) {
			fmt.Fprintf(&text, "\n  %s", strings.TrimSpace(step))
		}
	}
	if isAcceptable {
		slices.Sort(ids)
		fmt.Fprintf(&text, "\n\nTo accept the problems that have an ID, run: %s", m.command(slices.Compact(ids)))
	}
	return text.String()
}

func obstaclesOf(found state, plan datapowerservice.Forecast) (obstacles []move.Obstacle) {
	target := found.service.Name + " -n " + found.service.Namespace
	add := func(cause, remedy string) {
		obstacles = append(obstacles, move.Obstacle{Cause: cause, Remedy: remedy})
	}
	// Only this operator writes that condition. Without an operator, no StatefulSet would follow the old one.
	if meta.FindStatusCondition(found.service.Status.Conditions, datapower.ConditionAvailable) == nil {
		add("this operator has not seen the service yet",
			`Install the operator: see "Change operators" in docs/guides/from-ibm-operator.md.`)
	}
	// Without the pause, the operator could act between two steps of the move.
	if !found.isPaused() && !found.old.HasOwnSet {
		add("the service is not paused", "Run: kubectl annotate --overwrite dp "+target+" "+
			datapower.PauseAnnotation+"=true")
	}
	if !slices.Contains(deployable, plan.Effect) {
		add("the operator could not deploy the service ("+plan.Effect+"): "+plan.Cause,
			"Correct that cause, and run this command again. The other checks may then find further problems.")
	}
	return obstacles
}

// questionOf describes a move whose obstacles are all accepted.
func questionOf(found state, plan datapowerservice.Forecast, assumptions []string) string {
	name := found.service.Namespace + "/" + found.service.Name
	lines := []string{name + " has no old gateway. This hands the service to this operator."}
	add := func(text string) { lines = append(lines, "  "+cli.OneLine(text)) }
	if len(found.old.Pods) > 0 {
		lines[0] = fmt.Sprintf("This replaces the gateways of %s (%d), one at a time.", name, len(found.old.Pods))
		add("An old pod that is lost meanwhile cannot return. A new pod takes its place.")
		if plan.Effect == forecast.Outage {
			add("The service has a single gateway, so clients have an outage until the new gateway is ready.")
		}
		if !slices.Contains(plan.Protection, "peering") {
			add("Without monitored peering, or in manual mode, no primary is moved before its pod is deleted.")
		}
	}
	notes := slices.Concat(plan.Notes, plan.Findings)
	for _, obstacle := range ptr.Deref(plan.Move, move.Result{}).Obstacles {
		add("Accepted: " + obstacle.Cause)
		notes = slices.DeleteFunc(notes, func(note string) bool { return strings.HasSuffix(note, obstacle.Cause) })
	}
	for _, note := range notes {
		add("Note: " + note)
	}
	for _, assumption := range assumptions {
		add("Assumed: " + assumption)
	}
	return strings.Join(lines, "\n")
}
