// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/pki"
	"github.com/datapower-operator/datapower-operator/test/lib/rollouttest"
)

func TestAChangeThatCouldNotJoinThePeeringWaitsUntilItIsTakenBack(t *testing.T) {
	t.Parallel()
	s := shared.CreatePeered(shared.In(t, "peering-undo"), rollouttest.AnyTLS())
	stable, pods := s.Desired(), s.UIDs("pod/gw-0", "pod/gw-1")
	s.Blocks(s.Change("secret/link", rollouttest.SecondPassword), "password")

	s.Restart("gw-2")
	s.Patch("dp/gw", `{"spec":{"replicas":4}}`)
	s.Becomes("statefulset/gw", ".status.readyReplicas", "4")
	s.Runs(stable)
	s.Patch("secret/link", `{"stringData":{"password":"first-password"}}`)
	s.Ready("gw")
	s.Shares("old", "new")
	assert.Equal(t, pods, s.UIDs("pod/gw-0", "pod/gw-1"))
}

func TestARenewedIntermediateKeepsTheDataOfThePeering(t *testing.T) {
	t.Parallel()
	root := pki.Root()
	issuer, renewed := root.Intermediate(), root.Intermediate()
	shared.Renews(t, "intermediate",
		pki.Secret(pki.Chain(issuer.Leaf(), issuer), root), pki.Secret(pki.Chain(renewed.Leaf(), renewed), root))
}

func TestAGeneratedPasswordThatBlocksThePeeringReturnsWhenItsSecretIsDeleted(t *testing.T) {
	s := shared.Start(t, "peering-generated", "replicas: 2", "peering: [{name: sessions, domain: shop}]")
	s.Promotes(s.Desired())
	const secret = "secret/gw-peering-auth"
	password := s.Field(secret, ".data.password")
	pods := s.UIDs("pod/gw-0", "pod/gw-1")
	s.Patch(secret, rollouttest.SecondPassword)
	s.Says("dp/gw", "Stalled", "True PeeringIncompatible", "kubectl delete secret gw-peering-auth -n "+s.Namespace)

	s.Kubectl("delete", secret)
	s.Becomes(secret, ".data.password", password)
	s.Ready("gw")
	assert.Equal(t, pods, s.UIDs("pod/gw-0", "pod/gw-1"))
}
