// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cli/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/project/manifest"
)

// advise notes what a valid service lacks for production.
func (l *Linter) advise(
	object manifest.Object, stored *unstructured.Unstructured, rendered []*unstructured.Unstructured,
) {
	if stored == nil || !chart.IsService(stored) {
		return
	}
	effective, err := l.chart.Decode(stored)
	if err != nil {
		return // A service that the chart has rendered can be decoded.
	}
	if effective.Spec.License.Use != v1beta3.LicenseUseDevelopersLimited && !isMetered(rendered) {
		l.note(object.Field("spec.license.use"), RuleMetering,
			"IBM's License Service counts this paid edition only if the pods have the annotation productID: "+
				"set the chart value metering, or give lint your chart values with --values if they already have it")
	}
	l.noteUncheckedPorts(object, effective.Spec)
}

// noteUncheckedPorts notes each exposed port to which the rollout gate sends none of its requests.
func (l *Linter) noteUncheckedPorts(object manifest.Object, spec v1beta3.DataPowerServiceSpec) {
	requests := ptr.Deref(spec.RolloutGate, v1beta3.RolloutGate{}).Requests
	if len(requests) == 0 || spec.Expose == nil {
		return
	}
	for i, exposed := range spec.Expose.Ports {
		target := ptr.Deref(exposed.TargetPort, exposed.Port)
		if !slices.ContainsFunc(requests, func(r v1beta3.GateRequest) bool { return r.Port == target }) {
			l.note(object.Field(fmt.Sprintf("spec.expose.ports[%d]", i)), RuleUncheckedPort, fmt.Sprintf(
				"the rollout gate does not check the responses of the exposed port %s: if the port serves HTTP or "+
					"HTTPS, add a request with port %d to spec.rolloutGate.requests", exposed.Name, target))
		}
	}
}

func isMetered(rendered []*unstructured.Unstructured) bool {
	for _, object := range rendered {
		id, _, _ := unstructured.NestedString(object.Object, "spec", "template", "metadata", "annotations", "productID")
		if id != "" {
			return true
		}
	}
	return false
}
