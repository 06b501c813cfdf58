// SPDX-License-Identifier: Apache-2.0

package mustgather

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/tunnel"
	"github.com/datapower-operator/datapower-operator/test/lib/fakecore"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

var newTerminal = WithCluster(cli.Scheme, root)

func root(u *Terminal) *cobra.Command {
	o := cli.Options{IOStreams: u.Streams(), Clock: Clock}
	forward := func(_ context.Context, namespace, pod string, port int) (*tunnel.Tunnel, error) {
		address, err := u.Address(namespace, pod, port)
		return &tunnel.Tunnel{Address: address}, err
	}
	o.Connect = func() (cli.Clients, error) {
		logs := fakecore.NewClientset()
		return cli.Clients{Objects: u.Cluster(), Namespace: "prod", Logs: logs, Forward: forward}, nil
	}
	return cli.Group("kubectl-datapower", "", NewCommand(o))
}
