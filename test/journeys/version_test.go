// SPDX-License-Identifier: Apache-2.0

//go:build integration

package journeys_test

import (
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

func TestAllProgramsOfABuildReportTheSameVersion(t *testing.T) {
	versionOf := func(program string) string {
		cmd := exec.CommandContext(t.Context(), filepath.Join(env.NeedPrograms(t), program), "--version")
		output, err := cmd.Output()
		require.NoError(t, err, program)
		version := regexp.MustCompile(`\S*\d\S*|\(devel\)`).FindString(string(output))
		require.NotEmpty(t, version, "%s prints %s", program, output)
		return version
	}
	want := versionOf("helm-operator")
	assert.Equal(t, want, versionOf("sidecar"))
	assert.Equal(t, want, versionOf("kubectl-datapower"))
}
