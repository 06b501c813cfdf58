// SPDX-License-Identifier: Apache-2.0

package admission

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/defaults"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/validation"
	"github.com/datapower-operator/datapower-operator/webhooks/conversion"
)

// A write in v1beta1 or v1beta2 keeps the stored fields that only v1beta3 has. The writer can neither see nor change
// these hidden fields, so the response names them.

// validateOlder validates a DataPowerService of an older version, whose type is T.
func validateOlder[T any](w *Webhooks, raw, old []byte) (findings, error) {
	return decodeAndValidate(raw, old, func(_, was *T) (field.ErrorList, []string) {
		write := olderWrite{Webhooks: w, service: &unstructured.Unstructured{}}
		_ = utiljson.Unmarshal(raw, &write.service.Object) // both have been decoded before
		if was != nil {
			write.replaced = &unstructured.Unstructured{}
			_ = utiljson.Unmarshal(old, &write.replaced.Object)
		}
		found := write.validate()
		return found.errors, found.warnings
	})
}

// olderWrite is the creation or update of a service in an older version.
type olderWrite struct {
	*Webhooks
	// replaced is nil for a creation.
	service, replaced *unstructured.Unstructured
}

// validate validates the service with its hidden fields.
func (o olderWrite) validate() findings {
	errs, warnings := validation.OlderService(o.service, o.replaced, o.Catalogue)
	whole := o.convert(o.service, v1beta3.GroupVersion.String())
	shown := o.withoutHiddenFields()
	if whole == nil || shown == nil || o.isExempt() {
		return findings{errors: errs, warnings: warnings}
	}
	o.nameHiddenCauses(errs, whole, shown)
	ofEffective := o.validateConverted(whole)
	return findings{
		errors:   append(errs, ofEffective.errors...),
		warnings: slices.Concat(warnings, ofEffective.warnings, o.warnOfHiddenFields(whole, shown)),
	}
}

// isExempt reports whether the hidden fields do not matter: the service is being deleted, or is refused because the
// conversion has omitted some of these fields.
func (o olderWrite) isExempt() bool {
	wasIncomplete := o.replaced != nil && conversion.Incomplete(o.replaced)
	return o.service.GetDeletionTimestamp() != nil || conversion.Incomplete(o.service) || wasIncomplete
}

// validateConverted validates the mounts, the exposure and the crypto mode, which no older version shows.
func (o olderWrite) validateConverted(whole *unstructured.Unstructured) findings {
	svc, raw := typed(whole)
	if svc == nil {
		return findings{}
	}
	was, old := typed(o.convert(o.replaced, v1beta3.GroupVersion.String()))
	found := o.validateEffective(svc, was, raw, old)
	for _, problem := range found.errors {
		problem.Detail += o.needsNewest(problem.Field)
	}
	return found
}

// warnOfHiddenFields names the hidden fields that are no defaults, because a revert of a manifest does not remove them.
// A later apply in v1beta3 does not remove them either, because kubectl then does not count them as applied.
func (o olderWrite) warnOfHiddenFields(whole, shown *unstructured.Unstructured) []string {
	hidden := hiddenFields(whole.Object["spec"], shown.Object["spec"], field.NewPath("spec"))
	staying := o.withoutDefaults(hidden, shown)
	if len(staying) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("%s does not show stored fields that stay in effect: %s; "+
		"an apply does not remove such a field, even in v1beta3: use kubectl edit dp %s -n %s",
		o.version(), namesOf(staying), o.service.GetName(), o.service.GetNamespace())}
}

func (o olderWrite) version() string { return o.service.GroupVersionKind().Version }

// needsNewest returns the end of a refusal that hidden fields have caused.
func (o olderWrite) needsNewest(names string) string {
	return fmt.Sprintf(" (%s does not show %s: changing such a field needs v1beta3)", o.version(), names)
}

// convert returns a service in another version. It returns nil if the service is nil or cannot be converted.
func (o olderWrite) convert(service *unstructured.Unstructured, apiVersion string) *unstructured.Unstructured {
	if service == nil {
		return nil
	}
	raw, _ := service.MarshalJSON() // The service was read from JSON.
	raw, err := conversion.Converter{CurrentName: o.Catalogue.CurrentName}.ConvertObject(raw, apiVersion)
	converted := &unstructured.Unstructured{}
	if err != nil || converted.UnmarshalJSON(raw) != nil {
		return nil
	}
	return converted
}

// withoutHiddenFields returns the service as v1beta3, with only the fields that the writer sees.
func (o olderWrite) withoutHiddenFields() *unstructured.Unstructured {
	shown := o.service.DeepCopy()
	unstructured.RemoveNestedField(shown.Object, "metadata", "annotations", conversion.DataAnnotation)
	return o.convert(shown, v1beta3.GroupVersion.String())
}

// typed returns a service of v1beta3 with its JSON. It returns nil if the service is nil or does not decode.
func typed(service *unstructured.Unstructured) (*v1beta3.DataPowerService, []byte) {
	decoded := &v1beta3.DataPowerService{}
	if service == nil || runtime.DefaultUnstructuredConverter.FromUnstructured(service.Object, decoded) != nil {
		return nil, nil
	}
	raw, _ := service.MarshalJSON() // The service was read from JSON.
	return decoded, raw
}

// nameHiddenCauses adds the hidden fields to each error that they have caused. An error can name another field than
// its cause, such as a request above a hidden limit. So the service is validated again without the hidden part of each
// top-level field.
func (o olderWrite) nameHiddenCauses(errs field.ErrorList, whole, shown *unstructured.Unstructured) {
	if len(errs) == 0 {
		return
	}
	wholeSpec, _ := whole.Object["spec"].(map[string]any)
	shownSpec, _ := shown.Object["spec"].(map[string]any)
	causes := make([][]string, len(errs))
	for _, name := range slices.Sorted(maps.Keys(wholeSpec)) {
		hidden := hiddenFields(wholeSpec[name], shownSpec[name], field.NewPath("spec", name))
		if len(hidden) == 0 {
			continue
		}
		names := namesOf(hidden)
		remaining := map[string]bool{}
		for _, problem := range o.errorsWith(whole, name, shownSpec[name]) {
			remaining[problem.Error()] = true
		}
		for i, problem := range errs {
			if !remaining[problem.Error()] {
				causes[i] = append(causes[i], names)
			}
		}
	}
	for i, names := range causes {
		if len(names) > 0 {
			errs[i].Detail += o.needsNewest(strings.Join(names, ", "))
		}
	}
}

// errorsWith returns the errors that the write would have with another value in a top-level field of the spec.
func (o olderWrite) errorsWith(whole *unstructured.Unstructured, name string, value any) field.ErrorList {
	changed := whole.DeepCopy()
	spec, _ := changed.Object["spec"].(map[string]any)
	spec[name] = value
	if value == nil {
		delete(spec, name)
	}
	service := o.convert(changed, o.service.GetAPIVersion())
	if service == nil {
		service = o.service
	}
	errs, _ := validation.OlderService(service, o.replaced, o.Catalogue)
	return errs
}

// withoutDefaults returns the hidden fields that the service would not get as defaults anyway.
func (o olderWrite) withoutDefaults(hidden []hiddenField, shown *unstructured.Unstructured) []hiddenField {
	filled := shown.DeepCopy()
	_ = defaults.Object(filled.Object, o.Defaults) // A service has defaults.
	byDefault := map[string]any{}
	for _, f := range hiddenFields(filled.Object["spec"], shown.Object["spec"], field.NewPath("spec")) {
		byDefault[f.path] = f.value
	}
	return slices.DeleteFunc(hidden, func(f hiddenField) bool {
		if f.path == "spec.license.license" {
			return !o.hasChoiceOfLicense(shown)
		}
		return isDefault(f.value, byDefault[f.path])
	})
}

// hasChoiceOfLicense reports whether several licences fit a service. Otherwise the conversion fills in the licence, and
// a licence that does not fit has a warning of its own.
func (o olderWrite) hasChoiceOfLicense(service *unstructured.Unstructured) bool {
	version, _, _ := unstructured.NestedString(service.Object, "spec", "version")
	use, _, _ := unstructured.NestedString(service.Object, "spec", "license", "use")
	fitting := 0
	for _, id := range o.Catalogue.LicensesOf(version) {
		if uses, _ := o.Catalogue.LicenseUses(id); len(uses) == 0 || slices.Contains(uses, use) {
			fitting++
		}
	}
	return fitting > 1
}
