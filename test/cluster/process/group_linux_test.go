// SPDX-License-Identifier: Apache-2.0

package process_test

import (
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/cluster/process"
)

const (
	// roleVariable gives a copy of this test program its role in TestATestThatTimesOutLeavesNoProcess.
	roleVariable = "PROCESS_TEST_ROLE"
	// childVariable has the script of the child that the dying test starts. $0 is the test program.
	childVariable = "PROCESS_TEST_CHILD"
	onlyThisTest  = "-test.run=^TestATestThatTimesOutLeavesNoProcess$"
	// lingers reports its start on descriptor 3, and then keeps that descriptor open.
	lingers = "echo >&3; exec sleep 120"
)

func TestATestThatTimesOutLeavesNoProcess(t *testing.T) {
	switch os.Getenv(roleVariable) {
	case "test":
		startChildAndPanic(t)
	case "operator": // The operator restarts itself in this way, from another thread than the main thread.
		require.NoError(t, syscall.Exec("/bin/sh", []string{"sh", "-c", lingers}, os.Environ()))
	}
	for name, script := range map[string]string{
		"a child":                    lingers,
		"a grandchild":               "(" + lingers + ") & wait",
		"a child that has restarted": roleVariable + `=operator exec "$0" '` + onlyThisTest + "'",
	} {
		t.Run(name, func(t *testing.T) {
			// All processes inherit this pipe, so the pipe closes when the last process has ended.
			alive, inherited, err := os.Pipe()
			require.NoError(t, err)
			defer alive.Close()
			require.NoError(t, alive.SetDeadline(time.Now().Add(time.Minute)))
			dying := exec.Command(os.Args[0], onlyThisTest)
			dying.Env = append(os.Environ(), roleVariable+"=test", childVariable+"="+script, "TMPDIR="+t.TempDir())
			dying.ExtraFiles = []*os.File{inherited}
			timeout, err := dying.StdinPipe()
			require.NoError(t, err)
			require.NoError(t, dying.Start())
			require.NoError(t, inherited.Close())
			_, err = alive.Read(make([]byte, 1))
			require.NoError(t, err, "the child has not started")

			require.NoError(t, timeout.Close())
			require.Error(t, dying.Wait())
			_, err = io.ReadAll(alive)
			assert.NoError(t, err, "a process has outlived the test")
		})
	}
}

// startChildAndPanic ends this program when its input closes. As at a timeout of go test, no cleanup runs.
func startChildAndPanic(t *testing.T) {
	child := exec.Command("/bin/sh", "-c", os.Getenv(childVariable), os.Args[0])
	child.ExtraFiles = []*os.File{os.NewFile(3, "alive")}
	_, err := process.Start("child", child, filepath.Join(t.TempDir(), "log"))
	require.NoError(t, err)
	go func() {
		_, _ = io.ReadAll(os.Stdin)
		panic("test timed out")
	}()
	select {}
}
