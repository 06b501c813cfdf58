// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"
)

// superseded is the state of an earlier revision that is neither stable nor rejected.
const superseded rolloutstate.State = "Superseded"

// whenRecorded says why a service has no DataPowerRollouts.
const whenRecorded = "The operator numbers revisions only with spec.rolloutGate or monitored peering"

func newRolloutHistory(o Options) *cobra.Command {
	const short = "List the revisions, and show which are stable or rejected"
	return newCommand(o, "history NAME", short, func(ctx context.Context, c Clients, name string) error {
		r, err := readRevisions(ctx, c, name)
		if err != nil {
			return err
		}
		if len(r.rollouts) == 0 {
			fmt.Fprintf(o.Out, "No revisions. %s. rollout undo still takes back the last change.\n", whenRecorded)
			return nil
		}
		table(o.Out, "REVISION\tNAME\tCOMPLETE\tAGE\tSTATE\tREASON", func(row func(...any)) {
			for _, rollout := range slices.Backward(r.rollouts) {
				state, reason := r.stateOf(&rollout)
				row(numberOf(rollout), rollout.Name, rollout.Status.WorkComplete,
					age(rollout.CreationTimestamp, o.Clock.Now()), state, dash(oneLine(reason)))
			}
		})
		return nil
	})
}

// stateOf returns the state of one revision. The reason says why it was rejected, or what its rollout waits for.
func (r revisions) stateOf(rollout *v1beta1.DataPowerRollout) (state rolloutstate.State, reason string) {
	plan, verdict := rolloutstate.PlanOf(r.set), rolloutstate.VerdictOf(rollout)
	stable, desired := plan.Stable, plan.Desired
	if plan.State == "" { // Kubernetes replaces the pods, or an earlier operator version has written no plan.
		stable, desired = r.set.Status.CurrentRevision, r.set.Status.UpdateRevision
	}
	switch {
	case rollout.Name == stable && rollout.Name == desired:
		return rolloutstate.Stable, waitsFor(rollout)
	case rollout.Name == stable:
		return rolloutstate.Stable, ""
	case rollout.Name == desired && plan.Verdict.Rejected():
		return plan.State, plan.Verdict.Reason + ": " + plan.Verdict.Message
	case rollout.Name == desired && plan.State != "":
		return plan.State, waitsFor(rollout)
	case verdict.Rejected() && !rollout.Status.WorkComplete: // The rollout of an accepted revision can complete.
		return rolloutstate.Rejected, verdict.Reason + ": " + verdict.Message
	case rollout.Name == desired:
		return rolloutstate.Progressing, waitsFor(rollout)
	case desired == "" && stable == "": // There is no StatefulSet, for example during hibernation.
		return "Unknown", ""
	}
	return superseded, ""
}

// waitsFor returns what an incomplete rollout waits for. It returns an empty text for a complete rollout.
func waitsFor(rollout *v1beta1.DataPowerRollout) string {
	c := cmp.Or(meta.FindStatusCondition(rollout.Status.Conditions, progressing), &metav1.Condition{})
	if rollout.Status.WorkComplete || c.Reason == "" {
		return ""
	}
	return c.Reason + ": " + c.Message
}
