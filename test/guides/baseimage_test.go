// SPDX-License-Identifier: Apache-2.0

package guides

import (
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Dependabot reads only a FROM with a literal image. A second stage with such a line would not work, because
// Docker's classic builder would pull that image even if GO_IMAGE names a mirror.
func TestTheDockerfileHasTheBaseImageThatDependabotFollows(t *testing.T) {
	imageAfter := func(instruction, file string) string {
		line := regexp.MustCompile(`(?m)^` + instruction + `(\S+)$`)
		found := line.FindStringSubmatch(read(t, filepath.Join(root, file)))
		require.NotNil(t, found, "%s has no line %q.", file, instruction)
		return found[1]
	}
	const followed = ".github/base-image/Dockerfile"
	assert.Equal(t, imageAfter("FROM ", followed), imageAfter("ARG GO_IMAGE=", "Dockerfile"),
		"Give GO_IMAGE in the Dockerfile and FROM in %s the same image.", followed)
}

// The workflows take their Go from go.mod, so a release and a user's own image would otherwise differ.
func TestTheDockerfileHasTheGoThatTheModuleRequires(t *testing.T) {
	required := regexp.MustCompile(`(?m)^go (\d+\.\d+)`).FindStringSubmatch(read(t, filepath.Join(root, "go.mod")))
	require.NotNil(t, required)
	assert.Contains(t, read(t, filepath.Join(root, "Dockerfile")), "/golang:"+required[1],
		"Give GO_IMAGE in the Dockerfile and the go line of go.mod the same Go version.")
}
