// SPDX-License-Identifier: Apache-2.0

//go:build sentinel

package monitor

// The cases in this file check that no write is lost that was acknowledged before, during or after a recovery. Those
// with a switchover need the variant switch=pause, because the other mechanisms lose writes by themselves.

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	simulator "github.com/datapower-operator/datapower-operator/test/gateway"
	backend "github.com/datapower-operator/datapower-operator/test/gateway/peering"
)

// awaitPrimary waits until one of the given gateways is the primary, and returns its ordinal.
func (l *lab) awaitPrimary(timeout time.Duration, ordinals ...int) (primary int) {
	l.Helper()
	l.await(timeout, func() error {
		for _, primary = range ordinals {
			if l.member(primary).IsPrimary() {
				return nil
			}
		}
		return fmt.Errorf("none of the gateways %v is the primary", ordinals)
	})
	return primary
}

// crashPrimary is [lab.crash] for the primary under a writer.
func (w *writer) crashPrimary(ordinal int) {
	require.True(w, w.member(ordinal).IsPrimary())
	w.inject(func() { w.kill(ordinal) })
	w.crash(ordinal)
}

// crashDuringUpdate leaves one survivor: the primary crashes while the first updated gateway boots.
func crashDuringUpdate(l *lab) {
	l.boot = 15 * time.Second
	w := l.startWriter()
	l.setRevision("gw-2")
	l.awaitNote(2*time.Minute, "gateways [2] exit")
	w.crashPrimary(0)
	l.awaitUpdate()
	w.assertNothingLost()
}

func crashAfterSwitchover(l *lab) {
	l.boot = time.Second
	w := l.startWriter()
	l.setRevision("gw-2")
	primary := l.awaitPrimary(5*time.Minute, 1, 2)
	l.sleep(time.Second) // The simulator still has to tell the Sentinels of the switchover.
	w.crashPrimary(primary)
	l.awaitUpdate()
	w.assertNothingLost()
}

// scaleDownAndUp removes the pods of the primary and of one replica together.
func scaleDownAndUp(l *lab) {
	l.boot = time.Second
	require.NoError(l, l.member(2).SwitchPrimary())
	l.await(time.Minute, l.whole)
	require.True(l, l.member(2).IsPrimary())
	w := l.startWriter()

	l.setReplicas(1)
	l.deletePod(2)
	l.deletePod(1)
	l.awaitPrimary(time.Minute, 0)
	l.sleep(labPreStop)
	for _, ordinal := range []int{2, 1} {
		l.kill(ordinal)
		l.releasePod(ordinal)
	}
	l.resize(1)
	l.recovers()
	w.awaitWrites()

	l.resize(3)
	l.setReplicas(3)
	l.create(1)
	l.create(2)
	l.startAll(1, 2)
	l.recovers()
	w.assertNothingLost()
}

// frozenPrimaryThaws lets a primary return that has missed a failover, and the writes after the failover.
func frozenPrimaryThaws(l *lab) {
	w, frozen := l.startWriter(), l.snapshot()[0].instance
	w.inject(func() {
		// Sentinel elects a replica by its priority, so each replica must have all entries.
		l.await(time.Minute, func() error {
			if len(w.missing(1))+len(w.missing(2)) > 0 {
				return errors.New("a replica lacks acknowledged entries")
			}
			return nil
		})
		w.unrouted.Insert(0)
		frozen.SetFaults(simulator.Faults{Unreachable: true})
	})
	l.report(0, func(status *corev1.PodStatus) { status.Conditions[0].Status = corev1.ConditionFalse })
	l.awaitPrimary(2*time.Minute, 1, 2)
	w.awaitWrites()

	frozen.SetFaults(simulator.Faults{})
	l.report(0, func(status *corev1.PodStatus) { status.Conditions[0].Status = corev1.ConditionTrue })
	l.await(2*time.Minute, l.replicated)
	// A thawed primary accepts and loses writes until it learns of the failover. No operator can prevent that.
	w.paused(func() { w.unrouted.Delete(0) })
	l.recovers()
	w.assertNothingLost()
	assert.Zero(l, l.sent(gateway.ActionSwitchPrimary)+l.sent("disabled"))
}

// allCrash loses all data, because the data is in memory. The writes after the first gateway's return must last.
func allCrash(l *lab) {
	l.boot = 5 * time.Second
	w := l.startWriter()
	w.paused(func() {
		for ordinal := range 3 {
			l.kill(ordinal)
		}
		l.old, w.acknowledged = nil, nil
	})
	for ordinal := range 3 {
		l.recreate(ordinal)
	}
	l.start(0) // The other pods wait for pod 0, as in peers.sh.
	w.awaitWrites()
	l.startAll(1, 2)
	l.recovers()
	w.assertNothingLost()
}

// unknownRoles leaves the election to the Sentinels, although the operator sees at once that the primary is gone.
func unknownRoles(l *lab) {
	w := l.startWriter()
	w.inject(func() { l.kill(0) })
	l.recreate(0)
	primary := l.awaitPrimary(2*time.Minute, 1, 2) // After a split vote, the election takes longer than a boot.
	l.boot = 5 * time.Second
	l.await(time.Minute, func() error { return l.follow(primary, 1, 2) })
	l.start(0)
	l.recovers()
	w.assertNothingLost()
	assert.Zero(l, l.sent(gateway.ActionSwitchPrimary))
	assert.NotContains(l, l.noted(), "PeeringHealthy=False")
}

// follow returns an error unless the gateways list the given gateway as their primary.
func (l *lab) follow(primary int, ordinals ...int) error {
	isPrimary := func(row backend.Row) bool { return row.Primary && row.Address == l.snapshot()[primary].address }
	for _, ordinal := range ordinals {
		if !slices.ContainsFunc(l.member(ordinal).Rows(), isPrimary) {
			return fmt.Errorf("gw-%d does not follow gw-%d", ordinal, primary)
		}
	}
	return nil
}

// unknownRoleOfADeadPrimary starts the new pod before the election, so that its gateway follows the dead primary. The
// operator cannot see that, because the role is unknown. The operator must change nothing, and deleting the new pod
// must heal the peering.
func unknownRoleOfADeadPrimary(l *lab) {
	l.boot = time.Second
	l.crash(0)
	l.awaitPrimary(2*time.Minute, 1, 2)
	l.awaitNote(2*time.Minute, "], run kubectl delete pod gw-0 -n ns")
	assert.Zero(l, l.sent("GatewayPeering")+l.sent("disabled"))
	l.crash(0)
	l.recovers()
}
