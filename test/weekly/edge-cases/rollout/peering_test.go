// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/pki"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

func TestAnAcceptedChangeOfThePeeringEndsWithOneGroup(t *testing.T) {
	t.Parallel()
	const port = `{"spec":{"peering":[
		{"name":"sessions","domain":"shop","passwordSecret":"link","tlsSecret":"link","monitorPort":4000}]}}`
	for name, c := range map[string]struct {
		spec                   []string
		object, patch, setting string
	}{
		"gated":       {[]string{rollouttest.Gated}, "secret/link", rollouttest.SecondPassword, "password"},
		"ungated":     {nil, "secret/link", rollouttest.StringData(t, rollouttest.AnyTLS()), "ca.crt"},
		"own-monitor": {nil, "dp/gw", port, "monitorPort"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			e := shared.In(t, "peering-accept-"+name)
			if name == "own-monitor" {
				e.Apply(env.Monitor("gw", "monitorGatewayPeering: false"))
			}
			s := shared.CreatePeered(e, rollouttest.AnyTLS(), c.spec...)
			assert.True(t, s.Record().Policy.Operated)
			pods := s.UIDs("pod/gw-0", "pod/gw-1", "pod/gw-2")
			revision := s.Change(c.object, c.patch)
			s.Blocks(revision, c.setting)
			assert.Equal(t, pods, s.UIDs("pod/gw-0", "pod/gw-1", "pod/gw-2"))

			s.Accept(revision)
			s.Runs(revision)
			s.Ready("gw")
			s.Shares("new")
		})
	}
}

func TestAChangeOfThePeeringIsAcceptedDuringAnEarlierRollout(t *testing.T) {
	t.Parallel()
	s := shared.CreatePeered(shared.In(t, "peering-accept-withheld"), rollouttest.AnyTLS(), rollouttest.Gated)
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout=true")
	earlier := s.Change("dp/gw", rollouttest.NewEnv)
	s.Accept(earlier)
	s.Promotes(earlier)
	s.Patch("secret/link", rollouttest.SecondPassword)
	s.Becomes("dp/gw", ".status.rolloutState", "Blocked")
	s.Kubectl("annotate", "dp/gw", "datapower.ibm.com/pause-rollout-")
	hash := s.Record().Desired.Hash
	s.Says("dp/gw", "Ready", "False", "shop/sessions", "accept-revision="+hash)

	s.Accept(hash)
	s.Eventually("the change has a name", func() bool { return s.Desired() != "" })
	s.Runs(s.Desired())
	s.Ready("gw")
	s.Shares("new")
}

func TestARenewedLeafKeepsTheDataOfThePeering(t *testing.T) {
	t.Parallel()
	root := pki.Root()
	issuer := root.Intermediate()
	shared.Renews(t, "leaf",
		pki.Secret(pki.Chain(issuer.Leaf(), issuer), root), pki.Secret(pki.Chain(issuer.Leaf(), issuer), root))
}

func TestAChangeOfTheRootInStepsKeepsTheDataOfThePeering(t *testing.T) {
	t.Parallel()
	root, nextRoot := pki.Root(), pki.Root()
	issuer := root.Intermediate()
	first, moved := pki.Chain(issuer.Leaf(), issuer), pki.Chain(nextRoot.Leaf())
	shared.Renews(t, "root", pki.Secret(first, root), pki.Secret(first, root, nextRoot),
		pki.Secret(moved, root, nextRoot), pki.Secret(moved, nextRoot))
}
