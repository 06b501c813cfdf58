// SPDX-License-Identifier: Apache-2.0

//go:build slow

package joining_test

import "testing"

// The operator first replaces the canary and its successors, until the replacements are used up.
func TestACanaryThatDoesNotJoinIsRejected(t *testing.T) {
	t.Parallel()
	s := gatedPair(t, "unjoined-canary", "rolloutGate: {timeoutSeconds: 3}")
	s.Patch("dp/gw", `{"spec":{"env":[{"name":"CHANGED","value":"yes"}]}}`)
	s.founds("gw-1")
	s.Says("dp/gw", "Stalled", "True", "has founded a second group")
	s.setSlow(false)
	s.healed(2)
	s.keptTheData()
}
