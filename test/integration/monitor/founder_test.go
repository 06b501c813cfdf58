// SPDX-License-Identifier: Apache-2.0

//go:build slow

package monitor_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/rollout/peeringstart"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/monitortest"
)

const signField = `.metadata.annotations.datapower\.ibm\.com/peering-start`

// signs waits until pods have a sign that permits their start, and counts the words.
func signs(s *monitortest.Service, pods ...string) map[peeringstart.Word]int {
	s.Helper()
	words := map[peeringstart.Word]int{}
	for _, pod := range pods {
		var word peeringstart.Word
		s.Eventually("a permit for "+pod, func() bool {
			word = peeringstart.Parse(s.Field("pod/"+pod, signField)).Word
			return word != peeringstart.Unsigned && word != peeringstart.Wait
		})
		words[word]++
	}
	return words
}

func TestAPeeringThatComesWithMoreReplicasHasOneFounder(t *testing.T) {
	t.Parallel()
	s := shared.Service(t, "founder")
	s.Apply(env.Service("gw", "{replicas: 1, domains: [{name: shop}]}"))
	t.Cleanup(func() { s.Delete("dp/gw") })
	s.Ready("gw")
	// The partition keeps pod 0 without the peering, so no pod can found the group by itself.
	s.Patch("dp/gw", `{"spec":{"replicas":4,"peering":[{"name":"sessions","domain":"shop"}],`+
		`"updateStrategy":{"mode":"manual","partition":1}}}`)
	s.Becomes("statefulset/gw", ".status.replicas", "4")
	assert.Equal(t, 1, signs(s, "gw-1", "gw-2", "gw-3")[peeringstart.Found])

	s.Eventually("four gateways", func() bool { return len(shared.Fleet.ServiceInstances(s.Namespace, "gw")) == 4 })
	require.NoError(t, s.Instance("gw-1").Member("shop", "sessions").Write("order-17"))
	for _, pod := range []string{"gw-2", "gw-3"} {
		assert.Equal(t, []string{"order-17"}, s.Instance(pod).Member("shop", "sessions").Entries(), pod)
	}
}
