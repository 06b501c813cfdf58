// SPDX-License-Identifier: Apache-2.0

//go:build slow

package ci_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// make check runs the tests of this file, because their names begin with TestTheRows.

// paths has the table of test/README.md. The first pattern that matches a test file's path gives the arguments of make.
var paths = []struct{ pattern, command string }{
	{`^tools/`, "test-tools"},
	{`^test/bench/`, "bench-storm bench-metrics bench-inputs bench-fleet"},
	{`^test/e2e/(?:weekly/([^/]+)|(ci))/`, "e2e E2E_ONLY=$1$2"},
	{`^test/weekly/extended/([^/]+)/`, "test-extended EXTENDED_ONLY=$1"},
	{`(?:^|/)weekly/(istio|argocd|node)/`, "test-$1"},
	{`(?:^|/)weekly/([^/]+)/`, "test-slow SLOW_ONLY=$1"},
	{`^helm-operator/.*_extended_test.go$`, "test-extended EXTENDED_ONLY=volumes"},
	{`^sidecar/.*_extended_test.go$`, "test-extended EXTENDED_ONLY=uploads"},
	{`^test/lib/.*_extended_test.go$`, "test-extended EXTENDED_ONLY=model"},
	{`_extended_test.go$`, "test-extended EXTENDED_ONLY=cluster-tool"},
	{`_sentinel_test.go$`, "test-slow SLOW_ONLY=sentinel"},
	{`^test/e2e/gateways/conformance_test.go$`, "e2e E2E_ONLY=conformance"},
	{`^(hack|test/(cluster|lib/env|gateway|e2e/gateways))/`, "test-slow SLOW_ONLY=harness"},
	{`^test/integration/|_ci_test.go$`, "test-slow SLOW_ONLY=ci"},
	{``, "test"},
}

func commandFor(file string) string {
	for _, p := range paths {
		pattern := regexp.MustCompile(p.pattern)
		if match := pattern.FindStringSubmatchIndex(file); match != nil {
			return string(pattern.ExpandString(nil, p.command, file, match))
		}
	}
	return ""
}

const notRun = "By its path, %s belongs to make %s, which does not run the file. " +
	"Correct the file's path or build tag, or add its package to hack/make/tests.mk."

func TestTheRowsRunEachTestFileWhenItsPathSays(t *testing.T) {
	t.Parallel()
	files := map[string][]string{}
	listed := printed(t, "git", "ls-files", "--cached", "--others", "--exclude-standard", "*_test.go")
	for file := range strings.FieldsSeq(listed) {
		if _, err := os.Stat(filepath.Join(root, file)); err == nil { // Git also lists a deletion that is not staged.
			files[commandFor(file)] = append(files[commandFor(file)], file)
		}
	}
	require.NotEmpty(t, files["test"])
	known := singleParts(commands(t, everyOccasion))
	for command, promised := range files {
		isCommand := func(listed string) bool { return strings.HasPrefix(listed+" ", command+" ") }
		needsRow := command != "test" && !strings.HasPrefix(command, "bench-") // The next test covers make test.
		if needsRow && !slices.ContainsFunc(known, isCommand) {
			t.Errorf("%s needs the command %q in hack/test-rows.txt.", promised[0], command)
			continue
		}
		compiled := filesOf(t, command)
		for _, file := range promised {
			assert.True(t, slices.Contains(compiled, file), notRun, file, command)
		}
		// A command may repeat the untagged tests of its packages, but not the slow tests of another command.
		for _, file := range compiled {
			isPromisedOrUntagged := slices.Contains(promised, file) || !hasBuildTag(t, file)
			assert.True(t, isPromisedOrUntagged, "make %s runs %s, whose path says otherwise.", command, file)
		}
	}
}

func TestTheRowsOfCIRunEachFileOfMakeTestOnce(t *testing.T) {
	t.Parallel()
	runs := map[string]int{}
	for _, command := range []string{"test SLOW_FOLLOWS=1", "test-slow SLOW_ONLY=ci"} {
		require.Contains(t, commands(t, "ci"), command)
		for _, file := range filesOf(t, command) {
			runs[file]++
		}
	}
	files := filesOf(t, "test")
	require.NotEmpty(t, files)
	for _, file := range files {
		assert.Equal(t, 1, runs[file], "The CI gate must run %s once. Check the file's build tag.", file)
	}
}

var buildTag = regexp.MustCompile(`(?m)^//go:build .*\b(integration|slow|sentinel|extended|e2e)\b`)

func hasBuildTag(t *testing.T, file string) bool {
	t.Helper()
	source, err := os.ReadFile(filepath.Join(root, file))
	require.NoError(t, err)
	return buildTag.Match(source)
}

// filesOf returns the test files that make would compile with these arguments.
func filesOf(t *testing.T, command string) []string {
	t.Helper()
	const eachFile = `{{range .TestGoFiles}}{{$.Dir}}/{{println .}}{{end}}` +
		`{{range .XTestGoFiles}}{{$.Dir}}/{{println .}}{{end}}`
	repository, err := filepath.Abs(root)
	require.NoError(t, err)
	var files []string
	for _, c := range callsOf(t, command) {
		args := append([]string{"list", "-C", c.folder, "-find", "-tags=" + c.tags, "-f", eachFile}, c.packages...)
		for file := range strings.FieldsSeq(printed(t, "go", args...)) {
			files = append(files, strings.TrimPrefix(file, repository+"/"))
		}
	}
	return files
}

// call is one call of gotestsum or go test.
type call struct {
	folder, tags    string
	words, packages []string
}

// callsOf returns the calls that make would print with these arguments.
func callsOf(t *testing.T, command string) []call {
	t.Helper()
	if name, isEndToEnd := strings.CutPrefix(command, "e2e E2E_ONLY="); isEndToEnd { // hack/e2e.sh makes these calls.
		folder := printed(t, "sed", "-n", "/^test_"+name+"()/,/^}/s|^  run_tests |./test/e2e/|p", "hack/e2e.sh")
		require.NotEmpty(t, folder, "hack/e2e.sh needs a function test_%s that calls run_tests.", name)
		calls := []call{{folder: ".", tags: "e2e", packages: strings.Fields(folder)}}
		if name == "conformance" {
			calls = append(calls, call{folder: ".", tags: "manual", packages: []string{"./test/e2e/gateways"}})
		}
		return calls
	}
	var calls []call
	for line := range strings.Lines(printed(t, "make", append([]string{"--dry-run"}, strings.Fields(command)...)...)) {
		if strings.Contains(line, "--post-run-command") || strings.Contains(line, " go test ") {
			calls = append(calls, parseCall(strings.Fields(line)))
		}
	}
	return calls
}

func parseCall(words []string) call {
	c := call{folder: ".", words: words}
	if words[0] == "cd" {
		c.folder = words[1]
	}
	for _, word := range words {
		if tags, isTags := strings.CutPrefix(word, "-tags="); isTags {
			c.tags = tags
		}
		if strings.HasPrefix(word, "./") {
			c.packages = append(c.packages, word)
		}
	}
	return c
}

func TestTheRowsRunAtMostTwoClustersAndTimedPackagesLast(t *testing.T) {
	t.Parallel()
	timed := []string{"./sidecar/monitor", "./test/weekly/clusters/webhooks", "./test/weekly/prometheus/live"}
	for _, command := range []string{"test-slow", "test-go"} {
		calls := callsOf(t, command)
		require.GreaterOrEqual(t, len(calls), 2, command)
		busy, last := calls[len(calls)-2], calls[len(calls)-1]
		assert.Contains(t, busy.words, "-p=2", command)
		assert.Contains(t, last.words, "-p=2", command)
		assert.Contains(t, busy.packages, "./test/integration/rollout", command)
		assert.Subset(t, last.packages, timed, command)
	}
}

// Some targets and parts only run more cases of the test functions that other rows run too.
func TestTheRowsHaveEachTestTargetAndEachPart(t *testing.T) {
	var needed []string
	coveredByOtherRows := []string{"test", "test-all", "test-go", "test-programs", "test-release", "test-unit"}
	for _, match := range regexp.MustCompile(`(?m)^  (test\S*)`).FindAllStringSubmatch(printed(t, "make", "help"), -1) {
		if !slices.Contains(coveredByOtherRows, match[1]) {
			needed = append(needed, match[1])
		}
	}
	require.NotEmpty(t, needed)
	lists := map[string]string{
		"SLOW_ONLY": "SLOW_PARTS", "FAULTS_ONLY": "FAULT_PARTS", "EXTENDED_ONLY": "EXTENDED_PARTS",
	}
	for variable, list := range lists {
		values := printed(t, "sed", "-n", "s/^"+list+" *=//p", "hack/make/tests.mk")
		require.NotEmpty(t, values, list)
		for value := range strings.FieldsSeq(values) {
			needed = append(needed, variable+"="+value)
		}
	}
	words := strings.Fields(strings.Join(singleParts(commands(t, everyOccasion)), " "))
	for _, word := range needed {
		assert.True(t, slices.Contains(words, word), "Add a command with %s to hack/test-rows.txt.", word)
	}
}

// make accepts any variable, so a row with a mistyped variable would run other tests than it should.
func TestTheRowsSetOnlyDocumentedVariables(t *testing.T) {
	manual := printed(t, "make", "help") + printed(t, "cat", "CONTRIBUTING.md")
	listed := printed(t, "hack/test-rows.sh", everyOccasion)
	for _, match := range regexp.MustCompile(`(\w+)=`).FindAllStringSubmatch(listed, -1) {
		isDocumented := regexp.MustCompile(`\b` + match[1] + `\b`).MatchString(manual)
		assert.True(t, isDocumented, "A row sets %s, which neither make help nor CONTRIBUTING.md names.", match[1])
	}
}

func TestTheRowsAreFewAndHaveADescription(t *testing.T) {
	names := rowNames(t, everyOccasion)
	assert.Len(t, slices.Compact(slices.Sorted(slices.Values(names))), len(names),
		"Keep the lines of a row together in hack/test-rows.txt.")
	outside := names[len(rowNames(t, "ci")):]
	assert.LessOrEqual(t, len(outside), 9, "Add the command to the row of its subject instead of adding a row.")
	described := printed(t, "sed", "-nE", `s/^\| ([a-z0-9-]+) \| [0-9]+ \|.*/\1/p`, "test/README.md")
	assert.Equal(t, outside, strings.Fields(described),
		"The table in test/README.md needs one line for each row outside the CI gate.")
}

// make test-release runs whole rows, and the workflow of a release runs single lines.
func TestTheRowsOfAReleaseHaveNoLineOfAnotherOccasion(t *testing.T) {
	others := rowNames(t, "ci publish weekly local")
	for _, name := range rowNames(t, "release") {
		assert.NotContains(t, others, name)
	}
}

func TestTheRowsPlayMoreHistoriesOfATeamThanTheGate(t *testing.T) {
	t.Parallel()
	const whole = "test-slow PACKAGES=./test/integration/releases"
	require.Contains(t, commands(t, "release"), whole)
	assert.Contains(t, callsOf(t, "test-slow SLOW_ONLY=ci")[0].words, "HISTORIES_COUNT=2")
	assert.NotRegexp(t, "HISTORIES_", strings.Join(callsOf(t, whole)[0].words, " "))
}

// everyOccasion selects all lines of hack/test-rows.txt.
const everyOccasion = "ci release publish weekly local long"

// commands returns the arguments of make for the lines of some occasions.
func commands(t *testing.T, occasions string) []string {
	t.Helper()
	var found []string
	for line := range strings.Lines(printed(t, "hack/test-rows.sh", occasions)) {
		found = append(found, strings.Join(strings.Fields(line)[1:], " "))
	}
	return found
}

// singleParts replaces a command that ends with several parts, such as SLOW_ONLY=a,b, by one command for each part.
func singleParts(commands []string) []string {
	var single []string
	for _, command := range commands {
		afterName := strings.LastIndex(command, "=") + 1
		for part := range strings.SplitSeq(command[afterName:], ",") {
			single = append(single, command[:afterName]+part)
		}
	}
	return single
}

// rowNames returns the names of the rows that have a line of some occasions.
func rowNames(t *testing.T, occasions string) []string {
	t.Helper()
	var names []string
	for line := range strings.Lines(printed(t, "hack/test-rows.sh", occasions)) {
		names = append(names, strings.Fields(line)[0])
	}
	return slices.Compact(names)
}

// plainEnvironment has Go's settings, but no variable of the make that has started this test, such as PACKAGES.
func plainEnvironment() []string {
	isNeeded := regexp.MustCompile(`^(PATH|HOME|XDG_CACHE_HOME|C?GO[A-Z_]*)=`).MatchString
	return slices.DeleteFunc(os.Environ(), func(variable string) bool { return !isNeeded(variable) })
}

// printed runs a program in the repository's root, and returns its standard output.
func printed(t *testing.T, program string, args ...string) string {
	t.Helper()
	var problems strings.Builder
	cmd := exec.Command(program, args...)
	cmd.Dir = root
	cmd.Env = plainEnvironment()
	cmd.Stderr = &problems
	output, err := cmd.Output()
	require.NoError(t, err, "%s: %s", cmd, &problems)
	return string(output)
}
