// SPDX-License-Identifier: Apache-2.0

package render

import (
	"maps"

	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chartutil"
	"k8s.io/apimachinery/pkg/runtime"
)

// unvalidatedValues is [chartutil.ToRenderValues] without validation, for a chart without subcharts. Helm copies all
// defaults by reflection, which takes a sixth of a render. So Helm gets only the defaults that it has to merge.
func unvalidatedValues(c *chart.Chart, r Request, options chartutil.ReleaseOptions) (chartutil.Values, error) {
	toMerge, others := &chart.Chart{Metadata: c.Metadata, Values: map[string]any{}}, map[string]any{}
	for key, value := range c.Values {
		if _, isGiven := r.Values[key]; isGiven {
			toMerge.Values[key] = value
		} else {
			others[key] = runtime.DeepCopyJSONValue(value) // Templates can change the values.
		}
	}
	top, err := chartutil.ToRenderValuesWithSchemaValidation(toMerge, r.Values, options, r.Capabilities, true)
	if values, ok := top["Values"].(chartutil.Values); ok {
		maps.Copy(values, others)
	}
	return top, err
}
