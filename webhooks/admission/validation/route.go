// SPDX-License-Identifier: Apache-2.0

package validation

import (
	"cmp"
	"fmt"
	"net/netip"
	"slices"

	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// route validates what Gateway API forbids in an HTTPRoute or a TLSRoute, and what the schema cannot express.
func (f *findings) route(route *v1beta3.ExposedRoute, path *field.Path) {
	if route == nil {
		return
	}
	f.annotationPairs(route.Annotations, path.Child("annotations"))
	for i, hostname := range route.Hostnames {
		if _, err := netip.ParseAddr(hostname); err == nil {
			f.invalid(path.Child("hostnames").Index(i), "must be a DNS name, because Gateway API allows no IP address")
		}
	}
	for i, parent := range route.ParentRefs {
		at := path.Child("parentRefs").Index(i)
		f.object(at.Child("name"), parent.Name, cmp.Or(parent.Kind, "Gateway"))
		overlaps := func(other v1beta3.RouteParent) bool { return parentsOverlap(parent, other) }
		if earlier := slices.IndexFunc(route.ParentRefs[:i], overlaps); earlier >= 0 {
			f.invalid(at, fmt.Sprintf(
				"names the same parent as parentRefs[%d]: remove one of them, or give each its own sectionName",
				earlier))
		}
	}
}

// parentsOverlap reports whether the CRDs of Gateway API's standard channel refuse two references in one route.
// These CRDs do not distinguish references by their ports.
func parentsOverlap(a, b v1beta3.RouteParent) bool {
	isSameKind := cmp.Or(a.Kind, "Gateway") == cmp.Or(b.Kind, "Gateway")
	isSameParent := isSameKind && a.Namespace == b.Namespace && a.Name == b.Name
	return isSameParent && (a.SectionName == "" || b.SectionName == "" || a.SectionName == b.SectionName)
}
