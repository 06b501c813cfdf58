// SPDX-License-Identifier: Apache-2.0

//go:build sentinel

package monitor

import (
	"fmt"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
	simulator "github.com/datapower-operator/datapower-operator/test/gateway"
	backend "github.com/datapower-operator/datapower-operator/test/gateway/peering"
)

// variants has every pair of the simulator's options. SENTINEL_VARIANTS=all runs all 24 combinations.
func variants() (all []string) {
	if os.Getenv("SENTINEL_VARIANTS") != "all" {
		return []string{
			"switch=sentinel", "own=always,link=eager,join=alive,switch=sentinel", "own=always,switch=direct",
			"link=eager,join=alive,switch=direct", "link=eager,switch=pause", "own=always,join=alive,switch=pause",
		}
	}
	all = []string{"switch=sentinel", "switch=direct", "switch=pause"}
	for _, option := range []string{"join=alive,", "link=eager,", "own=always,"} {
		for _, variant := range all {
			all = append(all, option+variant)
		}
	}
	return all
}

// The cases sleep through Sentinel's real periods, so they run side by side, whatever -parallel says. The longest are first.
func TestAgainstRealSentinels(t *testing.T) {
	t.Parallel()
	var cases errgroup.Group
	var starting sync.Mutex
	cases.SetLimit(16)
	run := func(name string, replicas int, check func(*lab), variants ...string) {
		for _, variant := range variants {
			cases.Go(func() error {
				t.Run(name+" "+variant, func(t *testing.T) {
					starting.Lock()
					time.Sleep(time.Second) // else all cases need the processors in the same moments
					starting.Unlock()
					check(newLab(t, replicas, variant))
				})
				return nil
			})
		}
	}
	run("update of 5", 5, update, "switch=sentinel")
	run("a node is silent during a rollout", 2, nodeIsSilentDuringARollout, "switch=sentinel")
	run("a held primary is replaced", 2, heldPrimaryIsReplaced, "switch=sentinel")
	run("the only copy is not ready", 3, onlyCopyIsNotReady, "switch=sentinel")
	run("the primary's address returns in an empty group", 3, primarysAddressReturnsInAnEmptyGroup, "join=alive")
	run("a restarted primary answers before its peering", 2, primaryAnswersBeforeItsPeering, "switch=sentinel")
	run("a restarted primary fails without a refusal", 2, primaryFailsWithoutARefusal, "link=eager,switch=direct")
	run("a restarted primary waits for its sign", 2, restartedPrimaryIsHeld, "switch=sentinel")
	run("a restarted primary of three waits for its sign", 3, restartedPrimaryIsHeld, "link=eager")
	run("primary crashes during an update", 3, crashDuringUpdate, "link=eager,switch=pause")
	run("new primary crashes during an update", 3, crashAfterSwitchover, "own=always,switch=pause")
	run("update of 3", 3, update, "switch=sentinel", "own=always,switch=direct", "link=eager,switch=pause")
	run("scale to 1 and back", 3, scaleDownAndUp, "link=eager,switch=pause")
	run("frozen primary thaws", 3, frozenPrimaryThaws, "switch=sentinel")
	run("roles stay unknown", 3, rolesStayUnknown, "unknown=all")
	run("primary is cut off", 3, primaryIsCutOff, "switch=sentinel")
	run("newcomers found a group", 3, newcomersFoundAGroup, "join=alive")
	run("a group without traffic is replaced", 3, unusedGroupIsReplaced, "join=alive")
	run("last copy cannot be promoted", 3, lastCopyCannotBePromoted, "own=always,link=eager")
	run("crash after a reset", 3, crashAfterReset, variants()...)
	run("crash after a replacement", 3, crashAfterReplacement, variants()...)
	run("two of three crash", 3, func(l *lab) { l.crash(0, 1); l.recovers() }, variants()...)
	run("two containers restart", 3, func(l *lab) { l.restart(0, 1); l.recovers() }, "switch=sentinel")
	run("two return before the failover", 3, func(l *lab) { l.boot = time.Second; l.crash(0, 1); l.recovers() },
		"switch=sentinel", "own=always,link=eager,switch=direct")
	run("all three crash", 3, allCrash, "switch=sentinel")
	run("all new members follow a dead primary", 3, newcomersFollowADeadPrimary, "switch=sentinel", "own=always")
	run("roles are unknown during a failover", 3, unknownRoles, "unknown=all,link=eager")
	run("a newcomer follows a dead primary of unknown role", 3, unknownRoleOfADeadPrimary, "unknown=all,link=eager")
	run("stale peer", 3, stalePeer, "switch=sentinel", "own=always,link=eager,unknown=peers")
	require.NoError(t, cases.Wait())
}

// recovers begins when the pods have returned.
func (l *lab) recovers() {
	l.Helper()
	returned := time.Now()
	l.await(90*time.Second, l.replicated)
	replicated := time.Since(returned)
	l.await(2*time.Minute, l.healthy)
	l.note("measured: replicated %.0f s and healthy %.0f s after the pods' return", replicated.Seconds(), time.Since(returned).Seconds())
}

// newcomersFollowADeadPrimary replaces all pods. The last old member still names the old primary to a new member.
func newcomersFollowADeadPrimary(l *lab) {
	l.boot, l.old = time.Second, nil
	l.kill(0)
	l.recreate(0)
	l.crash(1)
	l.crash(2)
	l.start(0)
	l.awaitNote(time.Minute, "NOGOODSLAVE")
	l.recovers()
	assert.Contains(l, l.noted(), "again with an empty group")
}

// replaceReplica leaves a stale peer, without the wait for a boot.
func (l *lab) replaceReplica() {
	boot := l.boot
	l.boot = time.Second
	l.crash(2)
	l.boot = boot
}

func crashAfterReplacement(l *lab) {
	l.replaceReplica()
	l.sleep(6 * time.Second)
	l.crash(0)
	l.recovers()
}

func crashAfterReset(l *lab) {
	l.replaceReplica()
	l.awaitNote(time.Minute, "reset of gw-1")
	l.crash(0)
	l.recovers()
}

func stalePeer(l *lab) {
	stop := l.load()
	l.replaceReplica()
	l.recovers()
	lost, refused := stop()
	assert.Zero(l, lost+refused)
	assert.Zero(l, l.sent(gateway.ActionSwitchPrimary)+l.sent("disabled"))
	assert.True(l, l.member(0).IsPrimary())
	assert.NotContains(l, l.noted(), "PeeringHealthy=False")
}

// awaitUpdate waits until all gateways have the revision gw-2 and are healthy.
func (l *lab) awaitUpdate() {
	l.Helper()
	l.await(time.Duration(len(l.pods))*100*time.Second, func() error {
		current := &v1beta1.DataPowerRollout{}
		err := l.r.Client.Get(l.Context(), client.ObjectKey{Namespace: "ns", Name: "gw-2"}, current)
		if err == nil && !current.Status.WorkComplete {
			err = fmt.Errorf("not complete: %v", current.Status.Conditions)
		}
		return err
	})
	l.await(time.Minute, l.healthy)
}

func update(l *lab) {
	l.boot = time.Second
	stop := l.load()
	l.setRevision("gw-2")
	l.awaitUpdate()
	if lost, _ := stop(); l.variant.Switch == backend.SwitchPause {
		assert.Zero(l, lost)
	}
	assert.Equal(l, len(l.pods), strings.Count(l.noted(), "GatewayReplaced"))
	assert.NotContains(l, l.noted(), "PeeringHealthy=False")
	assert.Zero(l, l.sent("disabled"))
}

func primaryIsCutOff(l *lab) {
	l.snapshot()[0].instance.SetFaults(simulator.Faults{Unreachable: true})
	l.report(0, func(status *corev1.PodStatus) { status.Conditions[0].Status = corev1.ConditionFalse })
	l.crash(1)
	l.awaitNote(2*time.Minute, "kubectl delete pod --force gw-0 -n ns")
	assert.Zero(l, l.sent("GatewayPeering")+l.sent("disabled"))
	l.crash(0) // as advised
	l.recovers()
}

func newcomersFoundAGroup(l *lab) {
	l.boot = time.Second
	l.crash(0, 1)
	l.awaitNote(2*time.Minute, "to keep only the data of [gw-2], run kubectl delete pod gw-0 gw-1 -n ns")
	assert.Zero(l, l.sent("disabled")+l.sent(gateway.ActionSwitchPrimary))
	l.boot = 30 * time.Second
	l.crash(0, 1) // as advised
	l.recovers()
}

func unusedGroupIsReplaced(l *lab) {
	l.boot = time.Second
	l.isGateClosed.Store(true)
	l.crash(0, 1)
	l.isGateClosed.Store(false)
	l.awaitNote(2*time.Minute, "deleted pod gw-0, which has no data of its own")
	l.recovers()
	assert.NotContains(l, l.noted(), "deleted pod gw-2")
}

func rolesStayUnknown(l *lab) {
	l.crash(0, 1)
	l.awaitNote(2*time.Minute, "PeeringHealthy=False StateUnknown")
	assert.Zero(l, l.sent("GatewayPeering")+l.sent("disabled"))
	require.NoError(l, l.member(2).SwitchPrimary()) // as docs/guides/peering.md advises
	l.boot = time.Second
	l.crash(0, 1)
	l.recovers()
}

func lastCopyCannotBePromoted(l *lab) {
	l.kill(0)
	require.NoError(l, l.member(2).Reset())
	l.crash(0, 1)
	l.awaitNote(2*time.Minute, "pod gw-2 may hold the last copy of the data and could not be promoted")
	assert.Zero(l, l.sent(gateway.ActionRemoveStalePeers)+l.sent("disabled"))
	assert.True(l, l.hasData(2))
}
