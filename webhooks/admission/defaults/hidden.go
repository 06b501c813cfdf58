// SPDX-License-Identifier: Apache-2.0

package defaults

import (
	"encoding/json"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/webhooks/conversion"
)

// hiddenFields are the stored fields that an older version does not show, as far as defaults depend on them. The
// conversion preserves these fields in an annotation.
type hiddenFields struct {
	// hasResources is true if a request or limit is hidden. A default would replace the hidden value.
	hasResources bool
	// healthCheck is spec.healthCheck, or nil if that field is not hidden. The default probes follow it.
	healthCheck any
}

func hiddenFieldsOf(service map[string]any) hiddenFields {
	preserved, _ := at(service, "metadata", "annotations", conversion.DataAnnotation).(string)
	hidden := hiddenFields{hasResources: conversion.Preserves(preserved, "spec", "resources")}
	if conversion.Preserves(preserved, "spec", "healthCheck") {
		hidden.healthCheck = convertedSpec(service)["healthCheck"]
	}
	return hidden
}

// convertedSpec returns the spec of a service as v1beta3. It returns nil for a service that the validation will refuse.
func convertedSpec(service map[string]any) map[string]any {
	raw, _ := json.Marshal(service) // The service was read from JSON.
	converted, err := conversion.Converter{}.ConvertObject(raw, v1beta3.GroupVersion.String())
	if err != nil {
		return nil
	}
	spec, _ := decodeSpec(converted)
	return spec
}
