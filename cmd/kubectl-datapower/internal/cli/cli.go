// SPDX-License-Identifier: Apache-2.0

// Package cli has what all commands of the plugin share: options, clients, errors and the formats of the output.
package cli

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/tunnel"
)

// ErrUsage is returned for an invalid command line.
var ErrUsage = errors.New("wrong usage")

// ErrSoaking is returned when a command does not wait for the end of a soak. The change has not failed.
var ErrSoaking = errors.New("the change is still soaking")

// ErrNotConfirmed is returned when the user does not confirm a change.
var ErrNotConfirmed = errors.New("not confirmed, nothing was changed")

// Clients are the clients of the cluster.
type Clients struct {
	// Objects reads and writes objects without a cache. It supports the kinds of Scheme.
	Objects client.Client
	// Logs reads logs of pods.
	Logs kubernetes.Interface
	// Discovery reads which kinds the API server serves.
	Discovery discovery.DiscoveryInterface
	// Forward connects to ports of pods.
	Forward tunnel.Forward
	// Config is for the clients that a command creates itself.
	Config *rest.Config
	// Namespace is from the command line or the kubeconfig's context.
	Namespace string
}

// Options are the dependencies of the commands.
type Options struct {
	genericiooptions.IOStreams
	// Clock is used for the ages of objects and the time of requests.
	Clock clock.PassiveClock
	// Connect creates the clients. It is called once per command, and not for completion scripts.
	Connect func() (Clients, error)
	// Version is the version of this build.
	Version string
	// Target is the cluster that the command line has chosen.
	Target Target
}

// Scheme returns the kinds that the plugin reads as Go types.
func Scheme() (*runtime.Scheme, error) {
	s := runtime.NewScheme()
	kinds := runtime.NewSchemeBuilder(scheme.AddToScheme, v1beta1.AddToScheme, v1beta2.AddToScheme, v1beta3.AddToScheme)
	if err := kinds.AddToScheme(s); err != nil {
		return nil, fmt.Errorf("register kinds: %w", err)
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
	config.WarningHandlerWithContext = newWarningPrinter(os.Stderr)
	config.QPS = -1 // a service can have hundreds of ConfigMaps; the API server limits fairly itself
	s, err := Scheme()
	if err != nil {
		return Clients{}, err
	}
	objects, err := client.NewWithWatch(config, client.Options{Scheme: s})
	if err != nil {
		return Clients{}, fmt.Errorf("create a Kubernetes client: %w", err)
	}
	core, err := kubernetes.NewForConfig(config)
	if err != nil {
		return Clients{}, fmt.Errorf("create a Kubernetes client: %w", err)
	}
	forward := tunnel.NewForward(config, core)
	return Clients{objects, core, core.Discovery(), forward, config, namespace}, nil
}

// Group returns a command that has only subcommands. It prints its help, because a command that cannot run would accept
// unknown subcommands.
func Group(use, short string, commands ...*cobra.Command) *cobra.Command {
	help := func(cmd *cobra.Command, _ []string) error { return cmd.Help() }
	group := &cobra.Command{Use: use, Short: short, Args: noCommand, RunE: help}
	group.AddCommand(commands...)
	return group
}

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

// Command returns a command for one service.
func (o Options) Command(
	use, short string, run func(ctx context.Context, c Clients, name string) error,
) *cobra.Command {
	return &cobra.Command{
		Use: use, Short: short, Args: oneName, ValidArgsFunction: completeNames(o),
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := o.Connect()
			if err != nil {
				return err
			}
			return run(cmd.Context(), c, NameOf(args[0]))
		},
	}
}

// kindPrefix matches the kind in kubectl's form KIND/NAME. A monitor has the name of its service.
var kindPrefix = regexp.MustCompile(`(?i)^(dpm?|datapower(service|monitor|mustgather)s?)(\.[\w.]+)?/\b`)

// NameOf returns the name in an argument of the form NAME or KIND/NAME.
func NameOf(argument string) string { return kindPrefix.ReplaceAllString(argument, "") }

// oneName checks the arguments of commands for one service.
func oneName(_ *cobra.Command, args []string) error {
	if len(args) != 1 || args[0] == "" || strings.Contains(NameOf(args[0]), "/") {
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
		if err := c.Objects.List(cmd.Context(), list, client.InNamespace(c.Namespace)); err != nil {
			return nil, cobra.ShellCompDirectiveError
		}
		names := make([]string, 0, len(list.Items))
		for i := range list.Items {
			names = append(names, list.Items[i].Name)
		}
		return names, cobra.ShellCompDirectiveNoFileComp
	}
}

// Confirmed asks the user. No answer is no.
func (o Options) Confirmed(question string) bool {
	if !strings.HasSuffix(question, "\n") {
		question += " "
	}
	fmt.Fprint(o.ErrOut, question+"Continue? [y/N] ")
	line, _ := bufio.NewReader(o.In).ReadString('\n')
	answer := strings.ToLower(strings.TrimSpace(line))
	return answer == "y" || answer == "yes"
}

// NotInstalled explains the error of a cluster that lacks the CRD of DataPowerService.
func NotInstalled(err error) error {
	return fmt.Errorf("the cluster does not serve DataPowerService v1beta3: is the operator installed? %w", err)
}

// ReadService reads a service of the namespace. An error contains advice.
func (c Clients) ReadService(ctx context.Context, name string) (*v1beta3.DataPowerService, error) {
	service := &v1beta3.DataPowerService{}
	switch err := c.Objects.Get(ctx, client.ObjectKey{Namespace: c.Namespace, Name: name}, service); {
	case apierrors.IsNotFound(err):
		return nil, fmt.Errorf("no DataPowerService %q in namespace %q: "+
			"see kubectl get datapowerservices -A, and set -n: %w", name, c.Namespace, err)
	case meta.IsNoMatchError(err):
		return nil, NotInstalled(err)
	case err != nil:
		return nil, fmt.Errorf("read DataPowerService %s/%s: %w", c.Namespace, name, err)
	}
	return service, nil
}

func (c Clients) PodsOf(ctx context.Context, service string) ([]corev1.Pod, error) {
	list := &corev1.PodList{}
	err := c.Objects.List(ctx, list, client.InNamespace(c.Namespace),
		client.MatchingLabels{datapower.ServiceLabel: service})
	if err != nil {
		return nil, fmt.Errorf("list the pods of %s/%s: %w", c.Namespace, service, err)
	}
	slices.SortFunc(list.Items, func(a, b corev1.Pod) int { return cmp.Compare(a.Name, b.Name) })
	return list.Items, nil
}
