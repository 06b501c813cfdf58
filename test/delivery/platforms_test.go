//go:build slow

package delivery_test

import (
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/test/env"
)

// The API server listens on 2040 in IBM Cloud and on 8443 in minikube, and OpenShift's DNS on 5353.
func TestTheOperatorsPolicyKnowsNoPortOfAPlatform(t *testing.T) {
	all := built(t, "default")
	policy := as[networkingv1.NetworkPolicy](t, all[slices.IndexFunc(all, func(o *unstructured.Unstructured) bool {
		return o.GetKind() == "NetworkPolicy" && o.GetName() == "datapower-operator"
	})])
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

// helmTest does what helm test would on a real node: it creates the hooks, and runs the pod's command as its account.
func helmTest(s *env.Env, release string, args ...string) error {
	s.Helper()
	const name = "datapower-operator-test"
	s.Apply(s.Helm("", "get", "hooks", release), "--validate=strict")
	command := strings.Fields(s.Field("pod/"+name, ".spec.containers[0].command[*]"))
	require.NotEmpty(s, command)
	cmd := exec.Command(filepath.Join(env.NeedPrograms(s), command[0]), append(command[1:], args...)...)
	cmd.Env = []string{"KUBECONFIG=" + s.KubeconfigFor("system:serviceaccount:"+system+":"+name, "system:authenticated")}
	_, err := s.Exec(cmd, "")
	s.Kubectl("delete", "pod", name, "--force")
	return err
}
