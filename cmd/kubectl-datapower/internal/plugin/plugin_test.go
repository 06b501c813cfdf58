// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func TestEachScreenReadsAsItShould(t *testing.T) {
	for file, args := range map[string][]string{
		"help.txt":    {"--help"},
		"rollout.txt": {"rollout", "--help"},
	} {
		t.Run(file, func(t *testing.T) {
			u := newTerminal(t, Fleet()...)
			require.NoError(t, u.Run(args...))
			Golden(t, file, u.Out.String())
		})
	}
}

func TestErrorsSayWhatToDo(t *testing.T) {
	for name, c := range map[string]struct {
		args []string
		want string
	}{
		"no name":         {[]string{"peering"}, "specify the name of one DataPowerService"},
		"two names":       {[]string{"peering", "a", "b"}, "specify the name of one DataPowerService"},
		"no such service": {[]string{"status", "lost"}, `no DataPowerService "lost" in namespace "prod"`},
		"another output":  {[]string{"status", "gw", "-o", "xml"}, "the only supported format is json"},
		"no pods":         {[]string{"logs", "lost"}, `no DataPowerService or pod "lost"`},
		"no file":         {[]string{"render"}, "specify a file with -f"},
		"diff without cluster": {
			[]string{"render", "-f", "x", "--local", "--diff"}, "--diff compares with the cluster",
		},
		"no such command": {[]string{"rollout", "statsu", "gw"}, `unknown command "statsu"`},
		"no monitor":      {[]string{"reset-peering", "lost"}, `no DataPowerMonitor "lost"`},
	} {
		t.Run(name, func(t *testing.T) {
			assert.ErrorContains(t, newTerminal(t, Fleet()...).Run(c.args...), c.want)
		})
	}
}

func TestAWrongCommandLineIsAUsageError(t *testing.T) {
	for _, line := range []string{"statsu", "status gw --nothing", "rollout statsu", "render x", "import", "status pod/gw-0", "status dp/"} {
		assert.ErrorIs(t, (&Terminal{T: t, Root: root}).Run(strings.Fields(line)...), cli.ErrUsage, line)
	}
}

func TestANameMayHaveItsKind(t *testing.T) {
	for _, name := range []string{"dp/gw", "DataPowerService/gw", "datapowerservice.datapower.ibm.com/gw"} {
		assert.NoError(t, newTerminal(t, Service()).Run("status", name))
	}
}

func TestTheVersionNeedsNoCluster(t *testing.T) {
	u := &Terminal{T: t, Root: root}
	for _, arg := range []string{"version", "--version"} {
		require.NoError(t, u.Run(arg))
		assert.Contains(t, u.Out.String(), " v1.2.3\n")
	}
}

func TestNamesAreCompleted(t *testing.T) {
	u := newTerminal(t, Fleet()...)
	for _, command := range [][]string{{"status"}, {"rollout", "undo"}} {
		require.NoError(t, u.Run(slices.Concat([]string{"__complete"}, command, []string{""})...))
		assert.Equal(t, "gw\n:4\n", u.Out.String())
	}
	require.NoError(t, u.Run("completion", "bash"))
	assert.Contains(t, u.Out.String(), "bash completion")
}
