// SPDX-License-Identifier: Apache-2.0

package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// withChartSchemas gives each key of chartValues the schema of its chart, so that Helm itself refuses a typo. A schema
// without chartValues is returned unchanged.
func withChartSchemas(root string, text []byte) ([]byte, error) {
	var schema object
	if err := json.Unmarshal(text, &schema); err != nil {
		return nil, err
	}
	chartValues, found := schema["properties"].(object)["chartValues"].(object)
	if !found {
		return text, nil
	}
	for _, src := range sources {
		key, found := chartValues["properties"].(object)[filepath.Base(src.folder)].(object)
		if !found {
			continue
		}
		files, err := src.generate(root)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", src.folder, err)
		}
		var nested object
		if err := json.Unmarshal(files["values.schema.json"], &nested); err != nil {
			return nil, err
		}
		key["properties"], key["additionalProperties"] = nested["properties"], false
	}
	text, err := json.MarshalIndent(schema, "", "  ")
	return append(text, '\n'), err
}

const monitorCRD = "config/crd/bases/datapower.ibm.com_datapowermonitors.yaml"

// withMonitorSchema gives defaults.monitor the schema of a DataPowerMonitor's spec. A schema without that value is
// returned unchanged.
func withMonitorSchema(root string, text []byte) ([]byte, error) {
	var schema object
	if err := json.Unmarshal(text, &schema); err != nil {
		return nil, err
	}
	value, found, _ := unstructured.NestedFieldNoCopy(schema, "properties", "defaults", "properties", "monitor")
	if !found {
		return text, nil
	}
	crd, err := os.ReadFile(filepath.Join(root, monitorCRD))
	if err != nil {
		return nil, err
	}
	spec, err := specSchema(crd, "v1beta2")
	if err != nil {
		return nil, err
	}
	monitor := fromCRD("defaults.monitor", spec)
	nullable(monitor)
	maps.Copy(value.(object), monitor)
	text, err = json.MarshalIndent(schema, "", "  ")
	return append(text, '\n'), err
}
