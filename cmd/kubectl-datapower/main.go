// SPDX-License-Identifier: Apache-2.0

// Command kubectl-datapower is the kubectl plugin: kubectl datapower.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"github.com/go-logr/logr"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/interrupt"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/rollout"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/plugin"
	"github.com/datapower-operator/datapower-operator/internal/program/version"
)

func main() { os.Exit(run()) }

// run returns the exit code: 0 for success, 2 for an invalid command line, 3 for an unfinished soak, and 1 for other
// errors and interruptions.
func run() int {
	log.SetLogger(logr.Discard()) // Without a logger, controller-runtime prints a stack trace after 30 seconds.
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
	if !signal.Ignored(syscall.SIGHUP) { // Under nohup, the command outlives its terminal.
		signal.Notify(signals, syscall.SIGHUP)
	}
	flags := genericclioptions.NewConfigFlags(true)
	target := cli.Target{Flags: flags}
	cmd := plugin.New(cli.Options{
		IOStreams: genericiooptions.IOStreams{In: os.Stdin, Out: os.Stdout, ErrOut: os.Stderr},
		Clock:     clock.RealClock{},
		Connect:   func() (cli.Clients, error) { return cli.ConnectWith(flags) },
		Version:   version.Get(),
		Target:    target,
	})
	plugin.AddConnectionFlags(cmd, flags)
	cmd.SetArgs(plugin.Arguments(os.Args))
	if err := interrupt.Run(context.Background(), signals, cmd.ExecuteContext); err != nil {
		if errors.Is(err, cli.ErrSoaking) || errors.Is(err, rollout.ErrHeld) { // Nothing has failed.
			fmt.Fprintln(target.Writer(os.Stderr), "Waiting:", err)
			return 3
		}
		fmt.Fprintln(target.Writer(os.Stderr), "Error:", err)
		if errors.Is(err, cli.ErrUsage) {
			return 2
		}
		return 1
	}
	return 0
}
