// SPDX-License-Identifier: Apache-2.0

package lint

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/chart"
	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/manifest"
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
			"IBM's License Service does not count this paid edition, because the pods lack the annotation productID: "+
				"set the chart value metering, and pass your chart values with --values")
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
