// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

// keepsExtraPod is a policy that refuses the deletion of the pod gw-3 in one namespace.
const keepsExtraPod = `---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: %[1]s}
spec:
  matchConstraints:
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %[1]s}}
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [DELETE], resources: [pods]}]
  validations: [{expression: 'oldObject.metadata.name != "gw-3"'}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: %[1]s}
spec: {policyName: %[1]s, validationActions: [Deny]}
`

// The removal of the extra pod does not ask the budget. If the budget counted that pod as a spare gateway, two
// evictions and the removal together would leave one of three gateways.
func TestTheBudgetAllowsOneEvictionWhileAReadyExtraPodIsRemoved(t *testing.T) {
	s := shared.Start(t, "surge-budget", "updateStrategy: {mode: automatic, maxSurge: 1}", "replicas: 3")
	s.Promotes(s.Desired())
	s.Apply(fmt.Sprintf(keepsExtraPod, s.Namespace)) // The policy makes the moment of the removal last.
	next := s.Change("dp/gw", rollouttest.NewEnv)
	s.Becomes("pod/gw-0", rollouttest.PodRevision, next)
	s.Becomes("statefulset/gw", "{.spec.replicas} {.status.readyReplicas}", "3 4")
	s.Becomes("poddisruptionbudget/gw", ".status.currentHealthy", "4")
	assert.Equal(t, "1", s.Field("poddisruptionbudget/gw", ".status.disruptionsAllowed"))

	s.Kubectl("delete", "validatingadmissionpolicybinding", s.Namespace)
	s.Gone("pod/gw-3")
	s.Ready("gw")
	s.Becomes("poddisruptionbudget/gw", "{.spec.maxUnavailable} {.status.disruptionsAllowed}", "1 1")
}
