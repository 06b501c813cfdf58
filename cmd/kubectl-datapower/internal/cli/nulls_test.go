// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

func TestAHarmfulNullIsRefusedUnlessItIsInstalled(t *testing.T) {
	const values, problem = "defaults: {drainSeconds: null}", "at '/defaults/drainSeconds': must not be null"
	path := filepath.Join(t.TempDir(), "site.yaml")
	require.NoError(t, os.WriteFile(path, []byte(values), 0o600))
	cmd, flags, stderr := &cobra.Command{}, &FileFlags{}, &strings.Builder{}
	cmd.SetErr(stderr)
	flags.Bind(cmd)
	require.NoError(t, cmd.Flags().Set("values", path))

	_, err := flags.LoadChart(chart.Site{})
	require.ErrorContains(t, err, problem)
	_, err = flags.LoadChart(chart.Site{Values: config.ChartValues{config.ServiceValuesKey: values}})
	require.NoError(t, err)
	require.Contains(t, stderr.String(), "Warning: chart value "+problem)
}
