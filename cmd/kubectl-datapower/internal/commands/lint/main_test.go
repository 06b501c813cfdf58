// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"github.com/spf13/cobra"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

var offline = WithFiles(root)

func root(u *Terminal) *cobra.Command {
	o := cli.Options{IOStreams: u.Streams(), Clock: Clock}
	return cli.Group("kubectl-datapower", "", NewCommand(o))
}
