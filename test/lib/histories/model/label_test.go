// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/test/lib/histories"
	"github.com/datapower-operator/datapower-operator/webhooks/admission/defaults"
)

// label sends an update of only the metadata through the real defaulting, and stores what that adds to the spec.
func (s *system) label() {
	site := map[string]any{}
	if s.site.ShipperKey != 0 {
		probe := map[string]any{"terminationGracePeriodSeconds": int64(histories.ProbeGrace)}
		site["defaults"] = map[string]any{"livenessProbe": probe}
	}
	values, err := defaults.FromValues(site)
	s.mustSucceed(err)
	stored := &unstructured.Unstructured{}
	stored.Object, err = runtime.DefaultUnstructuredConverter.ToUnstructured(
		&v1beta3.DataPowerService{Spec: s.ownSpec(s.deployed)})
	s.mustSucceed(err)
	stored.SetGroupVersionKind(v1beta3.GroupVersion.WithKind("DataPowerService"))
	labelled := stored.DeepCopy()
	labelled.SetLabels(map[string]string{"team": "shop"})
	s.mustSucceed(defaults.Update(labelled.Object, stored.Object, values))
	_, s.inputs.storesProbe, _ = unstructured.NestedMap(labelled.Object, "spec", "livenessProbe")
}

func siteProbe() *corev1.Probe {
	return &corev1.Probe{TerminationGracePeriodSeconds: new(int64(histories.ProbeGrace))}
}

// podSpecOf returns the spec of a pod template as JSON.
func (s *system) podSpecOf(in inputs) string {
	if in.shipperKey == 0 {
		return "{}"
	}
	const format = `{"containers":[{"name":%q,"livenessProbe":%s}]}`
	return fmt.Sprintf(format, datapower.ContainerName, s.encode(siteProbe()))
}
