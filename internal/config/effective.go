// SPDX-License-Identifier: Apache-2.0

package config

import (
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// ErrUnreadable is returned when a service with its effective spec does not fit the types of the API.
var ErrUnreadable = errors.New("datapower.ibm.com cannot be read")

// specFields are the names of the top-level fields of a DataPowerService's spec.
var specFields = func() (names []string) {
	spec := reflect.TypeFor[v1beta3.DataPowerServiceSpec]()
	for i := range spec.NumField() {
		names = append(names, jsonName(spec.Field(i)))
	}
	return names
}()

// specFieldsOf returns those chart values that are fields of the spec.
func specFieldsOf(values map[string]any) map[string]any {
	fields := make(map[string]any, len(specFields))
	for _, name := range specFields {
		fields[name] = values[name]
	}
	return fields
}

// defaults returns the chart values below the stored spec. They must not contain the overrides: an override replaces
// a whole map of the stored spec, but Helm still merges the chart's map into the result.
func (s *Service) defaults() map[string]any {
	if s.specDefaults == nil { // the configuration was not made by NewService
		return s.Values
	}
	return s.specDefaults
}

// EffectiveSpec returns the spec as the chart sees it: the stored spec over the chart values, with overrideValues on
// top. Controllers decide from the effective spec, so that they agree with the rendered objects. They must never write
// the effective spec to the API server, because the service would then stop following the chart values.
//
// The result shares data with the argument and with the configuration, so only its top level may be changed. A nil
// configuration has no chart values.
func (s *Service) EffectiveSpec(stored map[string]any) (map[string]any, error) {
	if s == nil {
		s = &Service{}
	}
	given := stored
	if s.Overrides != nil && len(s.Overrides.assignments) > 0 {
		var err error
		if given, err = s.Overrides.Merge(stored, nil); err != nil {
			return nil, err
		}
	}
	effective := make(map[string]any, len(specFields))
	defaults := WithoutReplacedHandlers(s.defaults(), given)
	for _, name := range specFields {
		if value := coalesce(given, defaults, name); value != nil {
			effective[name] = value
		}
	}
	if expose, isSet := effective["expose"].(map[string]any); isSet {
		own, _ := given["expose"].(map[string]any)
		effective["expose"] = withoutUnfitDefaults(expose, own)
	}
	return effective, nil
}

// withoutUnfitDefaults returns spec.expose without the chart values that the type of the Service does not allow. The
// service's own fields stay, so that the validation refuses them. The chart renders neither.
func withoutUnfitDefaults(expose, own map[string]any) map[string]any {
	unfit := []string{"loadBalancerClass", "loadBalancerSourceRanges"}
	switch expose["type"] {
	case "LoadBalancer":
		return expose
	case "NodePort":
	default:
		unfit = append(unfit, "externalTrafficPolicy")
	}
	expose = maps.Clone(expose)
	maps.DeleteFunc(expose, func(name string, _ any) bool { return own[name] == nil && slices.Contains(unfit, name) })
	return expose
}

// coalesce returns the value of a key by Helm's rules: maps are merged, any other given value replaces the default,
// and a given null removes the default. Helm's own function would copy all chart values, and would log conflicts.
func coalesce(given, defaults map[string]any, key string) any {
	value, isGiven := given[key]
	if !isGiven {
		return defaults[key]
	}
	givenMap, isMap := value.(map[string]any)
	defaultMap, hasDefaults := defaults[key].(map[string]any)
	if !isMap || !hasDefaults {
		return value
	}
	merged := make(map[string]any, len(givenMap)+len(defaultMap))
	for _, source := range []map[string]any{givenMap, defaultMap} {
		for name := range source {
			if value := coalesce(givenMap, defaultMap, name); value != nil {
				merged[name] = value
			}
		}
	}
	return merged
}

// Decode returns a stored DataPowerService with its [Service.EffectiveSpec]. A service without users gets the default
// users, as in the chart. Decode returns [ErrUnreadable], or the error of an override that does not fit the spec.
//
// The result lacks status.versions.available, which is the largest part of a service and is only for users.
func (s *Service) Decode(stored *unstructured.Unstructured) (*v1beta3.DataPowerService, error) {
	spec, _ := stored.Object["spec"].(map[string]any)
	effective, err := s.EffectiveSpec(spec)
	if err != nil {
		return nil, err
	}
	fields := map[string]any{}
	maps.Copy(fields, stored.Object)
	fields["spec"], fields["status"] = effective, withoutAvailableVersions(fields["status"])
	service := &v1beta3.DataPowerService{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(fields, service); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrUnreadable, err)
	}
	if s != nil && len(service.Spec.Users) == 0 {
		service.Spec.Users = s.Users
	}
	return service, nil
}

// withoutAvailableVersions returns a copy of a status without versions.available.
func withoutAvailableVersions(status any) any {
	fields, _ := status.(map[string]any)
	versions, found := fields["versions"].(map[string]any)
	if !found {
		return status
	}
	fields, versions = maps.Clone(fields), maps.Clone(versions)
	delete(versions, "available")
	fields["versions"] = versions
	return fields
}

// Effective is [Service.Decode] for a service that was read with its Go type. The result shares its metadata and its
// status with the argument.
//
// In a field that is not a pointer, the zero value and an absent value are the same. So a stored zero in such a field,
// for example a probe's initialDelaySeconds, gets the chart value. Use Decode to decide from such a field.
func (s *Service) Effective(stored *v1beta3.DataPowerService) (*v1beta3.DataPowerService, error) {
	if s == nil {
		return stored, nil
	}
	spec, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&stored.Spec)
	if err != nil {
		return nil, fmt.Errorf("encode the spec of service %s: %w", stored.Name, err)
	}
	restoreEmptyLists(reflect.ValueOf(stored.Spec), spec)
	decoded, err := s.Decode(&unstructured.Unstructured{Object: map[string]any{"spec": spec}})
	if err != nil {
		return nil, fmt.Errorf("apply the chart values and overrideValues to service %s: %w", stored.Name, err)
	}
	effective := *stored
	effective.Spec = decoded.Spec
	return &effective, nil
}

// restoreEmptyLists adds the empty lists of a struct to its encoded fields. The encoder omits empty lists, but a stored
// "peering: []" must replace the peerings of the chart values.
func restoreEmptyLists(object reflect.Value, fields map[string]any) {
	for i := range object.NumField() {
		field, name := reflect.Indirect(object.Field(i)), jsonName(object.Type().Field(i))
		nested, isEncoded := fields[name].(map[string]any)
		if object.Type().Field(i).Anonymous && name == "" {
			nested, isEncoded = fields, true
		}
		switch {
		case field.Kind() == reflect.Slice && !field.IsNil() && field.Len() == 0:
			fields[name] = []any{}
		case field.Kind() == reflect.Struct && isEncoded:
			restoreEmptyLists(field, nested)
		}
	}
}

func jsonName(field reflect.StructField) string {
	name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
	return name
}

// DecidesLike reports whether two configurations give every service the same effective spec, start timeout and history
// limit. Both must have the same overrideValues.
func (s *Service) DecidesLike(other *Service) bool {
	var minimal v1beta3.DataPowerServiceSpec
	return sameJSON(s.defaults(), other.defaults()) && reflect.DeepEqual(s.Users, other.Users) &&
		s.StartTimeout() == other.StartTimeout() && s.HistoryLimit(&minimal) == other.HistoryLimit(&minimal)
}
