// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"time"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/revisions"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
)

// Deployment is the wait of the command deploy.
type Deployment struct {
	// Timeout does not include a soak. 0 means no limit.
	Timeout time.Duration
	// CheckApproval is nil unless the deployment promotes its change. It is called when the present spec and inputs
	// of a service soak, and must fail unless they are the approved ones.
	CheckApproval func(context.Context, Outcome) error
}

// Outcome is what the wait of a deployment has seen.
type Outcome struct {
	// Service is nil if the wait has no reading to report.
	Service *v1beta3.DataPowerService
	// Revision names the revision of that service's spec and inputs. It is empty if the name is unknown.
	Revision string
}

// Watch does what rollout status --watch --ignore-site-change does. It also returns an outcome together with an error.
func (d Deployment) Watch(ctx context.Context, o cli.Options, c cli.Clients, name string) (Outcome, error) {
	flags := statusFlags{watch: true, ignoreSiteChange: true, timeout: d.Timeout, deployment: &d}
	limited := ctx
	if d.Timeout > 0 {
		var cancel context.CancelFunc
		limited, flags.budget, cancel = withBudget(ctx, d.Timeout)
		defer cancel()
	}
	last, err := flags.follow(limited, o, c, name)
	wasInterrupted := last.state == stateInProgress && !hasTimedOut(limited)
	if last.Service == nil || last.isOutdated || wasInterrupted {
		return Outcome{}, err
	}
	if last.state == stateInProgress { // Only a reading that can end the wait is compared with the inputs.
		last.isSeen, _ = describesPresent(ctx, c, last.Revisions)
	}
	outcome := Outcome{Service: last.Service}
	if last.isSeen && last.Applied() {
		outcome.Revision = revisions.NewestOfUser(last.Set)
	}
	return outcome, err
}

// awaitsApproval reports whether a revision soaks that the deployment has to check and to promote. d may be nil.
func (d *Deployment) awaitsApproval(r reading) bool {
	soaking := soakingRollout(r.Revisions)
	if d == nil || d.CheckApproval == nil || soaking == nil {
		return false
	}
	isPromoted := operating.Of(r.Service.Annotations).PromoteRevision == soaking.Name
	isRunning := r.state == stateSoaking || r.state == stateInProgress
	needsPerson := doubtedRollout(r.Revisions) != nil
	isOpen := !isPromoted && !needsPerson
	return isRunning && isOpen && r.Applied()
}

// approve promotes the soaking revision if that revision is the approved change. It does nothing while an earlier
// change still soaks, because the operator has not seen the present inputs.
func (d *Deployment) approve(ctx context.Context, o cli.Options, c cli.Clients, r revisions.Revisions) error {
	isSeen, err := describesPresent(ctx, c, r)
	if !isSeen {
		return err
	}
	soaking := soakingRollout(r)
	if err := d.CheckApproval(ctx, Outcome{r.Service, soaking.Name}); err != nil {
		return err
	}
	// Only the last check has the final count of the errors, so the operator decides whether there is a doubt.
	promoted, err := promote(ctx, c, r, soaking, datapower.UnlessInDoubt)
	if err != nil {
		return err
	}
	cli.Field(o.Out, "Approval", promoted)
	return nil
}
