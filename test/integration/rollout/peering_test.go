// SPDX-License-Identifier: Apache-2.0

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

func TestRenewalsKeepTheDataOfThePeering(t *testing.T) {
	t.Parallel()
	root, nextRoot := pki.Root(), pki.Root()
	issuer, renewed := root.Intermediate(), root.Intermediate()
	first, moved := pki.Chain(issuer.Leaf(), issuer), pki.Chain(nextRoot.Leaf())
	for name, secrets := range map[string][]map[string]string{
		"leaf":         {pki.Secret(first, root), pki.Secret(pki.Chain(issuer.Leaf(), issuer), root)},
		"intermediate": {pki.Secret(first, root), pki.Secret(pki.Chain(renewed.Leaf(), renewed), root)},
		"root": {
			pki.Secret(first, root), pki.Secret(first, root, nextRoot),
			pki.Secret(moved, root, nextRoot), pki.Secret(moved, nextRoot),
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := createPeered(shared.In(t, "peering-renew-"+name), fleet, secrets[0], "replicas: 2")
			for _, secret := range secrets[1:] {
				s.runs(s.change("secret/link", stringData(t, secret)))
				s.Ready("gw")
			}
			s.shares("old", "new")
		})
	}
}
