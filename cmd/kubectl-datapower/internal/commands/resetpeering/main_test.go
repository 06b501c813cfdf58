// SPDX-License-Identifier: Apache-2.0

package resetpeering

import (
	"github.com/spf13/cobra"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

var newTerminal = WithCluster(cli.Scheme, root)

func root(u *Terminal) *cobra.Command {
	o := cli.Options{IOStreams: u.Streams(), Clock: Clock}
	o.Connect = func() (cli.Clients, error) {
		return cli.Clients{Objects: u.Cluster(), Namespace: "prod"}, nil
	}
	return cli.Group("kubectl-datapower", "", NewCommand(o))
}
