package binaries

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"github.com/datapower-operator/datapower-operator/test/cluster/process"
)

const (
	// reportInterval is the longest silence while something is built.
	reportInterval = 10 * time.Second
	// killDelay is how long an interrupted go command gets to remove its temporary files.
	killDelay = 5 * time.Second
	// errorLines is how much of a failed build's output an error shows.
	errorLines = 20

	// moduleOfPackage is a format of `go list`: a line for each package, which is empty for one of Go's own.
	moduleOfPackage = "{{with .Module}}{{.Path}}@{{.Version}}{{end}}"
)

// build returns the directory of the set's programs in the user's cache folder, which is named by the hash of their inputs.
// It compiles them unless that was done. Builds of the same inputs wait for each other.
func (s Set) build(ctx context.Context, root string, progress func(string)) (string, error) {
	module := filepath.Join(root, s.dir)
	toolchain, err := ask(ctx, module, "env", "GOVERSION", "GOFLAGS", "GOOS", "GOARCH")
	if err != nil {
		return "", err
	}
	inputs, err := s.hash(module, toolchain)
	if err != nil {
		return "", err
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", fmt.Errorf("find the folder for the programs: %w", err)
	}
	entry := filepath.Join(cache, "datapower-operator", "compiled-"+inputs[:16])
	dir, stamp := filepath.Join(entry, "bin"), filepath.Join(entry, "complete")
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return "", fmt.Errorf("make the directory for the programs: %w", err)
	}
	locked, err := lock(ctx, filepath.Join(entry, "lock"), progress)
	if err != nil {
		return "", err
	}
	defer locked.Close()
	if _, err := os.Stat(stamp); err == nil && len(missingIn(dir, s)) == 0 {
		return dir, nil
	}
	if err := os.RemoveAll(stamp); err != nil {
		return "", fmt.Errorf("remove the old stamp: %w", err)
	}
	if err := s.compile(ctx, module, dir, progress); err != nil {
		return "", err
	}
	if err := os.WriteFile(stamp, nil, 0o600); err != nil {
		return "", fmt.Errorf("write the stamp: %w", err)
	}
	return dir, nil
}

// lock waits for the lock of a file. The kernel releases it when the file is closed or this program exits.
func lock(ctx context.Context, path string, progress func(string)) (*os.File, error) {
	file, err := os.OpenFile(path, os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, fmt.Errorf("open the build lock: %w", err)
	}
	for waited := false; unix.Flock(int(file.Fd()), unix.LOCK_EX|unix.LOCK_NB) != nil; waited = true {
		if !waited {
			progress("another build of the programs is running; waiting for it")
		}
		select {
		case <-ctx.Done():
			return nil, errors.Join(context.Cause(ctx), file.Close())
		case <-time.After(100 * time.Millisecond):
		}
	}
	return file, nil
}

// hash hashes everything that decides what is built: module files, Go toolchain and flags. Each part goes in with its length, so that
// moving a byte from one part to the next changes the hash.
func (s Set) hash(module, toolchain string) (string, error) {
	hash := sha256.New()
	add := func(name, data string) {
		_, _ = fmt.Fprintf(hash, "%s %d\n%s", name, len(data), data) // a hash never fails to write
	}
	add("toolchain", toolchain)
	add("flags", strings.Join(buildFlags("v0.0.0"), "\x00"))
	for _, p := range s.programs {
		add("program", p.name+"\x00"+p.pkg)
	}
	for _, name := range s.files {
		data, err := os.ReadFile(filepath.Join(module, name))
		if err != nil {
			return "", fmt.Errorf("read what to build: %w", err)
		}
		add(name, string(data))
	}
	return fmt.Sprintf("%x", hash.Sum(nil)), nil
}

// compile builds all programs of the set at once into dir. `go build -v` prints each package that it compiles, and not those of Go's
// build cache, so the count may end below the total.
func (s Set) compile(ctx context.Context, module, dir string, progress func(string)) error {
	begin := time.Now()
	progress("resolving " + s.dir + " (the first time Go downloads its modules)")
	modules, err := ask(ctx, module, append([]string{"list", "-deps", "-f", moduleOfPackage}, s.packages()...)...)
	if err != nil {
		return err
	}
	_, version, _ := strings.Cut(modules, "\n"+kubernetesModule+"@")
	version, _, _ = strings.Cut(version, "\n")
	names := strings.Join(Names(s), ", ")
	progress("building " + names)

	log := filepath.Join(filepath.Dir(dir), "build.log")
	if err := os.RemoveAll(log); err != nil {
		return fmt.Errorf("remove the last build's log: %w", err)
	}
	cmd := command(ctx, module, append(append([]string{"build", "-v", "-o", dir + "/"}, buildFlags(version)...), s.packages()...)...)
	cmd.SysProcAttr = process.Attributes(syscall.SIGINT)
	p, err := process.Start("go build", cmd, log)
	if err != nil {
		return err
	}
	tick := time.NewTicker(reportInterval)
	defer tick.Stop()
	for running := true; running; {
		select {
		case <-p.Ended():
			running = false
		case <-tick.C:
			progress(progressLine(strings.Count(p.Log(0), "\n"), strings.Count(modules, "\n"), time.Since(begin)))
		}
	}
	if ctx.Err() != nil {
		return fmt.Errorf("go build was stopped: %w", context.Cause(ctx))
	}
	if p.ExitCode() != 0 {
		return fmt.Errorf("%w\n%s", p.Err(), p.Log(errorLines))
	}
	// Go names a program after its folder, which is "server" for etcd.
	if err := os.Rename(filepath.Join(dir, "server"), filepath.Join(dir, "etcd")); err != nil && !errors.Is(err, os.ErrNotExist) {
		return fmt.Errorf("name the program etcd: %w", err)
	}
	progress(fmt.Sprintf("built %s in %s", names, time.Since(begin).Round(time.Second)))
	return nil
}

// progressLine says how much is done and how long the rest may take. What is in Go's build cache makes it end earlier.
func progressLine(compiled, total int, elapsed time.Duration) string {
	if compiled == 0 || compiled >= total {
		return fmt.Sprintf("linking: %s so far", elapsed.Round(time.Second))
	}
	left := elapsed * time.Duration(total-compiled) / time.Duration(compiled)
	return fmt.Sprintf("%3d%% compiled, at most %s left", compiled*100/total, left.Round(10*time.Second))
}

// buildFlags are the flags of `go build`. The Kubernetes version goes into the programs the way Kubernetes' own build does it
// (hack/lib/version.sh); commit and date of the release are not known here. etcd and kwok carry their versions in their sources.
//
// Kubernetes' own build tags are left out, and -trimpath is everywhere: so Go compiles what the operator and Kubernetes have in
// common once (see shared_test.go).
func buildFlags(kubernetesVersion string) []string {
	if kubernetesVersion == "" {
		return []string{"-trimpath", "-ldflags=-s -w"}
	}
	major, rest, _ := strings.Cut(strings.TrimPrefix(kubernetesVersion, "v"), ".")
	minor, _, _ := strings.Cut(rest, ".")
	link := []string{"-s", "-w"}
	for _, pkg := range []string{"k8s.io/component-base/version", "k8s.io/client-go/pkg/version"} {
		for _, setting := range [][2]string{
			{"gitVersion", kubernetesVersion}, {"gitMajor", major}, {"gitMinor", minor}, {"gitTreeState", "clean"},
			{"gitCommit", strings.Repeat("0", 40)}, {"buildDate", "1970-01-01T00:00:00Z"},
		} {
			link = append(link, "-X", pkg+"."+setting[0]+"="+setting[1])
		}
	}
	return []string{"-trimpath", "-ldflags=" + strings.Join(link, " ")}
}

// command is a go command in a module, with the caller's environment. When ctx ends it gets SIGINT, which lets Go remove its temporary
// files.
func command(ctx context.Context, module string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir = module
	// GOGC: the compiler is faster when it collects less garbage.
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0", "GOWORK=off", "GOFLAGS=-trimpath -gcflags=all=-dwarf=false", "GOGC=1600", "GOMEMLIMIT=1GiB")
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
	cmd.WaitDelay = killDelay
	return cmd
}

// ask returns what a go command prints.
func ask(ctx context.Context, module string, args ...string) (string, error) {
	output, err := command(ctx, module, args...).Output()
	if failed := (&exec.ExitError{}); errors.As(err, &failed) {
		return "", fmt.Errorf("go %s: %w\n%s", args[0], err, failed.Stderr)
	}
	return string(output), err
}
