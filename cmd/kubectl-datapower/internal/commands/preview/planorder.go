// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"context"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/forecast"
)

// inAnyOrder corrects a forecast for each order in which the operator can see the writes.
func (p planner) inAnyOrder(
	ctx context.Context, c Change, inputs []input, final datapowerservice.Forecast,
) datapowerservice.Forecast {
	final = p.withInputsFirst(ctx, c, inputs, final)
	return p.withValuesLast(ctx, c, inputs, final)
}

// withInputsFirst corrects a forecast for the case that the operator sees the new inputs before the new spec. An apply
// is not atomic, so a protection that the same apply adds can come too late.
func (p planner) withInputsFirst(
	ctx context.Context, c Change, inputs []input, final datapowerservice.Forecast,
) datapowerservice.Forecast {
	if c.live == nil || final.Effect == forecast.Outage {
		return final
	}
	used := p.filesUsedBy(c.live)
	early := slices.DeleteFunc(slices.Clone(inputs), func(in input) bool {
		return in.isUnchanged || !slices.Contains(used, p.filesByKey[keyOf(in.stored)])
	})
	isSameService := hasSameContent(c.live, c.resource) &&
		maps.Equal(c.live.GetAnnotations(), c.resource.GetAnnotations())
	hasEarlyWrite := len(early) > 0 || p.hasNewValues
	if isSameService || !hasEarlyWrite {
		return final
	}
	return withEarlyEffect(final, p.forecastBetween(ctx, c, early), "DataPowerService "+c.live.GetName())
}

// withValuesLast corrects a forecast for the case that the operator sees the files before the new chart values, which
// can take a minute to arrive.
func (p planner) withValuesLast(
	ctx context.Context, c Change, inputs []input, final datapowerservice.Forecast,
) datapowerservice.Forecast {
	if c.live == nil || p.installed == nil || final.Effect == forecast.Outage {
		return final
	}
	editsInput := slices.ContainsFunc(inputs, func(in input) bool { return !in.isUnchanged })
	if !editsInput && hasSameContent(c.live, c.resource) {
		return final
	}
	p.Chart = p.installed
	return withEarlyEffect(final, p.forecast(ctx, c, p.objects.with(inputs...)), "the chart values")
}

// withEarlyEffect adds to the final forecast of a service what can happen between the writes. first names the write
// that protects the service.
func withEarlyEffect(final, between datapowerservice.Forecast, first string) datapowerservice.Forecast {
	remedy := " depends on the order of the writes: apply " + first + " first"
	isStopped := isAtLeast(final.Effect, forecast.Blocked)
	switch {
	case between.Effect == forecast.Unknown:
		return withUnknown(final, between)
	case slices.Contains(between.WaitsFor, "pause"):
	case between.Effect == forecast.Outage && isStopped:
		final.Notes = append(final.Notes, "an outage"+remedy)
	case between.Effect == forecast.Outage:
		final.Effect = forecast.Outage
		final.Notes = append(final.Notes, "the outage"+remedy)
	case between.Restarts > 0 && isStopped:
		final.Notes = append(final.Notes, "a restart"+remedy)
	}
	return final
}

// withUnknown returns the forecast if a further check has no result. A refusal keeps its object, field and reason.
func withUnknown(final, unknown datapowerservice.Forecast) datapowerservice.Forecast {
	if final.Effect != forecast.Refused {
		return unknown
	}
	final.Notes = append(final.Notes, unknown.Cause)
	return final
}

// forecastBetween plans the live spec with new inputs.
func (p planner) forecastBetween(ctx context.Context, c Change, inputs []input) datapowerservice.Forecast {
	// The new ports take effect as soon as the spec arrives, so a listener that moves with its targetPort is not lost.
	between := Change{live: c.live, resource: c.live.DeepCopy()}
	if exposed, found, _ := unstructured.NestedFieldNoCopy(c.resource.Object, "spec", "expose"); found {
		_ = unstructured.SetNestedField(between.resource.Object, exposed, "spec", "expose") // The spec is a map.
	}
	cluster := overlay{cluster: p.objects.cluster}
	withAll := p.forecast(ctx, between, cluster.with(inputs...))
	if !isAtLeast(withAll.Effect, forecast.Blocked) || len(inputs) < 2 {
		return withAll
	}
	// A passing refusal is no effect. But another input may have begun a rollout before the refused input arrives.
	for _, in := range inputs {
		withOne := p.forecast(ctx, between, cluster.with(in))
		if withOne.Effect == forecast.Outage {
			return withOne
		}
	}
	return withAll
}
