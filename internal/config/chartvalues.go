package config

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chartutil"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/yaml"
)

const (
	// ChartValuesConfigMap holds the administrator's chart values, in the operator's namespace.
	ChartValuesConfigMap = "datapower-operator-chart-values"
	// AcceptedValuesConfigMap is the operator's copy of the last valid values, which are those in force.
	AcceptedValuesConfigMap = ChartValuesConfigMap + "-accepted"
	// ServiceValuesKey is the key for the chart of DataPowerService.
	ServiceValuesKey = "datapowerservice.yaml"
	// APIValuesKey is the key for the chart of ExposedAPI.
	APIValuesKey = "exposedapi.yaml"
)

// ChartValues are values files by "<chart name>.yaml". Each is merged over its chart's values.yaml, as by helm --values.
type ChartValues map[string]string

func keyOf(c *chart.Chart) string { return c.Name() + ".yaml" }

// checkKeys rejects files for unknown charts, because a misspelt key would silently restore the defaults.
func (v ChartValues) checkKeys(known []string) error {
	for _, key := range slices.Sorted(maps.Keys(v)) {
		if !slices.Contains(known, key) {
			return fmt.Errorf("%w: the key %q names no chart; use %s", ErrMalformed, key, strings.Join(known, " or "))
		}
	}
	return nil
}

// mergeInto validates the chart's file and merges it into the chart's defaults. It returns the values of the file.
func (v ChartValues) mergeInto(c *chart.Chart) (map[string]any, error) {
	given, err := parseValues(v[keyOf(c)])
	if err != nil || len(given) == 0 {
		return nil, err
	}
	if keyOf(c) == ServiceValuesKey {
		dropHold(given)
	}
	merged := map[string]any{}
	overlay(merged, runtime.DeepCopyJSON(c.Values))
	overlay(merged, runtime.DeepCopyJSON(given))
	// With the nulls, so that a section without content, such as "defaults:", is an error and does not delete the chart's.
	if err := validateValues(c, merged); err != nil {
		return nil, err
	}
	removeNulls(merged, given)
	if keyOf(c) == ServiceValuesKey {
		if err := addMinimumCPULimits(merged); err != nil {
			return nil, err
		}
	}
	text, err := yaml.Marshal(merged)
	if err != nil {
		return nil, err
	}
	defaults := c.Values
	c.Values = merged
	c.Raw = slices.DeleteFunc(c.Raw, func(f *chart.File) bool { return f.Name == chartutil.ValuesfileName })
	c.Raw = append(c.Raw, &chart.File{Name: chartutil.ValuesfileName, Data: text})
	if keyOf(c) == ServiceValuesKey {
		return given, tryGivenValues(c, defaults, given)
	}
	return given, nil
}

// parseValues reads a values file in UTF-8 or UTF-16. A duplicate key is an error, because it would hide the first one.
func parseValues(text string) (map[string]any, error) {
	decoded := transform.NewReader(strings.NewReader(text), unicode.BOMOverride(transform.Nop))
	documents := utilyaml.NewYAMLReader(bufio.NewReader(decoded))
	var values map[string]any
	for {
		document, err := documents.Read()
		if errors.Is(err, io.EOF) {
			return values, nil
		}
		if err == nil {
			document, err = yaml.YAMLToJSONStrict(document)
		}
		if err != nil {
			return nil, err
		}
		var found map[string]any
		if utiljson.Unmarshal(document, &found) != nil {
			return nil, errors.New("the file must be a YAML map, like the chart's values.yaml")
		}
		if len(found) > 0 && len(values) > 0 {
			return nil, errors.New("the file has several YAML documents; join them")
		}
		if len(found) > 0 {
			values = found
		}
	}
}

// removeNulls deletes the keys that the administrator set to null, as Helm does.
func removeNulls(merged, given map[string]any) {
	for key, value := range given {
		switch value := value.(type) {
		case nil:
			delete(merged, key)
		case map[string]any:
			below, _ := merged[key].(map[string]any)
			removeNulls(below, value)
		}
	}
}

func validateValues(c *chart.Chart, merged map[string]any) error {
	if !sameJSON(c.Values["operator"], merged["operator"]) {
		return errors.New("at '/operator': the operator sets these values for each resource; remove them")
	}
	if c.Schema != nil {
		if err := chartutil.ValidateAgainstSingleSchema(merged, c.Schema); err != nil {
			lines := strings.Split(strings.TrimSpace(err.Error()), "\n")
			for i, line := range lines {
				lines[i] = strings.TrimLeft(line, " -")
			}
			slices.Sort(lines)
			return errors.New(strings.Join(lines, "; "))
		}
	}
	// A schema has to admit unknown keys if its CRD does.
	for _, key := range slices.Sorted(maps.Keys(merged)) {
		if _, known := c.Values[key]; !known {
			return fmt.Errorf("at '/%s': the chart's values.yaml has no such key", key)
		}
	}
	if keyOf(c) == ServiceValuesKey {
		return validateServiceValues(c.Values, merged)
	}
	return nil
}

// sameJSON compares values whose numbers may differ in their Go type.
func sameJSON(a, b any) bool {
	first, errFirst := json.Marshal(a)
	second, errSecond := json.Marshal(b)
	return errFirst == nil && errSecond == nil && slices.Equal(first, second)
}

// withGivenFallbacks returns overrideValues in which the administrator's value replaces the fallback of an unset
// environment variable. It stays an override, so that no spec can change it.
func withGivenFallbacks(overrides, given map[string]any, getenv func(string) string) map[string]any {
	out := maps.Clone(overrides)
	for path, override := range overrides {
		value, _, _ := unstructured.NestedFieldNoCopy(given, strings.Split(path, ".")...)
		if value == nil {
			continue
		}
		var read, set bool
		_, err := expand(override, func(name string) string {
			read, set = true, set || getenv(name) != ""
			return getenv(name)
		})
		if err == nil && read && !set {
			out[path] = literal{value}
		}
	}
	return out
}

// literal is the value of an override that is not expanded.
type literal struct{ value any }

// MarshalJSON implements [json.Marshaler].
func (l literal) MarshalJSON() ([]byte, error) { return json.Marshal(l.value) }
