// SPDX-License-Identifier: Apache-2.0

package chart_test

import (
	"bytes"
	"sync"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chartutil"
)

// compiledSchemas has a *jsonschema.Schema for each text of a values.schema.json.
var compiledSchemas sync.Map

// renderValues returns what [chartutil.ToRenderValues] returns. Helm compiles the chart's schema in each call, which
// takes longer than the render. So valid values meet only a cached schema, and Helm judges all other values.
func renderValues(
	loaded *chart.Chart, vals map[string]any, options chartutil.ReleaseOptions, capabilities *chartutil.Capabilities,
) (chartutil.Values, error) {
	const skipsSchema = true
	top, err := chartutil.ToRenderValuesWithSchemaValidation(loaded, vals, options, capabilities, skipsSchema)
	if err != nil || loaded.Schema == nil {
		return top, err
	}
	schema, err := compiledSchema(loaded.Schema)
	if err != nil {
		return nil, err
	}
	merged := top["Values"].(chartutil.Values)
	if schema.Validate(merged.AsMap()) == nil {
		return top, nil
	}
	return chartutil.ToRenderValues(loaded, vals, options, capabilities)
}

func compiledSchema(text []byte) (*jsonschema.Schema, error) {
	if known, found := compiledSchemas.Load(string(text)); found {
		return known.(*jsonschema.Schema), nil
	}
	document, err := jsonschema.UnmarshalJSON(bytes.NewReader(text))
	if err != nil {
		return nil, err
	}
	const url = "file:///values.schema.json"
	compiler := jsonschema.NewCompiler()
	if err := compiler.AddResource(url, document); err != nil {
		return nil, err
	}
	schema, err := compiler.Compile(url)
	if err != nil {
		return nil, err
	}
	compiledSchemas.Store(string(text), schema)
	return schema, nil
}
