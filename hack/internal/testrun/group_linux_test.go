package main

import (
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// leavesAChild is a test that ends without a cleanup, as at a timeout. Its child knows nothing of the harness.
const leavesAChild = header + `import ("fmt"; "os"; "os/exec")
func TestA(*testing.T) {
	child := exec.Command("sleep", "120")
	child.Start()
	os.WriteFile("pid", fmt.Append(nil, child.Process.Pid), 0o600)
	os.Exit(2)
}`

func TestNoChildOfADeadTestOutlivesTheRun(t *testing.T) {
	inModule(t, leavesAChild)
	require.Error(t, run(t.Context(), []string{"core"}, &strings.Builder{}))
	pid := readFile(t, "p/pid")
	assert.Eventually(t, func() bool {
		state, err := os.ReadFile("/proc/" + pid + "/stat")
		return err != nil || strings.Contains(string(state), ") Z ")
	}, 30*time.Second, 10*time.Millisecond)
}
