//go:build slow

// Package ci_test tests .ci/run and the Makefile, with scripts in place of the programs that they call.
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

func TestCIRunsEveryTierAndFailsIfOneFails(t *testing.T) {
	targets := []string{
		"test-slow", "test-versions", "test-race", "test-tools", "test-node", "check",
		"slow-programs", "e2e-programs", "e2e E2E_ONLY=olm", "e2e E2E_ONLY=manifests",
	}
	programs := folderWith(t, "make", `[ "$1" != --keep-going ] || shift; echo "made $* with CI=$CI"; [ "$*" != "$FAILING" ]`)
	run := func(failing string) (string, error) {
		cmd := exec.Command(root + "/.ci/run")
		cmd.Env = []string{"PATH=" + programs + ":" + os.Getenv("PATH"), "FAILING=" + failing}
		output, err := cmd.CombinedOutput()
		assert.True(t, strings.HasPrefix(string(output), "made test with CI=true\n"), "%s", output)
		return string(output), err
	}
	output, err := run("none")
	require.NoError(t, err, output)
	assert.NotContains(t, output, "FAILED")
	_, err = run("test")
	require.Error(t, err)
	for _, failing := range targets {
		output, err := run(failing)
		require.Error(t, err, failing)
		assert.Regexp(t, `(?m)^FAILED +\d+s  make `+failing+`$`, output)
		for _, target := range targets {
			assert.Contains(t, output, "made "+target+" with CI=true\n")
		}
	}
}

func TestTiersThatWouldDisturbEachOtherNeverMeet(t *testing.T) {
	const slow, programs, olm, manifests = "test-slow", "e2e-programs", "e2e E2E_ONLY=olm", "e2e E2E_ONLY=manifests"
	stub := folderWith(t, "make", `shift; echo "+$*" >>"$LOG"; [ "$*" != "$LONG" ] || sleep 1; echo "-$*" >>"$LOG"`)
	for first, later := range map[string][]string{slow: {"test-versions", "test-race"}, programs: {slow, olm, manifests}} {
		log := filepath.Join(t.TempDir(), "log")
		cmd := exec.Command(root + "/.ci/run")
		cmd.Env = []string{"PATH=" + stub + ":" + os.Getenv("PATH"), "LOG=" + log, "LONG=" + first}
		require.NoError(t, cmd.Run())
		events, err := os.ReadFile(log)
		require.NoError(t, err)
		_, after, _ := strings.Cut(string(events), "-"+first+"\n")
		for _, goal := range later {
			assert.Contains(t, after, "+"+goal+"\n", "it started before %s was done", first)
		}
	}
}

func TestAStoppedRunShowsHowFarEachTierGot(t *testing.T) {
	// The stub's parent is the lane, whose parent is .ci/run.
	stub := folderWith(t, "make", `[ "$2" = test-race ] || exit 0; echo "it hangs here"; sleep 1
		kill $(cut -d' ' -f4 /proc/$PPID/stat); exec sleep 600`)
	cmd := exec.Command(root + "/.ci/run")
	cmd.Env = []string{"PATH=" + stub + ":" + os.Getenv("PATH")}
	output, err := cmd.CombinedOutput()
	require.Error(t, err)
	assert.Contains(t, string(output), "it hangs here")
	assert.Regexp(t, `(?s)ok +\d+s  make test-slow\n.*UNFINISHED +make test-race\nUNFINISHED +make test-tools\n`, string(output))
}

func TestEachCloneHasItsOwnCacheOfTheLinter(t *testing.T) {
	bin := folderWith(t, "golangci-lint", `echo "$GOLANGCI_LINT_CACHE"; exit 1`)
	cacheOf := func(clone string) string {
		repository, err := filepath.Abs(root)
		require.NoError(t, err)
		cmd := exec.Command("make", "--silent", "--file="+repository+"/Makefile", "--file="+repository+"/hack/make/checks.mk", "lint",
			"BIN="+bin, "--old-file="+bin+"/golangci-lint", "--old-file="+bin+"/helm", "--old-file="+bin+"/shellcheck")
		cmd.Dir, cmd.Env = clone, []string{"PATH=" + os.Getenv("PATH"), "HOME=/home/user"}
		output, err := cmd.Output()
		require.Error(t, err, "the script ends the recipe")
		require.Contains(t, string(output), "/home/user/.cache/datapower-operator/")
		return string(output)
	}
	first, second := t.TempDir(), t.TempDir()
	cache := cacheOf(first)
	assert.Equal(t, cache, cacheOf(first))
	assert.NotEqual(t, cache, cacheOf(second))
}
