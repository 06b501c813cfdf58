// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func allCommands(cmd *cobra.Command) []*cobra.Command {
	all := []*cobra.Command{cmd}
	for _, child := range cmd.Commands() {
		all = append(all, allCommands(child)...)
	}
	return all
}

func TestEachHelpHasValidExamplesAndOneLineForTheGlobalFlags(t *testing.T) {
	u := newTerminal(t)
	example := regexp.MustCompile(`(?m)^  kubectl datapower ([^#>\n]+)`)
	for _, cmd := range allCommands(root(u)) {
		help := cmd.UsageString()
		assert.Contains(t, help, "Examples:")
		assert.Equal(t, cmd.HasParent(), strings.Contains(help, globalFlagsLine), help)
		for _, match := range example.FindAllStringSubmatch(cmd.Example, -1) {
			fresh := root(u)
			fresh.PersistentFlags().StringP("namespace", "n", "", "")
			found, rest, err := fresh.Find(strings.Fields(match[1]))
			require.NoError(t, err, match[0])
			require.NoError(t, found.ParseFlags(rest), match[0])
			assert.NoError(t, found.ValidateArgs(found.Flags().Args()), match[0])
		}
	}
}

func TestUnderTheNameOfTheCompleterThePluginOnlyCompletes(t *testing.T) {
	u := newTerminal(t, Fleet()...)
	for line, want := range map[string]string{
		"bin/kubectl_complete-datapower rollout restart gw": "gw\n",
		"kubectl_complete-datapower.exe logs ":              "gw\ngw-0\ngw-1\n",
		"kubectl_complete-datapower logs dp/gw -c ":         "datapower\n",
	} {
		require.NoError(t, u.Run(Arguments(strings.Split(line, " "))...))
		assert.Equal(t, want+":4\n", u.Out.String())
	}
	assert.Equal(t, []string{"status"}, Arguments([]string{"kubectl-datapower", "status"}))
}

func TestFlagsThatContradictEachOtherAreUsageErrors(t *testing.T) {
	for _, line := range []string{
		"status gw -A", "status -w", "logs gw --rejected -f", "logs gw --since -1s",
		"versions gw --use production",
	} {
		assert.ErrorIs(t, (&Terminal{T: t, Root: root}).Run(strings.Fields(line)...), cli.ErrUsage, line)
	}
}
