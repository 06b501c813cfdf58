//go:build slow

package monitor_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/gateway"
)

// The gateway falls silent as its node does, then the node's eviction deletes the pod.
func TestALostNodeHeals(t *testing.T) {
	s := peered(t, "lost-node")
	s.instance("gw-1").SetFaults(gateway.Faults{Unreachable: true})
	s.PatchStatus("pod/gw-1",
		`{"status":{"reason":"NodeLost","conditions":[{"type":"Ready","status":"False","reason":"NodeLost"}]}}`)
	s.Eventually("the event", func() bool {
		return slices.ContainsFunc(s.states(), func(seen state) bool { return seen.WorkPending })
	})
	s.lose("gw-1")()
	s.healed(3)
	s.checkWork(debounce)
	s.checkPrimariesLast()
}

// The inspection of a silent gateway takes longer than the debounce of the events that come meanwhile.
func TestAPodThatEndsDuringASlowInspectionMakesWorkPendingFirst(t *testing.T) {
	s := peered(t, "slow-inspection")
	s.instance("gw-1").SetFaults(gateway.Faults{Unreachable: true})
	s.Kubectl("annotate", "dpm", "gw", "datapower.ibm.com/inspect=now")
	s.lose("gw-1")()
	s.healed(3)
	s.checkWork(debounce)
}

func TestHealingGoesOnAfterARestartedContainerAndAKilledOperator(t *testing.T) {
	s := peered(t, "restarted")
	known, instance := s.facts("gw-1"), s.instance("gw-1")
	require.NotEmpty(t, known)
	// The kubelet reports this after a failed liveness probe.
	s.Kubectl("patch", "pod", "gw-1", "--subresource=status", "--type=json",
		`--patch=[{"op":"replace","path":"/status/containerStatuses/0/restartCount","value":1}]`)
	s.Eventually("another run of the container", func() bool {
		now := s.instance("gw-1")
		return now != nil && now != instance
	})
	kill(t)
	s.lose("gw-2")()
	s.Eventually("the new certificate is known", func() bool { return s.facts("gw-1") != known })
	s.healed(3)
}

func TestRunningGatewaysAreSeenWithoutTheirPasswordSecret(t *testing.T) {
	s := peered(t, "no-secret")
	s.Delete("secret/" + s.Field("dp/gw", ".spec.users[0].passwordSecret"))
	kill(t) // the next process knows no password but those of the pods' revision
	s.lose("gw-2")()
	s.healed(3)
}
