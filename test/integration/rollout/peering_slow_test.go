// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/env"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/gateway/fleettest"
)

// Without its record, the operator reads the settings of the running gateways from the Secrets of their revision. It
// does the same with a record of release 88d292a.
func TestAChangeOfThePeeringOutlastsALostRecordAndRestarts(t *testing.T) {
	t.Parallel()
	e := env.New(t, cluster.Options{Nodes: 3}).In(t, "peering-restarts")
	own := fleettest.Start(t, e.Config, gateway.FleetOptions{})
	programs := commands(t, own)
	startAll := func() {
		for _, command := range programs {
			e.Start(command)
		}
	}
	withoutOperator := func(do func()) {
		for _, command := range programs {
			e.Program(command.Program).Stop(syscall.SIGKILL)
		}
		do()
		startAll()
	}
	startAll()
	s := createPeered(e, own, anyTLS())
	stable, pods := s.desired(), s.uids("pod/gw-0", "pod/gw-1", "pod/gw-2")
	withoutOperator(func() {
		s.Delete(record)
		s.Patch("secret/link", secondPassword)
	})
	var revision string
	s.Eventually("the change has a name", func() bool {
		revision = s.desired()
		return revision != "" && revision != stable
	})
	s.blocks(revision, "password")
	assert.Equal(t, pods, s.uids("pod/gw-0", "pod/gw-1", "pod/gw-2"))

	s.accept(revision)
	s.Becomes("pod/gw-2", podRevision, revision)
	withoutOperator(func() { s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/accept-revision-") })
	s.runs(revision)
	s.Ready("gw")
	s.shares("new")
}
