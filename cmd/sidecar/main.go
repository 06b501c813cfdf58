// Command sidecar runs next to the helm-operator in the operator's pod. It watches the gateways' pods, resets gateway
// peering, and serves the webhooks. As "sidecar conversion-webhook" it only serves conversions, and as
// "sidecar self-test" it checks the webhooks of an installation.
//
// It also runs outside a cluster, with KUBECONFIG or --kubeconfig; --leader-elect=false then avoids the Lease.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/spf13/pflag"
	// The image has no CA certificates. These are Mozilla's, for systems without their own.
	_ "golang.org/x/crypto/x509roots/fallback"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/datapower-operator/datapower-operator/webhooks"
)

// name is the program's name in flags, logs, Lease, events and user agent.
const name = "sidecar"

// Exit codes of the program.
const (
	exitOK    = 0
	exitError = 1
	exitUsage = 2
)

func main() {
	os.Exit(run(ctrl.SetupSignalHandler(), os.Args[1:], os.Getenv, os.Stderr))
}

// run runs the program until ctx ends, and returns the exit code.
func run(ctx context.Context, args []string, getenv func(string) string, stderr io.Writer) int {
	parse := parseSidecar
	if len(args) > 0 && args[0] == webhooks.ConverterCommand {
		parse, args = parseConverter, args[1:]
	} else if len(args) > 0 && args[0] == selfTestCommand {
		parse, args = parseSelfTest, args[1:]
	}
	serve, log, err := parse(args, getenv, stderr)
	switch {
	case errors.Is(err, pflag.ErrHelp):
		return exitOK
	case err != nil:
		fmt.Fprintln(stderr, err)
		return exitUsage
	}
	if err := serve(ctx); err != nil {
		log.Error(err, "stopping")
		return exitError
	}
	return exitOK
}

// newFlags returns a flag set with the flag that names the configuration.
func newFlags(command string, stderr io.Writer) (flags *pflag.FlagSet, watchesFile *string) {
	flags = pflag.NewFlagSet(command, pflag.ContinueOnError)
	flags.SetOutput(stderr)
	watchesFile = flags.String("watches-file", "watches.yaml",
		"The helm-operator's watches file. Defaults, catalogue and users are those of its chart for DataPowerService, with its overrideValues.")
	return flags, watchesFile
}

// parseFlags parses a command line and rejects positional arguments.
func parseFlags(flags *pflag.FlagSet, args []string) error {
	if err := flags.Parse(args); err != nil {
		return err
	}
	if flags.NArg() > 0 {
		return fmt.Errorf("unexpected argument %q", flags.Arg(0))
	}
	return nil
}
