package install

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// role is the part of an operator in managing the conversion webhook.
type role string

const (
	// standBy means that another operator manages it.
	standBy role = "stand by"
	// claim writes this operator's name into the CRD.
	claim role = "claim"
	// manage reconciles the webhook.
	manage role = "manage"
)

// situation is the input for the role. Operators are named "<namespace>/<name>" after their Deployments.
type situation struct {
	self string
	// holder is the operator that the CRD names. Only the CRD is trusted, because tenants cannot write it, but can
	// create a Deployment with an operator's name.
	holder string
	// operators are the existing Deployments of operators.
	operators []string
	// wasHolder is true if this process has been the holder before.
	wasHolder bool
}

// decide returns the role of this operator.
func (s situation) decide() role {
	switch {
	case s.holder == s.self:
		return manage
	case slices.Contains(s.operators, s.holder):
		return standBy
	case s.wasHolder && s.holder != "" && !slices.Contains(s.operators, s.self):
		// An operator outside the cluster has no Deployment that shows its existence. Two of them would claim the CRD
		// from each other forever, so the one that started last keeps it.
		return standBy
	}
	return claim
}

// existing returns the names of existing operators. It ignores a Deployment with the holder's name but another UID,
// because a tenant may have created it after the holder was deleted.
func existing(deployments []appsv1.Deployment, holder, uid string) []string {
	var names []string
	for _, d := range deployments {
		name := operatorIn(d.Namespace)
		if d.DeletionTimestamp == nil && (name != holder || uid == "" || uid == string(d.UID)) {
			names = append(names, name)
		}
	}
	return names
}

// holderOf returns the operator that a CRD names: in our annotation, or else in the namespace of the webhook's Service,
// because IBM's operator writes no annotation.
func holderOf(crd *apiextensionsv1.CustomResourceDefinition) string {
	if holder := crd.Annotations[HolderAnnotation]; holder != "" {
		return holder
	}
	if c := crd.Spec.Conversion; c != nil && c.Webhook != nil && c.Webhook.ClientConfig != nil && c.Webhook.ClientConfig.Service != nil {
		return operatorIn(c.Webhook.ClientConfig.Service.Namespace)
	}
	return ""
}

// operatorIn returns the name of the operator in a namespace.
func operatorIn(namespace string) string { return namespace + "/" + datapower.OperatorName }
