//go:build slow

package delivery_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/test/lib/manifests"
)

// The API server listens on 2040 in IBM Cloud and on 8443 in minikube, and OpenShift's DNS on 5353.
func TestTheOperatorsPolicyKnowsNoPortOfAPlatform(t *testing.T) {
	all := manifests.Built(t, "default")
	at := slices.IndexFunc(all, func(o *unstructured.Unstructured) bool {
		return o.GetKind() == "NetworkPolicy" && o.GetName() == "datapower-operator"
	})
	policy := manifests.As[networkingv1.NetworkPolicy](t, all[at])
	assert.Equal(t, []networkingv1.NetworkPolicyEgressRule{{}}, policy.Spec.Egress)

	var served, allowed []int32
	for _, container := range deployment(t, all).Spec.Template.Spec.Containers {
		for _, port := range container.Ports {
			if !strings.HasPrefix(port.Name, "health") {
				served = append(served, port.ContainerPort)
			}
		}
	}
	for _, rule := range policy.Spec.Ingress {
		for _, port := range rule.Ports {
			allowed = append(allowed, port.Port.IntVal)
		}
	}
	assert.ElementsMatch(t, served, allowed, "by number: OVN-Kubernetes takes a name for all ports")
}
