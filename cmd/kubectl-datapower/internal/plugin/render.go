// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/manifest"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/revision"
	"github.com/datapower-operator/datapower-operator/sidecar/support"
)

// ErrNoService is returned for files without a DataPowerService.
var ErrNoService = errors.New("no DataPowerService")

type renderFlags struct {
	fileFlags
	local, diff bool
	output      format
	// namespace is that of -n, operator that of the operator.
	namespace, operator string
}

func newRender(o Options) *cobra.Command {
	var flags renderFlags
	cmd := &cobra.Command{
		Use:   "render -f FILE",
		Short: "Print what the operator would apply for a DataPowerService",
		Long: `Print what the operator would apply for a DataPowerService.

The API server validates the service and fills in defaults (a dry run). The Secrets and ConfigMaps that it names are read from
the files, else from the cluster. With --local, the service is rendered without a cluster, like "helm template".`,
		Args: cobra.NoArgs,
	}
	flags.bind(cmd)
	flags.output.bind(cmd)
	cmd.Flags().BoolVar(&flags.local, "local", false, "render without a cluster")
	cmd.Flags().BoolVar(&flags.diff, "diff", false, "print how the live objects would change")
	cmd.Flags().StringVar(&flags.operator, "operator-namespace", datapower.DefaultOperatorNamespace,
		"namespace to read the operator's chart values from")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		switch {
		case flags.output.check() != nil:
			return flags.output.check()
		case len(flags.paths()) == 0:
			return fmt.Errorf("%w: specify a file with -f", ErrUsage)
		case flags.local && flags.diff:
			return fmt.Errorf("%w: --diff compares with the cluster, so it cannot be used with --local", ErrUsage)
		case flags.diff && flags.output != "":
			return fmt.Errorf("%w: --diff cannot be used with --output", ErrUsage)
		}
		flags.namespace, _ = cmd.Flags().GetString("namespace") // the caller of New may not have added it
		return runRender(contextOf(cmd), o, flags)
	}
	return cmd
}

func runRender(ctx context.Context, o Options, flags renderFlags) error {
	files, err := manifest.Read(manifest.Sources{Files: flags.paths(), Recursive: flags.recursive, Stdin: o.In})
	if err != nil {
		return err
	}
	services := slices.DeleteFunc(slices.Clone(files), func(o manifest.Object) bool { return !chart.IsService(o.Unstructured) })
	if len(services) == 0 {
		return fmt.Errorf("%w to render in %s", ErrNoService, strings.Join(flags.paths(), ", "))
	}
	p := previewer{Clients: Clients{Namespace: flags.namespace}, files: files, warnings: o.ErrOut}
	var values config.ChartValues
	if !flags.local {
		if p.Clients, err = o.Connect(); err != nil {
			return err
		}
		if flags.values == "" {
			values = installedValues(ctx, p.Objects, flags.operator, o.ErrOut)
		}
	}
	if p.chart, err = flags.loadChart(values); err != nil {
		return err
	}
	var objects []*unstructured.Unstructured
	var diff strings.Builder
	for _, service := range services {
		change, err := p.preview(ctx, service.Unstructured)
		if err == nil && flags.diff {
			err = p.writeDiffs(ctx, change, &diff)
		}
		if err != nil {
			return err
		}
		objects = append(objects, change.objects...)
	}
	if !flags.diff {
		return writeObjects(o.Out, objects, flags.output)
	}
	if diff.Len() == 0 {
		diff.WriteString("No differences.\n")
	}
	fmt.Fprint(o.Out, diff.String())
	return nil
}

// installedValues returns the chart values that the operator uses. Tenants may not be allowed to read them.
func installedValues(ctx context.Context, objects client.Reader, namespace string, warnings io.Writer) config.ChartValues {
	accepted := &corev1.ConfigMap{}
	err := objects.Get(ctx, client.ObjectKey{Namespace: namespace, Name: config.AcceptedValuesConfigMap}, accepted)
	if client.IgnoreNotFound(err) != nil {
		fmt.Fprintf(warnings, "Warning: using the chart's defaults; name your installation's values with --values: %v\n", err)
	}
	values := config.ChartValues{}
	for key, data := range revision.DataOf(accepted) { // a file in UTF-16 is in binaryData
		values[key] = string(data)
	}
	return values
}

func writeObjects(w io.Writer, objects []*unstructured.Unstructured, output format) error {
	for _, u := range objects {
		if u.GetKind() == "Secret" {
			support.HideData(u)
		}
	}
	if output == "json" {
		return writeJSON(w, map[string]any{"apiVersion": "v1", "kind": "List", "items": objects})
	}
	for _, u := range objects {
		text, err := yaml.Marshal(u.Object)
		if err != nil {
			return fmt.Errorf("write %s %s: %w", u.GetKind(), u.GetName(), err)
		}
		fmt.Fprintf(w, "---\n%s", text)
	}
	return nil
}
