// SPDX-License-Identifier: Apache-2.0

package deploy

import (
	"context"
	"fmt"
	"time"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/releases"
)

// This file decides whether a commit may replace the deployed one.

// appliedCommit is a commit that was applied. Its time is zero if the record lacks it.
type appliedCommit struct {
	commit string
	time   time.Time
}

// newest returns the commit that was applied last. Its commit is empty if there is none.
func (r record) newest() appliedCommit {
	if applied := r.data[keyAppliedCommit]; releases.IsCommitID(applied) {
		committed, _ := time.Parse(time.RFC3339, r.data[keyAppliedTime]) // An invalid time counts as unknown.
		return appliedCommit{applied, committed}
	}
	if releases.IsCommitID(r.lastSuccess()) {
		return appliedCommit{commit: r.lastSuccess()}
	}
	return appliedCommit{}
}

// order is the place of a commit among the recorded ones.
type order int

const (
	// These commits pass.
	inOrder     order = iota
	lacksNewest       // The commit is the last success, or is on another branch than the newest commit.
	unordered         // Neither Git nor the clock can compare the commit with the newest one.

	// These commits are refused.
	olderThanNewest
	olderThanSuccess
	replaced // The commit has succeeded before, and another one has followed.
)

func (o order) isRefused() bool { return o >= olderThanNewest }

// standing is what Git and the cluster say about a commit.
type standing struct {
	newest appliedCommit
	// toNewest and toSuccess relate the commit to the newest one, and to the last success.
	toNewest, toSuccess ancestry
	// stable is the result of [target.readStable].
	stable string
}

// orderOf has the rules for a commit that may not be the newest one. The first rule that fits decides. Ancestry comes
// before the time, because a clock can be slow.
func (r record) orderOf(c checkout, s standing) order {
	isStillStable := c.commit == r.lastSuccess() && s.stable == r.data[keyStableAtNextApply]
	switch {
	case s.newest.commit == "":
		return inOrder
	case isStillStable && s.toNewest == descendant:
		return inOrder
	case isStillStable:
		return lacksNewest
	case s.toNewest == ancestor:
		return olderThanNewest
	case s.toSuccess == ancestor:
		return olderThanSuccess
	case s.toNewest == descendant:
		return inOrder
	case r.releases().HasSucceeded(c.commit):
		return replaced
	case s.toNewest == diverged: // A squash merge looks the same, so the commit passes.
		return lacksNewest
	case s.newest.time.IsZero():
		return unordered
	case c.time.Before(s.newest.time):
		return olderThanNewest
	}
	return inOrder
}

func (d *deployment) readStanding(ctx context.Context) (s standing, err error) {
	s.newest = d.record.newest()
	if s.newest.time.IsZero() { // A script has recorded only the commit.
		s.newest.time = d.checkout.timeOf(ctx, s.newest.commit)
	}
	s.toNewest = d.checkout.ancestryOf(ctx, s.newest.commit)
	s.toSuccess = s.toNewest
	if d.record.lastSuccess() != s.newest.commit {
		s.toSuccess = d.checkout.ancestryOf(ctx, d.record.lastSuccess())
	}
	s.stable, err = d.target.readStable(ctx)
	return s, err
}

func (d *deployment) checkOrder(ctx context.Context) error {
	if d.checkout.commit == "" {
		fmt.Fprintln(d.Out, "Not checked: the repository and the age of the commit, because Git reports no commit")
		return nil
	}
	if d.checkout.commit == d.record.newest().commit && !d.record.hasUnlistedSuccess() {
		return nil
	}
	s, err := d.readStanding(ctx)
	if err != nil {
		return err
	}
	d.stable = s.stable
	found := d.record.orderOf(d.checkout, s)
	switch {
	case found == lacksNewest:
		fmt.Fprintf(d.Out, "This commit lacks the deployed commit %s, and takes back what only that commit has.\n",
			s.newest.commit)
	case found == unordered:
		fmt.Fprintf(d.Out, "Not checked: the age of the commit, because Git cannot compare it with %s\n",
			s.newest.commit)
	case found.isRefused() && !d.allowsOlder:
		return d.checkUnchanged(ctx, found)
	}
	return nil
}

// checkUnchanged lets a refused commit pass if an apply would change no object.
func (d *deployment) checkUnchanged(ctx context.Context, refused order) error {
	exact := d.target
	exact.countsScaling = !d.promotes // The run would otherwise report replicas that it has not applied.
	found, err := exact.compare(ctx, exact.objects)
	switch {
	case err != nil:
		return err
	case found.changed == "":
		d.recordsNothing = true
		return nil
	case d.promotes:
		return d.approvalRefusal(found.changed)
	}
	return d.olderRefusal(refused)
}
