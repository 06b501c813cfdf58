// SPDX-License-Identifier: Apache-2.0

//go:build slow

package script

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOnlyTheProgramsThatCheckFilesLinkTheParser(t *testing.T) {
	for program, links := range map[string]bool{"helm-operator": true, "kubectl-datapower": true, "sidecar": false} {
		packages, err := exec.CommandContext(t.Context(), "go", "list", "-deps", "../../../cmd/"+program).Output()
		require.NoError(t, err)
		assert.Equal(t, links, strings.Contains(string(packages), "goja"), program)
	}
}
