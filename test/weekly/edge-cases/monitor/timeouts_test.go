// SPDX-License-Identifier: Apache-2.0

//go:build slow

package monitor_test

import (
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/gateway"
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
			s.Eventually("the other gateway is healed", func() bool { return !s.Lists("gw-0", old) })
			s.Says("dpm/gw", "PeeringHealthy", "False "+test.reason, "gw-1: ")
			s.Becomes("dpm/gw", "{.status.phase} {.status.lastWork.result} {.status.workPending} {.status.workInProgress}", "Failed Failed false false")
			assert.True(t, s.Lists("gw-1", old))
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
