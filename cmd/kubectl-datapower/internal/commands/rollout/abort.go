// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/revisions"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
)

// ErrNotAborted is returned when no change is on trial, or when the operator has not rejected the change.
var ErrNotAborted = errors.New("nothing was aborted")

const (
	// abortTimeout is how long the operator may take to react, which includes the election of a new leader.
	abortTimeout  = 2 * time.Minute
	abortInterval = 250 * time.Millisecond
	repeatSoon    = ", so repeat this command in a moment"
)

func newAbort(o cli.Options) *cobra.Command {
	const short = "Reject the change on trial, and return its canary to the stable revision"
	var number int64
	var cmd *cobra.Command
	cmd = o.Command("abort NAME", short, func(ctx context.Context, c cli.Clients, name string) error {
		r, err := revisions.Read(ctx, c, name)
		if err != nil {
			return err
		}
		candidate, err := candidateOf(r)
		if err != nil {
			return err
		}
		if cmd.Flags().Changed("revision") && number != rolloutstate.Number(candidate) {
			return fmt.Errorf("%w, because revision %d is on trial, and not revision %d: to see both changes, run %s",
				ErrNotAborted, rolloutstate.Number(candidate), number, rolloutstate.Command("history", r.Service))
		}
		if err := abort(ctx, c, r, candidate); err != nil {
			return err
		}
		fmt.Fprintf(o.Out, "Revision %d of %s/%s is aborted, and its canary returns to the stable revision.\n",
			rolloutstate.Number(candidate), c.Namespace, name)
		fmt.Fprintln(o.Out, "The service stays rejected until you correct or revert the change.")
		return nil
	})
	cmd.Flags().Int64Var(&number, "revision", 0, "fail unless this revision of rollout history is on trial")
	return cmd
}

// candidateOf returns the rollout of the change that is on trial, or that a person has aborted already.
func candidateOf(r revisions.Revisions) (*v1beta1.DataPowerRollout, error) {
	if operating.Of(r.Service.Annotations).Pause.Active() {
		return nil, fmt.Errorf("%w, because the operator changes nothing during a pause. %s",
			ErrNotAborted, pauseAdvice(r))
	}
	plan := rolloutstate.PlanOf(r.Set)
	if plan.AwaitsRetry(r.Service) { // The abort would expire with the rejection that the retry ends.
		return nil, fmt.Errorf("%w, because %s%s", ErrNotAborted, notRetried, repeatSoon)
	}
	if !plan.HasTrial() && !plan.Verdict.IsAborted() {
		return nil, fmt.Errorf("%w, because no change is on trial: %s", ErrNotAborted, withoutTrial(r))
	}
	if len(r.Rollouts) == 0 || r.Rollouts[0].Name != plan.Desired {
		return nil, fmt.Errorf("%w, because the change has no revision yet: %s", ErrNotAborted, withoutTrial(r))
	}
	return &r.Rollouts[0], nil
}

// abort asks the operator to reject a candidate, and waits for the result.
func abort(ctx context.Context, c cli.Clients, r revisions.Revisions, candidate *v1beta1.DataPowerRollout) error {
	if rolloutstate.PlanOf(r.Set).Verdict.IsAborted() {
		return nil
	}
	if err := c.Annotate(ctx, r.Service, datapower.AbortRevisionAnnotation, candidate.Name); err != nil {
		return err
	}
	hasResult := func(ctx context.Context) (bool, error) {
		now, err := revisions.Read(ctx, c, r.Service.Name)
		if err != nil {
			return false, err
		}
		return isAborted(now, candidate)
	}
	err := wait.PollUntilContextTimeout(ctx, abortInterval, abortTimeout, false, hasResult)
	if err == nil || errors.Is(err, ErrNotAborted) {
		return err
	}
	return fmt.Errorf("the abort is requested, but the operator has not confirmed it: %w; check that the operator "+
		"runs, and %s", err, seeStatusOf(r))
}

// isAborted reports whether the operator has rejected a candidate. It fails if that can no longer happen.
func isAborted(r revisions.Revisions, candidate *v1beta1.DataPowerRollout) (bool, error) {
	plan := rolloutstate.PlanOf(r.Set)
	switch {
	case plan.Verdict.IsAborted(): // The sidecar saves the canary's log before it stores the abort.
		isNewest := len(r.Rollouts) > 0 && r.Rollouts[0].Name == plan.Desired
		return !isNewest || rolloutstate.VerdictOf(&r.Rollouts[0]).Under(plan.Policy).IsAborted(), nil
	case plan.Stable == candidate.Name:
		return false, fmt.Errorf("%w, because revision %d has passed: %s",
			ErrNotAborted, rolloutstate.Number(candidate), wayBack(r))
	case plan.Desired != candidate.Name:
		return false, fmt.Errorf("%w, because another change has replaced revision %d: %s",
			ErrNotAborted, rolloutstate.Number(candidate), seeStatusOf(r))
	}
	return false, nil
}

// withoutTrial says what the user can do if there is no trial, although one may be about to begin.
func withoutTrial(r revisions.Revisions) string {
	if !r.Applied() && r.Failure() == nil {
		return notApplied + repeatSoon
	}
	return wayBack(r)
}

// wayBack says how the user can take the newest change back without an abort.
func wayBack(r revisions.Revisions) string {
	plan := rolloutstate.PlanOf(r.Set)
	switch {
	case !plan.HasState():
		return "revert the change in your files, or run " + rolloutstate.Command("undo", r.Service)
	case plan.UndoCommand(r.Service) != "":
		return "revert the change in your files, or run " + plan.UndoCommand(r.Service)
	case plan.WayBack == rolloutstate.NoWayBack, plan.WayBack == rolloutstate.AfterReturn:
		return seeStatusOf(r)
	}
	return "to go back, " + plan.Remedy()
}
