// SPDX-License-Identifier: Apache-2.0

package rollouttest

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/gateway/peering"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/pki"
)

// SecondPassword is a patch that changes the password in the Secret link.
const SecondPassword = `{"stringData":{"password":"second-password"}}`

// StringData returns a patch that writes the given keys into a Secret.
func StringData(t testing.TB, data map[string]string) string {
	t.Helper()
	patch, err := json.Marshal(map[string]any{"stringData": data})
	require.NoError(t, err)
	return string(patch)
}

// Peered is a service with the peering shop/sessions.
type Peered struct {
	*Service
	fleet *gateway.Fleet
}

// CreatePeered returns a ready service whose peering uses the Secret link, and has the entry "old".
func (c *Cluster) CreatePeered(e *env.Env, tls map[string]string, spec ...string) Peered {
	e.Helper()
	e.Kubectl("create", "secret", "generic", "link", "--from-literal=password=first-password")
	e.Patch("secret/link", StringData(e, tls))
	const link = "peering: [{name: sessions, domain: shop, passwordSecret: link, tlsSecret: link}]"
	return c.WithEntry(Create(e, append(spec, link)...))
}

// WithEntry waits until a service is ready, and writes the entry "old" into its peering shop/sessions.
func (c *Cluster) WithEntry(service *Service) Peered {
	service.Helper()
	s := Peered{service, c.Fleet}
	s.Ready("gw")
	s.Shares("old")
	return s
}

// AnyTLS returns valid content for the TLS Secret of a peering. Each call creates a new root.
func AnyTLS() map[string]string {
	root := pki.Root()
	return pki.Secret(pki.Chain(root.Leaf()), root)
}

func (s Peered) members() (members []*peering.Member) {
	for _, instance := range s.fleet.ServiceInstances(s.Namespace, "gw") {
		members = append(members, instance.Member("shop", "sessions"))
	}
	return members
}

// Shares writes the last of some entries, and waits until all gateways have exactly these entries.
func (s Peered) Shares(entries ...string) {
	s.Helper()
	replicas := int(*s.StatefulSet().Spec.Replicas)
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

// Blocks waits until a revision is blocked because its gateways could not join the peering.
func (s Peered) Blocks(revision string, cause ...string) {
	s.Helper()
	s.Says("dpr/"+revision, "Progressing", "False PeeringIncompatible", append(cause, "shop/sessions", "discards")...)
	s.Becomes("dp/gw", ".status.rolloutState", "Blocked")
	s.Says("dp/gw", "Ready", "False", append(cause, "shop/sessions")...)
}

// Renews checks that the peering keeps its data while its Secret takes on each content in turn.
func (c *Cluster) Renews(t *testing.T, name string, secrets ...map[string]string) {
	t.Helper()
	s := c.CreatePeered(c.In(t, "peering-renew-"+name), secrets[0], "replicas: 2")
	for _, secret := range secrets[1:] {
		s.Runs(s.Change("secret/link", StringData(t, secret)))
		s.Ready("gw")
	}
	s.Shares("old", "new")
}
