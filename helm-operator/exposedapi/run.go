// SPDX-License-Identifier: Apache-2.0

package exposedapi

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/paths"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
)

// run is one reconcile of an API. It implements [kind.Run].
type run struct {
	kind.PlainRun
	*Source
	cr *unstructured.Unstructured
}

// Values reports whether the API gets its path, whether it is closed, and which rules must precede its own.
func (r run) Values(ctx context.Context) (map[string]any, error) {
	api := oda.Read(r.cr)
	place, known := r.cluster.paths.Place(api, r.settings.Settings)
	if !known {
		return nil, errUnknown
	}
	labels := map[string]any{}
	for k, v := range r.cr.GetLabels() {
		labels[k] = v
	}
	out := map[string]any{"name": r.cr.GetName(), "labels": labels}
	if err := r.addMetricsPort(ctx, api, out); err != nil {
		return nil, err
	}
	if place.Conflict != nil {
		out["conflict"] = place.Conflict.String()
		return out, nil
	}
	if len(place.Longer) > 0 {
		out["longerPaths"] = place.Longer
	}
	out["closed"] = r.settings.Closes(api) || place.Unshielded != ""
	out["withoutCORS"] = corsPolicyOf(r.cr, r.settings) == nil
	return out, r.withoutAliases(ctx, api.Namespace, api.Implementation, out)
}

// Repair revises the deployed values. The repair would otherwise restore a rule that the guard or the closer has
// removed.
func (r run) Repair(ctx context.Context, deployed map[string]any) (kind.Run, error) {
	operator, found := deployed[kind.ValuesKey].(map[string]any)
	if !found {
		return r, nil
	}
	api := oda.Read(&unstructured.Unstructured{Object: map[string]any{"spec": deployed}})
	api.Key = keyOf(r.cr)
	present := oda.Read(r.cr)
	if _, exposure := r.settings.Route(present); exposure == oda.Internal {
		operator["conflict"] = "its segment is internal"
	}
	isClosed := operator["closed"] == true || r.settings.Closes(present)
	place := r.cluster.paths.PlaceOf(paths.DeployedFor(api, r.settings.Settings, isClosed))
	operator["closed"] = isClosed || place.Unshielded != ""
	operator["longerPaths"] = place.Longer
	return r, r.withoutAliases(ctx, api.Namespace, api.Implementation, operator)
}

// Report computes the status, and updates the metrics, the guard and the closer.
func (r run) Report(ctx context.Context, objects kind.View) (kind.Report, error) {
	in, err := r.observe(ctx, r.cr, objects)
	if err != nil {
		return kind.Report{}, err
	}
	computed := status.Compute(in)
	report := kind.Report{
		Fields: map[string]any{}, Conditions: computed.Conditions,
		Events: status.Transitions(in.Conditions, computed.Conditions),
	}
	if computed.APIStatus != nil {
		report.Fields["apiStatus"], err = runtime.DefaultUnstructuredConverter.ToUnstructured(computed.APIStatus)
		if err != nil {
			return report, fmt.Errorf("encode the status: %w", err)
		}
	}
	if computed.Ready != nil {
		report.Fields["implementation"] = map[string]any{"ready": *computed.Ready}
	}
	report.Conditions = slices.Concat(report.Conditions, status.Progress(in, computed.Conditions))
	report.RequeueAfter = status.UntilStalled(in)
	for i := range report.Conditions {
		report.Conditions[i].ObservedGeneration = r.cr.GetGeneration()
	}
	r.cluster.metrics.setUnprotected(in.API.Key, isUnprotected(in))
	r.cluster.closer.serve(in.API.Key)
	r.cluster.metrics.setConditions(in.API.Key, computed.Conditions)
	r.cluster.guard.observeAPI(r.cr, isUndeployable(in.Conditions))
	if _, known := r.cluster.paths.Place(in.API, r.settings.Settings); !known {
		r.cluster.metrics.setConditions(in.API.Key, nil) // it was deleted during the reconcile
		r.cluster.guard.observeAPI(r.cr, false)
	}
	if kind, listed := objects.Listed(componentKind); listed && in.API.Component != "" {
		if in.API.External() {
			computed = externalStatus(r.cr)
		}
		report.AfterWrite = func(ctx context.Context) error { return r.cluster.report(ctx, in.API, kind, computed) }
	}
	return report, nil
}
