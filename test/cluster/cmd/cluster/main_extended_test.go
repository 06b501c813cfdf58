//go:build extended

package main

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"github.com/datapower-operator/datapower-operator/test/cluster/binaries"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const (
	// eventually is how long a test waits for what must happen; tick is how often it looks.
	eventually = time.Minute
	tick       = 20 * time.Millisecond
)

// TestMain lets this test binary be the program: `up` starts itself to hold the cluster.
func TestMain(m *testing.M) {
	if len(os.Args) > 1 && !strings.HasPrefix(os.Args[1], "-test.") {
		main()
		return
	}
	goleak.VerifyTestMain(m)
}

// call runs the command line and returns its exit status and output.
func call(args ...string) (code int, stdout, stderr string) {
	var out, complaints bytes.Buffer
	code = run(context.Background(), args, &out, &complaints)
	return code, out.String(), complaints.String()
}

// newCluster is a directory for a cluster, which ends with the test.
func newCluster(t *testing.T) (dir string) {
	t.Helper()
	t.Setenv(binaries.EnvDir, env.NeedCluster(t))
	dir = t.TempDir()
	t.Cleanup(func() {
		code, _, stderr := call("down", "--dir", dir)
		assert.Zero(t, code, stderr)
		assertNothingRuns(t, dir)
	})
	return dir
}

func assertNothingRuns(t *testing.T, dir string) {
	t.Helper()
	assert.Eventually(t, func() bool {
		pid, err := holder(dir)
		return err == nil && pid == 0 && len(env.Processes(t, dir)) == 0
	}, eventually, tick)
}

func TestWrongCommandLinesAreExplained(t *testing.T) {
	for name, test := range map[string]struct {
		args []string
		want string
	}{
		"no command":         {nil, `error: unknown command ""`},
		"an unknown command": {[]string{"sideways"}, `error: unknown command "sideways"`},
		"two commands":       {[]string{"up", "down"}, "error: only load has arguments"},
		"an unknown flag":    {[]string{"up", "--fast"}, "error: unknown flag: --fast"},
	} {
		t.Run(name, func(t *testing.T) {
			code, _, stderr := call(test.args...)
			assert.Equal(t, 2, code)
			assert.Contains(t, stderr, test.want)
			assert.Contains(t, stderr, "Usage: cluster COMMAND")
		})
	}
	code, stdout, _ := call("up", "--help")
	assert.Zero(t, code)
	assert.Contains(t, stdout, "--audit-log")
}

func TestAClusterFromUpToDown(t *testing.T) {
	dir := newCluster(t)
	code, stdout, stderr := call("up", "--dir", dir, "--nodes", "2", "--audit-log")
	require.Zero(t, code, stderr)
	first, err := holder(dir)
	require.NoError(t, err)
	assert.Contains(t, stdout, "kube-apiserver is ready")
	assert.Contains(t, stdout, ": 2 simulated nodes\n")
	assert.Contains(t, stdout, "\n  export KUBECONFIG="+dir+"/kubeconfig\n")
	for _, component := range []string{"etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kwok"} {
		assert.Contains(t, stdout, "\n  "+component+" ")
	}
	for _, again := range []string{"up", "status"} {
		code, second, stderr := call(again, "--dir", dir)
		require.Zero(t, code, stderr)
		assert.Contains(t, stdout, strings.TrimSuffix(second, "\nStop it with: make cluster-down\n"))
	}
	pid, err := holder(dir)
	require.NoError(t, err)
	assert.Equal(t, first, pid)

	for range 2 {
		code, stdout, stderr = call("down", "--dir", dir)
		require.Zero(t, code, stderr)
		assert.Equal(t, "The cluster is stopped.\n", stdout)
		assert.Empty(t, env.Processes(t, dir))
		left, err := os.ReadDir(dir)
		require.NoError(t, err)
		assert.Len(t, left, 1, "the lock")
		code, stdout, _ = call("status", "--dir", dir)
		assert.Equal(t, 3, code)
		assert.Equal(t, "No cluster runs.\n", stdout)
	}
}

func TestSeveralUpsMakeOneCluster(t *testing.T) {
	dir := newCluster(t)
	var all sync.WaitGroup
	for range 3 {
		all.Go(func() {
			code, _, stderr := call("up", "--dir", dir, "--nodes=1")
			assert.Zero(t, code, stderr)
		})
	}
	all.Wait()
	assert.Len(t, env.Processes(t, dir), 5)
}

func TestAnUpThatIsKilledWhileItWaitsLeavesNothing(t *testing.T) {
	dir := newCluster(t)
	command := exec.Command(os.Args[0], "up", "--dir", dir)
	require.NoError(t, command.Start())
	require.Eventually(t, func() bool { return len(env.Processes(t, dir)) > 0 }, eventually, tick)
	require.NoError(t, command.Process.Kill())
	require.Error(t, command.Wait())
	assertNothingRuns(t, dir)
	assert.NoDirExists(t, filepath.Join(dir, "run"))
}

func TestAKilledHolderTakesTheClusterWithItAndUpStartsANewOne(t *testing.T) {
	dir := newCluster(t)
	for range 2 {
		code, _, stderr := call("up", "--dir", dir, "--nodes=0")
		require.Zero(t, code, stderr)
		pid, err := holder(dir)
		require.NoError(t, err)
		require.NoError(t, syscall.Kill(pid, syscall.SIGKILL))
		assertNothingRuns(t, dir)
	}
}

func TestADeadComponentEndsTheClusterAndTheReasonStays(t *testing.T) {
	dir := newCluster(t)
	code, _, stderr := call("up", "--dir", dir, "--nodes=0")
	require.Zero(t, code, stderr)
	pid, err := strconv.Atoi(env.Processes(t, dir)[0])
	require.NoError(t, err)
	require.NoError(t, syscall.Kill(pid, syscall.SIGKILL))
	assertNothingRuns(t, dir)
	code, stdout, _ := call("status", "--dir", dir)
	assert.Equal(t, 3, code)
	assert.Contains(t, stdout, "The last cluster failed: ")
	assert.Contains(t, stdout, " ended: signal: killed")
}

func TestAComponentThatDiesAtTheStartIsExplained(t *testing.T) {
	programs, dir := t.TempDir(), t.TempDir()
	for _, name := range binaries.Names(binaries.ControlPlane) {
		script := fmt.Sprintf("#!/bin/sh\necho 'no %s today'\nexit 3\n", name)
		require.NoError(t, os.WriteFile(filepath.Join(programs, name), []byte(script), 0o755))
	}
	t.Setenv(binaries.EnvDir, programs)
	code, stdout, stderr := call("up", "--dir", dir)
	assert.Equal(t, 1, code)
	assert.Contains(t, stdout, " today")
	assert.Contains(t, stderr, "the cluster did not start")
	assertNothingRuns(t, dir)
}
