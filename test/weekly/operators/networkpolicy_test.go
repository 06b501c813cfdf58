// SPDX-License-Identifier: Apache-2.0

//go:build slow

package operators_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/program/chartvalues"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

func TestRequestsOpenTheNetworkPolicyForTheOperatorAndRestartNoGateway(t *testing.T) {
	t.Parallel()
	const (
		policy    = "networkpolicy/gw"
		port      = ".spec.ingress[2].ports[0].port"
		namespace = `.spec.ingress[2].from[0].namespaceSelector.matchLabels.kubernetes\.io/metadata\.name`
	)
	e := withoutOperator.In(t, "request-policy")
	e.Apply(fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: {%s: %q}}",
		config.ChartValuesConfigMap, config.ServiceValuesKey, "networkPolicy: {mode: Restricted}"))
	for _, command := range withoutOperator.Namespaced(e) {
		command.Env = append(command.Env,
			"POD_NAMESPACE="+e.Namespace, chartvalues.Variable+"="+config.ChartValuesConfigMap)
		e.Start(command)
	}
	s := rollouttest.Create(e, "replicas: 1", rollouttest.Gated)
	s.Ready("gw")
	revision, pod := s.Field("statefulset/gw", rollouttest.UpdateRevision), s.Field("pod/gw-0", ".metadata.uid")

	s.Patch("dp/gw", `{"spec":{"rolloutGate":{"requests":[{"name":"a","port":8080,"tls":{"caSecret":"missing"}}]}}}`)
	s.Becomes(policy, port, "8080")
	assert.Equal(t, e.Namespace, s.Field(policy, namespace))
	s.Ready("gw")

	// The spec now lacks an input, so the operator repairs the policy and scales with a fallback.
	s.Patch("dp/gw", `{"spec":{"extraExe":["missing"],"replicas":2}}`)
	s.Becomes("statefulset/gw", ".status.readyReplicas", "2")
	s.DeleteRecreated(policy)
	s.There(policy)
	assert.Equal(t, "8080", s.Field(policy, port))
	assert.Equal(t, e.Namespace, s.Field(policy, namespace))
	assert.Equal(t, revision, s.Field("statefulset/gw", rollouttest.UpdateRevision))
	assert.Equal(t, pod, s.Field("pod/gw-0", ".metadata.uid"))
}
