//go:build slow

package monitor_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/monitortest"
)

// The gateway falls silent as its node does, then the node's eviction deletes the pod.
func TestALostNodeHeals(t *testing.T) {
	s := shared.Peered(t, "lost-node")
	s.Instance("gw-1").SetFaults(gateway.Faults{Unreachable: true})
	s.PatchStatus("pod/gw-1",
		`{"status":{"reason":"NodeLost","conditions":[{"type":"Ready","status":"False","reason":"NodeLost"}]}}`)
	s.Eventually("the event", func() bool {
		return slices.ContainsFunc(s.States(), func(seen monitortest.State) bool { return seen.WorkPending })
	})
	s.Lose("gw-1")()
	s.Healed(3)
	s.CheckWork(monitortest.Debounce)
	s.CheckPrimariesLast()
}

// The inspection of a silent gateway takes longer than the debounce of the events that come meanwhile.
func TestAPodThatEndsDuringASlowInspectionMakesWorkPendingFirst(t *testing.T) {
	s := shared.Peered(t, "slow-inspection")
	s.Instance("gw-1").SetFaults(gateway.Faults{Unreachable: true})
	s.Kubectl("annotate", "dpm", "gw", "datapower.ibm.com/inspect=now")
	s.Lose("gw-1")()
	s.Healed(3)
	s.CheckWork(monitortest.Debounce)
}

func TestHealingGoesOnAfterARestartedContainerAndAKilledOperator(t *testing.T) {
	s := shared.Peered(t, "restarted")
	known, instance := s.Facts("gw-1"), s.Instance("gw-1")
	require.NotEmpty(t, known)
	// The kubelet reports this after a failed liveness probe.
	s.Kubectl("patch", "pod", "gw-1", "--subresource=status", "--type=json",
		`--patch=[{"op":"replace","path":"/status/containerStatuses/0/restartCount","value":1}]`)
	s.Eventually("another run of the container", func() bool {
		now := s.Instance("gw-1")
		return now != nil && now != instance
	})
	shared.KillSidecar(t)
	s.Lose("gw-2")()
	s.Eventually("the new certificate is known", func() bool { return s.Facts("gw-1") != known })
	s.Healed(3)
}

func TestRunningGatewaysAreSeenWithoutTheirPasswordSecret(t *testing.T) {
	s := shared.Peered(t, "no-secret")
	s.Delete("secret/" + s.Field("dp/gw", ".spec.users[0].passwordSecret"))
	shared.KillSidecar(t) // the next process knows no password but those of the pods' revision
	s.Lose("gw-2")()
	s.Healed(3)
}
