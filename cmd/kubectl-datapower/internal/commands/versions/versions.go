// SPDX-License-Identifier: Apache-2.0

// Package versions has the command that lists the firmware versions of the catalogue.
package versions

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

// version is one row of the command, also as JSON.
type version struct {
	Version  string   `json:"version"`
	Channels []string `json:"channels,omitempty"`
	Licenses []string `json:"licenses"`
	// Successor is the channel to move to if the version gets no more security fixes.
	Successor       string                 `json:"successor,omitempty"`
	Vulnerabilities []config.Vulnerability `json:"vulnerabilities,omitempty"`
}

// query has the arguments of the command. name is empty for the whole catalogue.
type query struct {
	name, use, operatorNamespace string
	output                       cli.Format
}

// NewCommand returns the command versions. It needs a cluster only for the versions of a service.
func NewCommand(o cli.Options) *cobra.Command {
	var q query
	const short = "List the firmware versions with their licence, support and known vulnerabilities"
	cmd := &cobra.Command{
		Use: "versions [NAME]", Short: short,
		Long: short + `.

With NAME, the command lists only the versions that are newer than that of the
service, with the licences for its edition. Without NAME, it needs no cluster.`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := q.output.Check(); err != nil {
				return err
			}
			if q.name == "" {
				return listAll(o, q)
			}
			if cmd.Flags().Changed("use") {
				return fmt.Errorf("%w: the service has its own spec.license.use: remove --use or NAME", cli.ErrUsage)
			}
			return listUpgrades(cmd.Context(), o, q)
		},
	}
	o.AcceptName(cmd, &q.name)
	q.output.Bind(cmd)
	cmd.Flags().StringVar(&q.use, "use", "production", "show the licences for this value of spec.license.use")
	cmd.Flags().StringVar(&q.operatorNamespace, "operator-namespace", "",
		"with NAME, the namespace of the operator's chart values (default: search)")
	return cmd
}

func listAll(o cli.Options, q query) error {
	loaded, err := chart.Load("", chart.Site{})
	if err != nil {
		return err
	}
	all := versionsOf(loaded.Catalogue, q.use)
	if !slices.ContainsFunc(all, func(v version) bool { return len(v.Licenses) > 0 }) {
		return fmt.Errorf("%w: --use %q has no licence: write a value of spec.license.use, "+
			"such as production or nonproduction", cli.ErrUsage, q.use)
	}
	if q.output == "json" {
		return cli.WriteJSON(o.Out, all)
	}
	fmt.Fprintf(o.Out, "The licences are those for spec.license.use: %s.\n", q.use)
	write(o.Out, all)
	return nil
}

// versionsOf returns the newest version first.
func versionsOf(catalogue *config.Catalogue, use string) (all []version) {
	for _, name := range slices.Backward(catalogue.Versions()) {
		leadsElsewhere := func(channel string) bool {
			exact, _ := catalogue.Resolve(channel)
			return exact != name
		}
		all = append(all, version{
			Version: name, Channels: slices.DeleteFunc(catalogue.Channels(), leadsElsewhere),
			Licenses: catalogue.LicensesFor(name, use), Successor: catalogue.SuccessorOf(name),
			Vulnerabilities: catalogue.Vulnerabilities(name),
		})
	}
	return all
}

func write(w io.Writer, all []version) {
	cli.Table(w, "VERSION\tCHANNEL\tLICENCE\tSECURITY FIXES\tCRITICAL VULNERABILITIES", func(row func(...any)) {
		for _, v := range all {
			fixes := "yes"
			if v.Successor != "" {
				fixes = "ended, use " + v.Successor
			}
			var known []string
			for _, vulnerability := range v.Vulnerabilities {
				known = append(known, vulnerability.ID+" (fixed in "+vulnerability.Fixed+")")
			}
			if v.Successor != "" && known == nil {
				known = []string{"not tracked"}
			}
			row(v.Version, list(v.Channels), list(v.Licenses), fixes, list(known))
		}
	})
}

func list(items []string) string { return cli.Dash(strings.Join(items, ", ")) }
