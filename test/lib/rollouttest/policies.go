// SPDX-License-Identifier: Apache-2.0

package rollouttest

import (
	"fmt"
	"strings"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const (
	// RefusedByPolicy is the message with which the policy of [RequireOfPods] refuses a pod.
	RefusedByPolicy = "the site does not allow this pod"
	podPolicy       = `---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: %[1]s}
spec:
  matchConstraints:
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %[1]s}}
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
  validations: [{expression: %[2]q, message: ` + RefusedByPolicy + `}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: %[1]s}
spec: {policyName: %[1]s, validationActions: [Deny]}
`
)

// RequireOfPods makes the API server refuse the namespace's new pods unless they satisfy a CEL expression. The function
// returns once a plain pod with the name probe is refused.
func RequireOfPods(e *env.Env, expression, probe string) {
	e.Helper()
	e.Apply(fmt.Sprintf(podPolicy, e.Namespace, expression))
	e.Eventually("the policy is in force", func() bool {
		_, err := e.TryKubectl("", "run", probe, "--image=none", "--dry-run=server")
		return err != nil && strings.Contains(err.Error(), RefusedByPolicy)
	})
}

// DenyOperator is a policy that denies the operator one kind of request in one namespace.
const DenyOperator = `---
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

// Deny installs a policy for the namespace, and waits until the policy refuses the kubectl command probe.
func (s *Service) Deny(operation, resource, allowed string, probe ...string) {
	s.Helper()
	s.Apply(strings.NewReplacer(`request.userInfo.username != "operator"`, allowed, "the site is frozen",
		"the site forbids that").Replace(fmt.Sprintf(DenyOperator, s.Namespace, operation, resource)))
	s.Eventually("the policy is in force", func() bool {
		_, err := s.TryKubectl("", append(probe, "--dry-run=server")...)
		return err != nil && strings.Contains(err.Error(), "the site forbids that")
	})
}
