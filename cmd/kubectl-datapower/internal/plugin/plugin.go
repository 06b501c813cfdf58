// SPDX-License-Identifier: Apache-2.0

// Package plugin assembles the command kubectl datapower from its subcommands.
package plugin

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/deploy"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/exportcmd"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/gateways"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/importer"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/lint"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/migrate"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/mustgather"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/preview"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/requests"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/resetpeering"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/rollout"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/status"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/versions"
)

// New returns the command kubectl datapower. The caller adds the connection flags.
func New(o cli.Options) *cobra.Command {
	o.ErrOut = o.Target.Writer(o.ErrOut)
	// Most commands print messages, in which advice must name the cluster. The others print data, which stays as it is.
	data := o
	o.Out = o.Target.Writer(o.Out)
	root := cli.Group("kubectl-datapower", "Inspect and operate DataPower gateways",
		status.NewCommand(o), status.NewPeering(o), resetpeering.NewCommand(o), rollout.NewCommand(o),
		gateways.NewTop(o), gateways.NewCerts(o), lint.NewCommand(o), importer.NewCommand(o), importer.NewInit(o),
		preview.NewPlan(o), deploy.NewCommand(o), migrate.NewCommand(o), versions.NewCommand(o), newVersion(o),
		gateways.NewLogs(data), requests.NewCommand(data), mustgather.NewCommand(data), preview.NewCommand(data),
		exportcmd.NewCommand(data))
	root.Annotations = map[string]string{cobra.CommandDisplayNameAnnotation: "kubectl datapower"}
	root.Version = o.Version
	root.SilenceUsage = true
	root.SilenceErrors = true
	root.SetIn(o.In)
	root.SetOut(data.Out)
	root.SetErr(o.ErrOut)
	root.SetFlagErrorFunc(usageError)
	markUsageErrors(root)
	addCompletion(root)
	completeHelp(root)
	return root
}

func usageError(cmd *cobra.Command, err error) error {
	if err == nil || errors.Is(err, cli.ErrUsage) {
		return err
	}
	return fmt.Errorf("%w: %w: see %s --help", cli.ErrUsage, err, cmd.CommandPath())
}

// markUsageErrors makes wrong arguments of all commands an ErrUsage.
func markUsageErrors(cmd *cobra.Command) {
	if check := cmd.Args; check != nil {
		cmd.Args = func(cmd *cobra.Command, args []string) error { return usageError(cmd, check(cmd, args)) }
	}
	for _, child := range cmd.Commands() {
		markUsageErrors(child)
	}
}
