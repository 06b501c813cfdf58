package render

import (
	"bytes"
	"fmt"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chartutil"
)

// compileSchema compiles values.schema.json once, which Helm would do at each render. It returns nil for what it leaves
// to Helm: subcharts, references to other documents, and the report of an invalid schema.
func compileSchema(c *chart.Chart) *jsonschema.Schema {
	const url = "file:///values.schema.json"
	document, err := jsonschema.UnmarshalJSON(bytes.NewReader(c.Schema))
	compiler := jsonschema.NewCompiler()
	compiler.UseLoader(jsonschema.SchemeURLLoader{}) // The default loader would read files, which Helm refuses.
	if err != nil || len(c.Dependencies()) > 0 || compiler.AddResource(url, document) != nil {
		return nil
	}
	schema, err := compiler.Compile(url)
	if err != nil {
		return nil
	}
	return schema
}

// renderValues is [chartutil.ToRenderValues] with the compiled schema. Helm validates invalid values again, so that
// users get its message.
func (c *Chart) renderValues(private *chart.Chart, r Request) (chartutil.Values, error) {
	// Revision and IsInstall are those of `helm template`.
	options := chartutil.ReleaseOptions{Name: ReleaseName(r.Name), Namespace: r.Namespace, Revision: 1, IsInstall: true}
	if c.schema != nil {
		top, err := unvalidatedValues(private, r, options)
		if values, ok := top["Values"].(chartutil.Values); err == nil && ok && c.schema.Validate(values.AsMap()) == nil {
			return top, nil
		}
	}
	top, err := chartutil.ToRenderValues(private, r.Values, options, r.Capabilities)
	if err != nil {
		return nil, fmt.Errorf("compute values: %w", err)
	}
	return top, nil
}
