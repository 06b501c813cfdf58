// SPDX-License-Identifier: Apache-2.0

//go:build slow

package rollout_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/env"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/gateway/peering"
	"github.com/datapower-operator/datapower-operator/test/pki"
)

const secondPassword = `{"stringData":{"password":"second-password"}}`

func stringData(t testing.TB, data map[string]string) string {
	t.Helper()
	patch, err := json.Marshal(map[string]any{"stringData": data})
	require.NoError(t, err)
	return string(patch)
}

// peered is a service whose peering shop/sessions uses the Secret link.
type peered struct {
	*service
	fleet *gateway.Fleet
}

// createPeered returns a ready service whose peering has the entry "old".
func createPeered(e *env.Env, fleet *gateway.Fleet, tls map[string]string, spec ...string) peered {
	e.Helper()
	e.Kubectl("create", "secret", "generic", "link", "--from-literal=password=first-password")
	e.Patch("secret/link", stringData(e, tls))
	const link = "peering: [{name: sessions, domain: shop, passwordSecret: link, tlsSecret: link}]"
	s := peered{create(e, append(spec, link)...), fleet}
	s.Ready("gw")
	s.shares("old")
	return s
}

func anyTLS() map[string]string {
	root := pki.Root()
	return pki.Secret(pki.Chain(root.Leaf()), root)
}

func (s peered) members() (members []*peering.Member) {
	for _, instance := range s.fleet.ServiceInstances(s.Namespace, "gw") {
		members = append(members, instance.Member("shop", "sessions"))
	}
	return members
}

// shares writes the last of some entries, and waits until all gateways have exactly these entries.
func (s peered) shares(entries ...string) {
	s.Helper()
	replicas := int(*s.statefulSet().Spec.Replicas)
	s.Eventually("all gateways run", func() bool { return len(s.members()) == replicas })
	s.Until("the peering accepts a write", func() error { return s.members()[0].Write(entries[len(entries)-1]) })
	s.Until("all gateways have the entries", func() error {
		for at, member := range s.members() {
			if found := member.Entries(); !slices.Equal(found, entries) {
				return fmt.Errorf("gateway %d has %q instead of %q", at, found, entries)
			}
		}
		return nil
	})
}

func (s peered) blocks(revision string, cause ...string) {
	s.Helper()
	s.Says("dpr/"+revision, "Progressing", "False PeeringIncompatible", append(cause, "shop/sessions", "discards")...)
	s.Becomes("dp/gw", ".status.rolloutState", "Blocked")
	s.Says("dp/gw", "Ready", "False", append(cause, "shop/sessions")...)
}

func TestAChangeThatCouldNotJoinThePeeringWaitsUntilItIsTakenBack(t *testing.T) {
	t.Parallel()
	s := createPeered(shared.In(t, "peering-undo"), fleet, anyTLS())
	stable, pods := s.desired(), s.uids("pod/gw-0", "pod/gw-1")
	s.blocks(s.change("secret/link", secondPassword), "password")

	s.Restart("gw-2")
	s.Patch("dp/gw", `{"spec":{"replicas":4}}`)
	s.Becomes("statefulset/gw", ".status.readyReplicas", "4")
	s.runs(stable)
	s.Patch("secret/link", `{"stringData":{"password":"first-password"}}`)
	s.Ready("gw")
	s.shares("old", "new")
	assert.Equal(t, pods, s.uids("pod/gw-0", "pod/gw-1"))
}

// renews checks that the peering keeps its data while its Secret takes on each content in turn.
func renews(t *testing.T, name string, secrets ...map[string]string) {
	t.Helper()
	s := createPeered(shared.In(t, "peering-renew-"+name), fleet, secrets[0], "replicas: 2")
	for _, secret := range secrets[1:] {
		s.runs(s.change("secret/link", stringData(t, secret)))
		s.Ready("gw")
	}
	s.shares("old", "new")
}

func TestARenewedIntermediateKeepsTheDataOfThePeering(t *testing.T) {
	t.Parallel()
	root := pki.Root()
	issuer, renewed := root.Intermediate(), root.Intermediate()
	renews(t, "intermediate",
		pki.Secret(pki.Chain(issuer.Leaf(), issuer), root), pki.Secret(pki.Chain(renewed.Leaf(), renewed), root))
}
