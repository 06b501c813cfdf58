// SPDX-License-Identifier: Apache-2.0

package deploy

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/releases"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
)

const unknownCommit = "unknown"

// checkout is what Git knows about the deployed folder.
type checkout struct {
	folder string
	// commit is empty without Git.
	commit string
	// time is the committer's time.
	time    time.Time
	isDirty bool
	// isShallow is true if the clone may lack the ancestry between its commits.
	isShallow bool
	repository
}

// repository identifies a repository in any of its clones. An unknown value is empty.
type repository struct{ firstCommit, origin string }

// readCheckout fails if Git cannot read an existing repository, because the guards would otherwise be left out.
func readCheckout(ctx context.Context, folder string) (checkout, error) {
	c := checkout{folder: folder}
	if !isInRepository(folder) {
		return c, nil
	}
	commit, err := git(ctx, folder, "rev-list", "--max-count=1", "--ignore-missing", "HEAD", "--")
	if err != nil && !errors.Is(err, exec.ErrNotFound) {
		return c, fmt.Errorf("%w, because Git cannot read the repository of %s: %w", ErrRefused, folder, err)
	}
	if commit == "" { // Git is not installed, or the repository has no commit yet.
		return c, nil
	}
	c.commit = commit
	c.time = c.timeOf(ctx, commit)

	address, _ := git(ctx, folder, "remote", "get-url", "origin") // A repository need not have this remote.
	c.origin = pathOfRemote(address)
	isShallow, _ := git(ctx, folder, "rev-parse", "--is-shallow-repository")
	c.isShallow = isShallow != "false"
	if !c.isShallow {
		c.firstCommit, _ = git(ctx, folder, "rev-list", "--first-parent", "--max-parents=0", "HEAD", "--")
	}
	return c, nil
}

// isInRepository does not ask Git, because Git fails in the same way for a repository that it cannot read.
func isInRepository(folder string) bool {
	for folder = manifest.RealPath(folder); ; folder = filepath.Dir(folder) {
		if _, err := os.Lstat(filepath.Join(folder, ".git")); err == nil {
			return true
		}
		if filepath.Dir(folder) == folder {
			return os.Getenv("GIT_DIR") != ""
		}
	}
}

// timeOf returns the committer's time of a commit, or zero if the clone lacks that commit.
func (c checkout) timeOf(ctx context.Context, commit string) time.Time {
	if !releases.IsCommitID(commit) {
		return time.Time{}
	}
	line, _ := git(ctx, c.folder, "rev-list", "--max-count=1", "--timestamp", commit, "--")
	timestamp, _, _ := strings.Cut(line, " ")
	seconds, err := strconv.ParseInt(timestamp, 10, 64)
	if err != nil {
		return time.Time{}
	}
	return time.Unix(seconds, 0)
}

// describe returns the commit as the record and the last line show it.
func (c checkout) describe() string {
	switch {
	case c.commit == "":
		return unknownCommit
	case c.isDirty:
		return c.commit + releases.DirtySuffix
	}
	return c.commit
}

// hasEdits reports whether one of the folders has a new file, or its repository has an edit of a tracked file.
func (c checkout) hasEdits(ctx context.Context, folders ...string) bool {
	if c.commit == "" {
		return false
	}
	for _, folder := range folders {
		_, untracked := git(ctx, folder, "ls-files", "--error-unmatch", ".")
		newFiles, newErr := git(ctx, folder, "status", "--porcelain", "--untracked-files=normal", ".")
		edits, editErr := git(ctx, folder, "status", "--porcelain", "--untracked-files=no")
		if errors.Join(untracked, newErr, editErr) != nil || newFiles+edits != "" {
			return true
		}
	}
	return false
}

// has reports whether the clone has a commit.
func (c checkout) has(ctx context.Context, commit string) bool {
	return c.commit != "" && !c.timeOf(ctx, commit).IsZero()
}

// ancestry is how the checkout's commit is related to another one.
type ancestry int

const (
	// unrelated means that the ancestry is unknown, because the clone lacks the other commit or is shallow.
	unrelated ancestry = iota
	ancestor
	descendant
	// diverged means that each of the two commits lacks the other one.
	diverged
)

func (c checkout) ancestryOf(ctx context.Context, other string) ancestry {
	precedes := func(first, second string) bool {
		_, err := git(ctx, c.folder, "merge-base", "--is-ancestor", first, second)
		return err == nil
	}
	switch {
	case !c.has(ctx, other):
		return unrelated
	case precedes(other, c.commit):
		return descendant
	case precedes(c.commit, other):
		return ancestor
	case c.isShallow:
		return unrelated
	}
	return diverged
}

// pathInGit returns the path of a file in its repository. The path is empty without Git, or if Git ignores the file.
func pathInGit(ctx context.Context, file string) string {
	folder := filepath.Dir(file)
	name := filepath.Base(file)
	prefix, err := git(ctx, folder, "rev-parse", "--show-prefix")
	if err != nil {
		return ""
	}
	if _, err := git(ctx, folder, "check-ignore", "--quiet", "--", name); err == nil {
		return ""
	}
	return prefix + name
}

var (
	// remoteLogin matches the scheme of a remote's address, and everything up to the last @.
	remoteLogin = regexp.MustCompile(`^(.*@|\w[\w+.:-]*://)`)
	// remoteHost matches the host and the port that follow the login.
	remoteHost = regexp.MustCompile(`^(\[[^\]]*\]|[^/:]*)(:\d+/|[:/])`)
)

// pathOfRemote returns the path of a remote's address, such as team/shop. The host is left out, because it differs for
// a mirror. The result never contains a login, because the address can have a token.
func pathOfRemote(address string) string {
	path := remoteLogin.ReplaceAllString(address, "")
	path, _, _ = strings.Cut(path, "?")
	path = remoteHost.ReplaceAllString(path, "")
	path = strings.TrimSuffix(strings.TrimRight(path, "/"), ".git")
	return strings.ToLower(strings.Trim(path, "/"))
}

// git returns the output of a command. The command neither writes to the repository nor contacts a remote.
func git(ctx context.Context, folder string, arguments ...string) (string, error) {
	command := exec.CommandContext(ctx, "git", arguments...)
	command.Dir = folder
	command.Env = append(os.Environ(), "GIT_OPTIONAL_LOCKS=0", "GIT_NO_LAZY_FETCH=1", "GIT_ALLOW_PROTOCOL=")
	output, err := command.Output()
	if exit, hasRun := errors.AsType[*exec.ExitError](err); hasRun {
		return "", errors.New(cli.Printable(strings.TrimSpace(string(exit.Stderr))))
	}
	return strings.TrimSuffix(string(output), "\n"), err
}
