// SPDX-License-Identifier: Apache-2.0

//go:build slow

package ci_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"
)

// job is a job of a GitHub workflow.
type job struct {
	Needs []string
	With  struct {
		Occasions string
		Long      bool
	}
	Steps []struct{ Run string }
}

func jobsOf(t *testing.T, workflow string) map[string]job {
	t.Helper()
	text, err := os.ReadFile(root + "/.github/workflows/" + workflow)
	require.NoError(t, err)
	var parsed struct{ Jobs map[string]job }
	require.NoError(t, yaml.Unmarshal(text, &parsed))
	return parsed.Jobs
}

func TestTheRowsOfAReleaseFollowTheGateAndEndWithTheInstallationOfItsFiles(t *testing.T) {
	jobs := jobsOf(t, "release.yaml")
	assert.ElementsMatch(t, []string{"tag", "rows", "vulncheck"}, jobs["release"].Needs)
	want := append(commands(t, "ci release"), "e2e E2E_ONLY=release")
	assert.Equal(t, want, commands(t, jobs["rows"].With.Occasions))
}

func TestTheRowsAllRunEachWeek(t *testing.T) {
	hosted := jobsOf(t, "weekly.yaml")["rows"].With
	assert.True(t, hosted.Long)
	assert.Equal(t, commands(t, everyOccasion), commands(t, hosted.Occasions+" long local"))
}

func TestTheRowsHaveEachCommandThatAWorkflowNames(t *testing.T) {
	workflow := printed(t, "cat", ".github/workflows/rows.yaml")
	selections := regexp.MustCompile(`matrix\.arguments [!=]= '([^']*)'`).FindAllStringSubmatch(workflow, -1)
	require.NotEmpty(t, selections)
	for _, selection := range selections {
		assert.Contains(t, commands(t, everyOccasion), selection[1])
	}
}

func TestAWorkflowGetsOneJobForEachCommand(t *testing.T) {
	steps := jobsOf(t, "rows.yaml")["list"].Steps
	require.NotEmpty(t, steps)
	outputs := filepath.Join(t.TempDir(), "outputs")
	cmd := exec.Command("bash", "-eo", "pipefail", "-c", steps[len(steps)-1].Run)
	cmd.Dir = root
	cmd.Env = append(plainEnvironment(), "OCCASIONS=release", "LONG=1", "GITHUB_OUTPUT="+outputs)
	output, err := cmd.CombinedOutput()
	require.NoError(t, err, string(output))

	var matrix []struct{ Row, Arguments string }
	list := strings.TrimPrefix(printed(t, "cat", outputs), "commands=")
	require.NoError(t, yaml.Unmarshal([]byte(list), &matrix))
	var lines strings.Builder
	for _, job := range matrix {
		fmt.Fprintln(&lines, job.Row, job.Arguments)
	}
	assert.Equal(t, printed(t, "hack/test-rows.sh", "release long"), lines.String())
}

func TestAReleaseNeedsTheTagOfItsVersion(t *testing.T) {
	steps := jobsOf(t, "release.yaml")["tag"].Steps
	require.NotEmpty(t, steps)
	for tag, isAccepted := range map[string]bool{
		"v1.2.3": true, "v1.2.3-rc.1": true, "v1.2": false, "v1.2.30": false, "v1.3.0": false, "v1.2.3+b1": false,
	} {
		cmd := exec.Command("bash", "-eo", "pipefail", "-c", steps[len(steps)-1].Run)
		cmd.Dir = root
		cmd.Env = append(plainEnvironment(), "VERSION=1.2.3", "GITHUB_REF_NAME="+tag)
		output, err := cmd.CombinedOutput()
		assert.Equal(t, isAccepted, err == nil, "%s: %s", tag, output)
	}
}
