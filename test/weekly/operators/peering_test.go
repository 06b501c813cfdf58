// SPDX-License-Identifier: Apache-2.0

//go:build slow

package operators_test

import (
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

// Without its record, the operator reads the settings of the running gateways from the Secrets of their revision. It
// does the same with a record of release 88d292a.
func TestAChangeOfThePeeringOutlastsALostRecordAndRestarts(t *testing.T) {
	t.Parallel()
	e := withoutOperator.In(t, "peering-restarts")
	programs := withoutOperator.Namespaced(e)
	running := map[string]*env.Program{}
	startAll := func() {
		for _, command := range programs {
			running[command.Program] = e.Start(command)
		}
	}
	whileStopped := func(do func()) {
		for _, command := range programs {
			running[command.Program].Stop(syscall.SIGKILL)
		}
		do()
		startAll()
	}
	startAll()
	s := withoutOperator.CreatePeered(e, rollouttest.AnyTLS())
	stable, pods := s.Desired(), s.UIDs("pod/gw-0", "pod/gw-1", "pod/gw-2")
	whileStopped(func() {
		s.Delete(rollouttest.RecordConfigMap)
		s.Patch("secret/link", rollouttest.SecondPassword)
	})
	var revision string
	s.Eventually("the change has a name", func() bool {
		revision = s.Desired()
		return revision != "" && revision != stable
	})
	s.Blocks(revision, "password")
	assert.Equal(t, pods, s.UIDs("pod/gw-0", "pod/gw-1", "pod/gw-2"))

	s.Accept(revision)
	s.Becomes("pod/gw-2", rollouttest.PodRevision, revision)
	whileStopped(func() { s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/accept-revision-") })
	s.Runs(revision)
	s.Ready("gw")
	s.Shares("new")
}
