// Command testrun runs the tests of a tier with go test, and ends with counts, skips and the slowest packages.
//
//	testrun unit|core|race|slow|go|e2e [PACKAGE...] [flags of go test]
//
// It fails when a test fails, when a test of the tier does not run, when none passes and, if CI is set, at an unexpected skip.
package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"
)

func main() {
	if err := run(os.Args[1:], os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "FAILED:", err)
		os.Exit(1)
	}
}

func run(args []string, out io.Writer) error {
	if len(args) == 0 || !slices.Contains(tiers, tier(args[0])) {
		return fmt.Errorf("usage: testrun TIER [PACKAGE...] [flags of go test], with a TIER of %s", tiers)
	}
	chosen, patterns, flags := tier(args[0]), args[1:], []string(nil)
	if i := slices.IndexFunc(patterns, func(arg string) bool { return strings.HasPrefix(arg, "-") }); i >= 0 {
		patterns, flags = patterns[:i], patterns[i:]
	}
	if len(patterns) == 0 {
		patterns = []string{"./..."}
	}
	begin, ci := time.Now(), os.Getenv("CI") != ""
	packages, err := listPackages(patterns)
	if err != nil {
		return err
	}
	results := newReport(out, chosen, chosen == e2e || slices.Contains(flags, "-v"))
	var failed error
	for _, b := range chosen.batches(packages) {
		if !slices.ContainsFunc(flags, selectsTests) {
			results.expect(b.packages)
		}
		failed = errors.Join(failed, goTest(chosen, slices.Concat(b.args(), flags), results))
	}
	results.summarize(time.Since(begin))
	return errors.Join(results.verdict(ci), failed)
}

func selectsTests(flag string) bool {
	name, _, _ := strings.Cut(strings.TrimLeft(flag, "-"), "=")
	return name == "run" || name == "skip"
}

func goTest(chosen tier, args []string, results *report) error {
	// make check runs go vet. The compiler's settings are those of the Makefile, and must not reach the programs under test.
	common := []string{"test", "-json", "-vet=off", "-parallel=6", "-timeout=30m", "-toolexec=env GOGC=1600 GOMEMLIMIT=1GiB"}
	cmd := exec.Command("go", append(common, args...)...)
	cmd.Env = slices.Concat([]string{"GOGC=400"}, os.Environ(), chosen.environment()) // tests are short of CPU, not of memory
	cmd.Stderr = os.Stderr
	events, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}
	if err := errors.Join(results.read(events), cmd.Wait()); err != nil {
		return fmt.Errorf("go test: %w", err)
	}
	return nil
}
