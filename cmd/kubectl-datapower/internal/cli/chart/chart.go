// SPDX-License-Identifier: Apache-2.0

// Package chart gives the plugin the operator's charts, with their defaults and catalogue.
package chart

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"

	"helm.sh/helm/v3/pkg/chartutil"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	operator "github.com/datapower-operator/datapower-operator"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/internal/chartcheck"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/webhooks/conversion"
)

// Kind is the newest version of DataPowerService.
var Kind = v1beta3.GroupVersion.WithKind("DataPowerService")

// IsService reports whether an object is a DataPowerService of any version.
func IsService(u *unstructured.Unstructured) bool {
	return u.GroupVersionKind().GroupKind() == Kind.GroupKind()
}

// Chart has the loaded charts of services and APIs.
type Chart struct {
	*config.Service
	// APIs has the settings of each kind of API.
	APIs map[string]config.APISettings
	// Warnings are about the chart of --chart and the site's values.
	Warnings []string
	// SiteValues are the chart values that the site has set.
	SiteValues config.ChartValues

	watches map[schema.GroupKind]watch
	// edited is the watch of --chart. It has kinds only if the user's watches.yaml was found.
	edited config.Watch
}

// watch is what renders one kind of resource.
type watch struct {
	templates *render.Chart
	overrides *config.Overrides
	config.Watch
}

// Load loads the embedded charts for a site. The chart at path replaces that of services, unless path is "".
func Load(path string, site Site) (*Chart, error) {
	getenv := func(name string) string { return site.Settings[name] }
	forEmbedded := maps.Clone(site.Values)
	if path != "" {
		maps.DeleteFunc(forEmbedded, func(key, _ string) bool { return key != config.APIValuesKey })
	}
	loaded, err := config.LoadFS(operator.Files, "watches.yaml", getenv, forEmbedded)
	if err != nil {
		return nil, err
	}
	isService := func(w config.Watch) bool { return w.GroupVersionKind == Kind }
	service := &loaded.Watches[slices.IndexFunc(loaded.Watches, isService)]
	c := &Chart{APIs: loaded.APIs, SiteValues: site.Values, watches: map[schema.GroupKind]watch{}}
	if path != "" {
		if err := c.replaceChart(service, path, site.Values, getenv); err != nil {
			return nil, err
		}
	}
	c.Warnings = append(c.Warnings, site.Values.NullWarnings()...)
	for _, w := range loaded.Watches {
		templates, loadErr := render.LoadFiles(w.ChartFiles)
		overrides, parseErr := config.ParseOverrides(w.OverrideValues, getenv)
		if err := errors.Join(loadErr, parseErr); err != nil {
			return nil, err
		}
		c.watches[w.GroupKind()] = watch{templates, overrides, w}
	}
	c.Service, err = config.NewService(c.watches[Kind.GroupKind()].templates.Values(), service.OverrideValues, getenv)
	return c, err
}

// replaceChart gives a watch the user's chart, and checks that chart as the operator does at its start.
func (c *Chart) replaceChart(w *config.Watch, path string, given config.ChartValues, getenv func(string) string) error {
	kinds, err := config.KindsOfChart(path, w.GroupKind())
	if err != nil {
		return err
	}
	var valuesErr error
	w.ChartFiles, valuesErr = config.LoadChart(path, given)
	if valuesErr != nil {
		// The values are to blame only if the chart is valid without them.
		if w.ChartFiles, err = config.LoadChart(path, nil); err != nil {
			const hint = "--chart names a copy of helm-charts/datapowerservice; omit it for the built-in one"
			return fmt.Errorf("%w: %s", err, hint)
		}
	}
	if kinds != nil {
		w.Kinds = kinds
	}
	c.edited = *w
	c.edited.ChartPath = path
	c.edited.Kinds = kinds
	c.Warnings, err = chartcheck.Check(c.edited, getenv, chartcheck.AssumedCapabilities())
	return cmp.Or(err, valuesErr)
}

// Version returns the version of the chart of services.
func (c *Chart) Version() string { return c.watches[Kind.GroupKind()].templates.Version() }

// Name returns the chart of services as status.deployedRelease names it.
func (c *Chart) Name() string {
	return c.watches[Kind.GroupKind()].templates.Name() + "-" + c.Version()
}

// Renders reports whether an object is a service or an API.
func (c *Chart) Renders(u *unstructured.Unstructured) bool { return c.watchOf(u).templates != nil }

// Watch returns the entry of watches.yaml for a service or an API.
func (c *Chart) Watch(u *unstructured.Unstructured) config.Watch { return c.watchOf(u).Watch }

func (c *Chart) watchOf(u *unstructured.Unstructured) watch {
	return c.watches[u.GroupVersionKind().GroupKind()]
}

// Convert returns a service as v1beta3, as the conversion webhook does.
func (c *Chart) Convert(service *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	if service.GroupVersionKind() == Kind {
		return service.DeepCopy(), nil
	}
	converter := conversion.Converter{CurrentName: c.Catalogue.CurrentName, LicenseID: c.Catalogue.OnlyLicense}
	raw, err := service.MarshalJSON()
	if err == nil {
		raw, err = converter.ConvertObject(raw, Kind.GroupVersion().String())
	}
	if err != nil {
		return nil, fmt.Errorf("convert DataPowerService %s: %w: write it as %s", service.GetName(), err, Kind.GroupVersion())
	}
	converted := &unstructured.Unstructured{}
	return converted, converted.UnmarshalJSON(raw)
}

// Cluster is what the operator reads from a cluster before it renders. The zero value renders like helm template.
type Cluster struct {
	Values       map[string]any
	Capabilities *chartutil.Capabilities
	// Settings are merged over the spec, as for a stage of a rollout.
	Settings map[string]any
}

// Render returns the objects of a service or an API, in install order.
func (c *Chart) Render(resource *unstructured.Unstructured, cluster Cluster) ([]*unstructured.Unstructured, error) {
	request := render.Request{
		Name: resource.GetName(), Namespace: cmp.Or(resource.GetNamespace(), "default"),
		Capabilities: cluster.Capabilities,
	}
	if request.Capabilities == nil {
		request.Capabilities = chartcheck.AssumedCapabilities()
	}
	spec, _, err := unstructured.NestedMap(resource.Object, "spec")
	if err != nil {
		return nil, fmt.Errorf("read spec: %w", err)
	}
	delete(spec, kind.ValuesKey) // The operator also ignores this field.
	var mapped map[string]any
	if cluster.Values != nil {
		mapped = map[string]any{kind.ValuesKey: cluster.Values}
	}
	if request.Values, err = c.watchOf(resource).overrides.Merge(spec, mapped); err != nil {
		return nil, err
	}
	if cluster.Settings != nil {
		if request.Values, err = c.watchOf(resource).overrides.Merge(request.Values, cluster.Settings); err != nil {
			return nil, err
		}
	}
	out, err := c.watchOf(resource).templates.Render(request)
	if IsService(resource) {
		for _, object := range out.Objects {
			err = cmp.Or(err, chartcheck.CheckKind(c.edited, object))
		}
	}
	if err != nil {
		return nil, fmt.Errorf("render %s %s/%s: %w", resource.GetKind(), request.Namespace, request.Name, err)
	}
	return out.Objects, nil
}
