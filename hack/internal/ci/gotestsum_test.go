// SPDX-License-Identifier: Apache-2.0

//go:build slow

package ci_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The tests of this file run the real make, gotestsum and killgroup on a small module.

const header = "package p\nimport \"testing\"\n"

// moduleWith returns a module with this repository's Makefile, and with one test file in the package ./api.
func moduleWith(t *testing.T, testFile string) string {
	t.Helper()
	module := t.TempDir()
	repository, err := filepath.Abs(root)
	require.NoError(t, err)
	for _, name := range []string{"Makefile", "hack", "bin"} {
		require.NoError(t, os.Symlink(filepath.Join(repository, name), filepath.Join(module, name)))
	}
	require.NoError(t, os.Mkdir(filepath.Join(module, "api"), 0o700))
	require.NoError(t, os.WriteFile(filepath.Join(module, "go.mod"), []byte("module example\ngo 1.27\n"), 0o600))
	require.NoError(t, os.WriteFile(filepath.Join(module, "api/a_test.go"), []byte(testFile), 0o600))
	return module
}

// makeCommand returns a command for a test target and the package ./api. It uses the programs that are already built.
func makeCommand(module string, args ...string) *exec.Cmd {
	cmd := exec.Command("make", "--old-file=_test-runner", "--old-file=slow-programs", "PACKAGES=./api")
	cmd.Args = append(cmd.Args, args...)
	cmd.Dir = module
	cmd.Env = plainEnvironment()
	return cmd
}

func makeIn(module string, args ...string) (string, error) {
	output, err := makeCommand(module, args...).CombinedOutput()
	return string(output), err
}

func TestGreenMeansThatTheTestsRan(t *testing.T) {
	const (
		passes = header + `func TestA(*testing.T) {}`
		skips  = header + `func TestA(t *testing.T) { t.Run("b", func(t *testing.T) { t.Skip("needs Kubernetes") }) }`
		fails  = header + `func TestA(t *testing.T) { t.Error("the cause") }`
		panics = header + `func TestA(*testing.T) { go func() { panic("boom") }(); select {} }`
	)
	for name, c := range map[string]struct {
		args, file, prints string
		isGreen            bool
	}{
		"a pass":             {"test-unit", passes, "DONE 1 tests", true},
		"a skip":             {"test-unit", skips, "needs Kubernetes", true},
		"a skip in CI":       {"test-unit CI=true", skips, "because CI is set", false},
		"a failure":          {"test-unit", fails, "the cause", false},
		"a crash":            {"test-unit", panics, "panic: boom", false},
		"a compiler's error": {"test-unit", passes + "\nvar _ = missing", "undefined: missing", false},
		"an idle TestMain":   {"test-unit", passes + "\nfunc TestMain(*testing.M) {}", "run none of their", false},
		"an empty selection": {"test-unit TEST_FLAGS=-run=None", passes, "No test has run", false},
		"only slow tests":    {"test-unit", "//go:build slow\n\n" + passes, "has no test in ./api", false},
		"another row":        {"test-slow SLOW_ONLY=sentinel", passes, "sentinel has no test in ./api", false},
		"an empty row":       {"test-slow SLOW_ONLY=operators PACKAGES=./...", passes, "has no test in ./...", false},
		"an absent folder":   {"test-unit PACKAGES+=./apl", passes, "Name existing folders", false},
		"an unknown row":     {"test-slow SLOW_ONLY=cl", passes, "Set it to one of ci guides", false},
	} {
		t.Run(name, func(t *testing.T) {
			output, err := makeIn(moduleWith(t, c.file), strings.Fields(c.args)...)
			assert.Contains(t, output, c.prints)
			assert.Equal(t, c.isGreen, err == nil, output)
		})
	}
}

func TestEachRunRepeatsTheTestsWithAFixedSeed(t *testing.T) {
	module := moduleWith(t, header+`import "os"
		func TestA(t *testing.T) { t.Log("the seed is", os.Getenv("RAPID_SEED")) }`)
	for _, run := range []struct{ setting, seed string }{{"CI=", "1"}, {"CI=", "1"}, {"RAPID_SEED=7", "7"}} {
		output, err := makeIn(module, "test-unit", "TEST_FLAGS=-v", run.setting)
		require.NoError(t, err, output)
		assert.Contains(t, output, "the seed is "+run.seed+"\n")
		assert.NotContains(t, output, "(cached)")
	}
}

func TestThePrintedCallWorksWithoutMake(t *testing.T) {
	module := moduleWith(t, header+`func TestA(*testing.T) {}`)
	call, err := makeIn(module, "--dry-run", "test-unit")
	require.NoError(t, err, call)
	cmd := exec.Command("sh", "-c", call)
	cmd.Dir = module
	output, err := cmd.CombinedOutput()
	require.NoError(t, err, string(output))
	assert.Contains(t, string(output), "DONE 1 tests")
}

// hangs is a test whose child knows nothing of the harness. The file pid appears when the child runs.
const hangs = header + `import ("fmt"; "os"; "os/exec")
	func TestA(*testing.T) {
		child := exec.Command("sleep", "120")
		child.Start()
		os.WriteFile("new", fmt.Append(nil, child.Process.Pid), 0o600)
		os.Rename("new", "pid")
		child.Wait()
	}`

func TestATestThatTimesOutLeavesNoChild(t *testing.T) {
	module := moduleWith(t, hangs)
	output, err := makeIn(module, "test-unit", "TEST_FLAGS=-timeout=3s")
	require.Error(t, err)
	require.Contains(t, output, "test timed out")
	assertThatTheChildEnds(t, module)
}

func TestAStoppedRunLeavesNoChild(t *testing.T) {
	for name, stop := range map[string]func(pid int) error{
		"Ctrl-C":     func(pid int) error { return syscall.Kill(-pid, syscall.SIGINT) },
		"kill":       func(pid int) error { return syscall.Kill(pid, syscall.SIGTERM) },
		"a CI's end": func(pid int) error { return syscall.Kill(-pid, syscall.SIGKILL) },
	} {
		t.Run(name, func(t *testing.T) {
			module := moduleWith(t, hangs)
			cmd := makeCommand(module, "test-unit")
			cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
			require.NoError(t, cmd.Start())
			assert.Eventually(t, func() bool {
				_, err := os.Stat(filepath.Join(module, "api/pid"))
				return err == nil
			}, 2*time.Minute, 10*time.Millisecond)
			require.NoError(t, stop(cmd.Process.Pid))
			assertThatTheChildEnds(t, module)
			assert.Error(t, cmd.Wait())
		})
	}
}

func assertThatTheChildEnds(t *testing.T, module string) {
	t.Helper()
	pid, err := os.ReadFile(filepath.Join(module, "api/pid"))
	require.NoError(t, err)
	assert.Eventually(t, func() bool {
		state, err := os.ReadFile("/proc/" + string(pid) + "/stat")
		return err != nil || strings.Contains(string(state), ") Z ")
	}, 30*time.Second, 10*time.Millisecond)
}
