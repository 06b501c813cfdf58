// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// denyOperator is a policy that denies the operator one kind of request in one namespace.
const denyOperator = `---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: %[1]s}
spec:
  matchConstraints:
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %[1]s}}
    resourceRules: [{apiGroups: ["*"], apiVersions: ["*"], operations: [%[2]s], resources: [%[3]s]}]
  validations: [{expression: 'request.userInfo.username != "operator"', message: the site is frozen}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: %[1]s}
spec: {policyName: %[1]s, validationActions: [Deny]}
`

func TestAnErrorThatHoldsUpARolloutIsInTheStatusUntilItEnds(t *testing.T) {
	t.Parallel()
	for resource, operation := range map[string]string{"pods": "DELETE", "datapowerrollouts": "CREATE"} {
		t.Run(resource, func(t *testing.T) {
			s := start(t, "frozen-"+resource, quickGate, "replicas: 2")
			s.Becomes("dpr/"+s.Field("statefulset/gw", updateRevision), ".status.workComplete", "true")
			s.Apply(fmt.Sprintf(denyOperator, s.Namespace, operation, resource))
			s.awaitFrozen(resource)
			next := s.change("dp/gw", newEnv)
			failing := []string{"dpm/gw", "dp/gw"}
			if resource == "pods" {
				failing = append(failing, "dpr/"+next)
			}
			for _, object := range failing {
				s.Says(object, "Stalled", "True ClusterError", "the site is frozen")
			}
			assert.Contains(t, s.plugin("status gw", 1), "the site is frozen")

			s.Kubectl("delete", "validatingadmissionpolicybinding", s.Namespace)
			s.runs(next)
			for _, object := range failing {
				s.Becomes(object, `{.status.conditions[?(@.reason=="ClusterError")].type}`, "")
			}
			s.plugin("status gw --timeout 1m", 0)
		})
	}
}

// awaitFrozen waits until the API server has loaded the policy denyOperator for pods or for DataPowerRollouts.
func (s *service) awaitFrozen(resource string) {
	s.Helper()
	probe, input := []string{"delete", "pod/gw-0"}, ""
	if resource != "pods" {
		probe, input = []string{"create", "--filename=-"}, s.Kubectl("get", "dpr/"+s.desired(), "--output=yaml")
	}
	probe = append(probe, "--dry-run=server", "--as="+operator, "--as-group=system:masters")
	s.Eventually("the policy is in force", func() bool {
		_, err := s.TryKubectl(input, probe...)
		return err != nil && strings.Contains(err.Error(), "the site is frozen")
	})
}
