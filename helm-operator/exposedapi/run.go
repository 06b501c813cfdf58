// SPDX-License-Identifier: Apache-2.0

package exposedapi

import (
	"context"
	"errors"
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
	if place.Rewrite != nil {
		out["rewrite"] = place.Rewrite
	}
	if r.ignoreRuleOf(r.cr) != "" {
		out["ignoresRules"] = true // The rule's removal thus changes the inputs, and deploys the route again.
	}
	out["closed"] = r.settings.Closes(api) || place.Obstacle != nil
	out["withoutCORS"] = corsPolicyOf(r.cr, r.settings) == nil
	return out, r.withoutAliases(ctx, api, out)
}

// Repair implements [kind.Run].
func (r run) Repair(context.Context, map[string]any) (kind.Run, error) { return repair{r}, nil }

// repair restores the objects of the last deployment.
type repair struct{ run }

// Stage corrects the route. The repair would otherwise restore a rule that the corrector has removed.
func (r repair) Stage(
	ctx context.Context, _ kind.Staging, rendered kind.Objects,
) (staged kind.Objects, _ kind.Commit, err error) {
	permitted := paths.Corrections{RefreshCopies: true, Restrict: true}
	if !r.settings.AllowExternalName {
		permitted.Forbids = r.cluster.aliasTest(ctx, r.cr.GetNamespace(), &err)
	}
	for _, object := range rendered {
		if object.GroupVersionKind().GroupKind() != virtualServiceKind {
			staged = append(staged, object)
		} else if rules, _ := r.cluster.paths.Correct(keyOf(r.cr), object, permitted); len(rules) > 0 {
			object = object.DeepCopy()
			err = errors.Join(err, unstructured.SetNestedSlice(object.Object, rules, "spec", "http"))
			staged = append(staged, object)
		}
	}
	return staged, nil, err
}

// Report computes the status, and updates the metrics and the corrector.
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
	r.cluster.metrics.setConditions(in.API.Key, computed.Conditions)
	r.cluster.corrector.setServed(in.API.Key, true)
	r.cluster.corrector.setUndeployable(r.cr, isUndeployable(in.Conditions))
	if _, known := r.cluster.paths.Place(in.API, r.settings.Settings); !known {
		r.cluster.metrics.setConditions(in.API.Key, nil) // it was deleted during the reconcile
		r.cluster.corrector.setUndeployable(r.cr, false)
	}
	r.cluster.corrector.schedule(in.API.Namespace, r.settings.Settings)
	if kind, listed := objects.Listed(componentKind); listed && in.API.Component != "" {
		if in.API.External() {
			computed = externalStatus(r.cr)
		}
		report.AfterWrite = func(ctx context.Context) error { return r.cluster.report(ctx, in.API, kind, computed) }
	}
	return report, nil
}
