package process_test

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"github.com/datapower-operator/datapower-operator/test/cluster/process"
)

// helperEnv makes this test binary start a child, print its process ID and wait to be killed.
const helperEnv = "PROCESS_TEST_HELPER_LOG"

// The Go runtime never ends the main thread, and one test waits for the end of its goroutine's thread. This lock keeps
// all goroutines of the tests off the main thread.
func init() { runtime.LockOSThread() }

func TestMain(m *testing.M) {
	if log := os.Getenv(helperEnv); log != "" {
		child, err := process.Start("sleep", exec.Command("sleep", "1000"), log)
		if err != nil {
			panic(err)
		}
		fmt.Println(child.Pid())
		<-child.Ended()
		return
	}
	goleak.VerifyTestMain(m)
}

func start(t *testing.T, script string) *process.Process {
	t.Helper()
	p, err := process.Start("script", exec.Command("sh", "-c", script), filepath.Join(t.TempDir(), "log"))
	require.NoError(t, err)
	return p
}

func TestAProcessThatEndsOnItsOwnSaysHow(t *testing.T) {
	for name, test := range map[string]struct{ script, want string }{
		"with an error":      {"echo hello; echo no luck >&2; exit 3", "script ended: exit status 3"},
		"without error":      {"echo hello; echo no luck", "script ended: exit status 0"},
		"killed by a signal": {"echo hello; echo no luck; kill -9 $$", "script ended: signal: killed"},
	} {
		t.Run(name, func(t *testing.T) {
			p := start(t, test.script)
			<-p.Ended()
			require.EqualError(t, p.Err(), test.want)
			assert.Equal(t, "no luck", p.Log(1))
			assert.Equal(t, "hello\nno luck", p.Log(0))
		})
	}
}

func TestAProcessThatIgnoresTheSignalIsKilled(t *testing.T) {
	p := start(t, "trap '' TERM; echo armed; while :; do sleep 1; done")
	require.Eventually(t, func() bool { return p.Log(0) == "armed" }, 30*time.Second, 10*time.Millisecond)
	assert.False(t, p.Stop(syscall.SIGTERM, time.Millisecond))
	assert.True(t, p.Stop(syscall.SIGTERM, time.Minute), "a second stop finds it ended")
}

func TestAMissingProgramIsAnError(t *testing.T) {
	_, err := process.Start("it", exec.Command("/nonexistent/program"), filepath.Join(t.TempDir(), "log"))
	require.ErrorIs(t, err, os.ErrNotExist)
	assert.ErrorContains(t, err, "start it")
}

func TestChildrenDieWithTheirProgramEvenByKill(t *testing.T) {
	command := exec.Command(os.Args[0])
	command.Env = append(os.Environ(), helperEnv+"="+filepath.Join(t.TempDir(), "log"))
	output, err := command.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, command.Start())
	child, err := bufio.NewReader(output).ReadString('\n')
	require.NoError(t, err)
	require.NoError(t, command.Process.Kill())
	require.Error(t, command.Wait())
	require.Eventually(t, func() bool {
		state, err := os.ReadFile("/proc/" + strings.TrimSpace(child) + "/stat")
		return err != nil || strings.Contains(string(state), ") Z ")
	}, 30*time.Second, 10*time.Millisecond)
}
