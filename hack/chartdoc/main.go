// SPDX-License-Identifier: Apache-2.0

// Command chartdoc generates values.schema.json and README.md of each chart from its values.yaml and from the CRD of
// its custom resource, and the objects that the operator's own chart installs.
//
//	go run ./hack/chartdoc
package main

import (
	"fmt"
	"os"
	"path/filepath"

	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"
)

// source describes the input files of one chart; paths are relative to the repository's root.
type source struct {
	folder string
	// crd is empty if the values are not the spec of a custom resource.
	crd string
	// version of the custom resource whose spec the values are.
	version string
	// readme is the name of the template.
	readme string
	// loose are spec fields that the chart's schema does not validate, because invalid values in them must not block
	// the rendering of the other objects.
	loose []string
	// stored has the schema of each value that values.yaml lacks, by the value's path. Users' stored copies of
	// values.yaml still have these values, so the chart's schema must admit them.
	stored map[string]object
	// kustomizations are built into files of the chart, by their names.
	kustomizations map[string]string
	// copies are files of the chart that are copied from another chart, by their names.
	copies map[string]string
}

var sources = []source{
	{
		folder: "helm-charts/datapowerservice", version: "v1beta3", readme: "README.md.tmpl",
		crd: "config/crd/bases/datapower.ibm.com_datapowerservices.yaml",
		stored: map[string]object{
			"operator.hold": {"const": false, "description": "Ignored. Copies of the values of release 0.6.0 have it."},
		},
		copies: map[string]string{
			"templates/_capabilities.tpl": "helm-charts/exposedapi/templates/_capabilities.tpl",
			"templates/_tracking.tpl":     "helm-charts/exposedapi/templates/_tracking.tpl",
		},
	},
	{
		folder: "helm-charts/exposedapi", version: "v1", readme: "exposedapi.md.tmpl",
		crd: "config/crd/oda/bases/oda.tmforum.org_exposedapis.yaml",
		loose: []string{
			"name", "apiType", "developerUI", "segment", "basicAuth", "CORS", "apiKeyVerification", "rateLimit", "quota",
			"OASValidation", "specification", "template", "resources", "required",
		},
	},
	{
		folder: "config/chart", readme: "operator.md.tmpl",
		kustomizations: map[string]string{
			"manifests/crds.yaml": "config/crd", "manifests/operator.yaml": "config/default", "manifests/prometheus.yaml": "config/prometheus",
		},
	},
}

func main() {
	if err := run("."); err != nil {
		fmt.Fprintln(os.Stderr, "chartdoc:", err)
		os.Exit(1)
	}
}

// run writes the files into the repository at root.
func run(root string) error {
	for _, src := range sources {
		files, err := src.generate(root)
		if err != nil {
			return fmt.Errorf("%s: %w", src.folder, err)
		}
		for name, content := range files {
			if err := os.WriteFile(filepath.Join(root, src.folder, name), content, 0o644); err != nil {
				return fmt.Errorf("while writing a generated file: %w", err)
			}
		}
	}
	return nil
}

// generate returns the generated files of one chart by their names.
func (src source) generate(root string) (map[string][]byte, error) {
	var inputs [3][]byte
	for i, path := range []string{src.folder + "/values.yaml", src.folder + "/Chart.yaml", src.crd} {
		if path == "" {
			continue
		}
		var err error
		if inputs[i], err = os.ReadFile(filepath.Join(root, path)); err != nil {
			return nil, err
		}
	}
	entries, err := parseValues(inputs[0])
	if err != nil {
		return nil, fmt.Errorf("values.yaml: %w", err)
	}
	schema, err := src.valuesSchema(entries, inputs[2])
	if err == nil {
		schema, err = withMonitorSchema(root, schema)
	}
	if err == nil {
		schema, err = withChartSchemas(root, schema)
	}
	if err != nil {
		return nil, fmt.Errorf("while making the schema: %w", err)
	}
	edits, err := readEdits(root)
	if err != nil {
		return nil, fmt.Errorf("while reading the edits after rendering: %w", err)
	}
	readme, err := renderReadme(src.readme, inputs[1], entries, edits...)
	if err != nil {
		return nil, fmt.Errorf("while making the README: %w", err)
	}
	files := map[string][]byte{"values.schema.json": schema, "README.md": readme}
	return files, src.addFiles(root, files)
}

// addFiles adds the chart's copied files and built kustomizations.
func (src source) addFiles(root string, files map[string][]byte) (err error) {
	for name, original := range src.copies {
		if files[name], err = os.ReadFile(filepath.Join(root, original)); err != nil {
			return err
		}
	}
	for name, folder := range src.kustomizations {
		built, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(filesys.MakeFsOnDisk(), filepath.Join(root, folder))
		if err != nil {
			return fmt.Errorf("while building %s: %w", folder, err)
		}
		if files[name], err = built.AsYaml(); err != nil {
			return fmt.Errorf("while writing %s: %w", name, err)
		}
	}
	return nil
}
