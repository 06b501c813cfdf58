// SPDX-License-Identifier: Apache-2.0

package support

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// route stands for an HTTPRoute or a TLSRoute, because this module does not import the types of Gateway API. It has the
// rendered fields, the status, and a filter, with which others can add a credential to a route.
type route struct {
	metav1.PartialObjectMetadata `json:",inline"`

	Spec   routeSpec   `json:"spec"`
	Status routeStatus `json:"status"`
}

type routeSpec struct {
	ParentRefs []v1beta3.RouteParent `json:"parentRefs"`
	Hostnames  []string              `json:"hostnames"`
	Rules      []struct {
		Filters []struct {
			RequestHeaderModifier struct {
				Set []v1beta3.RequestHeader `json:"set"`
			} `json:"requestHeaderModifier"`
		} `json:"filters"`
	} `json:"rules"`
}

type routeStatus struct {
	Parents []routeParentStatus `json:"parents"`
}

type routeParentStatus struct {
	ControllerName string             `json:"controllerName"`
	Conditions     []metav1.Condition `json:"conditions"`
}
