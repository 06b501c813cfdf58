//go:build e2e

// Package smallrequests lowers the resource requests of gateway pods to what the simulator needs, so that unchanged
// samples fit on one small node.
package smallrequests

import (
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const policy = `
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: {name: small-requests}
spec:
  reinvocationPolicy: Never
  matchConstraints:
    objectSelector: {matchExpressions: [{key: datapower.ibm.com/service, operator: Exists}]}
    resourceRules: [{apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE]}]
  mutations:
  - patchType: JSONPatch
    jsonPatch:
      expression: >-
        [JSONPatch{op: "add", path: "/spec/containers/0/resources/requests", value: {"cpu": "40m", "memory": "64Mi"}}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: {name: small-requests}
spec: {policyName: small-requests}
`

// Install creates the admission policy that lowers the requests of new gateway pods.
func Install(e *env.Env) {
	e.Helper()
	e.At("").Apply(e.Policies(policy))
}

// Remove deletes the admission policy.
func Remove(e *env.Env) {
	e.Helper()
	_, err := e.At("").TryKubectl(e.Policies(policy), "delete", "--filename=-")
	require.NoError(e, err)
}
