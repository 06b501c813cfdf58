// SPDX-License-Identifier: Apache-2.0

package importer_test

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/tunnel"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/plugin"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

var newTerminal = WithCluster(cli.Scheme, root)

var offline = WithFiles(root)

func root(u *Terminal) *cobra.Command {
	o := cli.Options{IOStreams: u.Streams(), Clock: Clock}
	forward := func(_ context.Context, namespace, pod string, port int) (*tunnel.Tunnel, error) {
		address, err := u.Address(namespace, pod, port)
		return &tunnel.Tunnel{Address: address}, err
	}
	o.Connect = func() (cli.Clients, error) {
		return cli.Clients{Objects: u.Cluster(), Namespace: "prod", Forward: forward}, nil
	}
	cmd := plugin.New(o)
	cmd.PersistentFlags().String("namespace", "", "")
	return cmd
}
