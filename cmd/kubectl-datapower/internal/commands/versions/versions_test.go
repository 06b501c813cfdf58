// SPDX-License-Identifier: Apache-2.0

package versions

import (
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestEachVersionHasItsLicenceSupportAndVulnerabilitiesInOneRow(t *testing.T) {
	u := &plugintest.Terminal{T: t, Root: func(u *plugintest.Terminal) *cobra.Command {
		return NewCommand(cli.Options{IOStreams: u.Streams()})
	}}
	require.NoError(t, u.Run("--use", "production"))
	assert.Regexp(t, `(?m)^10\.6\.5\.0 .* L-QDDF-429Q47 .*11\.0-sc2.* CVE-2026-14269`, u.Out.String())
	assert.NotRegexp(t, `(?m)^10\.6\.0\.11 .*CVE`, u.Out.String())
	require.NoError(t, u.Run("-o", "json"))
	assert.Contains(t, u.Out.String(), `"fixed": "10.6.0.11"`)
	assert.ErrorIs(t, u.Run("--use", "prod"), cli.ErrUsage)
}
