// SPDX-License-Identifier: Apache-2.0

package routes

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// Other controllers write the status of a route, so these limits bound what the operator keeps of that status.
const (
	maxParents      = 32
	maxReasonBytes  = 64
	maxMessageBytes = 300
)

// These are the condition types with which a parent answers a route.
const (
	accepted     = "Accepted"
	resolvedRefs = "ResolvedRefs"
)

// route is the part of an HTTPRoute or a TLSRoute that the operator reads.
type route struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata"`
	Spec              struct {
		ParentRefs []v1beta3.RouteParent `json:"parentRefs"`
	} `json:"spec"`
	Status struct {
		Parents []answer `json:"parents"`
	} `json:"status"`
}

// answer is what one controller says about one parent.
type answer struct {
	ParentRef  v1beta3.RouteParent `json:"parentRef"`
	Conditions []metav1.Condition  `json:"conditions"`
}

// decode returns the bounded form of a route. Its only managed fields are the time of the last change.
func decode(u *unstructured.Unstructured) route {
	var r route
	if runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, &r) != nil {
		return route{} // The CRDs of Gateway API accept no such object.
	}
	changed := r.CreationTimestamp
	for _, write := range r.ManagedFields {
		if write.Subresource == "" && changed.Before(write.Time) {
			changed = *write.Time
		}
	}
	r.ManagedFields = []metav1.ManagedFieldsEntry{{Time: &changed}}
	r.Labels, r.Annotations = map[string]string{apply.OwnerUIDLabel: r.Labels[apply.OwnerUIDLabel]}, nil
	r.Status.Parents = slices.Clone(r.Status.Parents[:min(len(r.Status.Parents), maxParents)])
	for i, parent := range r.Status.Parents {
		r.Status.Parents[i].Conditions = nil
		for _, conditionType := range []string{accepted, resolvedRefs} {
			if c := meta.FindStatusCondition(parent.Conditions, conditionType); c != nil {
				c.Reason, c.Message = bounded(c.Reason, maxReasonBytes), bounded(c.Message, maxMessageBytes)
				r.Status.Parents[i].Conditions = append(r.Status.Parents[i].Conditions, *c)
			}
		}
	}
	return r
}

// bounded returns a copy, so that the original text can be freed.
func bounded(foreign string, limit int) string {
	return strings.Clone(text.OneLine(text.ForTerminal(foreign), limit))
}

// Slim reduces a route for the cache to what [Problems] reads. Of a route that no chart has rendered, Slim keeps only
// the identity. A second call changes nothing.
func Slim(u *unstructured.Unstructured) {
	if apply.IsRendered(u) {
		r := decode(u)
		if fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&r); err == nil && r.Name != "" {
			u.Object = fields
			return
		}
	}
	identity := &unstructured.Unstructured{}
	identity.SetGroupVersionKind(u.GroupVersionKind())
	identity.SetNamespace(u.GetNamespace())
	identity.SetName(u.GetName())
	identity.SetResourceVersion(u.GetResourceVersion())
	u.Object = identity.Object
}
