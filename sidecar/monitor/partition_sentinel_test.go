// SPDX-License-Identifier: Apache-2.0

//go:build sentinel

package monitor

import (
	"os"
	"os/exec"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/sidecar/gateway"
)

// inOwnNetwork is set in the process that has a network namespace of its own.
const inOwnNetwork = "LAB_IN_OWN_NETWORK"

// The test runs itself again in a new network namespace, so that its firewall rules concern nothing else.
func TestCutOffMembersAgainstRealSentinels(t *testing.T) {
	t.Parallel()
	if os.Getenv(inOwnNetwork) == "" {
		child := exec.CommandContext(t.Context(), "unshare", "--map-root-user", "--net",
			"sh", "-c", `ip link set lo up && exec "$@"`, "sh", os.Args[0], "-test.v", "-test.run=^"+t.Name()+"$")
		child.Env = append(os.Environ(), inOwnNetwork+"=true", "PATH="+os.Getenv("PATH")+":/usr/sbin:/sbin")
		output, err := child.CombinedOutput()
		t.Logf("%s", output)
		require.NoError(t, err, "see the output above; the test needs user namespaces, iproute2 and iptables")
		return
	}
	var cases sync.WaitGroup
	run := func(name string, replicas int, check func(*lab)) {
		cases.Go(func() { t.Run(name, func(t *testing.T) { check(newLab(t, replicas, "switch=sentinel")) }) })
	}
	run("a replica that the primary lists is replaced", 3, listedReplicaIsReplaced)
	run("a replica of an empty primary is kept", 2, replicaOfAnEmptyPrimaryIsKept)
	run("a cut-off primary is kept", 3, cutOffPrimaryIsKept)
	run("the connected replica is promoted", 3, connectedReplicaIsPromoted)
	cases.Wait()
}

// partition drops all packets between the present address of a pod and the other gateways.
func (l *lab) partition(ordinal int) {
	address := l.snapshot()[ordinal].address
	for _, rule := range [][]string{{"-s", address, "!", "-d", address}, {"!", "-s", address, "-d", address}} {
		arguments := append([]string{"--wait", "-A", "INPUT", "-j", "DROP"}, rule...)
		output, err := exec.CommandContext(l.Context(), "iptables", arguments...).CombinedOutput()
		require.NoError(l, err, "%s", output)
	}
	l.note("gw-%d is cut off", ordinal)
}

// detectionTime is longer than the time in which the members notice a partition.
const detectionTime = 15 * time.Second

func listedReplicaIsReplaced(l *lab) {
	l.boot = time.Second
	l.setReadinessTimeout()
	l.partition(2)
	l.setReady(2, false)
	l.awaitNote(2*time.Minute, "deleted pod gw-2")
	l.awaitNote(time.Minute, "gateways [2] exit")
	l.recovers()
}

func replicaOfAnEmptyPrimaryIsKept(l *lab) {
	l.partition(1)
	l.boot = 0
	l.restart(0)
	l.setReadinessTimeout()
	l.setReady(1, false)
	l.awaitNote(3*time.Minute, "pod gw-1 may hold the last copy")
	assert.NotContains(l, l.noted(), "GatewayReplaced")
	assert.Zero(l, l.sent("disabled"))
	assert.True(l, l.hasData(1))
}

func cutOffPrimaryIsKept(l *lab) {
	l.partition(0)
	l.sleep(detectionTime)
	l.setReadinessTimeout()
	l.setReady(0, false)
	l.awaitNote(3*time.Minute, "to keep only the data of [gw-1 gw-2], run kubectl delete pod gw-0 -n ns")
	assert.NotContains(l, l.noted(), "GatewayReplaced")
	assert.Zero(l, l.sent("disabled")+l.sent(gateway.ActionSwitchPrimary))
	l.boot = time.Second
	l.crash(0) // as advised
	l.recovers()
}

func connectedReplicaIsPromoted(l *lab) {
	l.partition(1)
	l.sleep(detectionTime)
	require.NoError(l, l.member(0).Write("after-the-partition"))
	l.sleep(detectionTime) // The lists show the new offset.
	l.crash(0)
	l.awaitNote(time.Minute, "promoted pod gw-2")
	assert.False(l, l.member(1).IsPrimary())
	assert.Contains(l, l.member(2).Entries(), "after-the-partition")
}
