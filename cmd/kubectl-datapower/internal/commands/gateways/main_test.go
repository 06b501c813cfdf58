// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/tunnel"
	"github.com/datapower-operator/datapower-operator/test/lib/fakecore"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

var newTerminal = WithCluster(cli.Scheme, func(u *Terminal) *cobra.Command {
	return root(u, func(_ context.Context, namespace, pod string, port int) (*tunnel.Tunnel, error) {
		address, err := u.Address(namespace, pod, port)
		return &tunnel.Tunnel{Address: address}, err
	})
})

func root(u *Terminal, forward tunnel.Forward) *cobra.Command {
	o := cli.Options{IOStreams: u.Streams(), Clock: Clock}
	o.Connect = func() (cli.Clients, error) {
		logs := fakecore.NewClientset()
		return cli.Clients{Objects: u.Cluster(), Namespace: "prod", Logs: logs, Forward: forward}, nil
	}
	return cli.Group("kubectl-datapower", "", NewTop(o), NewCerts(o), NewLogs(o))
}

// useTunnels replaces the direct connections to gateways with tunnels through an API server.
func useTunnels(u *Terminal, sessions int32, far Node) {
	forward := tunnel.NewForward(APIServer(u.T, sessions, far))
	u.Root = func(u *Terminal) *cobra.Command { return root(u, forward) }
}
