// SPDX-License-Identifier: Apache-2.0

//go:build slow

package monitor_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// The shortest time that the field allows is a minute. The test backdates the failure to wait for only a part of it.
func TestGatewaysThatAreNotReadyForTooLongAreRestartedOneByOne(t *testing.T) {
	t.Parallel()
	s := shared.In(t, "unready")
	s.Apply(env.Service("gw", "{replicas: 2, readinessTimeoutSeconds: 60}"))
	s.Ready("gw")
	before, hangs := map[string]string{}, time.Now().Add(-50*time.Second)
	for _, pod := range []string{"gw-0", "gw-1"} {
		before[pod] = s.Field("pod/"+pod, ".metadata.uid")
		at := hangs.UTC().Format(time.RFC3339)
		s.PatchStatus("pod/"+pod, `{"status":{
			"conditions":[{"type":"Ready","status":"False","lastTransitionTime":"`+at+`"}],
			"containerStatuses":[{"name":"datapower","ready":false,"restartCount":0,"image":"i","imageID":"i",
				"state":{"running":{"startedAt":"`+at+`"}}}]}}`)
	}
	var became []time.Time
	for _, pod := range []string{"gw-0", "gw-1"} {
		s.Event("gw", "GatewayReplaced", "deleted pod "+pod+": the gateway was not ready for 1m0s")
		s.Eventually("a successor of "+pod+" is ready", func() bool {
			now := s.Get("pod/" + pod)
			isNew := now != nil && env.Field(now, ".metadata.uid") != before[pod]
			return isNew && strings.HasPrefix(env.Condition(now, "Ready"), "True")
		})
		const readySince = `.status.conditions[?(@.type=="Ready")].lastTransitionTime`
		for _, field := range []string{".metadata.creationTimestamp", readySince} {
			at, err := time.Parse(time.RFC3339, s.Field("pod/"+pod, field))
			require.NoError(t, err)
			became = append(became, at)
		}
	}
	assert.GreaterOrEqual(t, became[0].Sub(hangs.Truncate(time.Second)), time.Minute)
	assert.False(t, became[2].Before(became[1]), "the second one waits until the successor of the first one is ready")
	s.Ready("gw")
}
