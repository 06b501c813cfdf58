// SPDX-License-Identifier: Apache-2.0

package undo

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/discovery"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig"
)

// The stand-ins are rendered in place of spec.version and the licence ID. The operator may know channels that the
// plugin does not know, and a service of an older API version has no licence ID.
const (
	standInVersion = "10.6.0.1"
	standInLicense = "L-0000-000000"
)

var errNotAssembled = errors.New("the gateway's configuration cannot be assembled")

// effects are what the operator makes of a spec, apart from the content of Secrets and ConfigMaps.
type effects struct {
	// gateway is equal for two specs if a change from one to the other restarts no gateway.
	gateway string
	// objects are the rendered objects other than the StatefulSet, by kind and name, for example "Service shop".
	objects map[string]*unstructured.Unstructured
}

// predictor computes the effects of specs of one service. It reads no Secret and no ConfigMap of the service, so it
// also works while they are missing or invalid.
type predictor struct {
	service  *v1beta3.DataPowerService
	chart    *chart.Chart
	cluster  chart.Cluster
	settings gatewayconfig.Settings
}

func newPredictor(ctx context.Context, c cli.Clients, service *v1beta3.DataPowerService) (p predictor, err error) {
	p.service = service
	site, _ := chart.ReadSite(ctx, c.Objects, datapower.DefaultOperatorNamespace) // Tenants may not read it.
	// The settings concern only APIs, and an invalid setting must not prevent an undo.
	if p.chart, err = chart.Load("", chart.Site{Values: site.Values}); err != nil {
		return p, fmt.Errorf("load the chart with the operator's values: %w", err)
	}
	if p.settings, err = gatewayconfig.SettingsFrom(p.chart.Values); err != nil {
		return p, fmt.Errorf("read the chart's values: %w", err)
	}
	if p.cluster.Capabilities, err = discovery.NewCapabilities(c.Discovery).Get(); err != nil {
		return p, fmt.Errorf("read the API versions of the cluster: %w", err)
	}
	return p, nil
}

// effectsOf returns an error for a spec that the operator would refuse to render.
func (p predictor) effectsOf(spec specFields) (effects, error) {
	service, err := spec.applyTo(p.service)
	if err != nil {
		return effects{}, err
	}
	assembled := gatewayconfig.Assemble(gatewayconfig.Input{
		Name: service.Name, Spec: &service.Spec, Settings: p.settings, Offline: true,
	})
	if problems := assembled.Findings.Errors().Strings(); len(problems) > 0 {
		return effects{}, fmt.Errorf("%w: %s", errNotAssembled, strings.Join(problems, "; "))
	}
	// The licence counts, because it decides which version of a channel the gateways may run.
	gateway := []any{service.Spec.Version, service.Spec.License, v1beta3.References(service)}
	gateway = append(gateway, extrasOf(service.Spec))
	for _, part := range assembled.Parts {
		gateway = append(gateway, part.Digest)
	}
	objects, err := p.render(service)
	if err != nil {
		return effects{}, err
	}
	e := effects{objects: map[string]*unstructured.Unstructured{}}
	for _, object := range objects {
		if object.GetKind() != "StatefulSet" {
			e.objects[object.GetKind()+" "+object.GetName()] = object
			continue
		}
		template, _, _ := unstructured.NestedFieldNoCopy(object.Object, "spec", "template")
		gateway = append(gateway, template)
	}
	text, err := json.Marshal(gateway)
	e.gateway = string(text)
	return e, err
}

// extrasOf returns the fields that are compared as they are written, and not as they are rendered. Their effect can
// depend on chart values that a tenant may not read.
func extrasOf(spec v1beta3.DataPowerServiceSpec) []any {
	return []any{spec.ExtraInitContainers, spec.ExtraVolumes, spec.ExtraVolumeMounts, spec.AutomountServiceAccountToken}
}

// render renders the service with a version and a licence that every chart accepts.
func (p predictor) render(service *v1beta3.DataPowerService) ([]*unstructured.Unstructured, error) {
	service = service.DeepCopy()
	service.SetGroupVersionKind(chart.Kind)
	service.Spec.ExtraInitContainers = []v1beta3.ExtraContainer{} // Mounts may name a volume of unknown chart values.
	service.Spec.ExtraVolumeMounts = []v1beta3.ExtraVolumeMount{}
	service.Spec.Version = standInVersion
	service.Spec.License = v1beta3.License{
		Accept: true, License: standInLicense, Use: cmp.Or(service.Spec.License.Use, "production"),
	}
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(service)
	if err != nil {
		return nil, fmt.Errorf("convert DataPowerService %s: %w", service.Name, err)
	}
	return p.chart.Render(&unstructured.Unstructured{Object: fields}, p.cluster)
}

// deletions names the existing objects that the chart renders for one of the specs before, but not for the spec after.
func (p predictor) deletions(
	ctx context.Context, c cli.Clients, after specFields, before ...specFields,
) ([]string, error) {
	remaining, err := p.effectsOf(after)
	if err != nil {
		return nil, err
	}
	dropped := map[string]*unstructured.Unstructured{}
	for _, spec := range before {
		if e, err := p.effectsOf(spec); err == nil { // A spec that cannot be rendered has created no object.
			maps.Copy(dropped, e.objects)
		}
	}
	var names []string
	for _, name := range slices.Sorted(maps.Keys(dropped)) {
		if remaining.objects[name] == nil && p.mayOwn(ctx, c, dropped[name]) {
			names = append(names, name)
		}
	}
	return names, nil
}

// mayOwn reports whether a rendered object exists and belongs to the service. It is also true for an object that the
// user cannot read, so that no deletion goes unmentioned.
func (p predictor) mayOwn(ctx context.Context, c cli.Clients, rendered *unstructured.Unstructured) bool {
	live := &unstructured.Unstructured{}
	live.SetGroupVersionKind(rendered.GroupVersionKind())
	if err := c.Objects.Get(ctx, client.ObjectKey{Namespace: c.Namespace, Name: rendered.GetName()}, live); err != nil {
		return !apierrors.IsNotFound(err) && !meta.IsNoMatchError(err)
	}
	return metav1.IsControlledBy(live, p.service)
}
