// SPDX-License-Identifier: Apache-2.0

//go:build slow

package monitor_test

import (
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// One gateway is broken when another one is replaced: the rest heals, and users learn who did not, and why.
func TestABrokenGatewayKeepsNoOtherFromHealing(t *testing.T) {
	t.Parallel()
	var losing sync.Mutex // a node takes pods again when the test that lost one there goes on
	for _, test := range []struct {
		name   string
		faults gateway.Faults
		reason string
	}{
		{"hangs", gateway.Faults{Hang: true}, "GatewayUnreachable"},
		{"says-500", gateway.Faults{ServerErrors: -1}, "GatewayError"},
		{"lies", gateway.Faults{LyingReset: true}, "ResetFailed"},
		{"is-replaced", gateway.Faults{WrongCertificate: true}, "CertificateChanged"},
		{"no-way", gateway.Faults{NoResetAction: true, RefuseWrites: true}, "ResetFailed"},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			s := shared.Peered(t, test.name)
			s.Instance("gw-1").SetFaults(test.faults)
			old := s.Instance("gw-2").Address()
			func() {
				losing.Lock()
				defer losing.Unlock()
				s.Lose("gw-2")()
			}()
			s.Eventually("the other gateway is healed", func() bool { return !lists(s, "gw-0", old) })
			s.Says("dpm/gw", "PeeringHealthy", "False "+test.reason, "gw-1: ")
			s.Becomes("dpm/gw", "{.status.phase} {.status.lastWork.result} {.status.workPending} {.status.workInProgress}", "Failed Failed false false")
			assert.True(t, lists(s, "gw-1", old))
			s.Event("gw", test.reason, "gw-1")
			unhealthy := fmt.Sprintf("datapower_operator_peering_unhealthy_gateways{namespace=%q,pod=", test.name)
			s.Eventually("the metric names the gateway", func() bool {
				return strings.Contains(shared.Scrape(t, unhealthy), fmt.Sprintf("%q,reason=%q", "gw-1", test.reason))
			})

			s.Instance("gw-1").SetFaults(gateway.Faults{})
			s.Healed(3)
			s.Eventually("the metric follows the status", func() bool { return shared.Scrape(t, unhealthy) == "" })
		})
	}
}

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
		s.PatchStatus("pod/"+pod, `{"status":{"conditions":[{"type":"Ready","status":"False","lastTransitionTime":"`+at+`"}],"containerStatuses":[{"name":"datapower",`+
			`"ready":false,"restartCount":0,"image":"i","imageID":"i","state":{"running":{"startedAt":"`+at+`"}}}]}}`)
	}
	var became []time.Time
	for _, pod := range []string{"gw-0", "gw-1"} {
		s.Event("gw", "GatewayReplaced", "deleted pod "+pod+": the gateway was not ready for 1m0s")
		s.Eventually("a successor of "+pod+" is ready", func() bool {
			now := s.Get("pod/" + pod)
			return now != nil && env.Field(now, ".metadata.uid") != before[pod] && strings.HasPrefix(env.Condition(now, "Ready"), "True")
		})
		for _, field := range []string{".metadata.creationTimestamp", `.status.conditions[?(@.type=="Ready")].lastTransitionTime`} {
			at, err := time.Parse(time.RFC3339, s.Field("pod/"+pod, field))
			require.NoError(t, err)
			became = append(became, at)
		}
	}
	assert.GreaterOrEqual(t, became[0].Sub(hangs.Truncate(time.Second)), time.Minute)
	assert.False(t, became[2].Before(became[1]), "the second one waits until the successor of the first one is ready")
	s.Ready("gw")
}
