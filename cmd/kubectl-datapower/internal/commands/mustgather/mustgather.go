// SPDX-License-Identifier: Apache-2.0

// Package mustgather implements the commands that collect and download must-gather archives.
package mustgather

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/interrupt"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/status"
	"github.com/datapower-operator/datapower-operator/sidecar/support"
)

func NewCommand(o cli.Options) *cobra.Command {
	var file, operator string
	var readSecrets bool
	const short = "Collect objects, events and logs in a must-gather archive, without secrets"
	cmd := o.Command("must-gather NAME", short,
		func(ctx context.Context, c cli.Clients, name string) error {
			var out bytes.Buffer
			count, err := collect(ctx, o, c, name, operator, readSecrets, &out)
			if err != nil {
				return err
			}
			if file == "-" {
				_, err := io.Copy(o.Out, &out)
				return err
			}
			if file == "" {
				file = "datapower-" + c.Namespace + "-" + name + ".tar.gz"
			}
			write := func() error { return os.WriteFile(file, out.Bytes(), 0o600) }
			if err := interrupt.GuardOf(ctx).Step(write); err != nil {
				return fmt.Errorf("write the archive: %w", err)
			}
			fmt.Fprintf(o.Out, "%d files in %s. Review the archive before you share it.\n", count, file)
			return nil
		})
	cmd.Long = `Collect a must-gather archive for support. The archive contains the service, its monitor,
rollouts, pods and other objects, their events, and the logs of the gateways and the operator.

The archive leaves out Secrets, the content of ConfigMaps, the values of environment variables,
commands, and all other fields that can hold a secret. In logs and messages, the plugin removes
text that looks like a secret, and the values of the service's Secrets if you may read them.
Review the archive before you share it.`
	cmd.Flags().StringVar(&file,
		"file", "", "file to write, or - for standard output (default datapower-NAMESPACE-NAME.tar.gz)")
	cmd.Flags().StringVar(&operator, "operator-namespace", datapower.DefaultOperatorNamespace,
		"namespace of the operator")
	cmd.Flags().BoolVar(&readSecrets, "read-secrets", true,
		"read the service's Secrets, to remove their values from logs")
	cmd.AddCommand(newDownload(o))
	return cmd
}

// collect writes an archive with the rights of the user, and returns the number of its files.
func collect(
	ctx context.Context, o cli.Options, c cli.Clients, name, operator string, readSecrets bool, out io.Writer,
) (int, error) {
	s, err := status.Read(ctx, c, name)
	if err != nil {
		return 0, err
	}
	var screen strings.Builder
	status.Write(&screen, s, o.Clock.Now())
	archive := support.NewArchive(out, o.Clock.Now())
	redactor := &support.Redactor{}
	collector := &support.Collector{Objects: c.Objects, Logs: c.Logs, OperatorNamespace: operator, Redactor: redactor}
	if readSecrets {
		if err := redactor.LearnService(ctx, c.Objects, s.Object); err != nil {
			fmt.Fprintf(o.ErrOut, "Warning: "+
				"the logs may still contain Secret values. Use a DataPowerMustGather to remove them.\n%v\n", err)
		}
	}
	collector.Collect(ctx, s.Object, archive)
	collector.AddText(archive, "status.txt", screen.String())
	err = archive.Close(redactor)
	return archive.Len(), err
}
