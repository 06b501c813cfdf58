// SPDX-License-Identifier: Apache-2.0

// Package plugin implements kubectl datapower. It shows a DataPowerService on one screen, renders what the operator
// would apply, gathers files for support, controls rollouts, and makes the monitor inspect the gateways. It also asks
// gateways for their load, certificates and domains, imports backups and checks files. It does not run in the cluster.
package plugin

import (
	"context"
	"errors"
	"fmt"
	"os"
	"regexp"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// ErrUsage is returned for an invalid command line.
var ErrUsage = errors.New("wrong usage")

// Clients are the clients of the cluster.
type Clients struct {
	// Objects reads and writes objects without a cache. It supports the kinds of Scheme.
	Objects client.Client
	// Logs reads logs of pods.
	Logs kubernetes.Interface
	// Discovery reads which kinds the API server serves.
	Discovery discovery.DiscoveryInterface
	// Forward connects to ports of pods.
	Forward Forward
	// Namespace is from the command line or the kubeconfig's context.
	Namespace string
}

// Options are the dependencies of New.
type Options struct {
	genericiooptions.IOStreams
	// Clock is used for the ages of objects and the time of requests.
	Clock clock.PassiveClock
	// Connect creates the clients. It is called once per command, and not for completion scripts.
	Connect func() (Clients, error)
	// Version is that of the release, if the build knows it.
	Version string
}

// Scheme returns the kinds that the plugin reads as Go types.
func Scheme() (*runtime.Scheme, error) {
	s := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{scheme.AddToScheme, v1beta1.AddToScheme, v1beta2.AddToScheme, v1beta3.AddToScheme} {
		if err := add(s); err != nil {
			return nil, fmt.Errorf("register kinds: %w", err)
		}
	}
	return s, nil
}

// ConnectWith creates clients from kubectl's common flags.
func ConnectWith(flags *genericclioptions.ConfigFlags) (Clients, error) {
	config, err := flags.ToRESTConfig()
	if err != nil {
		return Clients{}, fmt.Errorf("read the kubeconfig: %w", err)
	}
	namespace, _, err := flags.ToRawKubeConfigLoader().Namespace()
	if err != nil {
		return Clients{}, fmt.Errorf("read the kubeconfig: %w", err)
	}
	config.WarningHandler = rest.NewWarningWriter(os.Stderr, rest.WarningWriterOptions{Deduplicate: true})
	config.QPS = -1 // a service can have hundreds of ConfigMaps; the API server limits fairly itself
	s, err := Scheme()
	if err != nil {
		return Clients{}, err
	}
	objects, err := client.New(config, client.Options{Scheme: s})
	if err != nil {
		return Clients{}, fmt.Errorf("create a Kubernetes client: %w", err)
	}
	core, err := kubernetes.NewForConfig(config)
	if err != nil {
		return Clients{}, fmt.Errorf("create a Kubernetes client: %w", err)
	}
	return Clients{
		Objects: objects, Logs: core, Discovery: core.Discovery(), Forward: newForward(config, core), Namespace: namespace,
	}, nil
}

// New returns the command kubectl datapower. The caller adds the connection flags.
func New(o Options) *cobra.Command {
	root := &cobra.Command{
		Use:           "kubectl-datapower",
		Short:         "Inspect and operate DataPower gateways",
		Annotations:   map[string]string{cobra.CommandDisplayNameAnnotation: "kubectl datapower"},
		Version:       versionOf(o),
		Args:          noCommand,
		RunE:          showHelp,
		SilenceUsage:  true,
		SilenceErrors: true,
	}
	root.SetIn(o.In)
	root.SetOut(o.Out)
	root.SetErr(o.ErrOut)
	root.AddCommand(newStatus(o), newPeering(o), newRender(o), newLogs(o), newMustGather(o), newRollout(o), newResetPeering(o),
		newTop(o), newCerts(o), newExport(o), newImport(o), newLint(o), newVersion(o))
	root.SetFlagErrorFunc(usageError)
	markUsageErrors(root)
	return root
}

func showHelp(cmd *cobra.Command, _ []string) error { return cmd.Help() }

// noCommand checks the arguments of a group of commands.
func noCommand(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	cmd.SuggestionsMinimumDistance = 2
	if similar := cmd.SuggestionsFor(args[0]); len(similar) > 0 {
		return fmt.Errorf("unknown command %q (did you mean %s?)", args[0], similar[0])
	}
	return fmt.Errorf("unknown command %q", args[0])
}

func usageError(cmd *cobra.Command, err error) error {
	if err == nil || errors.Is(err, ErrUsage) {
		return err
	}
	return fmt.Errorf("%w: %w: see %s --help", ErrUsage, err, cmd.CommandPath())
}

// markUsageErrors makes wrong arguments of all commands an ErrUsage.
func markUsageErrors(cmd *cobra.Command) {
	if check := cmd.Args; check != nil {
		cmd.Args = func(cmd *cobra.Command, args []string) error { return usageError(cmd, check(cmd, args)) }
	}
	for _, child := range cmd.Commands() {
		markUsageErrors(child)
	}
}

// newCommand returns a command for one service.
func newCommand(o Options, use, short string, run func(ctx context.Context, c Clients, name string) error) *cobra.Command {
	return &cobra.Command{
		Use: use, Short: short, Args: oneName, ValidArgsFunction: completeNames(o),
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := o.Connect()
			if err != nil {
				return err
			}
			return run(contextOf(cmd), c, kindPrefix.ReplaceAllString(args[0], ""))
		},
	}
}

// kindPrefix matches the kind in kubectl's form KIND/NAME. A monitor has the name of its service.
var kindPrefix = regexp.MustCompile(`(?i)^(dpm?|datapower(service|monitor|mustgather)s?)(\.[\w.]+)?/\b`)

// oneName checks the arguments of commands for one service.
func oneName(_ *cobra.Command, args []string) error {
	if len(args) != 1 || args[0] == "" || strings.Contains(kindPrefix.ReplaceAllString(args[0], ""), "/") {
		return fmt.Errorf("%w: specify the name of one DataPowerService", ErrUsage)
	}
	return nil
}

// completeNames completes the names of the services in the namespace.
func completeNames(o Options) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
		if len(args) > 0 {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		c, err := o.Connect()
		if err != nil {
			return nil, cobra.ShellCompDirectiveError
		}
		list := &v1beta3.DataPowerServiceList{}
		if err := c.Objects.List(contextOf(cmd), list, client.InNamespace(c.Namespace)); err != nil {
			return nil, cobra.ShellCompDirectiveError
		}
		names := make([]string, 0, len(list.Items))
		for i := range list.Items {
			names = append(names, list.Items[i].Name)
		}
		return names, cobra.ShellCompDirectiveNoFileComp
	}
}

func contextOf(cmd *cobra.Command) context.Context {
	if ctx := cmd.Context(); ctx != nil {
		return ctx
	}
	return context.Background()
}

// format is the flag -o.
type format string

func (f *format) bind(cmd *cobra.Command) {
	cmd.Flags().StringVarP((*string)(f), "output", "o", "", "output format: json (default: text)")
}

func (f *format) check() error {
	if *f != "" && *f != "json" {
		return fmt.Errorf("%w: --output %q: the only supported format is json", ErrUsage, string(*f))
	}
	return nil
}
