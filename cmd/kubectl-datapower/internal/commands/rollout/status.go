// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"
	watchtools "k8s.io/client-go/tools/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/rejection"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/revisions"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// ErrTimeout is returned when a rollout takes longer than --timeout.
var ErrTimeout = errors.New("the rollout is not complete")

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
		"wait until the rollout is complete; fail when it is refused, paused, stopped or taken back")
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

type statusFlags struct {
	watch, ignoreSiteChange bool
	timeout                 time.Duration
	// budget is nil if a soak counts against the timeout.
	budget *budget
	// deployment is nil unless the command deploy waits.
	deployment *Deployment
}

func (f statusFlags) run(ctx context.Context, o cli.Options, c cli.Clients, name string) error {
	limited, cancel := watchtools.ContextWithOptionalTimeout(ctx, f.timeout)
	defer cancel()
	_, err := f.follow(limited, o, c, name)
	return err
}

// follow expects a context that ends at the timeout.
func (f statusFlags) follow(ctx context.Context, o cli.Options, c cli.Clients, name string) (reading, error) {
	p, err := followRollout(ctx, o, c, name, f)
	if p.state == stateComplete || p.state == statePartial {
		for _, unchecked := range p.unchecked {
			fmt.Fprintf(o.ErrOut, "Not checked: %s.\n", cli.OneLine(unchecked))
		}
	}
	isHalted := p.state == stateStopped || (p.state == statePaused && f.watch)
	switch {
	case p.state == stateSoaking:
		return p, f.soakError(p)
	case p.state == stateTakenBack:
		return p, fmt.Errorf("%w: to follow the way back, run %s --watch",
			ErrTakenBack, rolloutstate.Command("status", p.Service))
	case isHalted && !p.isOutdated:
		advising, cancel := context.WithTimeout(context.WithoutCancel(ctx), readingTimeout)
		defer cancel()
		return p, stopError(advising, c, p)
	case err != nil && hasTimedOut(ctx):
		return p, timeoutError(p, f.timeout, err)
	}
	return p, err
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
