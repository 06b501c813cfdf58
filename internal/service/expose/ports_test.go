// SPDX-License-Identifier: Apache-2.0

package expose_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/internal/service/expose"
)

func TestAReturnToEarlierPortsAdmitsNoFurtherClient(t *testing.T) {
	decode := func(text string) (value any) {
		require.NoError(t, yaml.Unmarshal([]byte(text), &value))
		return value
	}
	const earlier = "{type: LoadBalancer, ports: [{port: 80, nodePort: 30080}]}"
	for present, want := range map[string]string{
		"{type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.0/8], ports: [{port: 443}]}": "{type: LoadBalancer, " +
			"loadBalancerSourceRanges: [10.0.0.0/8], ports: [{port: 80, nodePort: 30080}]}",
		"{ports: [{port: 443}]}": "{ports: [{port: 80}]}",
		"null":                   earlier,
	} {
		now, before := decode(present), decode(earlier)
		assert.Equal(t, decode(want), expose.WithPortsOf(now, before))
		assert.Equal(t, []any{decode(present), decode(earlier)}, []any{now, before}, "the arguments stay the same")
	}
	assert.Equal(t, decode("{type: NodePort}"), expose.WithPortsOf(decode("{type: NodePort, ports: []}"), decode("{}")))
	assert.Nil(t, expose.WithPortsOf(decode(earlier), nil))
}
