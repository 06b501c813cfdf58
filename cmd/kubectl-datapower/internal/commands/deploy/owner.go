// SPDX-License-Identifier: Apache-2.0

package deploy

import (
	"context"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// This file decides whether a service may be deployed from a folder.

// conflict is the widest difference between a deployment and the record.
type conflict int

const (
	noConflict conflict = iota
	otherFolder
	otherProject
	otherRepository
)

// conflictWith compares a deployment with a record that has a folder. hasLastSuccess says whether the clone has the
// recorded commit.
func (r record) conflictWith(p project, own repository, hasLastSuccess bool) conflict {
	recorded := repository{r.data[keyFirstCommit], r.data[keyOrigin]}
	switch {
	case !hasLastSuccess && own.isOtherThan(recorded):
		return otherRepository
	case differ(r.data[keyScript], p.scriptInGit):
		return otherProject
	case r.data[keyFolder] != p.folder:
		return otherFolder
	}
	return noConflict
}

// isOtherThan is false if one value matches, because a repository can move, and its history can be rewritten.
func (r repository) isOtherThan(other repository) bool {
	oneDiffers := differ(r.firstCommit, other.firstCommit) || differ(r.origin, other.origin)
	oneMatches := match(r.firstCommit, other.firstCommit) || match(r.origin, other.origin)
	return oneDiffers && !oneMatches
}

// differ and match are both false if a value is unknown.
func differ(a, b string) bool { return a != "" && b != "" && a != b }
func match(a, b string) bool  { return a != "" && a == b }

func (d *deployment) checkOwner(ctx context.Context) error {
	if d.record.data[keyFolder] == "" {
		_, err := d.target.ReadService(ctx, d.target.key.Name)
		switch {
		case apierrors.IsNotFound(err):
			return nil
		case err != nil:
			return err
		}
		return d.unrecordedRefusal()
	}
	hasLastSuccess := d.checkout.has(ctx, d.record.lastSuccess())
	found := d.record.conflictWith(d.project, d.checkout.repository, hasLastSuccess)
	if found == noConflict {
		return nil
	}
	return d.conflictRefusal(ctx, found)
}
