// SPDX-License-Identifier: Apache-2.0

// Package releases maps the commits that the command deploy has deployed to their revisions. The list is one key of the
// deploy record, which only the plugin reads.
package releases

import (
	"context"
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
)

const (
	// Key is the key of the list in the deploy record.
	Key = "releases"
	// DirtySuffix follows the ID of a commit that was deployed with uncommitted edits.
	DirtySuffix = "-dirty"

	// maxEntries limits the releases, and the revisions of each release.
	maxEntries = 10
	// shortLength is the length of a commit's ID in a table.
	shortLength = 12
)

// commitID matches a full SHA-1 or SHA-256.
var commitID = regexp.MustCompile(`^([0-9a-f]{40}|[0-9a-f]{64})$`)

// IsCommitID reports whether a text is the full ID of a commit. A tenant can edit the deploy record, so no other text
// from the record may become an argument of Git, or be shown as a commit.
func IsCommitID(text string) bool { return commitID.MatchString(text) }

// ID returns a commit without [DirtySuffix].
func ID(commit string) string { return strings.TrimSuffix(commit, DirtySuffix) }

// Short returns a commit with a short ID. It keeps [DirtySuffix].
func Short(commit string) string {
	id := ID(commit)
	return id[:min(len(id), shortLength)] + commit[len(id):]
}

// RecordName returns the name of the ConfigMap that is the deploy record of a service.
func RecordName(service string) string { return service + "-deploy-record" }

// Release is a commit that was deployed.
type Release struct {
	// Commit may end with [DirtySuffix].
	Commit string `json:"commit"`
	// Revisions has the names of the revisions with which the commit's deployments have ended, the newest first. A job
	// that is repeated after a renewal adds a name.
	Revisions    []string `json:"revisions,omitempty"`
	HasSucceeded bool     `json:"succeeded,omitempty"`
}

// List has the releases of a service, the newest first.
type List []Release

// Read returns the releases of a service. The list is empty if the deploy record cannot be read, because showing a
// service needs no permission for ConfigMaps.
func Read(ctx context.Context, c cli.Clients, service string) List {
	record := &corev1.ConfigMap{}
	_ = c.Objects.Get(ctx, client.ObjectKey{Namespace: c.Namespace, Name: RecordName(service)}, record)
	return Decode(record.Data[Key])
}

// Decode is the inverse of [List.Encode]. It leaves out what is invalid.
func Decode(text string) List {
	var list List
	_ = json.Unmarshal([]byte(text), &list)
	return slices.DeleteFunc(list, func(r Release) bool { return !IsCommitID(ID(r.Commit)) })
}

// Encode returns the value of [Key].
func (l List) Encode() string {
	text, _ := json.Marshal(l) // Strings can always be encoded.
	return string(text)
}

// With returns a list in which a commit is the newest release. revision is empty if the name is unknown. The release
// keeps its earlier revisions and an earlier success.
func (l List) With(commit, revision string, hasSucceeded bool) List {
	newest := Release{Commit: commit}
	others := slices.Clone(l)
	if at := l.indexOf(commit); at >= 0 {
		newest = l[at]
		others = slices.Delete(others, at, at+1)
	}
	newest.HasSucceeded = newest.HasSucceeded || hasSucceeded
	if revision != "" && !slices.Contains(newest.Revisions, revision) {
		newest.Revisions = prepend(revision, newest.Revisions)
	}
	return prepend(newest, others)
}

// prepend returns a new slice of at most [maxEntries].
func prepend[T any](first T, others []T) []T {
	return append([]T{first}, others[:min(len(others), maxEntries-1)]...)
}

// CommitOf returns the newest commit that has a revision, or "".
func (l List) CommitOf(revision string) string {
	at := slices.IndexFunc(l, func(r Release) bool { return slices.Contains(r.Revisions, revision) })
	if at < 0 || revision == "" {
		return ""
	}
	return l[at].Commit
}

// RevisionsOf returns [Release.Revisions] of a commit.
func (l List) RevisionsOf(commit string) []string {
	if at := l.indexOf(commit); at >= 0 {
		return l[at].Revisions
	}
	return nil
}

func (l List) indexOf(commit string) int {
	return slices.IndexFunc(l, func(r Release) bool { return r.Commit == commit })
}

// HasSucceeded reports whether a deployment of the commit with an ID has succeeded, with or without uncommitted edits.
func (l List) HasSucceeded(id string) bool {
	return slices.ContainsFunc(l, func(r Release) bool { return r.HasSucceeded && ID(r.Commit) == id })
}
