// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"cmp"
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/forecast"
)

// withHeldBackFields names the changes that the service's ignore-drift rules will keep from its objects. It compares
// two results of the chart, because the live value of such a field belongs to another program.
func (p planner) withHeldBackFields(
	ctx context.Context, c Change, inputs []input, final datapowerservice.Forecast,
) datapowerservice.Forecast {
	rules := *p.writerOf(c.resource).IgnoredIfRendered
	if len(rules) == 0 || c.live == nil || isAtLeast(final.Effect, forecast.Refused) {
		return final
	}
	planned, plannedErr := p.renderService(ctx, c, p.objects.with(inputs...))
	p.Chart = cmp.Or(p.installed, p.Chart)
	live := Change{live: c.live, resource: c.live}
	deployed, deployedErr := p.renderService(ctx, live, overlay{cluster: p.objects.cluster})
	if plannedErr != nil || deployedErr != nil {
		p.remarks.skip("what ignore-drift holds back in %s, because its live spec cannot be rendered", keyOf(c.live))
		return final
	}
	for _, after := range planned {
		ref := apply.RefOf(after)
		at := slices.IndexFunc(deployed, func(u *unstructured.Unstructured) bool { return apply.RefOf(u) == ref })
		if at < 0 { // A new object gets all its fields.
			continue
		}
		for _, pointer := range rules.HeldBack(deployed[at], after) {
			final.Notes = append(final.Notes, "ignore-drift holds back the change of "+pointer+" in "+ref.String())
		}
	}
	return final
}
