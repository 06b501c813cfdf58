package config

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"slices"

	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"
	"k8s.io/apimachinery/pkg/runtime"
)

// MinimalServiceSpec returns the spec of a service that takes all it can from the values of a chart.
func MinimalServiceSpec(chartValues map[string]any) map[string]any {
	spec := map[string]any{
		"license": map[string]any{"accept": true, "use": "production", "license": "L-EYGU-PVGRBC"},
		// So many that a PodDisruptionBudget is rendered, and fails only if it fits no service.
		"replicas": int64(100),
	}
	if chartValues["version"] == nil {
		spec["version"] = "10.6.0.11"
	}
	return spec
}

// tryGivenValues is [renderTrial] for a chart whose defaults were merged with the given values. If nulls cause the
// failure, the error names them, which the error of a template does not.
func tryGivenValues(c *chart.Chart, defaults, given map[string]any) error {
	failure := renderTrial(c)
	nulls := harmfulNulls(given)
	if failure == nil || len(nulls) == 0 {
		return failure
	}
	restored := *c
	restored.Values = runtime.DeepCopyJSON(c.Values)
	for at := range nulls {
		parentOf(restored.Values, at)[path.Base(at)] = parentOf(defaults, at)[path.Base(at)]
	}
	return cmp.Or(renderTrial(&restored), errors.New(joinProblems(nulls)))
}

// renderTrial renders a minimal service. Templates have rules that no schema can express, and values that break one
// would block every service.
func renderTrial(c *chart.Chart) error {
	spec := MinimalServiceSpec(c.Values)
	release := chartutil.ReleaseOptions{Name: "trial", Namespace: "trial"}
	// The chart assumes all optional kinds unless the capabilities list StatefulSets. The cluster may lack those kinds.
	cluster := chartutil.DefaultCapabilities.Copy()
	cluster.APIVersions = slices.Concat(cluster.APIVersions, []string{"apps/v1/StatefulSet"})
	values, err := chartutil.ToRenderValuesWithSchemaValidation(c, spec, release, cluster, true)
	if err == nil {
		_, err = engine.Render(c, values)
	}
	if err != nil {
		return fmt.Errorf("the chart cannot render a minimal service with these values: %w", err)
	}
	return nil
}
