// SPDX-License-Identifier: Apache-2.0

package validation

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// Kubernetes' default range of node ports. A cluster can have another range, which its API does not show.
const (
	firstNodePort = 30000
	lastNodePort  = 32767
)

var exposePath = field.NewPath("spec", "expose")

// Exposure validates the fields of spec.expose that depend on the type of the Service. The type can come from the chart
// values, so svc and old must have their effective specs. old is nil for a creation. Exposure ignores services that are
// being deleted, and updates that do not change spec.expose.
func Exposure(svc, old *v1beta3.DataPowerService) (field.ErrorList, []string) {
	expose, before := svc.Spec.Expose, orEmpty(old).Spec.Expose
	if svc.DeletionTimestamp != nil || expose == nil || equality.Semantic.DeepEqual(expose, before) {
		return nil, nil
	}
	f := &findings{}
	f.fitsType(expose)
	if isLoadBalancer(expose) && isLoadBalancer(before) && expose.LoadBalancerClass != before.LoadBalancerClass {
		f.changedClass(old)
	}
	return f.errors, f.warnings
}

func isLoadBalancer(expose *v1beta3.Expose) bool {
	return expose != nil && expose.Type == corev1.ServiceTypeLoadBalancer
}

// fitsType refuses the fields that Kubernetes does not allow for the type of the Service.
func (f *findings) fitsType(expose *v1beta3.Expose) {
	if isLoadBalancer(expose) {
		return
	}
	const needsBalancer = "needs the type LoadBalancer: set spec.expose.type, or remove the field"
	if len(expose.LoadBalancerSourceRanges) > 0 {
		f.forbidden(exposePath.Child("loadBalancerSourceRanges"), needsBalancer)
	}
	if expose.LoadBalancerClass != "" {
		f.forbidden(exposePath.Child("loadBalancerClass"), needsBalancer)
	}
	if expose.Type == corev1.ServiceTypeNodePort {
		return
	}
	const needsNodes = "needs the type NodePort or LoadBalancer: set spec.expose.type, or remove the field"
	if expose.ExternalTrafficPolicy != "" {
		f.forbidden(exposePath.Child("externalTrafficPolicy"), needsNodes)
	}
	for i, port := range expose.Ports {
		if port.NodePort != nil {
			f.forbidden(exposePath.Child("ports").Index(i).Child("nodePort"), needsNodes)
		}
	}
}

// changedClass refuses the change if the Service is known to have the old class. Otherwise it only warns: the user may
// be correcting a class that was never deployed, or may be naming the class that a policy has set.
func (f *findings) changedClass(old *v1beta3.DataPowerService) {
	const detail = "cannot change on an existing load balancer: " +
		"first set spec.expose.type to ClusterIP, which deletes the load balancer"
	is := func(conditionType string, status metav1.ConditionStatus) bool {
		condition := meta.FindStatusCondition(old.Status.Conditions, conditionType)
		return condition != nil && condition.Status == status && condition.ObservedGeneration == old.Generation
	}
	isDeployed := is(datapower.ConditionDeployed, metav1.ConditionTrue) &&
		is(datapower.ConditionReleaseFailed, metav1.ConditionFalse) &&
		is(datapower.ConditionError, metav1.ConditionFalse)
	if path := exposePath.Child("loadBalancerClass"); isDeployed && old.Spec.Expose.LoadBalancerClass != "" {
		f.forbidden(path, detail)
	} else {
		f.warn(path, detail)
	}
}

// frontDoor validates the values of the fields that the Service gets under the same names.
func (f *findings) frontDoor(expose *v1beta3.Expose, path *field.Path) {
	for i, cidr := range expose.LoadBalancerSourceRanges {
		at := path.Child("loadBalancerSourceRanges").Index(i)
		if len(validation.IsValidCIDRForLegacyField(at, cidr, true, nil)) > 0 {
			f.invalid(at, "must be the first address of a network and a prefix length, for example 192.0.2.0/24")
		}
	}
	f.qualifiedName(path.Child("loadBalancerClass"), expose.LoadBalancerClass)
	var nodePorts []int32
	for i, port := range expose.Ports {
		f.qualifiedName(path.Child("ports").Index(i).Child("appProtocol"), port.AppProtocol)
		at, number := path.Child("ports").Index(i).Child("nodePort"), orEmpty(port.NodePort)
		switch {
		case number == 0:
		case slices.Contains(nodePorts, number):
			f.invalid(at, "must differ from the node ports of the other ports")
		case number < firstNodePort || number > lastNodePort:
			f.warn(at, "is outside of the default range of node ports, 30000 to 32767, so the cluster may refuse it")
		}
		nodePorts = append(nodePorts, number)
	}
}

// qualifiedName requires the syntax of a label's key, unless the name is empty.
func (f *findings) qualifiedName(path *field.Path, name string) {
	if name != "" && len(validation.IsQualifiedName(name)) > 0 {
		f.invalid(path, "must be an optional domain and '/', then at most 63 letters, digits, '-', '_' and '.'")
	}
}
