// SPDX-License-Identifier: Apache-2.0

//go:build slow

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

// machine returns folders for the PATH that play a Debian machine with root, cgroup v1 and Docker. Each of the
// variables NO_ROOT, CGROUP_V2, IN_CONTAINER and NO_DOCKER takes something away.
func machine(t *testing.T) string {
	t.Helper()
	return strings.Join([]string{
		folderWith(t, "uname", "echo Linux"),
		folderWith(t, "apt-get", "exit 1"),
		folderWith(t, "id", `echo "${NO_ROOT:-0}"`),
		folderWith(t, "mount", `[ -n "$CGROUP_V2" ] || echo "cgroup on /sys/fs/cgroup/memory type cgroup (rw,memory)"`),
		folderWith(t, "unshare", `[ -z "$IN_CONTAINER" ]`),
		folderWith(t, "docker", `[ "$NO_DOCKER" != hangs ] || exec sleep 600; [ -z "$NO_DOCKER" ]`),
	}, ":")
}

// copyOfScripts returns a clone that has only the scripts. Its path is short enough for the real node's sockets.
func copyOfScripts(t *testing.T) string {
	t.Helper()
	clone, err := os.MkdirTemp("", "clone")
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, os.RemoveAll(clone)) })
	require.NoError(t, os.CopyFS(filepath.Join(clone, "hack"), os.DirFS(root+"/hack")))
	return clone
}

func TestRealPodsRunOnTheRealNodeOrElseInKind(t *testing.T) {
	script := filepath.Join(copyOfScripts(t), "hack/real-pods.sh")
	for settings, want := range map[string]string{
		"":                           "^node\n$",
		"NO_DOCKER=1":                "^node\n$",
		"NO_ROOT=1000":               "^kind\n$",
		"CGROUP_V2=1":                "^kind\n$",
		"IN_CONTAINER=1":             "^kind\n$",
		"NO_ROOT=1000 NO_DOCKER=1":   "needs root.*\n.*Start Docker",
		"CGROUP_V2=1 NO_DOCKER=1":    "needs cgroup v1.*\n.*Start Docker",
		"NO_ROOT=10 NO_DOCKER=hangs": "Start Docker",
	} {
		cmd := exec.Command(script)
		cmd.Env = append(strings.Fields(settings), "PATH="+machine(t)+":"+os.Getenv("PATH"))
		output, err := cmd.CombinedOutput()
		assert.Regexp(t, want, string(output), settings)
		assert.Equal(t, strings.HasPrefix(want, "^"), err == nil, settings)
	}
}

func TestTheGateStopsAtOnceWithoutRealPodsAndNamesTheOtherRows(t *testing.T) {
	cmd := stubbedMake(t, ".ci/run", "none")
	cmd.Env = append(cmd.Env, "CGROUP_V2=1", "NO_DOCKER=1")
	output, err := cmd.CombinedOutput()
	require.Error(t, err)
	assert.Empty(t, callsIn(output))
	gate := commands(t, "ci")
	assert.Contains(t, string(output), "make "+strings.Join(gate[:len(gate)-1], " ")+"\n")
}

// runInKind runs hack/e2e.sh on a machine without cgroup v1, and returns the output and the calls of make and kind.
// The cluster lacks a prerequisite, so the script ends before it builds an image.
func runInKind(t *testing.T, settings ...string) (output, calls string) {
	t.Helper()
	const record = `echo "${0##*/} $* with $KUBECONFIG" >>calls`
	clone := copyOfScripts(t)
	require.NoError(t, os.Symlink(folderWith(t, "kind", record), filepath.Join(clone, "bin")))
	require.NoError(t, os.WriteFile(filepath.Join(clone, "calls"), nil, 0o600))
	path := []string{
		machine(t), folderWith(t, "make", record), folderWith(t, "kubectl", readOnlyKubectl), os.Getenv("PATH"),
	}
	cmd := exec.Command(filepath.Join(clone, "hack/e2e.sh"), "local")
	cmd.Env = append(settings, "PATH="+strings.Join(path, ":"), "CGROUP_V2=1", "CLASSES=none", "KUBECONFIG=own")
	printed, err := cmd.CombinedOutput()
	require.Error(t, err)
	recorded, err := os.ReadFile(filepath.Join(clone, "calls"))
	require.NoError(t, err)
	return string(printed), strings.ReplaceAll(string(recorded), clone+"/", "")
}

func TestEndToEndTestsCreateAndDeleteTheirOwnKindCluster(t *testing.T) {
	const (
		build  = `make bin/kind with .e2e/ci/kubeconfig\n`
		remove = `kind delete cluster --name datapower-e2e-\d+ with .e2e/ci/kubeconfig\n`
		create = `kind create cluster --name datapower-e2e-\d+ --wait 5m with .e2e/ci/kubeconfig\n`
	)
	output, calls := runInKind(t, "E2E_ONLY=ci")
	assert.Contains(t, output, "no default StorageClass")
	assert.Regexp(t, "^"+build+remove+create+remove+"$", calls)

	output, calls = runInKind(t, "E2E_ONLY=ci", "E2E_KEEP=1")
	assert.Regexp(t, `Stop it with bin/kind delete cluster --name datapower-e2e-\d+\n`, output)
	assert.Regexp(t, "^"+build+remove+create+"$", calls)

	output, calls = runInKind(t, "E2E_ONLY=sdk")
	assert.Contains(t, output, "The test sdk runs a registry on the real node")
	assert.Empty(t, calls)
}
