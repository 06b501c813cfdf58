// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"errors"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/genericclioptions"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/tunnel"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

var newTerminal = WithCluster(cli.Scheme, root)

func noForward(context.Context, string, string, int) (*tunnel.Tunnel, error) {
	return nil, errors.New("the pod is not running")
}

func root(u *Terminal) *cobra.Command {
	o := cli.Options{IOStreams: u.Streams(), Clock: Clock, Version: "v1.2.3"}
	o.Connect = func() (cli.Clients, error) {
		return cli.Clients{Objects: u.Cluster(), Namespace: "prod", Forward: noForward}, nil
	}
	o.Target.Flags = genericclioptions.NewConfigFlags(false)
	cmd := New(o)
	cmd.PersistentFlags().StringVar(o.Target.Flags.Context, "context", "", "context of the kubeconfig")
	return cmd
}
