package main

import (
	"bufio"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"
)

// slowest is how many packages, and how many tests, the summary names.
const slowest = 5

// excerptLines is how many lines of a failed test the summary repeats.
const excerptLines = 6

// event is a line of go test -json. Test is empty for an event of the whole package.
type event struct {
	Action, Package, Test, Output string
	Elapsed                       float64
}

func (e event) name() string { return strings.TrimSpace(relative(e.Package) + " " + e.Test) }

// report collects the results of a tier. It prints each package's result and each failure as they come.
type report struct {
	out     io.Writer
	tier    tier
	verbose bool

	// mutex lets several batches report at the same time.
	mutex sync.Mutex
	// output is that of the tests and packages that have no result yet, by name.
	output map[string][]string
	// missing has the names of the expected tests that have no result yet.
	missing map[string]bool
	// The Output of a skipped test is the reason of the skip. The Output of a failed test is an excerpt of its log.
	packages, passed, failed, skipped []event
	cached                            int
}

func newReport(out io.Writer, t tier, verbose bool) *report {
	return &report{out: out, tier: t, verbose: verbose, output: map[string][]string{}, missing: map[string]bool{}}
}

func (r *report) expect(packages []testPackage) {
	for _, p := range packages {
		for _, test := range r.tier.testsOf(p) {
			r.missing[event{Package: p.importPath(), Test: test}.name()] = true
		}
	}
}

func (r *report) read(events io.Reader) error {
	for lines := bufio.NewReader(events); ; {
		line, err := lines.ReadBytes('\n')
		var e event
		r.mutex.Lock()
		if json.Unmarshal(line, &e) == nil {
			r.add(e)
		} else {
			fmt.Fprintf(r.out, "%s", line)
		}
		r.mutex.Unlock()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
	}
}

func (r *report) add(e event) {
	if e.Action == "build-output" || r.verbose {
		fmt.Fprint(r.out, e.Output)
	}
	switch e.Action {
	case "output":
		if !strings.HasPrefix(e.Output, "=== ") {
			r.output[e.name()] = append(r.output[e.name()], e.Output)
		}
	case "pass", "fail", "skip":
		if e.Test == "" {
			r.endPackage(e)
		} else {
			r.endTest(e)
		}
		delete(r.output, e.name())
		delete(r.missing, e.name())
	}
}

func (r *report) endTest(e event) {
	switch e.Action {
	case "pass":
		r.passed = append(r.passed, e)
	case "fail":
		e.Output = excerpt(r.output[e.name()])
		r.failed = append(r.failed, e)
		r.show(e.name())
	case "skip":
		for _, line := range r.output[e.name()] {
			if line = strings.TrimSpace(line); !strings.HasPrefix(line, "--- SKIP") {
				e.Output = line
			}
		}
		r.skipped = append(r.skipped, e)
	}
}

// excerpt returns the start of a test's output, without stack traces. CI systems often keep only the end of a log, so
// the summary must say why a test has failed.
func excerpt(output []string) string {
	lines := slices.DeleteFunc(slices.Clone(output), func(line string) bool {
		line = strings.TrimSpace(line)
		isTrace := strings.HasPrefix(line, "Error Trace:") || strings.HasPrefix(line, "/")
		return isTrace || strings.HasPrefix(line, "--- FAIL")
	})
	return strings.Join(lines[:min(excerptLines, len(lines))], "")
}

func (r *report) endPackage(e event) {
	r.packages = append(r.packages, e)
	switch {
	case e.Action == "fail":
		r.failed = append(r.failed, e)
		// After a panic or a timeout, the explanation is in the output of a test without a result.
		for _, name := range slices.Sorted(maps.Keys(r.output)) {
			if strings.HasPrefix(name+" ", e.name()+" ") {
				r.show(name)
			}
		}
	case slices.ContainsFunc(r.output[e.name()], func(line string) bool { return strings.Contains(line, "\t(cached)") }):
		r.cached++
	case !r.verbose:
		fmt.Fprintf(r.out, "ok %6.1fs  %s\n", e.Elapsed, e.name())
	}
}

func (r *report) show(name string) {
	if !r.verbose {
		fmt.Fprintf(r.out, "=== FAIL %s\n%s", name, strings.Join(r.output[name], ""))
	}
}

func (r *report) summarize(elapsed time.Duration) {
	tests := slices.DeleteFunc(slices.Clone(r.passed), func(e event) bool { return strings.Contains(e.Test, "/") })
	r.listSlowest("packages", r.packages)
	r.listSlowest("tests", tests)
	fmt.Fprintln(r.out)
	for _, e := range r.skipped {
		fmt.Fprintf(r.out, "SKIPPED %s: %s\n", e.name(), e.Output)
	}
	for _, name := range slices.Sorted(maps.Keys(r.missing)) {
		fmt.Fprintf(r.out, "NOT RUN %s\n", name)
	}
	failedTests := 0
	for _, e := range r.failed {
		fmt.Fprintf(r.out, "FAILED %s\n%s", e.name(), e.Output)
		if e.Test != "" {
			failedTests++
		}
	}
	fmt.Fprintf(r.out, "%s: %d tests and %d subtests passed, %d failed, %d skipped; %d packages, %d of them cached; %s\n",
		r.tier, len(tests), len(r.passed)-len(tests), failedTests, len(r.skipped), len(r.packages), r.cached, elapsed.Round(time.Second))
}

func (r *report) listSlowest(what string, events []event) {
	slices.SortStableFunc(events, func(a, b event) int { return cmp.Compare(b.Elapsed, a.Elapsed) })
	fmt.Fprintf(r.out, "\nSlowest %s:\n", what)
	for _, e := range events[:min(slowest, len(events))] {
		fmt.Fprintf(r.out, "   %6.1fs  %s\n", e.Elapsed, e.name())
	}
}

// verdict returns why the run is not green.
func (r *report) verdict(ci bool) error {
	switch {
	case len(r.failed) > 0:
		return errors.New("tests failed")
	case len(r.missing) > 0:
		return errors.New("tests of the tier did not run")
	case ci && len(r.skipped) > 0:
		return errors.New("tests were skipped, and CI is set: provide what they need, or move them to another tier")
	case len(r.passed) == 0:
		return fmt.Errorf("no test of the tier %s ran in these packages: try make test, make test-slow or "+
			"make test-extended; CONTRIBUTING.md says what runs where", r.tier)
	}
	return nil
}
