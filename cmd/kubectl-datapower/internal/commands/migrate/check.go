// SPDX-License-Identifier: Apache-2.0

package migrate

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/preview"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
)

const effectOutage = "outage"

// deployable are the effects of a plan with which the operator deploys a service.
var deployable = []string{"nothing", "update", "restart", effectOutage}

// check changes nothing. It returns the question for the user, or [ErrRefused] with all obstacles.
func (m migration) check(ctx context.Context, found state) (string, error) {
	plan, assumptions, err := preview.PlanOf(ctx, m.Options, m.name, m.operatorNamespace)
	if err != nil {
		return "", err
	}
	obstacles := obstaclesOf(found, plan)
	if len(obstacles) == 0 {
		return questionOf(found, plan, assumptions), m.try(ctx, found)
	}
	var text strings.Builder
	for _, obstacle := range obstacles {
		fmt.Fprintf(&text, "\n\nProblem: %s", cli.OneLine(obstacle.Cause))
		for step := range strings.Lines(obstacle.Remedy) {
			fmt.Fprintf(&text, "\n  %s", strings.TrimSpace(step))
		}
	}
	return "", fmt.Errorf("%w%s", ErrRefused, text.String())
}

func obstaclesOf(found state, plan datapowerservice.Forecast) (obstacles []datapowerservice.Obstacle) {
	target := found.service.Name + " -n " + found.service.Namespace
	add := func(cause, remedy string) {
		obstacles = append(obstacles, datapowerservice.Obstacle{Cause: cause, Remedy: remedy})
	}
	// Only this operator writes that condition. Without an operator, no StatefulSet would follow the old one.
	if meta.FindStatusCondition(found.service.Status.Conditions, datapower.ConditionAvailable) == nil {
		add("this operator has not seen the service yet",
			`Install the operator: see "Change operators" in docs/guides/from-ibm-operator.md.`)
	}
	// Without the pause, the operator has been refused its StatefulSet, and tries again only after minutes.
	if !found.isPaused() && !found.old.HasOwnSet {
		add("the service is not paused", "Run: kubectl annotate --overwrite dp "+target+" "+
			datapower.PauseAnnotation+"=true")
	}
	if !slices.Contains(deployable, plan.Effect) {
		add("the plan of the service has the effect "+plan.Effect+": "+plan.Cause,
			"Correct that cause, and check the result with: kubectl datapower plan "+target)
	}
	return append(obstacles, plan.Obstacles...)
}

func questionOf(found state, plan datapowerservice.Forecast, assumptions []string) string {
	if !found.old.Exist() {
		return fmt.Sprintf("%s/%s has no old gateway. This ends its pause, so the operator starts new gateways.",
			found.service.Namespace, found.service.Name)
	}
	lines := []string{fmt.Sprintf("This replaces the gateways of %s/%s (%d), one at a time.",
		found.service.Namespace, found.service.Name, len(found.old.Pods))}
	add := func(text string) { lines = append(lines, "  "+cli.OneLine(text)) }
	add("An old pod that is lost meanwhile cannot return. A new pod takes its place.")
	if plan.Effect == effectOutage {
		add("The service has a single gateway, so clients have an outage until the new gateway is ready.")
	}
	if !slices.Contains(plan.Protection, "peering") {
		add("Without monitored peering, or in manual mode, no primary is moved before its pod is deleted.")
	}
	for _, note := range slices.Concat(plan.Notes, plan.Findings) {
		add("Note: " + note)
	}
	for _, assumption := range assumptions {
		add("Assumed: " + assumption)
	}
	return strings.Join(lines, "\n")
}
