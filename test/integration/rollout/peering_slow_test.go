// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/env"
	"github.com/datapower-operator/datapower-operator/test/pki"
)

// Without its record, the operator reads the settings of the running gateways from the Secrets of their revision. It
// does the same with a record of release 88d292a.
func aChangeOfThePeeringOutlastsALostRecordAndRestarts(t *testing.T) {
	e := withoutOperator.In(t, "peering-restarts")
	programs := namespaced(e)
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
	s := createPeered(e, fleet, anyTLS())
	stable, pods := s.desired(), s.uids("pod/gw-0", "pod/gw-1", "pod/gw-2")
	whileStopped(func() {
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
	whileStopped(func() { s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/accept-revision-") })
	s.runs(revision)
	s.Ready("gw")
	s.shares("new")
}

func TestAnAcceptedChangeOfThePeeringEndsWithOneGroup(t *testing.T) {
	t.Parallel()
	const port = `{"spec":{"peering":[
		{"name":"sessions","domain":"shop","passwordSecret":"link","tlsSecret":"link","monitorPort":4000}]}}`
	for name, c := range map[string]struct {
		spec                   []string
		object, patch, setting string
	}{
		"gated":       {[]string{gated}, "secret/link", secondPassword, "password"},
		"ungated":     {nil, "secret/link", stringData(t, anyTLS()), "ca.crt"},
		"unmonitored": {nil, "dp/gw", port, "monitorPort"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			e := shared.In(t, "peering-accept-"+name)
			if name == "unmonitored" {
				e.Apply(env.Monitor("gw", "monitorGatewayPeering: false"))
			}
			s := createPeered(e, fleet, anyTLS(), c.spec...)
			assert.Equal(t, name != "unmonitored", s.record().Policy.Operated)
			pods := s.uids("pod/gw-0", "pod/gw-1", "pod/gw-2")
			revision := s.change(c.object, c.patch)
			s.blocks(revision, c.setting)
			assert.Equal(t, pods, s.uids("pod/gw-0", "pod/gw-1", "pod/gw-2"))

			s.accept(revision)
			s.runs(revision)
			s.Ready("gw")
			s.shares("new")
		})
	}
}

func TestAChangeOfThePeeringIsAcceptedDuringAnEarlierRollout(t *testing.T) {
	t.Parallel()
	s := createPeered(shared.In(t, "peering-accept-withheld"), fleet, anyTLS(), gated)
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout=true")
	earlier := s.change("dp/gw", newEnv)
	s.accept(earlier)
	s.promotes(earlier)
	s.Patch("secret/link", secondPassword)
	s.Becomes("dp/gw", ".status.rolloutState", "Blocked")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout-")
	hash := s.record().Desired.Hash
	s.Says("dp/gw", "Ready", "False", "shop/sessions", "accept-revision="+hash)

	s.accept(hash)
	s.Eventually("the change has a name", func() bool { return s.desired() != "" })
	s.runs(s.desired())
	s.Ready("gw")
	s.shares("new")
}

func TestARenewedLeafKeepsTheDataOfThePeering(t *testing.T) {
	t.Parallel()
	root := pki.Root()
	issuer := root.Intermediate()
	renews(t, "leaf",
		pki.Secret(pki.Chain(issuer.Leaf(), issuer), root), pki.Secret(pki.Chain(issuer.Leaf(), issuer), root))
}

func TestAChangeOfTheRootInStepsKeepsTheDataOfThePeering(t *testing.T) {
	t.Parallel()
	root, nextRoot := pki.Root(), pki.Root()
	issuer := root.Intermediate()
	first, moved := pki.Chain(issuer.Leaf(), issuer), pki.Chain(nextRoot.Leaf())
	renews(t, "root", pki.Secret(first, root), pki.Secret(first, root, nextRoot),
		pki.Secret(moved, root, nextRoot), pki.Secret(moved, nextRoot))
}
