// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"fmt"
	"slices"
	"strconv"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/releases"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/revisions"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// superseded is the state of an earlier revision that is neither stable nor rejected.
const superseded rolloutstate.State = "Superseded"

// whenRecorded says why a service has no DataPowerRollouts.
const whenRecorded = "The operator numbers revisions only with spec.rolloutGate, an extra pod or monitored peering"

// History is the output of rollout history as JSON.
type History struct {
	// Revisions begins with the oldest revision.
	Revisions []RevisionView `json:"revisions"`
}

// RevisionView is one row of the history.
type RevisionView struct {
	Revision int64              `json:"revision"`
	Name     string             `json:"name"`
	Complete bool               `json:"complete"`
	Created  metav1.Time        `json:"created"`
	State    rolloutstate.State `json:"state"`
	// Reason and Message say why the revision was rejected, or what its rollout waits for.
	Reason  string `json:"reason,omitempty"`
	Message string `json:"message,omitempty"`
	Version string `json:"version,omitempty"`
	// Commit is the commit that deploy has recorded for the revision.
	Commit string `json:"commit,omitempty"`
	Cause  string `json:"cause,omitempty"`
	// Restorable is nil if the user may not read the revision's spec and ConfigMaps.
	Restorable *bool `json:"restorable,omitempty"`
}

func newHistory(o cli.Options) *cobra.Command {
	var output cli.Format
	const short = "List the revisions, and show which are stable, rejected or restorable"
	cmd := o.Command("history NAME", short, func(ctx context.Context, c cli.Clients, name string) error {
		if err := output.Check(); err != nil {
			return err
		}
		r, err := revisions.Read(ctx, c, name)
		if err != nil {
			return err
		}
		history := historyOf(r, restorableOf(ctx, c, r), releases.Read(ctx, c, name))
		if output == "json" {
			return cli.WriteJSON(o.Out, history)
		}
		history.write(o)
		return nil
	})
	output.Bind(cmd)
	return cmd
}

func historyOf(r revisions.Revisions, restorable map[string]*bool, deployed releases.List) History {
	history := History{Revisions: []RevisionView{}}
	for _, rollout := range slices.Backward(r.Rollouts) {
		state, why := stateOf(r, &rollout)
		history.Revisions = append(history.Revisions, RevisionView{
			Revision: rolloutstate.Number(&rollout), Name: rollout.Name, Complete: rollout.Status.WorkComplete,
			Created: rollout.CreationTimestamp, State: state, Reason: why.reason, Message: why.message,
			Version:    rollout.Labels[datapower.VersionLabel],
			Commit:     deployed.CommitOf(rollout.Name),
			Cause:      rolloutstate.CleanCause(rollout.Annotations[datapower.CauseAnnotation]),
			Restorable: restorable[rollout.Name],
		})
	}
	return history
}

// write prints the messages below the table and on standard error, so that standard output has only rows.
func (h History) write(o cli.Options) {
	if len(h.Revisions) == 0 {
		fmt.Fprintf(o.Out, "No revisions. %s. rollout undo needs no number.\n", whenRecorded)
		return
	}
	const columns = "REVISION\tNAME\tCOMPLETE\tAGE\tSTATE\tREASON\tVERSION\tCOMMIT\tCAUSE\tRESTORABLE"
	cli.Table(o.Out, columns, func(row func(...any)) {
		for _, r := range h.Revisions {
			restorable := "unknown"
			if r.Restorable != nil {
				restorable = strconv.FormatBool(*r.Restorable)
			}
			row(r.Revision, r.Name, r.Complete, cli.Age(r.Created, o.Clock.Now()), r.State,
				cli.Dash(cli.OneLine(r.Reason)), cli.Dash(r.Version), cli.Dash(releases.Short(r.Commit)),
				cli.Dash(r.Cause), restorable)
		}
	})
	for _, r := range h.Revisions {
		if r.Message != "" {
			fmt.Fprintln(o.ErrOut)
			fmt.Fprintf(o.ErrOut, "Revision %d: %s\n", r.Revision, cli.OneLine(r.Message))
		}
	}
}

// restorableOf says for each rollout whether rollout undo has its spec and its ConfigMaps. The result lacks a rollout
// if that could not be read, because the history needs no permission for ConfigMaps.
func restorableOf(ctx context.Context, c cli.Clients, r revisions.Revisions) map[string]*bool {
	h, err := revisions.ReadHistory(ctx, c, r, "")
	if err != nil {
		return nil
	}
	restorable := map[string]*bool{}
	for _, rollout := range r.Rollouts {
		switch _, err := h.InputsToRestore(ctx, c, h.Complete(rolloutrecord.Revision{Name: rollout.Name})); {
		case err == nil:
			restorable[rollout.Name] = new(true)
		case revisions.IsLost(err):
			restorable[rollout.Name] = new(false)
		}
	}
	return restorable
}

// explanation says why a revision was rejected, or what its rollout waits for.
type explanation struct{ reason, message string }

// stateOf returns the state of one revision.
func stateOf(r revisions.Revisions, rollout *v1beta1.DataPowerRollout) (rolloutstate.State, explanation) {
	plan, verdict := rolloutstate.PlanOf(r.Set), rolloutstate.VerdictOf(rollout)
	stable, desired := revisions.Names(r.Set)
	switch {
	case rollout.Name == stable && rollout.Name == desired:
		return rolloutstate.Stable, waitsFor(rollout)
	case rollout.Name == stable:
		return rolloutstate.Stable, explanation{}
	case rollout.Name == desired && plan.Verdict.Rejected():
		return plan.State, explanation{plan.Verdict.Reason, plan.Verdict.Message}
	case rollout.Name == desired && soakingRollout(r) != nil:
		return rolloutstate.Soaking, waitsFor(rollout)
	case rollout.Name == desired && plan.HasState():
		return plan.ShownState(), waitsFor(rollout)
	case verdict.Rejected() && !rollout.Status.WorkComplete: // The rollout of an accepted revision can complete.
		return rolloutstate.Rejected, explanation{verdict.Reason, verdict.Message}
	case rollout.Name == desired:
		return rolloutstate.Progressing, waitsFor(rollout)
	case desired == "" && stable == "": // There is no StatefulSet, for example during hibernation.
		return "Unknown", explanation{}
	}
	return superseded, explanation{}
}

// waitsFor returns what an incomplete rollout waits for. It returns the zero value for a complete rollout.
func waitsFor(rollout *v1beta1.DataPowerRollout) explanation {
	c := progressing(rollout)
	if rollout.Status.WorkComplete || c == nil || c.Reason == "" {
		return explanation{}
	}
	return explanation{c.Reason, c.Message}
}
