// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/revisions"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// ErrNotRetryable is returned when the rollout gate has not rejected the change.
var ErrNotRetryable = errors.New("nothing to retry")

func newRetry(o cli.Options) *cobra.Command {
	const short = "Repeat the check of a change that the rollout gate has rejected"
	return o.Command("retry NAME", short, func(ctx context.Context, c cli.Clients, name string) error {
		r, err := revisions.Read(ctx, c, name)
		if err != nil {
			return err
		}
		plan := rolloutstate.PlanOf(r.Set)
		if plan.State != rolloutstate.Rejected {
			p := progressOf(r)
			return fmt.Errorf("%w, because the rollout gate has rejected no canary: the rollout is %s: %s",
				ErrNotRetryable, p.state, cli.OneLine(p.reason))
		}
		if plan.Policy.Gate == nil {
			return fmt.Errorf("%w, because the service no longer has a rollout gate: correct or revert the change, "+
				"or run %s", ErrNotRetryable, rolloutstate.Command("accept", r.Service))
		}
		now := time.Now().UTC().Format(time.RFC3339Nano)
		if err := c.Annotate(ctx, r.Service, datapower.RetryRolloutAnnotation, now); err != nil {
			return err
		}
		fmt.Fprintf(o.Out, "The rollout gate checks the change of %s/%s again. %s\n",
			c.Namespace, name, revisions.NextStep(r.Service))
		return nil
	})
}
