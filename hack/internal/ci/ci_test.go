//go:build slow

// Package ci_test tests .ci/run, the Makefile, hack/e2e.sh and the demo's checks, mostly with scripts in place of the
// programs that they call.
package ci_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const root = "../../.."

// folderWith returns a new folder with a shell script.
func folderWith(t *testing.T, name, script string) string {
	t.Helper()
	folder := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, name), []byte("#!/bin/sh\n"+script), 0o700))
	return folder
}

// stubbedMake returns a command for one of our scripts. Its make prints each call, and fails for one of them.
func stubbedMake(t *testing.T, script, failing string) *exec.Cmd {
	t.Helper()
	stub := folderWith(t, "make", `echo "called with CI=$CI: $*"; printf "$PRINTS"; [ "$*" != "$FAILING" ]`)
	git := folderWith(t, "git", `if [ "$1" = status ]; then printf "$CHANGES"; else echo "$COMMIT"; fi`)
	cmd := exec.Command(filepath.Join(root, script))
	cmd.Env = []string{
		"PATH=" + stub + ":" + git + ":" + machine(t) + ":" + os.Getenv("PATH"), "FAILING=" + failing,
		"TEST_ALL_LOGS=" + t.TempDir(), "COMMIT=first",
	}
	return cmd
}

// callsIn returns the arguments of each call of the stubbed make.
func callsIn(output []byte) []string {
	var calls []string
	for line := range strings.SplitSeq(string(output), "\n") {
		if call, found := strings.CutPrefix(line, "called with CI=true: "); found {
			calls = append(calls, call)
		}
	}
	return calls
}

// A pull request takes its commands from the list of rows, so that list and .ci/run must agree.
func TestTheRowsOfCIRunInOrderAndEndAtAFailure(t *testing.T) {
	want := append([]string{"need-slow"}, commands(t, "ci")...)
	assert.Equal(t, "check", want[1], "a lint error must fail the run early")
	output, err := stubbedMake(t, ".ci/run", "none").Output()
	require.NoError(t, err)
	assert.Equal(t, want, callsIn(output))
	for i, failing := range want {
		output, err := stubbedMake(t, ".ci/run", failing).Output()
		require.Error(t, err, failing)
		assert.Equal(t, want[:i+1], callsIn(output))
	}
}

func TestTheGateEndsWithACountOfTheTestsAndTheStartOfEachFailure(t *testing.T) {
	passing := stubbedMake(t, ".ci/run", "none")
	passing.Env = append(passing.Env, `PRINTS=DONE 10 tests in 1s\n`)
	output, err := passing.Output()
	require.NoError(t, err)
	assert.Regexp(t, `\nTotal: 50 tests, 0 skipped, 0 failures\n$`, string(output))

	const failure = "=== FAIL: p TestA (1s)\n    a_test.go:3: the cause\n"
	failing := stubbedMake(t, ".ci/run", "check")
	failing.Env = append(failing.Env, "PRINTS="+failure+"\nDONE 10 tests, 1 skipped, 2 failures, 1 error in 1s\n")
	output, err = failing.Output()
	require.Error(t, err)
	const end = failure + "\nTotal: 10 tests, 1 skipped, 2 failures\n"
	assert.True(t, strings.HasSuffix(string(output), end), string(output))
}

// makeRow runs the real make row. The make that the row calls is a script with the given text.
func makeRow(t *testing.T, script string, args ...string) (string, error) {
	t.Helper()
	cmd := exec.Command("make", append([]string{"row"}, args...)...)
	cmd.Dir = root
	cmd.Env = []string{"PATH=" + folderWith(t, "make", script) + ":" + os.Getenv("PATH")}
	output, err := cmd.CombinedOutput()
	return string(output), err
}

func TestMakeRowRunsTheNamedRowWithAllVariablesButTheName(t *testing.T) {
	output, err := makeRow(t, `echo "called: $*"; env`, "NAME=race", "TEST_FLAGS=-v -run A")
	require.NoError(t, err, output)
	assert.Contains(t, output, "called: test-race\n")
	assert.Regexp(t, `(?m)^MAKEFLAGS=.* TEST_FLAGS=-v\\ -run\\ A$`, output)
	assert.NotRegexp(t, `\bNAME=`, output)

	_, err = makeRow(t, "exit 1", "NAME=race")
	assert.Error(t, err, "a failing row must fail make row")
}

func TestMakeRowAddsTheLongerRunsOnRequestAndGoesOnAfterAFailure(t *testing.T) {
	const failsFirst = `echo "called: $*"; [ "$*" != test-race ]`
	output, err := makeRow(t, failsFirst, "NAME=race")
	require.Error(t, err)
	assert.NotContains(t, output, "test-race-rollouts")

	output, err = makeRow(t, failsFirst, "NAME=race", "LONG=1")
	require.Error(t, err)
	assert.Regexp(t, `(?m)^FAILED +\d+ s  make test-race\npassed +\d+ s  make test-race-rollouts$`, output)

	output, err = makeRow(t, failsFirst, "NAME=race", "LONG=0")
	require.Error(t, err)
	assert.Contains(t, output, "LONG is '0'. Set it to 1")
	assert.NotContains(t, output, "called")
}

func TestMakeRowListsTheNamesUnlessItKnowsTheName(t *testing.T) {
	for _, args := range [][]string{nil, {"NAME=peer"}, {"NAME=weekly"}, {"NAME=race fuzz"}} {
		output, err := makeRow(t, "echo called", args...)
		require.Error(t, err, args)
		assert.Subset(t, strings.Fields(output), rowNames(t, everyOccasion), args)
		assert.NotContains(t, output, "called", args)
	}
}

func TestTestAllRefusesASelectionOfTests(t *testing.T) {
	for _, selection := range []string{"PACKAGES=./api/...", "TEST_FLAGS=-run=None"} {
		cmd := stubbedMake(t, "hack/test-all.sh", "none")
		cmd.Env = append(cmd.Env, selection)
		output, err := cmd.Output()
		require.Error(t, err, selection)
		assert.Empty(t, callsIn(output))
	}
}

func TestTestAllGoesOnAfterAFailureAndEndsWithATable(t *testing.T) {
	output, err := stubbedMake(t, "hack/test-all.sh", "none").Output()
	require.NoError(t, err)
	rows := callsIn(output)
	require.Len(t, rows, len(rowNames(t, everyOccasion)))

	output, err = stubbedMake(t, "hack/test-all.sh", rows[0]).Output()
	require.Error(t, err)
	assert.Equal(t, rows, callsIn(output))
	assert.Regexp(t, `(?m)^FAILED +\d+:\d\d  make `+rows[0]+`$`, string(output))
	for _, row := range rows[1:] {
		assert.Regexp(t, `(?m)^passed +\d+:\d\d  make `+row+`$`, string(output))
	}
}

func TestTestReleaseRunsTheFiveRowsOfARelease(t *testing.T) {
	call := strings.Fields(printed(t, "make", "--dry-run", "test-release"))
	cmd := stubbedMake(t, call[0], "none")
	cmd.Args = append(cmd.Args, call[1:]...)
	cmd.Env = append(cmd.Env, "LONG=1") // The switch adds commands, but no row.
	output, err := cmd.Output()
	require.NoError(t, err)
	want := []string{"row NAME=cluster", "row NAME=manual", "row NAME=pods", "row NAME=neighbours", "row NAME=random"}
	assert.Equal(t, want, callsIn(output))
}

func TestTestAllResumesOnlyForTheSameCode(t *testing.T) {
	for setting, resumes := range map[string]bool{
		"COMMIT=first": true, "COMMIT=second": false, "CHANGES=main.go": false, "RESUME=": false, "LONG=1": false,
	} {
		first := stubbedMake(t, "hack/test-all.sh", "row NAME=check")
		output, err := first.Output()
		require.Error(t, err)
		want := callsIn(output)
		if resumes {
			want = []string{"row NAME=check"}
		}

		second := exec.Command(first.Path)
		second.Env = append(first.Environ(), "FAILING=none", "RESUME=1", setting)
		output, err = second.Output()
		require.NoError(t, err, setting)
		assert.Equal(t, want, callsIn(output), setting)
	}
}

// failingLint runs make lint in a folder, with a script in place of golangci-lint. The script must fail at some call.
func failingLint(t *testing.T, clone, script string) string {
	t.Helper()
	bin := folderWith(t, "golangci-lint", script)
	repository, err := filepath.Abs(root)
	require.NoError(t, err)
	cmd := exec.Command("make", "--silent", "--file="+repository+"/Makefile",
		"--file="+repository+"/hack/make/checks.mk", "lint", "LINTED_TOOLS=", "BIN="+bin,
		"--old-file="+bin+"/golangci-lint", "--old-file="+bin+"/helm", "--old-file="+bin+"/shellcheck")
	cmd.Dir, cmd.Env = clone, []string{"PATH=" + os.Getenv("PATH"), "HOME=/home/user"}
	output, err := cmd.Output()
	require.Error(t, err, "the script ends the recipe")
	return string(output)
}

func TestAllClonesShareTheCacheOfTheLinter(t *testing.T) {
	cache := failingLint(t, t.TempDir(), `echo "$GOLANGCI_LINT_CACHE"; exit 1`)
	assert.Equal(t, "/home/user/.cache/datapower-operator/lint\n", cache)
}

func TestTheLinterShowsTheFindingsOfModernizeOnNewLines(t *testing.T) {
	const exclusion = "      - {path: ., linters: [modernize]}\n"
	config := printed(t, "cat", ".golangci.yml")
	require.Contains(t, config, exclusion)
	clone := folderWith(t, ".golangci.yml", config)
	used := failingLint(t, clone, `case $3 in --new-from-rev=?*) cat "${2#--config=}"; exit 1 ;; esac`)
	assert.Contains(t, used, strings.Replace(config, exclusion, "", 1))
	assert.NoFileExists(t, filepath.Join(clone, ".golangci-modernize.yml"))
}
