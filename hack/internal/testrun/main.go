// Command testrun runs the tests of a tier with go test, and ends with counts, skips and the slowest packages.
//
//	testrun unit|core|race|slow|slow/PART|go|extended|e2e [PACKAGE...] [flags of go test]
//
// It fails when a test fails, when a test of the tier does not run, when none passes and, if CI is set, at a skip.
package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"slices"
	"strings"
	"sync"
	"time"
)

func main() {
	ctx, restoreSignal := signal.NotifyContext(context.Background(), os.Interrupt)
	context.AfterFunc(ctx, restoreSignal) // A second Ctrl-C ends this program at once.
	if err := run(ctx, os.Args[1:], os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "FAILED:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, args []string, out io.Writer) error {
	r, err := parseRequest(args)
	if err != nil {
		return err
	}
	chosen, flags := r.tier, r.flags
	begin, ci := time.Now(), os.Getenv("CI") != ""
	packages, err := listPackages(r.patterns)
	if err != nil {
		return err
	}
	packages = onlyPart(r.part, packages)
	hasTests := func(p testPackage) bool { return len(chosen.testsOf(p)) > 0 }
	if r.part != "" && !slices.ContainsFunc(packages, hasTests) {
		return fmt.Errorf("the part %s has no test in these packages: leave out SLOW_ONLY or PACKAGES", r.part)
	}
	results := newReport(out, chosen, chosen == e2e || slices.Contains(flags, "-v"))
	if !slices.ContainsFunc(flags, selectsTests) {
		results.expect(packages)
	}
	var failed error
	for _, stage := range chosen.stages(packages) {
		failed = errors.Join(failed, runStage(ctx, stage, flags, results))
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
	}
	results.summarize(time.Since(begin))
	return errors.Join(results.verdict(ci), failed)
}

func selectsTests(flag string) bool {
	name, _, _ := strings.Cut(strings.TrimLeft(flag, "-"), "=")
	return name == "run" || name == "skip"
}

// fastCompiler gives the compiler the settings of the Makefile, which must not reach the programs under test.
const fastCompiler = "-toolexec=env GOGC=1600 GOMEMLIMIT=1GiB"

func runStage(ctx context.Context, stage []batch, flags []string, results *report) error {
	if len(stage) > 1 {
		compile(stage)
	}
	errs := make([]error, len(stage))
	var running sync.WaitGroup
	for i, b := range stage {
		running.Go(func() { errs[i] = goTest(ctx, b.tier, slices.Concat(b.args(), flags), results) })
	}
	running.Wait()
	return errors.Join(errs...)
}

// compile fills Go's build cache. Otherwise each batch would compile the libraries that the batches share.
func compile(stage []batch) {
	args := []string{"list", "-export", "-test", fastCompiler, "-tags=" + tagsOf[stage[0].tier]}
	for _, b := range stage {
		args = append(args, b.importPaths()...)
	}
	_ = exec.Command("go", args...).Run() // go test reports the compiler's errors.
}

// defaultSeed makes the property tests repeatable.
const defaultSeed = "1"

func goTest(ctx context.Context, chosen tier, args []string, results *report) error {
	common := []string{"test", "-json", "-vet=off", "-parallel=8", "-timeout=30m", fastCompiler} // make check runs vet
	// Go's test cache does not notice another seed.
	if cmp.Or(os.Getenv("RAPID_SEED"), defaultSeed) != defaultSeed {
		common = append(common, "-count=1")
	}
	cmd := exec.Command("go", append(common, args...)...)
	// Tests are short of CPU, not of memory.
	cmd.Env = append([]string{"GOGC=400", "RAPID_SEED=" + defaultSeed}, os.Environ()...)
	if chosen == race {
		cmd.Env = append(cmd.Env, "CGO_ENABLED=1")
	}
	cmd.Stderr = os.Stderr
	events, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	cleanUp, err := startTests(ctx, chosen, cmd)
	if err != nil {
		return err
	}
	defer cleanUp()
	if err := errors.Join(results.read(events), cmd.Wait()); err != nil {
		return fmt.Errorf("go test: %w", err)
	}
	return nil
}
