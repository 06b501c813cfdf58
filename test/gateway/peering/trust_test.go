// SPDX-License-Identifier: Apache-2.0

package peering

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/pki"
)

// meeting is a new member that asks a running member for the primary. Each member has the data of a TLS Secret.
type meeting struct {
	name          string
	running, next map[string]string
	joins         bool
}

func meetings() []meeting {
	root, otherRoot, single := pki.Root(), pki.Root(), pki.SelfSigned()
	issuer, renewed := root.Intermediate(), root.Intermediate()
	below := func(issuer pki.Certificate, trusted ...pki.Certificate) map[string]string {
		return pki.Secret(pki.Chain(issuer.Leaf(), issuer), trusted...)
	}
	expired := pki.Secret(pki.Chain(root.LeafUntil(time.Now().Add(-time.Hour))), root)
	alone := func(leaf pki.Certificate) map[string]string { return pki.Secret(pki.Chain(leaf), leaf) }
	return []meeting{
		{"a new leaf", below(issuer, root), below(issuer, root), true},
		{"a new intermediate", below(issuer, root), below(renewed, root), true},
		{"both roots", below(issuer, root, otherRoot), below(otherRoot, root, otherRoot), true},
		{"only the new member has both roots", below(issuer, root), below(otherRoot, root, otherRoot), false},
		{"only the running member has both roots", below(issuer, root, otherRoot), below(otherRoot, otherRoot), false},
		{"an intermediate without its root", below(issuer, root), below(issuer, issuer), false},
		{"the same self-signed leaf", alone(single), alone(single), true},
		{"another self-signed leaf", alone(single), alone(pki.SelfSigned()), false},
		{"an expired leaf", below(issuer, root), expired, false},
	}
}

func (m meeting) run(t *testing.T, backend Backend, period time.Duration, subnet string) {
	g := &group{T: t, backend: backend, period: period, subnet: subnet, members: map[int]*Member{}, secret: m.running}
	require.NoError(t, g.start(1).Write("old"))
	g.secret = m.next
	next := g.add(2, 1)
	hasStarted := next.Enable() == nil // Redis does not start with a certificate that it refuses itself.
	require.Equal(t, m.joins, hasStarted && !next.IsPrimary())
	if m.joins {
		g.has("old", 2)
	}
}

func TestModelVerifiesChains(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for _, m := range meetings() {
			t.Log(m.name)
			m.run(t, &Model{}, time.Second, "10.0.0.")
		}
	})
}
