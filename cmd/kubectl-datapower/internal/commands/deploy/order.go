// SPDX-License-Identifier: Apache-2.0

package deploy

import (
	"context"
	"fmt"
	"time"
)

// This file decides whether a commit may replace the deployed one.

// release is a commit that was applied. Its time is zero if the record lacks it.
type release struct {
	commit string
	time   time.Time
}

// hasAppliedCommit reports whether the keys of the applied commit exist, and no script has recorded another commit.
func (r record) hasAppliedCommit() bool {
	applied := r.data[keyAppliedCommit]
	isCurrent := r.lastSuccess() == r.data[keyAppliedBeside] || r.lastSuccess() == applied
	return commitID.MatchString(applied) && isCurrent
}

// newest returns the release that an older commit must not replace. Its commit is empty if there is none.
func (r record) newest() release {
	if r.hasAppliedCommit() {
		committed, _ := time.Parse(time.RFC3339, r.data[keyAppliedTime]) // An invalid time counts as unknown.
		return release{r.data[keyAppliedCommit], committed}
	}
	if commitID.MatchString(r.lastSuccess()) {
		return release{commit: r.lastSuccess()}
	}
	return release{}
}

// order is the place of a commit in relation to the newest release.
type order int

const (
	notOlder order = iota
	older
	unordered
)

// orderOf places a commit, given its ancestry in relation to the newest release. Ancestry comes first, because a clock
// can be slow. The time decides after a squash merge, and in a shallow clone.
func (r record) orderOf(c checkout, newest release, related ancestry) order {
	isRepetition := c.commit == newest.commit || c.commit == r.lastSuccess()
	switch {
	case newest.commit == "", isRepetition, related == descendant:
		return notOlder
	case related == ancestor:
		return older
	case newest.time.IsZero():
		return unordered
	case c.time.Before(newest.time):
		return older
	}
	return notOlder
}

func (d *deployment) checkOrder(ctx context.Context) (err error) {
	if d.checkout.commit == "" {
		fmt.Fprintln(d.Out, "Not checked: the repository and the age of the commit, because Git reports no commit")
		return nil
	}
	newest := d.record.newest()
	if newest.time.IsZero() { // A script has recorded only the commit.
		newest.time = d.checkout.timeOf(ctx, newest.commit)
	}
	switch d.record.orderOf(d.checkout, newest, d.checkout.ancestryOf(ctx, newest.commit)) {
	case unordered:
		fmt.Fprintf(d.Out, "Not checked: the age of the commit, because Git cannot compare it with %s\n", newest.commit)
	case older:
		if d.allowsOlder {
			return nil
		}
		d.onlyWatches, err = d.target.isApplied(ctx)
		if err == nil && !d.onlyWatches {
			return d.olderRefusal(newest)
		}
	case notOlder:
	}
	return err
}
