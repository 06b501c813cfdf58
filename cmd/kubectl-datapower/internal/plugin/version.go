// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"fmt"
	"runtime"

	"github.com/spf13/cobra"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
)

// Versions is the output of version as JSON.
type Versions struct {
	Plugin string `json:"plugin"`
	Chart  string `json:"chart"`
	Go     string `json:"go"`
}

func newVersion(o cli.Options) *cobra.Command {
	var output cli.Format
	cmd := &cobra.Command{
		Use: "version", Short: "Print the version of the plugin and of its built-in chart", Args: cobra.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			if err := output.Check(); err != nil {
				return err
			}
			loaded, err := chart.Load("", chart.Site{})
			if err != nil {
				return err
			}
			v := Versions{Plugin: o.Version, Chart: loaded.Version(), Go: runtime.Version()}
			if output == "json" {
				return cli.WriteJSON(o.Out, v)
			}
			fmt.Fprintf(o.Out, "Plugin  %s\nChart   %s\nGo      %s\n", v.Plugin, v.Chart, v.Go)
			return nil
		},
	}
	output.Bind(cmd)
	return cmd
}
