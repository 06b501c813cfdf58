// SPDX-License-Identifier: Apache-2.0

// Package chartcheck finds the mistakes of an edited chart by a trial, which renders a minimal resource.
//
// Three mistakes would block every resource, so they are errors: a template or its output that does not parse, a value
// that the chart's schema rejects, and a rendered kind that watches.yaml lacks. Any other failure is a warning, because
// real resources may have the fields that the minimal resource lacks.
package chartcheck

import (
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/helm-operator/render"
	"github.com/datapower-operator/datapower-operator/internal/config"
)

// trial is the check of one chart.
type trial struct {
	watch config.Watch
	chart *chart.Chart
	// spec is that of the minimal resource. It is nil for a kind that a user has added, whose fields are unknown.
	spec     map[string]any
	mistakes []error
	warnings []string
}

// Check tries the chart of a watch. It does not check the rendered kinds if the watch lists none.
func Check(
	w config.Watch, getenv func(string) string, capabilities *chartutil.Capabilities,
) (warnings []string, err error) {
	loaded, err := loader.LoadFiles(w.ChartFiles)
	if err != nil {
		return nil, fmt.Errorf("load chart %s: %w", w.ChartPath, err)
	}
	t := &trial{watch: w, chart: loaded, spec: minimalSpec(w, loaded)}
	top, err := t.renderValues(getenv, capabilities)
	if err != nil {
		return nil, fmt.Errorf("compute the values of chart %s: %w", w.ChartPath, err)
	}
	t.checkSchema(top)
	t.checkTemplates(top)
	if isOfServices(w) {
		for _, problem := range config.NullProblems(loaded.Values) {
			t.warnings = append(t.warnings, path.Join(w.ChartPath, chartutil.ValuesfileName)+": "+problem)
		}
	}
	if len(t.mistakes) > 0 {
		return nil, errors.Join(t.mistakes...)
	}
	return append(t.warnings, conditionalKinds(w, loaded)...), nil
}

func minimalSpec(w config.Watch, c *chart.Chart) map[string]any {
	switch {
	case w.Group == oda.Group:
		return map[string]any{"implementation": "trial", "path": "/trial", "port": int64(8080), "apiType": "openapi"}
	case isOfServices(w):
		return config.MinimalServiceSpec(c.Values)
	}
	return nil
}

// operatorValues returns the values that the operator adds to the spec of each service. It is nil for other kinds.
func operatorValues(w config.Watch) map[string]any {
	if !isOfServices(w) {
		return nil
	}
	return map[string]any{kind.ValuesKey: map[string]any{
		"budgeted": false, "heldVersion": "", "legacyVolumes": false, "stopped": false, "surge": false,
		"monitor":    map[string]any{"external": false, "peering": false},
		"references": map[string]any{"configMaps": map[string]any{}, "secrets": map[string]any{}},
		"revision":   map[string]any{},
	}}
}

func isOfServices(w config.Watch) bool {
	return w.Group == datapower.Group && w.Kind == "DataPowerService"
}

// renderValues returns the object that templates see as the dot.
func (t *trial) renderValues(getenv func(string) string, caps *chartutil.Capabilities) (chartutil.Values, error) {
	overrides, err := config.ParseOverrides(t.watch.OverrideValues, getenv)
	if err != nil {
		return nil, err
	}
	values, err := overrides.Merge(t.spec, operatorValues(t.watch))
	if err != nil {
		return nil, err
	}
	if err := chartutil.ProcessDependenciesWithMerge(t.chart, values); err != nil {
		return nil, err
	}
	const skipsSchema = true
	release := chartutil.ReleaseOptions{Name: "trial", Namespace: "trial", Revision: 1, IsInstall: true}
	return chartutil.ToRenderValuesWithSchemaValidation(t.chart, values, release, caps, skipsSchema)
}

func (t *trial) checkTemplates(top chartutil.Values) {
	files, err := engine.Render(t.chart, top)
	switch {
	case err == nil:
	case strings.HasPrefix(err.Error(), "parse error"): // Helm has no type for this error.
		t.refuse("", "%v; correct the template", err)
	default:
		t.warn(err)
	}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if !strings.HasSuffix(name, "NOTES.txt") {
			t.checkOutput(top, name, files[name])
		}
	}
}

func (t *trial) checkOutput(top chartutil.Values, name, output string) {
	file := strings.TrimPrefix(name, t.chart.Name()+"/")
	objects, err := render.Parse(output)
	switch {
	case err == nil:
	case t.spec == nil, t.parsesWithMoreFields(top, name): // An absent field can be the cause.
		t.warn(fmt.Errorf("%s: %w", file, err))
	default:
		t.refuse(file, "%v; correct the template, whose output helm template --debug prints", err)
	}
	for _, object := range objects {
		if err := CheckKind(t.watch, object); err != nil {
			t.refuse(file, "%v", err)
		}
		if err := checkFields(object); err != nil {
			t.warn(fmt.Errorf("%s: %s: %w", file, object.GetKind(), err))
		}
	}
}

// parsesWithMoreFields reports whether a template prints valid YAML once the unset fields have a text. For example,
// "owner: {{ .Values.serviceAccountName }}@example.com" works for every service that names its account.
func (t *trial) parsesWithMoreFields(top chartutil.Values, name string) bool {
	values, _ := top["Values"].(chartutil.Values)
	values = maps.Clone(values)
	top = maps.Clone(top)
	top["Values"] = values
	for _, key := range slices.Sorted(maps.Keys(t.chart.Values)) {
		if values[key] != nil {
			continue
		}
		values[key] = "trial"
		files, err := engine.Render(t.chart, top)
		if err != nil { // The field is no text.
			values[key] = nil
			continue
		}
		if _, err := render.Parse(files[name]); err == nil {
			return true
		}
	}
	return false
}

func (t *trial) refuse(file, format string, args ...any) {
	at := path.Join(t.watch.ChartPath, file)
	t.mistakes = append(t.mistakes, fmt.Errorf("%s: %s", at, fmt.Sprintf(format, args...)))
}

func (t *trial) warn(cause error) {
	t.warnings = append(t.warnings, fmt.Sprintf("%s cannot render a minimal %s: %v; check the chart with helm template",
		t.watch.ChartPath, t.watch.Kind, cause))
}
