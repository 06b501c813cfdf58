// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"cmp"
	"fmt"
	"runtime"
	"runtime/debug"

	"github.com/spf13/cobra"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/chart"
)

// Versions is the output of version as JSON.
type Versions struct {
	Plugin string `json:"plugin"`
	Chart  string `json:"chart"`
	Go     string `json:"go"`
}

// versionOf returns the version of a release, else that of the module, which go install records.
func versionOf(o Options) string {
	module := ""
	if info, ok := debug.ReadBuildInfo(); ok {
		module = info.Main.Version
	}
	return cmp.Or(o.Version, module, "(devel)")
}

func newVersion(o Options) *cobra.Command {
	var output format
	cmd := &cobra.Command{
		Use: "version", Short: "Print the version of the plugin and of its built-in chart", Args: cobra.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			if err := output.check(); err != nil {
				return err
			}
			loaded, err := chart.Load("", chart.Site{})
			if err != nil {
				return err
			}
			v := Versions{Plugin: versionOf(o), Chart: loaded.Version(), Go: runtime.Version()}
			if output == "json" {
				return writeJSON(o.Out, v)
			}
			fmt.Fprintf(o.Out, "Plugin  %s\nChart   %s\nGo      %s\n", v.Plugin, v.Chart, v.Go)
			return nil
		},
	}
	output.bind(cmd)
	return cmd
}
