// SPDX-License-Identifier: Apache-2.0

//go:build slow

package ci_test

import (
	"os"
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
	assert.ElementsMatch(t, []string{"rows", "vulncheck"}, jobs["release"].Needs)
	want := append(rows(t, "ci"), "e2e E2E_ONLY=release")
	assert.Equal(t, want, rows(t, jobs["rows"].With.Places))
}

func TestTheRowsAllRunEachWeek(t *testing.T) {
	hosted := rows(t, jobsOf(t, "weekly.yaml")["rows"].With.Places)
	assert.ElementsMatch(t, rows(t), slices.Concat(hosted, rows(t, "local")))
}
