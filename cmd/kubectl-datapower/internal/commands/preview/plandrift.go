// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"context"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/forecast"
)

// withDriftKept corrects a forecast for a tool that does not restore a field that someone else has changed. For
// example, the file still says 3 replicas after a scale-down to 1. Helm 3 then restarts the only gateway.
func (p planner) withDriftKept(
	ctx context.Context, c Change, inputs []input, final datapowerservice.Forecast,
) datapowerservice.Forecast {
	if len(c.drifted) == 0 || isAtLeast(final.Effect, forecast.Outage) {
		return final
	}
	c.resource = c.resource.DeepCopy()
	var fields []string
	for _, path := range c.drifted {
		if value, found, _ := unstructured.NestedFieldNoCopy(c.live.Object, path...); found {
			_ = unstructured.SetNestedField(c.resource.Object, value, path...) // The file has this path.
		}
		fields = append(fields, strings.Join(path, "."))
	}
	note := "Helm 3 may keep the live " + strings.Join(fields, ", ")
	kept := p.forecast(ctx, c, p.objects.with(inputs...))
	if p.inAnyOrder(ctx, c, inputs, kept).Effect == forecast.Outage {
		final.Effect = forecast.Outage
		note += ": restore the file's value first"
	}
	final.Notes = append(final.Notes, note)
	return final
}
