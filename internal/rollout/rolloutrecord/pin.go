// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"fmt"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/service/fieldclass"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// copiedFields are the fields of the spec that the pod or the gateway's container has under the same name.
var copiedFields = []string{
	"affinity", "annotations", "automountServiceAccountToken", "env", "hostAliases", "image", "imagePullPolicy",
	"imagePullSecrets", "labels", "lifecycle", "livenessProbe", "nodeSelector", "priorityClassName", "readinessProbe",
	"resources", "serviceAccountName", "terminationGracePeriodSeconds", "tolerations", "topologySpreadConstraints",
}

// SiteFieldsOf returns the [Revision.SiteFields] of some chart values: a hash for each field of the spec that the
// values set. The copiedFields need no hash, because the pod template shows their values.
func SiteFieldsOf(values map[string]any) map[string]string {
	fields := fieldclass.PodFields(values)
	fields["rolloutGate"] = values["rolloutGate"] != nil
	defaults, _ := values["defaults"].(map[string]any)
	hashes := map[string]string{}
	for field, value := range fields {
		isSet := value != nil || defaults[field] != nil
		if isSet && needsSiteHash(field) {
			hashes[field] = siteHash(value, defaults[field])
		}
	}
	return hashes
}

func siteHash(value, defaults any) string { return datapower.ShortHash(fmt.Sprint(value, defaults)) }

// spellsOutDefault reports whether one revision's spec sets a field to the value that another one gets by default.
func spellsOutDefault(field string, explicit, implicit Revision) bool {
	if podFieldsOf(implicit)[field] != nil {
		return false
	}
	if slices.Contains(copiedFields, field) {
		inPod := copiedFieldsOf(implicit)[field]
		return inPod != nil && reflect.DeepEqual(inPod, copiedFieldsOf(explicit)[field])
	}
	return implicit.SiteFields[field] == siteHash(podFieldsOf(explicit)[field], nil)
}

func needsSiteHash(field string) bool {
	return fieldclass.Spec[field] != "" && !slices.Contains(copiedFields, field)
}

// editAffectsStable reports whether the edit of the spec between two desired revisions would change the stable one.
//
// The edit need not change the desired template. For example, the site moves a channel to a new firmware, and the user
// then pins that firmware. The old chart values are gone, so the stable revision cannot be rendered again. Instead, the
// function asks whether the two revisions differ in what the user has edited. In doubt, the answer is true.
func editAffectsStable(stable, before, after Revision) bool {
	specBefore := podFieldsOf(before)
	specAfter := podFieldsOf(after)
	stablePod := copiedFieldsOf(stable)
	desiredPod := copiedFieldsOf(after)
	keepsTemplate := before.Hash == after.Hash
	return slices.ContainsFunc(editedFields(before, after), func(field string) bool {
		isCopied := slices.Contains(copiedFields, field)
		switch {
		case field == "version":
			return !haveSameFirmware(stable, after)
		case isCopied && keepsTemplate:
			return editsDifference(specBefore[field], specAfter[field], stablePod[field], desiredPod[field])
		case keepsTemplate:
			return stable.SiteFields == nil || stable.SiteFields[field] != after.SiteFields[field]
		}
		keepsStableValue := stablePod[field] != nil && reflect.DeepEqual(stablePod[field], desiredPod[field])
		return !keepsStableValue
	})
}

// editsDifference reports whether an edit of a value concerns a key in which the stable and the desired value differ.
func editsDifference(before, after, stable, desired any) bool {
	if reflect.DeepEqual(before, after) || reflect.DeepEqual(stable, desired) {
		return false
	}
	keys := sets.KeySet(mapIn(before)).Union(sets.KeySet(mapIn(after)))
	if keys.Len() == 0 {
		return true
	}
	return slices.ContainsFunc(keys.UnsortedList(), func(key string) bool {
		return editsDifference(mapIn(before)[key], mapIn(after)[key], mapIn(stable)[key], mapIn(desired)[key])
	})
}

// mapIn returns nil for a value that is no map.
func mapIn(value any) map[string]any {
	fields, _ := value.(map[string]any)
	return fields
}

// editedFields returns the names of the pod fields in which two specs differ. It returns none if a spec is unknown.
func editedFields(before, after Revision) []string {
	if !haveSpecs(before, after) {
		return nil
	}
	a := podFieldsOf(before)
	b := podFieldsOf(after)
	fields := sets.List(sets.KeySet(a).Union(sets.KeySet(b)))
	return slices.DeleteFunc(fields, func(field string) bool { return reflect.DeepEqual(a[field], b[field]) })
}

// copiedFieldsOf returns the values that the template of a revision has for the copiedFields.
func copiedFieldsOf(r Revision) map[string]any {
	template, err := r.PodTemplate()
	if err != nil {
		return nil
	}
	gateway := gatewaypod.ContainerSpec(template.Spec)
	parts := []any{&template.ObjectMeta, &template.Spec, &gateway}
	values := map[string]any{}
	for _, part := range parts {
		fields, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(part) // The template came from JSON.
		for _, field := range copiedFields {
			if value, isSet := fields[field]; isSet {
				values[field] = value
			}
		}
	}
	return values
}
