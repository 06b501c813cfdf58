// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"context"
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/dryrun"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/commands/lint"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
)

// admit validates the resources of the files, and returns the services and APIs as the API server would store them.
func (p Previewer) admit(ctx context.Context) (changes []Change, err error) {
	linter, err := lint.New(p.Chart)
	if err != nil {
		return nil, err
	}
	for _, object := range p.Files {
		var c Change
		if p.Client == nil || !p.Chart.Renders(object.Unstructured) {
			c.resource = linter.Spec(object)
		} else if admitted, err := p.admitInCluster(ctx, object.Unstructured); err != nil {
			c = Change{resource: object.Unstructured, failure: err}
		} else {
			c = admitted
		}
		if c.resource != nil {
			changes = append(changes, c)
		}
	}
	for _, f := range linter.Findings() {
		if f.Severity == finding.Error {
			err = errors.Join(err, errors.New(f.String()))
		} else {
			fmt.Fprintln(p.Warnings, f)
		}
	}
	return changes, err
}

func (p Previewer) applier() dryrun.Applier {
	return dryrun.Applier{Client: p.Client, Flags: p.applyFlags}
}

// admitInCluster returns a resource as an apply would store it: merged, validated and with defaults.
func (p Previewer) admitInCluster(ctx context.Context, written *unstructured.Unstructured) (Change, error) {
	applied, err := p.applier().Apply(ctx, written, nil)
	if meta.IsNoMatchError(err) && !chart.IsService(written) {
		fmt.Fprintf(p.Warnings, "Warning: %s %s is not rendered: install the CRD of %s, or use --local.\n",
			written.GetKind(), written.GetName(), written.GetAPIVersion())
		return Change{}, nil
	}
	if err != nil {
		return Change{}, err
	}
	c := Change{live: applied.Live, resource: applied.Stored, method: applied.Method, assumption: applied.Assumption}
	c.drifted = applied.Drifted
	if !chart.IsService(written) || written.GroupVersionKind() == chart.Kind {
		return c, nil
	}
	return p.inNewestVersion(ctx, c)
}

// inNewestVersion returns the change of a service as the operator reads it.
func (p Previewer) inNewestVersion(ctx context.Context, c Change) (_ Change, err error) {
	c.resource, err = p.Chart.Convert(c.resource)
	if err != nil || c.live == nil {
		return c, err
	}
	c.live = &unstructured.Unstructured{}
	c.live.SetGroupVersionKind(chart.Kind)
	key := client.ObjectKeyFromObject(c.resource)
	if err := p.Client.Get(ctx, key, c.live); err != nil {
		return c, fmt.Errorf("read DataPowerService %s: %w", key, err)
	}
	if status, found := c.live.Object["status"]; found { // An older version lacks fields of the status.
		c.resource.Object["status"] = status
	}
	return c, nil
}
