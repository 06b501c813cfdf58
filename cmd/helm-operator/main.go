// Command helm-operator renders the charts in watches.yaml for their custom resources, and reconciles the rendered
// objects.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	stdlog "log"
	"os"

	"github.com/spf13/pflag"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/datapower-operator/datapower-operator/cmd/helm-operator/internal/kinds"
	"github.com/datapower-operator/datapower-operator/cmd/internal/chartcheck"
	"github.com/datapower-operator/datapower-operator/internal/program/chartvalues"
	"github.com/datapower-operator/datapower-operator/internal/program/manager"
	"github.com/datapower-operator/datapower-operator/internal/program/version"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/defaults"
)

const name = "helm-operator"

func main() {
	if err := run(os.Args[1:], os.Stderr); err != nil {
		fmt.Fprintf(os.Stderr, "%s: %v\n", name, err)
		os.Exit(1)
	}
}

func run(args []string, stderr io.Writer) error {
	opts := manager.NewOptions(name, manager.Ports{Metrics: ":8443", Health: ":8081"})
	flags := pflag.NewFlagSet(name, pflag.ContinueOnError)
	flags.SetOutput(stderr)
	opts.BindFlags(flags)
	watchesFile := flags.String("watches-file", "watches.yaml", "which kinds are rendered by which charts")
	printsVersion := version.Flag(flags)
	if err := flags.Parse(args); err != nil {
		if errors.Is(err, pflag.ErrHelp) {
			return nil
		}
		return err
	}
	if *printsVersion {
		return version.Print(os.Stdout, name)
	}
	if err := opts.ReadEnvironment(os.Getenv); err != nil {
		return err
	}
	version.Log(opts.SetLogger(stderr).WithName(name))
	// Helm logs conflicts between values with the values, through the standard logger.
	stdlog.SetOutput(io.Discard)

	ctx := ctrl.SetupSignalHandler()
	follower := &chartvalues.Follower{
		WatchesFile: *watchesFile, Getenv: os.Getenv, Validate: defaults.Validate,
		CheckCharts: chartcheck.InCluster(name, opts, os.Getenv),
	}
	configured, err := follower.Load(ctx, name, opts)
	if err != nil {
		return err
	}
	access, err := manager.CheckAccess(ctx, name, opts, kinds.Cached(configured)...)
	if err != nil {
		return err
	}
	mgr, err := newManager(opts, configured, access)
	if err != nil {
		return err
	}
	return access.Run(ctx, func(ctx context.Context) error { return follower.Run(ctx, mgr, mgr.Start) })
}
