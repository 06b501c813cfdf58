//go:build slow

package ci_test

import (
	"os"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// runInRoot runs a program in the repository's root, and returns all its output.
func runInRoot(program string, args ...string) (string, error) {
	cmd := exec.Command(program, args...)
	cmd.Dir, cmd.Env = root, []string{"PATH=" + os.Getenv("PATH"), "HOME=" + os.Getenv("HOME")}
	output, err := cmd.CombinedOutput()
	return string(output), err
}

func TestADemoStepFailsUnlessItShowsWhatItClaims(t *testing.T) {
	for step, passes := range map[string]bool{
		`show 'echo a; echo b' ^a ^b`:    true,
		`show 'echo a' a b`:              false,
		`show 'false | echo a' a`:        false,
		`show_refusal 'echo a; false' a`: true,
		`show_refusal 'echo a; false' b`: false,
		`show_refusal 'echo a' a`:        false,
		`show_eventually 'echo a' a`:     true,
		`show_eventually 'echo a' b`:     false,
	} {
		output, err := runInRoot("bash", "-euo", "pipefail", "-c", ". hack/demo/show.sh; timeout_seconds=0; "+step)
		assert.Equal(t, passes, err == nil, "%s\n%s", step, output)
		assert.Contains(t, output, "\na\n", step)
	}
}

func TestABuildShowsItsLogOnlyIfItFails(t *testing.T) {
	output, err := runInRoot("hack/quietly.sh", "Building", "sh", "-c", "echo log >&2")
	require.NoError(t, err)
	assert.Regexp(t, `^Building \.\.\. \d+ s\n$`, output)

	output, err = runInRoot("hack/quietly.sh", "Building", "sh", "-c", "echo log >&2; false")
	require.Error(t, err)
	assert.Equal(t, "Building ... failed\nlog\n", output)
}

func TestTestDemoRefusesAFailedOrLongDemoAndStopsTheCluster(t *testing.T) {
	bin := folderWith(t, "cluster", "exit 1")
	for demo, passes := range map[string]bool{"seq 150": true, "seq 151 >&2": false, "false": false} {
		stub := folderWith(t, "make", `if [ "$1" = demo ]; then `+demo+`; else echo "called $1"; fi`)
		output, err := runInRoot("make", "test-demo", "BIN="+bin, "GO=true", "MAKE="+stub+"/make")
		assert.Equal(t, passes, err == nil, "%s\n%s", demo, output)
		assert.Contains(t, output, "called cluster-down", demo)
	}
}
