//go:build slow

// Package ci_test tests .ci/run, the Makefile, hack/e2e.sh and the demo's checks, with scripts in place of the programs
// that they call.
package ci_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"
)

const root = "../../.."

// folderWith returns a new folder with a shell script.
func folderWith(t *testing.T, name, script string) string {
	t.Helper()
	folder := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, name), []byte("#!/bin/sh\n"+script), 0o700))
	return folder
}

// runCI runs .ci/run with a make that fails for one call, and returns the calls.
func runCI(t *testing.T, failing string) ([]string, error) {
	t.Helper()
	stub := folderWith(t, "make", `echo "CI=$CI $*" >&2; [ "CI=$CI $*" != "$FAILING" ]`)
	var calls strings.Builder
	cmd := exec.Command(root + "/.ci/run")
	cmd.Env, cmd.Stderr = []string{"PATH=" + stub + ":" + os.Getenv("PATH"), "FAILING=" + failing}, &calls
	err := cmd.Run()
	return strings.Split(strings.TrimSpace(calls.String()), "\n"), err
}

func TestCIRunsItsTiersInOrderAndEndsAtAFailure(t *testing.T) {
	want := []string{
		"CI=true test", "CI=true check", "CI=true test-race", "CI=true test-demo",
		"CI=true test-slow", "CI=true e2e E2E_ONLY=manifests",
	}
	calls, err := runCI(t, "none")
	require.NoError(t, err)
	assert.Equal(t, want, calls)
	for i, failing := range want {
		calls, err := runCI(t, failing)
		require.Error(t, err, failing)
		assert.Equal(t, want[:i+1], calls)
	}
}

func TestTestAllAndTheWorkflowRunWhatCILeavesOut(t *testing.T) {
	cmd := exec.Command("make", "--dry-run", "test-all", "MAKE=true")
	cmd.Dir, cmd.Env = root, []string{"PATH=" + os.Getenv("PATH"), "HOME=" + os.Getenv("HOME")}
	recipe, err := cmd.Output()
	require.NoError(t, err)
	assert.Subset(t, strings.Fields(string(recipe)),
		[]string{".ci/run", "test-tools", "test-versions", "test-istio", "test-node", "e2e-full", "KUBERNETES=source"})
	assert.NotContains(t, string(recipe), "E2E_ONLY")

	text, err := os.ReadFile(root + "/.github/workflows/test.yaml")
	require.NoError(t, err)
	var workflow struct {
		Jobs map[string]struct {
			If       string
			Strategy struct{ Matrix map[string][]string }
		}
	}
	require.NoError(t, yaml.Unmarshal(text, &workflow))
	assert.Subset(t, workflow.Jobs["make"].Strategy.Matrix["target"],
		[]string{"test", "check", "test-race", "test-demo", "test-slow", "test-tools", "test-versions", "test-istio"})
	assert.Equal(t, []string{"manifests", "olm"}, workflow.Jobs["kind"].Strategy.Matrix["test"])
	assert.Empty(t, workflow.Jobs["kind"].If, "the tests in real pods run for every pull request")
	assert.Contains(t, string(text), "run: make e2e CLUSTER=existing E2E_ONLY=${{ matrix.test }}")
	assert.Contains(t, string(text), "run: make test-node e2e KUBERNETES=source")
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
