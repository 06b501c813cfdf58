// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/wait"
	watchtools "k8s.io/client-go/tools/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/rejection"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/revisions"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// ErrTimeout is returned when a rollout takes longer than --timeout.
var ErrTimeout = errors.New("the rollout is not complete")

const (
	// watchInterval is the time between two requests of rollout status --watch.
	watchInterval = 2 * time.Second
	// stoppedReadings in a row end a watch, unless the status provably describes the present inputs. Just after a
	// correction, the status still shows the failure.
	stoppedReadings = 8
)

func newStatus(o cli.Options) *cobra.Command {
	var watch, ignoreSiteChange bool
	var timeout time.Duration
	cmd := o.Command("status NAME", "Show which gateways are replaced, and what the rollout waits for",
		func(ctx context.Context, c cli.Clients, name string) error {
			if timeout < 0 {
				return fmt.Errorf("%w: --timeout must not be negative", cli.ErrUsage)
			}
			flags := statusFlags{watch: watch || timeout > 0, ignoreSiteChange: ignoreSiteChange, timeout: timeout}
			return flags.run(ctx, o, c, name)
		})
	cmd.Flags().BoolVarP(&watch, "watch", "w", false,
		"wait until the rollout is complete; fail when it is refused, paused or stopped")
	cmd.Flags().DurationVar(&timeout, "timeout", 0,
		"watch, and fail after this time, for example 15m; exit with 3 if a soak lasts longer or waits for a person")
	cmd.Flags().BoolVar(&ignoreSiteChange, "ignore-site-change", false,
		"succeed if all gateways are ready, and only a change of the chart values or of the operator waits")
	return cmd
}

// Watch does what rollout status --watch does. A timeout of 0 means no limit.
func Watch(ctx context.Context, o cli.Options, c cli.Clients, name string, timeout time.Duration) error {
	return statusFlags{watch: true, timeout: timeout}.run(ctx, o, c, name)
}

// WatchDeployment does what rollout status --watch --ignore-site-change does, but a soak does not count against the
// timeout. A timeout of 0 means no limit.
func WatchDeployment(ctx context.Context, o cli.Options, c cli.Clients, name string, timeout time.Duration) error {
	flags := statusFlags{watch: true, ignoreSiteChange: true, timeout: timeout}
	if timeout > 0 {
		var cancel context.CancelFunc
		ctx, flags.budget, cancel = withBudget(ctx, timeout)
		defer cancel()
	}
	return flags.follow(ctx, o, c, name)
}

type statusFlags struct {
	watch, ignoreSiteChange bool
	timeout                 time.Duration
	// budget is nil if a soak counts against the timeout.
	budget *budget
}

func (f statusFlags) run(ctx context.Context, o cli.Options, c cli.Clients, name string) error {
	limited, cancel := watchtools.ContextWithOptionalTimeout(ctx, f.timeout)
	defer cancel()
	return f.follow(limited, o, c, name)
}

// follow expects a context that ends at the timeout.
func (f statusFlags) follow(ctx context.Context, o cli.Options, c cli.Clients, name string) error {
	p, err := followRollout(ctx, o, c, name, f)
	if p.state == stateComplete || p.state == statePartial {
		for _, unchecked := range p.unchecked {
			fmt.Fprintf(o.ErrOut, "Not checked: %s.\n", cli.OneLine(unchecked))
		}
	}
	isHalted := p.state == stateStopped || (p.state == statePaused && f.watch)
	switch {
	case p.state == stateSoaking:
		return soakError(p)
	case isHalted && !p.isOutdated:
		advising, cancel := context.WithTimeout(context.WithoutCancel(ctx), readingTimeout)
		defer cancel()
		return stopError(advising, c, p)
	case err != nil && hasTimedOut(ctx):
		return timeoutError(p, f.timeout, err)
	}
	return err
}

func hasTimedOut(ctx context.Context) bool {
	return errors.Is(context.Cause(ctx), context.DeadlineExceeded)
}

// timeoutError is short, because the line Reason already says what the rollout waits for. If the last reading
// has failed, that line is missing or outdated, and the error has the cause.
func timeoutError(r reading, timeout time.Duration, cause error) error {
	if r.Service == nil || r.isOutdated {
		return fmt.Errorf("%w after %s: %w", ErrTimeout, timeout, cause)
	}
	return fmt.Errorf("%w after %s", ErrTimeout, timeout)
}

// stopError ends with the way to the evidence, because people read the last line of a failed pipeline first.
func stopError(ctx context.Context, c cli.Clients, r reading) error {
	err := fmt.Errorf("%w: %s", ErrStopped, cli.OneLine(r.stopName))
	advice := rejection.Advice(ctx, c.Objects, client.ObjectKeyFromObject(r.Service), rolloutstate.PlanOf(r.Set))
	if advice == "" {
		return err
	}
	return fmt.Errorf("%w\n\n%s", err, advice)
}

// followRollout prints one line for each step while it waits. It then prints the last progress in full, and returns
// that progress.
func followRollout(ctx context.Context, o cli.Options, c cli.Clients, name string, f statusFlags) (reading, error) {
	var last reading
	steps := stepPrinter{out: o.Out}
	stopped := 0
	var watched check
	var failures outage
	err := wait.PollUntilContextCancel(ctx, watchInterval, true, func(ctx context.Context) (bool, error) {
		next, err := readProgress(ctx, c, name, f.ignoreSiteChange)
		if err != nil && (last.Service == nil || ctx.Err() != nil) { // A wrong kubeconfig fails at once.
			return false, err
		}
		if err != nil {
			last.isOutdated = true
			return false, failures.endure(err, time.Now(), o.ErrOut)
		}
		last = next
		f.budget.suspend(isSoaking(last.Revisions, time.Now()))
		failures = outage{}
		stopped++
		if last.state == stateInProgress {
			stopped = 0
		}
		plan := rolloutstate.PlanOf(last.Set)
		if plan.State == rolloutstate.Verifying {
			watched = checkOf(plan)
		}
		isFinished := last.state == stateComplete || last.state == statePartial
		isJudged := last.rejects(watched) || last.hasVerdict()
		isFinal := isFinished || last.state == stateSoaking || isJudged
		isDone := !f.watch || isFinal || stopped == stoppedReadings
		if !isDone {
			steps.observe(last)
		}
		return isDone, nil
	})
	if last.Service == nil {
		return last, err
	}
	if hasTimedOut(ctx) {
		err = cmp.Or(failures.last, err)
	}
	steps.finish()
	writeProgress(o.Out, last.Revisions, last.progress)
	return last, err
}

// reading is the progress of a rollout, and the objects from which the progress follows.
type reading struct {
	revisions.Revisions
	progress
	// isOutdated is true if a later reading has failed.
	isOutdated bool
}

// check identifies one check of a revision by the rollout gate.
type check struct{ revision, retry string }

func checkOf(plan rolloutstate.Plan) check { return check{plan.Desired, plan.Policy.Retry} }

// rejects reports whether the rollout is stopped by the result of a check. If the command has watched that check, the
// rejection cannot be left over from an earlier change.
func (r reading) rejects(watched check) bool {
	plan := rolloutstate.PlanOf(r.Set)
	isRejected := r.state == stateStopped && plan.State == rolloutstate.Rejected && r.stopName == plan.Verdict.Reason
	return isRejected && watched.revision != "" && watched == checkOf(plan)
}

// hasVerdict reports whether the operator has blocked or rejected exactly the present spec, annotations and inputs.
// Other stops can be left over from the pods of an earlier change.
func (r reading) hasVerdict() bool {
	plan := rolloutstate.PlanOf(r.Set)
	verdict := cmp.Or(plan.Verdict, plan.Obstacle)
	isStoppedByVerdict := r.state == stateStopped && verdict.Rejected() && r.stopName == verdict.Reason
	return isStoppedByVerdict && r.isCurrent
}

func readProgress(ctx context.Context, c cli.Clients, name string, ignoreSiteChange bool) (reading, error) {
	limited, cancel := context.WithTimeout(ctx, readingTimeout)
	defer cancel()
	r, err := revisions.Read(limited, c, name)
	if err != nil {
		return reading{}, err
	}
	p := withLongSoak(ctx, r, progressOf(r)) // Only the deadline of the command limits a soak.
	if ignoreSiteChange && p.awaitsOnlySite {
		p = completed(r)
	}
	p, err = withUnseenChanges(limited, c, r, p)
	return reading{Revisions: r, progress: p}, err
}

func writeProgress(w io.Writer, r revisions.Revisions, p progress) {
	cli.Field(w, "Rollout", fmt.Sprintf("%s/%s: %s", r.Service.Namespace, r.Service.Name, p.state))
	cli.Field(w, "Reason", cli.OneLine(p.reason))
	revision := cli.Dash(r.Set.Status.UpdateRevision)
	if current := r.Current(); current != nil {
		revision = fmt.Sprintf("%d (%s)", rolloutstate.Number(current), current.Name)
	}
	cli.Field(w, "Revision", revision)
	if r.ByKubernetes() && awaitedMove(r) == nil {
		cli.Field(w, "Gateways", byKubernetes(r))
	}
	if len(p.gateways) > 0 {
		cli.Table(w, "GATEWAY\tSTATE", func(row func(...any)) {
			for _, g := range p.gateways {
				row(g.Name, g.State)
			}
		})
	}
}
