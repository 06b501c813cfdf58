// SPDX-License-Identifier: Apache-2.0

package datapowerservice

import (
	"fmt"
	"maps"
	"reflect"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	utiljson "k8s.io/apimachinery/pkg/util/json"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// This file lets a fallback work whatever the present chart values say about the pod. A fallback deploys the spec and
// the pod template of the record, but the chart still renders and checks its own template. The API server also refuses
// changes of some other fields of the StatefulSet.

// extraLists are the fields that the chart compares with each other and with spec.storage. The chart values and the
// spec can each supply some of these lists.
var extraLists = []string{"extraInitContainers", "extraVolumes", "extraVolumeMounts"}

// renderableSpec returns a recorded spec that hides those chart values about the pod which could contradict the spec.
// The result is only rendered, and never recorded.
func renderableSpec(site *config.Service, recorded map[string]any, revision rolloutrecord.Revision) map[string]any {
	effective, err := site.EffectiveSpec(recorded)
	if err != nil {
		return recorded // The reconciler reports the override that does not fit.
	}
	spec := maps.Clone(recorded)
	for _, field := range extraLists {
		if effective[field] != nil {
			spec[field] = []any{}
		}
	}
	hasSiteResources := !reflect.DeepEqual(effective["resources"], recorded["resources"])
	if running := resourcesOf(revision); hasSiteResources && running != nil {
		spec["resources"] = map[string]any{
			"requests": overrideQuantities(effective, "requests", running.Requests),
			"limits":   overrideQuantities(effective, "limits", running.Limits),
		}
	}
	if hasUnfitMinimum(effective, recorded) {
		spec["podAutoScaling"] = runtime.DeepCopyJSONValue(recorded["podAutoScaling"])
		_ = unstructured.SetNestedField(spec, nil, "podAutoScaling", "hpa", "minReplicas") // The spec has this map.
	}
	version, _ := effective["version"].(string)
	_, isInCatalogue := site.Catalogue.Resolve(version)
	isRemovedChannel := !isInCatalogue && !config.ExactVersion.MatchString(version)
	if firmware := revision.Firmware(); isRemovedChannel && config.ExactVersion.MatchString(firmware) {
		spec["version"] = firmware
	}
	return spec
}

// hasUnfitMinimum reports whether a chart value gives the autoscaler a minimum that is not below the spec's maximum.
func hasUnfitMinimum(effective, recorded map[string]any) bool {
	_, hasOwnMinimum, _ := unstructured.NestedFieldNoCopy(recorded, "podAutoScaling", "hpa", "minReplicas")
	maximum, hasOwnMaximum, _ := unstructured.NestedNumberAsFloat64(recorded, "podAutoScaling", "hpa", "maxReplicas")
	minimum, _, _ := unstructured.NestedNumberAsFloat64(effective, "podAutoScaling", "hpa", "minReplicas")
	return hasOwnMaximum && !hasOwnMinimum && minimum >= maximum
}

// resourcesOf returns the resources of a revision's gateway, or nil if they are unknown. The bounds of a
// VerticalPodAutoscaler depend on these resources.
func resourcesOf(revision rolloutrecord.Revision) *corev1.ResourceRequirements {
	template, err := revision.PodTemplate()
	if err != nil {
		return nil
	}
	gateway := gatewaypod.ContainerSpec(template.Spec)
	if gateway.Name == "" {
		return nil
	}
	return &gateway.Resources
}

// overrideQuantities returns a value that replaces the requests or the limits of an effective spec with a list. Helm
// merges maps, so the result has a null for each quantity that the list lacks.
func overrideQuantities(effective map[string]any, bound string, list corev1.ResourceList) map[string]any {
	quantities := map[string]any{}
	present, _, _ := unstructured.NestedMap(effective, "resources", bound)
	for name := range present {
		quantities[name] = nil
	}
	for name, quantity := range list {
		quantities[string(name)] = quantity.String()
	}
	return quantities
}

// fixedFields has the fields of a StatefulSet that are fixed at its creation, by the field of the spec that sets them.
var fixedFields = map[string][]string{
	"storage":             {"volumeClaimTemplates", "persistentVolumeClaimRetentionPolicy"},
	"podManagementPolicy": {"podManagementPolicy"},
}

// keepFixedFields gives the rendered StatefulSet the recorded value of each fixed field that the spec leaves to the
// chart values.
func keepFixedFields(rendered []*unstructured.Unstructured, spec map[string]any, record rolloutrecord.Record) error {
	if len(record.StatefulSet) == 0 {
		return nil
	}
	var recorded unstructured.Unstructured
	if err := utiljson.Unmarshal(record.StatefulSet, &recorded.Object); err != nil {
		return fmt.Errorf("decode the StatefulSet in the rollout record: %w", err)
	}
	i := slices.IndexFunc(rendered, func(u *unstructured.Unstructured) bool {
		return u.GetKind() == "StatefulSet" && u.GetName() == recorded.GetName()
	})
	if i < 0 {
		return nil
	}
	from, _ := recorded.Object["spec"].(map[string]any)
	into, _ := rendered[i].Object["spec"].(map[string]any)
	for setting, fields := range fixedFields {
		if spec[setting] != nil {
			continue
		}
		for _, field := range fields {
			delete(into, field)
			if value := from[field]; value != nil {
				into[field] = value
			}
		}
	}
	return nil
}
