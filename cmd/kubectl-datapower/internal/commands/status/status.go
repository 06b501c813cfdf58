// SPDX-License-Identifier: Apache-2.0

// Package status implements the commands status and peering, which show a service on one screen.
package status

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/interrupt"
)

// statusFlags are the arguments of the command status. name is empty for a list.
type statusFlags struct {
	name                 string
	watch, allNamespaces bool
	output               cli.Format
}

// NewCommand returns the command status.
func NewCommand(o cli.Options) *cobra.Command {
	var flags statusFlags
	cmd := &cobra.Command{
		Use: "status [NAME]", Short: "Show a service with its problems and next steps, or list the services",
		RunE: func(cmd *cobra.Command, _ []string) error { return runStatus(cmd.Context(), o, flags) },
	}
	o.AcceptName(cmd, &flags.name)
	cmd.Flags().BoolVarP(&flags.watch, "watch", "w", false, "show a live view of one service until Ctrl-C")
	cmd.Flags().BoolVarP(&flags.allNamespaces, "all-namespaces", "A", false, "list the services of all namespaces")
	flags.output.Bind(cmd)
	return cmd
}

func (f statusFlags) check() error {
	switch {
	case f.name != "" && f.allNamespaces:
		return fmt.Errorf("%w: a name cannot be used with -A: set the service's namespace with -n", cli.ErrUsage)
	case f.watch && f.name == "":
		return fmt.Errorf("%w: --watch needs the name of one DataPowerService", cli.ErrUsage)
	case f.watch && f.output != "":
		return fmt.Errorf("%w: --watch has no --output: use kubectl get dp %s --watch -o json", cli.ErrUsage, f.name)
	}
	return f.output.Check()
}

func runStatus(ctx context.Context, o cli.Options, flags statusFlags) error {
	if err := flags.check(); err != nil {
		return err
	}
	c, err := o.Connect()
	if err != nil {
		return err
	}
	if flags.name == "" {
		return runList(ctx, o, c, flags)
	}
	if flags.watch {
		interrupt.GuardOf(ctx).Expect()
		return follow(ctx, c, flags.name, liveView(o))
	}
	screen, err := Read(ctx, c, flags.name)
	if err != nil {
		return err
	}
	screen.offerEvidence(ctx, c)
	if flags.output == "json" {
		return cli.WriteJSON(o.Out, screen)
	}
	Write(o.Out, screen, o.Clock.Now())
	return nil
}

// NewPeering returns the command peering.
func NewPeering(o cli.Options) *cobra.Command {
	var output cli.Format
	const short = "Show the state of gateway peering at the monitor's last inspection"
	cmd := o.Command("peering NAME", short, func(ctx context.Context, c cli.Clients, name string) error {
		if err := output.Check(); err != nil {
			return err
		}
		screen, err := readState(ctx, c, name)
		if err != nil {
			return err
		}
		if output == "json" {
			return cli.WriteJSON(o.Out, screen.Peering)
		}
		writePeering(o.Out, screen.Peering, nil, o.Clock.Now())
		writeConditions(o.Out, screen.Peering.Conditions)
		return nil
	})
	output.Bind(cmd)
	return cmd
}
