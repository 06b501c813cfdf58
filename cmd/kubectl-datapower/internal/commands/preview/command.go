// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/discovery"
	"github.com/datapower-operator/datapower-operator/sidecar/support"
)

type renderFlags struct {
	cli.FileFlags
	local, diff bool
	output      cli.Format
	// namespace is that of -n, operator that of the operator.
	namespace, operator string
}

// bind adds the flags that render and plan share.
func (f *renderFlags) bind(cmd *cobra.Command) {
	f.Bind(cmd)
	f.output.Bind(cmd)
	BindOperatorNamespace(cmd, &f.operator)
}

// BindOperatorNamespace adds the flag --operator-namespace.
func BindOperatorNamespace(cmd *cobra.Command, namespace *string) {
	cmd.Flags().StringVar(namespace, "operator-namespace", "",
		"namespace to read the operator's chart values from (default: where the operator is found)")
}

func NewCommand(o cli.Options) *cobra.Command {
	var flags renderFlags
	cmd := &cobra.Command{
		Use:   "render -f FILE",
		Short: "Print what the operator would apply for DataPowerServices and ExposedAPIs",
		Long: `Print what the operator would apply for DataPowerServices and ExposedAPIs.

The API server validates each resource and fills in defaults (a dry run). The Secrets, ConfigMaps, Services and
DataPowerMonitors in the files take priority over those in the cluster.
With --local, no cluster is needed, and each spec is checked as "lint" checks it.`,
		Args: cobra.NoArgs,
	}
	flags.bind(cmd)
	cmd.Flags().BoolVar(&flags.local, "local", false, "render without a cluster")
	cmd.Flags().BoolVar(&flags.diff, "diff", false, "print how the live objects would change")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		switch {
		case flags.output.Check() != nil:
			return flags.output.Check()
		case len(flags.Paths()) == 0:
			return fmt.Errorf("%w: specify a file with -f", cli.ErrUsage)
		case flags.local && flags.diff:
			return fmt.Errorf("%w: --diff compares with the cluster, so it cannot be used with --local", cli.ErrUsage)
		case flags.diff && flags.output != "":
			return fmt.Errorf("%w: --diff cannot be used with --output", cli.ErrUsage)
		}
		flags.namespace, _ = cmd.Flags().GetString("namespace") // the caller of New may not have added it
		return runRender(cmd.Context(), o, flags)
	}
	return cmd
}

func runRender(ctx context.Context, o cli.Options, flags renderFlags) error {
	p, err := newPreviewer(ctx, o, flags)
	if err != nil {
		return err
	}
	if p.siteErr != nil && len(flags.Values) == 0 {
		fmt.Fprintf(o.ErrOut,
			"Warning: using the chart's defaults; name your installation's values with --values: %v\n", p.siteErr)
	}
	changes, failures := p.Changes(ctx)
	if len(changes) == 0 {
		none := fmt.Errorf("%w to render in %s, and no ExposedAPI", cli.ErrNoService, strings.Join(flags.Paths(), ", "))
		return cmp.Or(failures, none)
	}
	objects := []*unstructured.Unstructured{}
	var diff strings.Builder
	for _, change := range changes {
		if flags.diff {
			failures = errors.Join(failures, p.WriteDiffs(ctx, change, &diff))
		}
		objects = append(objects, change.Objects...)
	}
	if !flags.diff {
		return errors.Join(failures, writeObjects(o.Out, objects, flags.output))
	}
	if diff.Len() == 0 && failures == nil {
		diff.WriteString("No differences.\n")
	}
	fmt.Fprint(o.Out, diff.String())
	return failures
}

// newPreviewer reads the files, connects to the cluster unless the preview is local, and loads the charts.
func newPreviewer(ctx context.Context, o cli.Options, flags renderFlags) (p Previewer, err error) {
	p.Namespace, p.Warnings = flags.namespace, o.ErrOut
	p.Files, err = manifest.Read(manifest.Sources{Files: flags.Paths(), Recursive: flags.Recursive, Stdin: o.In})
	if err != nil {
		return p, err
	}
	if flags.local {
		p.Chart, err = flags.LoadChart(chart.Site{})
		return p, err
	}
	if err := p.connect(ctx, o, flags.operator); err != nil {
		return p, err
	}
	p.Chart, err = flags.LoadChart(p.site)
	return p, err
}

// connect creates the client, and reads the operator's configuration. operator is a namespace, and may be empty.
func (p *Previewer) connect(ctx context.Context, o cli.Options, operator string) error {
	clients, err := o.Connect()
	if err != nil {
		return err
	}
	clients, err = clients.Discover()
	if err != nil {
		return err
	}
	p.Client, p.Namespace, p.foreignCRD = clients.Objects, clients.Namespace, &sync.Map{}
	if p.Capabilities, err = discovery.NewCapabilities(clients.Discovery).Get(); err != nil {
		return fmt.Errorf("discover the APIs of the cluster: %w", err)
	}
	if operator == "" {
		p.site, p.siteErr = chart.FindSite(ctx, p.Client, p.Namespace)
	} else {
		p.site, p.siteErr = chart.ReadSite(ctx, p.Client, operator)
	}
	return nil
}

func writeObjects(w io.Writer, objects []*unstructured.Unstructured, output cli.Format) error {
	for _, u := range objects {
		if u.GetKind() == "Secret" {
			support.HideData(u)
		}
	}
	if output == "json" {
		return cli.WriteJSON(w, map[string]any{"apiVersion": "v1", "kind": "List", "items": objects})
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
