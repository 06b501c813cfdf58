// SPDX-License-Identifier: Apache-2.0

//go:build slow

package monitor_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

func TestAnUpdateWithoutAccessStopsUntilAChangeMendsIt(t *testing.T) {
	t.Parallel()
	s := shared.Service(t, "no-access")
	s.Apply(env.Monitor("gw", "{lifecycleDebounceMs: 1000, monitorGatewayPeering: true}"))
	s.Apply(env.Service("gw", "replicas: 3"))
	s.Ready("gw")
	before := s.Field("pod/gw-2", ".metadata.uid")
	s.Patch("dp/gw", `{"spec":{"env":[{"name":"TZ","value":"UTC"}]}}`)
	s.Event("gw", "RolloutStopped", "rest-mgmt")
	assert.Equal(t, before, s.Field("pod/gw-2", ".metadata.uid"))

	s.Patch("dp/gw", `{"spec":{"peering":[{"name":"sessions","domain":"default"}]}}`) // also enables REST management
	s.Changes("pod/gw-2", ".metadata.uid", before)
	s.RolledOut()
	s.Healed(3)
	assert.True(t, s.Instance("gw-0").Member("default", "sessions").IsPrimary())
}
