// SPDX-License-Identifier: Apache-2.0

//go:build slow

package ci_test

import (
	"os"
	"os/exec"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"
)

// job is a job of a GitHub workflow.
type job struct {
	Needs []string
	With  struct{ Places string }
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

func TestTheRowsOfAReleaseAreTheGateAndTheInstallationOfItsFiles(t *testing.T) {
	jobs := jobsOf(t, "release.yaml")
	assert.ElementsMatch(t, []string{"tag", "rows", "vulncheck"}, jobs["release"].Needs)
	want := append(rows(t, "ci"), "e2e E2E_ONLY=release")
	assert.Equal(t, want, rows(t, jobs["rows"].With.Places))
}

func TestTheRowsAllRunEachWeek(t *testing.T) {
	hosted := rows(t, jobsOf(t, "weekly.yaml")["rows"].With.Places)
	assert.ElementsMatch(t, rows(t), slices.Concat(hosted, rows(t, "local")))
}

func TestTheRowsThatAWorkflowSelectsByNameExist(t *testing.T) {
	workflow := printed(t, "cat", ".github/workflows/rows.yaml")
	selections := regexp.MustCompile(`matrix\.row [!=]= '([^']*)'`).FindAllStringSubmatch(workflow, -1)
	require.NotEmpty(t, selections)
	for _, selection := range selections {
		assert.Contains(t, rowNames(t), selection[1])
	}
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
