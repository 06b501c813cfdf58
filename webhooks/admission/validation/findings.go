package validation

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"
)

// omitted stands for the value in an error, which may be a secret.
var omitted field.OmitValueType

// findings collects the errors and warnings for an object.
type findings struct {
	errors   field.ErrorList
	warnings []string
}

func (f *findings) invalid(path *field.Path, detail string) {
	f.errors = append(f.errors, field.Invalid(path, omitted, detail))
}

func (f *findings) required(path *field.Path, detail string) {
	f.errors = append(f.errors, field.Required(path, detail))
}

func (f *findings) forbidden(path *field.Path, detail string) {
	f.errors = append(f.errors, field.Forbidden(path, detail))
}

// warn adds a warning, prefixed with the field's path.
func (f *findings) warn(path *field.Path, detail string) {
	f.warnings = append(f.warnings, path.String()+" "+detail)
}

// oneOf requires one of the allowed values, unless the value is empty.
func oneOf[T ~string](f *findings, path *field.Path, value T, allowed ...T) {
	if value != "" && !slices.Contains(allowed, value) {
		f.errors = append(f.errors, field.NotSupported(path, omitted, slices.Sorted(slices.Values(allowed))))
	}
}

// atLeast requires a minimum, unless the value is nil.
func atLeast[T int32 | int64](f *findings, path *field.Path, value *T, least T) {
	if value != nil && *value < least {
		f.invalid(path, fmt.Sprintf("must be at least %d: raise it", least))
	}
}

// port requires a port number, unless the value is nil.
func (f *findings) port(path *field.Path, value *int32) {
	if value != nil && len(validation.IsValidPortNum(int(*value))) > 0 {
		f.invalid(path, "must be a port number from 1 to 65535")
	}
}

// object requires a valid name of a Secret, ConfigMap or ServiceAccount, unless it is empty.
func (f *findings) object(path *field.Path, name, kind string) {
	if name != "" && len(validation.IsDNS1123Subdomain(name)) > 0 {
		f.invalid(path, "must be the name of a "+kind+": lower-case letters, digits, '-' and '.', at most 253 characters")
	}
}

// requiredObject is object for a field that must be set.
func (f *findings) requiredObject(path *field.Path, name, kind string) {
	if name == "" {
		f.required(path, "name a "+kind)
		return
	}
	f.object(path, name, kind)
}

// objects is requiredObject for each item of a list.
func (f *findings) objects(path *field.Path, names []string, kind string) {
	for i, name := range names {
		f.requiredObject(path.Index(i), name, kind)
	}
}

// part is a field and whether it is set.
type part struct {
	name  string
	isSet bool
}

func isTrue(value *bool) bool { return value != nil && *value }

func orEmpty[T any](value *T) T {
	if value == nil {
		var empty T
		return empty
	}
	return *value
}
