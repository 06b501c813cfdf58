package binaries

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// EnvVersion is the environment variable that chooses the version of Kubernetes: a minor version that
// hack/download.sh pins, or "source" to compile the version of tools/kubernetes.
const EnvVersion = "KUBERNETES"

const (
	defaultVersion = "1.34"
	fromSource     = "source"
)

var errDownload = errors.New("download Kubernetes")

// Build returns the directory of up-to-date programs: the one that EnvDir names, unchecked for its versions, else BinDir of the
// repository at root. That holds links into the user's cache folder, so a new clone downloads and compiles nothing again.
// When ctx ends, the build is stopped.
func Build(ctx context.Context, root string, progress func(line string), sets ...Set) (string, error) {
	if os.Getenv(EnvDir) != "" {
		return Find(sets...)
	}
	dir := BinDir(root, sets...)
	if version := os.Getenv(EnvVersion); version != fromSource {
		remaining, err := linkDownloads(ctx, root, cmp.Or(version, defaultVersion), sets, progress)
		switch {
		case err == nil:
			sets = remaining
		case version == "" && errors.Is(err, errDownload) && ctx.Err() == nil:
			// The caller asked for no particular version, so all programs are compiled instead.
		default:
			return "", err
		}
	}
	for _, set := range sets {
		built, err := set.build(ctx, root, progress)
		if err != nil {
			return "", err
		}
		if err := link(built, dir, set); err != nil {
			return "", err
		}
	}
	return dir, nil
}

// Prefetch downloads the programs and the Go modules that Build needs for the ControlPlane. It compiles nothing.
func Prefetch(ctx context.Context, root string) error {
	if os.Getenv(EnvDir) != "" {
		return nil
	}
	compiled := ControlPlane
	if version := cmp.Or(os.Getenv(EnvVersion), defaultVersion); version != fromSource {
		// If the download fails, Build compiles all programs or reports the failure.
		if _, err := download(ctx, root, "kubernetes-"+version, func(string) {}); err == nil {
			compiled = notDownloaded
		}
	}
	// Unlike go mod download, go list fetches only the modules that the programs import.
	args := append([]string{"list", "-deps"}, compiled.packages()...)
	_, err := ask(ctx, filepath.Join(root, compiled.dir), args...)
	return err
}

// linkDownloads downloads the programs of Kubernetes that the sets contain, and links them from BinDir. It returns the
// sets that still have to be compiled.
func linkDownloads(ctx context.Context, root, version string, sets []Set, progress func(string)) ([]Set, error) {
	type source struct {
		name     string
		programs Set
	}
	sources, remaining := []source{{"kubernetes-" + version, downloadable}}, []Set{notDownloaded}
	if forRealNode(sets) {
		sources = append(sources, source{"kubernetes-node-" + version, Kubelet})
		remaining = append(remaining, NodeTools)
	}
	for _, s := range sources {
		downloaded, err := download(ctx, root, s.name, progress)
		if err != nil {
			return nil, fmt.Errorf("%w %s (%s=%s compiles the newest instead): %w",
				errDownload, version, EnvVersion, fromSource, err)
		}
		if err := link(downloaded, BinDir(root, sets...), s.programs); err != nil {
			return nil, err
		}
	}
	return remaining, nil
}

// download runs hack/download.sh for a name, and returns the directory of the programs.
func download(ctx context.Context, root, name string, progress func(string)) (string, error) {
	var messages bytes.Buffer
	cmd := exec.CommandContext(ctx, filepath.Join(root, "hack", "download.sh"), name)
	cmd.Stderr, cmd.WaitDelay = &messages, killDelay
	dir, err := cmd.Output()
	for line := range strings.Lines(messages.String()) {
		progress(strings.TrimSpace(line))
	}
	return strings.TrimSpace(string(dir)), err
}

// link points to the programs of a set from dir. It replaces each link in one step, because tests may be using them.
func link(from, dir string, set Set) error {
	if missing := missingIn(from, set); len(missing) > 0 {
		return fmt.Errorf("%s lacks %s: delete %s and try again", from, strings.Join(missing, ", "), filepath.Dir(from))
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return fmt.Errorf("make the directory for the programs: %w", err)
	}
	temporary := filepath.Join(dir, fmt.Sprint(".link-", os.Getpid()))
	for _, name := range Names(set) {
		err := errors.Join(os.RemoveAll(temporary), os.Symlink(filepath.Join(from, name), temporary),
			os.Rename(temporary, filepath.Join(dir, name)))
		if err != nil {
			return fmt.Errorf("link %s: %w", name, err)
		}
	}
	return nil
}
