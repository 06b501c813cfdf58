// SPDX-License-Identifier: Apache-2.0

package deploy

import (
	"context"
	"fmt"
	"strings"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/releases"
)

// This file decides whether a service may be deployed from a folder.

// conflict is the widest difference between a deployment and the record. Each constant is wider than those above it.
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
	switch {
	case !hasLastSuccess && own.isOtherThan(r.repository()):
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
	return oneDiffers && !r.matches(other)
}

// matches needs equal remotes if the histories differ, because a subgroup can repeat the end of another path.
func (r repository) matches(other repository) bool {
	if differ(r.firstCommit, other.firstCommit) {
		return match(r.origin, other.origin)
	}
	return match(r.firstCommit, other.firstCommit) || isSameRemote(r.origin, other.origin)
}

// isSameRemote compares two results of [pathOfRemote]. Some hosts have a prefix for one protocol, such as scm at
// Bitbucket and v3 at Azure DevOps. Azure DevOps also has the segment _git, but only for HTTPS.
func isSameRemote(a, b string) bool {
	if a == "" || b == "" {
		return false
	}
	a = strings.ReplaceAll("/"+a, "/_git/", "/")
	b = strings.ReplaceAll("/"+b, "/_git/", "/")
	return strings.HasSuffix(a, b) || strings.HasSuffix(b, a)
}

// differ and match are both false if a value is unknown.
func differ(a, b string) bool { return a != "" && b != "" && a != b }
func match(a, b string) bool  { return a != "" && a == b }

func (d *deployment) checkOwner(ctx context.Context, serviceExists bool) error {
	if d.record.data[keyFolder] == "" {
		if serviceExists {
			return d.unrecordedRefusal()
		}
		return nil
	}
	hasLastSuccess := d.checkout.has(ctx, d.record.lastSuccess())
	if found := d.record.conflictWith(d.project, d.checkout.repository, hasLastSuccess); found != noConflict {
		return d.conflictRefusal(ctx, found)
	}
	isRecognized := hasLastSuccess || d.checkout.matches(d.record.repository())
	hasCommits := d.checkout.commit != "" && releases.IsCommitID(d.record.lastSuccess())
	if hasCommits && !isRecognized {
		fmt.Fprintln(d.Out, "Not checked: the repository, because this clone and the record have no value to compare")
	}
	return nil
}
