// SPDX-License-Identifier: Apache-2.0

package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"
)

// errNoSpec is returned when the CRD has no spec in the requested version.
var errNoSpec = errors.New("has no schema of spec")

// open are fields that accept any value. They are Kubernetes types, which the API server validates and which would be
// 90% of the schema that Helm compiles for every rendering, or ignored fields.
var open = map[string]bool{
	"affinity":           true,
	"env[].valueFrom":    true,
	"jaegerTracing":      true,
	"lifecycle":          true,
	"livenessProbe":      true,
	"odTracing":          true,
	"readinessProbe":     true,
	"storage[].selector": true,
	"tolerations[]":      true,

	"extraInitContainers[].env[].valueFrom": true,
	"extraInitContainers[].livenessProbe":   true,
	"extraInitContainers[].startupProbe":    true,
	"extraVolumes[].downwardAPI":            true,
}

// object is a JSON object of a JSON Schema.
type object = map[string]any

// Keywords of Kubernetes.
const (
	intOrString  = "x-kubernetes-int-or-string"
	keepsUnknown = "x-kubernetes-preserve-unknown-fields"
)

// valuesSchema returns the JSON Schema (draft 7) of the values. Spec fields have the schema of the CRD, other keys that
// of their default. Unknown keys are rejected in objects with known keys.
//
// Every optional value may be null, which Helm treats as absent. Required spec fields are not required at the root,
// because Helm also validates the chart's own values.yaml, which lacks them.
func (src source) valuesSchema(entries []entry, crd []byte) ([]byte, error) {
	spec, err := specSchema(crd, src.version)
	if err != nil {
		return nil, err
	}
	root := object{
		"$schema":              "http://json-schema.org/draft-07/schema#",
		"title":                "Values of the chart " + filepath.Base(src.folder),
		"type":                 "object",
		"properties":           object{},
		"additionalProperties": spec[keepsUnknown] == true,
	}
	fields, _ := spec["properties"].(object)
	for _, e := range entries {
		field, isSpec := fields[e.path[0]].(object)
		schema := fromDefault(e.kind)
		switch {
		case isSpec && slices.Contains(src.loose, e.path[0]):
			schema = object{}
		case isSpec:
			schema = fromCRD(e.path[0], field)
			nullable(schema)
		}
		schema["description"] = e.description
		insert(root, e.path, schema)
	}
	for path, schema := range src.stored {
		insert(root, strings.Split(path, "."), schema)
	}
	for name := range fields {
		if _, found := root["properties"].(object)[name]; !found {
			return nil, fmt.Errorf("spec.%s is not in values.yaml", name)
		}
	}
	text, err := json.MarshalIndent(root, "", "  ")
	if err != nil {
		return nil, err
	}
	return append(text, '\n'), nil
}

// specSchema returns the schema of spec in a version of a CRD. Without a CRD it has no fields.
func specSchema(text []byte, version string) (object, error) {
	if len(text) == 0 {
		return object{}, nil
	}
	var crd struct {
		Spec struct {
			Versions []struct {
				Name   string
				Schema struct {
					OpenAPIV3Schema struct{ Properties map[string]object }
				}
			}
		}
	}
	if err := yaml.Unmarshal(text, &crd); err != nil {
		return nil, fmt.Errorf("while reading a custom resource definition: %w", err)
	}
	for _, v := range crd.Spec.Versions {
		if spec := v.Schema.OpenAPIV3Schema.Properties["spec"]; v.Name == version && spec != nil {
			return spec, nil
		}
	}
	return nil, fmt.Errorf("the CRD in version %s %w", version, errNoSpec)
}

// insert adds a schema at a path below an object schema, and creates missing parents.
func insert(parent object, path []string, schema object) {
	properties := parent["properties"].(object)
	if len(path) == 1 {
		properties[path[0]] = schema
		return
	}
	child, found := properties[path[0]].(object)
	if !found {
		child = object{"type": "object", "properties": object{}, "additionalProperties": false}
		properties[path[0]] = child
	}
	insert(child, path[1:], schema)
}

// fromDefault returns the schema of a chart-only key, based on the type of its default.
func fromDefault(kind string) object {
	types := []any{}
	for _, name := range strings.Split(kind, "|") {
		switch name {
		case "int":
			types = append(types, "integer")
		case "bool":
			types = append(types, "boolean")
		case "list":
			types = append(types, "array")
		default:
			types = append(types, name)
		}
	}
	return object{"type": append(types, "null")}
}

// translated are the keywords that mean the same in a CRD and in JSON Schema. CEL rules, list types and defaults are not among them:
// only the API server supports them.
var translated = []string{
	"enum", "pattern", "minimum", "maximum", "minLength", "maxLength", "minItems", "maxItems", "maxProperties",
}

// fromCRD translates the schema of the field at a path.
func fromCRD(path string, in object) object {
	if open[path] {
		return object{"type": []any{"object"}}
	}
	out := object{}
	if in[intOrString] == true {
		out["type"] = []any{"integer", "string"}
	} else if in["type"] != nil {
		out["type"] = []any{in["type"]}
	}
	for _, keyword := range translated {
		if in[keyword] != nil {
			out[keyword] = in[keyword]
		}
	}
	if items, found := in["items"].(object); found {
		out["items"] = fromCRD(path+"[]", items)
	}
	if values, found := in["additionalProperties"].(object); found {
		out["additionalProperties"] = fromCRD(path+"{}", values)
	}
	fields, found := in["properties"].(object)
	if !found {
		return out
	}
	required, _ := in["required"].([]any)
	properties := object{}
	for name, field := range fields {
		schema := fromCRD(path+"."+name, field.(object))
		if !slices.Contains(required, any(name)) {
			nullable(schema)
		}
		properties[name] = schema
	}
	out["properties"] = properties
	if in[keepsUnknown] != true {
		out["additionalProperties"] = false
	}
	if len(required) > 0 {
		out["required"] = required
	}
	return out
}

// nullable makes a schema accept null.
func nullable(schema object) {
	for _, keyword := range []string{"type", "enum"} {
		values, found := schema[keyword].([]any)
		if found && keyword == "type" {
			schema[keyword] = append(values, "null")
		} else if found {
			schema[keyword] = append(values, nil)
		}
	}
}
