// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/dryrun"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/revisions"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
)

// errOtherValues is the cause of the effect unknown for a user who may not read the chart values.
var errOtherValues = errors.New("the chart values cannot be read, and the default values do not yield the running " +
	"revision: " + bindValuesReader + ", or pass --values or --operator-namespace")

const bindValuesReader = "ask an administrator to bind the Role datapower-operator-values-reader " +
	"(config/rbac/values-reader.yaml)"

// loadChart loads the chart with the planned values. Those come from --values, from the ConfigMap among the files, or
// from the cluster.
func (p *planner) loadChart(flags renderFlags) (err error) {
	file := p.chartValuesFile()
	p.hasNewValues = file != nil || len(flags.Values) > 0
	if p.hasNewValues {
		p.installed, err = chart.Load("", p.site)
		if err != nil {
			p.remarks.skip("the files under the installed chart values, because this plugin cannot load those values")
		}
	}
	if file == nil {
		p.Chart, err = flags.LoadChart(p.site)
		if err != nil {
			return err
		}
		p.Chart.IsAssumed = p.siteErr != nil && !p.hasNewValues
		return nil
	}
	if len(flags.Values) > 0 {
		return fmt.Errorf("%w: the files have ConfigMap %s: leave out --values", cli.ErrUsage, file.GetName())
	}
	p.remarks.cover(file)
	data, err := manifest.Data(file)
	if err != nil {
		return err
	}
	site := p.site
	site.Values = config.ChartValues{}
	for key, text := range data {
		site.Values[key] = string(text)
	}
	p.Chart, err = flags.LoadChart(site)
	if err != nil {
		return fmt.Errorf("ConfigMap %s: %w", file.GetName(), err)
	}
	if err := p.Chart.CheckEdit(site.Values, p.site); err != nil {
		return fmt.Errorf("ConfigMap %s: %w", file.GetName(), err)
	}
	return nil
}

// tryChartValues applies the ConfigMap of chart values as a dry run, if the files have that ConfigMap.
func (p planner) tryChartValues(ctx context.Context) error {
	file := p.chartValuesFile()
	if file == nil {
		return nil
	}
	file = file.DeepCopy()
	file.SetNamespace(cmp.Or(file.GetNamespace(), p.Namespace))
	_, err := p.applyInput(ctx, file, dryrun.MethodOf(nil, nil))
	return err
}

// testDefaultValues tests the assumption that an operator whose chart values cannot be read has the default values.
func (p planner) testDefaultValues(ctx context.Context, c Change) error {
	// An operator without chart values has no ConfigMap, so only a failed read leaves a doubt.
	if !p.Chart.IsAssumed || c.live == nil {
		return nil
	}
	if !isDeployed(c.live) { // The record is that of earlier inputs, so the repair of the service could never pass.
		p.remarks.skip("whether the default chart values fit %s, because its live spec is not deployed", keyOf(c.live))
		return nil
	}
	in, err := p.inputOf(ctx, Change{live: c.live, resource: c.live}, overlay{cluster: p.objects.cluster})
	if err == nil && datapowerservice.ContradictsRecord(ctx, in) {
		return errOtherValues
	}
	return err
}

// isDeployed reports whether the operator follows the live spec and inputs of a service. It does not after a refusal,
// during a pause, or while the service hibernates.
func isDeployed(live *unstructured.Unstructured) bool {
	var service v1beta3.DataPowerService
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(live.Object, &service); err != nil {
		return false
	}
	isRefused := revisions.Revisions{Service: &service}.Failure() != nil
	asked := operating.Of(service.Annotations)
	return !isRefused && !asked.Pause.Active() && !asked.Hibernate
}

func (p planner) isOtherChart(deployed string) bool {
	return deployed != "" && deployed != p.Chart.Name()
}

// noteSite names what the plan assumes about the operator.
func (p planner) noteSite(rows []row) {
	const assumed = "the operator has its default settings and no other chart values than those of --values, because "
	switch {
	case apierrors.IsForbidden(p.siteErr):
		p.remarks.skip("the operator's chart values and settings, which you may not read")
	case p.siteErr != nil:
		p.remarks.assume(assumed + p.siteErr.Error())
	case !p.site.IsInstalled:
		p.remarks.assume(assumed + "namespace " + p.site.Namespace() +
			" has no chart values: if the operator runs elsewhere, set --operator-namespace")
	}
	for _, r := range rows {
		if p.isOtherChart(r.chart) {
			p.remarks.assume("the operator gets the chart " + p.Chart.Name() + " in place of " + r.chart)
			return
		}
	}
}
