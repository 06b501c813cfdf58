// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"context"
	"io"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/dryrun"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/forecast"
)

// This file is the plan of the command deploy.

// Folder is a built folder, and the way in which it will be applied.
type Folder struct {
	Objects      []manifest.Object
	IsServerSide bool
	// OperatorNamespace may be empty.
	OperatorNamespace string
}

// FolderPlanner plans a folder, and can repeat that plan.
type FolderPlanner struct {
	planner planner
	options cli.Options
	flags   planFlags
}

// NewFolderPlanner loads the chart with the values of the cluster or of the folder.
func NewFolderPlanner(ctx context.Context, o cli.Options, c cli.Clients, folder Folder) (FolderPlanner, error) {
	o.Connect = func() (cli.Clients, error) { return c, nil }
	flags := planFlags{
		built: folder.Objects, operator: folder.OperatorNamespace,
		apply: dryrun.Flags{ServerSide: &folder.IsServerSide},
	}
	flags.WarnTo(o.ErrOut)
	p, err := newPlanner(ctx, o, flags)
	return FolderPlanner{p, o, flags}, err
}

// Chart returns the chart that each plan uses.
func (f FolderPlanner) Chart() *chart.Chart { return f.planner.Chart }

// WhyDefaults says why the chart has its default values in place of the site's values. It is empty otherwise.
func (f FolderPlanner) WhyDefaults() string {
	switch {
	case !f.planner.Chart.IsAssumed:
		return ""
	case apierrors.IsForbidden(f.planner.siteErr):
		return "you may not read the site's values: " + bindValuesReader + ", or pass --operator-namespace"
	}
	return "the site's values cannot be read: " + f.planner.siteErr.Error()
}

// FolderPlan is the plan for the apply of a folder.
type FolderPlan struct {
	// Effect is the worst effect on any service.
	Effect string
	// Others has the [Title] of each object that is neither a service, nor an input of one, nor a Namespace.
	Others []string
	// AwaitsOthers is true if a Secret or key is missing, which one of the Others may provide.
	AwaitsOthers bool

	report report
}

// Plan reads the cluster again at each call, apart from the chart values.
func (f FolderPlanner) Plan(ctx context.Context) (FolderPlan, error) {
	r, err := f.planner.report(ctx, f.options, f.flags)
	plan := FolderPlan{Effect: datapowerservice.Effects[0], Others: r.others, report: r}
	for _, service := range r.Services {
		if isAtLeast(service.Effect, plan.Effect) {
			plan.Effect = service.Effect
		}
	}
	// Others may have the inputs of a service whose effect is unknown.
	plan.AwaitsOthers = r.awaitsOthers && plan.Effect != forecast.Unknown
	return plan, err
}

// Print prints the plan as the command plan does.
func (p FolderPlan) Print(w io.Writer) { p.report.write(w) }
