// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"crypto/sha256"
	"fmt"
	"regexp"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/membership"
	"github.com/datapower-operator/datapower-operator/test/lib/pki"
)

// peered returns the parts of a revision with the peering shop/sessions.
func peered(t *testing.T, tls map[string]string, password string, port int32) map[string][]byte {
	t.Helper()
	in := input(t, "{domains: [{name: shop}]}", nil)
	in.Spec.Peering = []v1beta3.Peering{
		{Name: "sessions", Domain: "shop", TLSSecret: "link", PasswordSecret: "link", Port: port},
	}
	in.Secrets["link"] = map[string][]byte{"password": []byte(password)}
	for key, value := range tls {
		in.Secrets["link"][key] = []byte(value)
	}
	result := Assemble(in)
	require.Empty(t, result.Findings.Errors())
	return mounted(t, result)
}

// withoutChain returns the parts as release 88d292a wrote them. Its members present only their leaf.
func withoutChain(t *testing.T, parts map[string][]byte) map[string][]byte {
	t.Helper()
	const key = secretArchive + pieceInfix + "000"
	files, _, err := archive.Read(parts[key], archive.NewBudget())
	require.NoError(t, err)
	for i := range files {
		files[i].Data = regexp.MustCompile(` ca ".*"`).ReplaceAll(files[i].Data, nil)
	}
	packed, err := archive.Write(files)
	require.NoError(t, err)
	return map[string][]byte{key: packed}
}

func settingsIn(t *testing.T, parts map[string][]byte) membership.Settings {
	t.Helper()
	hash := func(text string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(text))) }
	found, err := ReadPeerings(t.Context(), parts, hash)
	require.NoError(t, err)
	require.Len(t, found, 1)
	require.Equal(t, "shop/sessions", found[0].Peering)
	return found[0]
}

func TestMembersPeerIfEachTrustsTheChainOfTheOther(t *testing.T) {
	root, otherRoot, single, otherSingle := pki.Root(), pki.Root(), pki.SelfSigned(), pki.SelfSigned()
	issuer, renewed := root.Intermediate(), root.Intermediate()
	revision := func(chain []pki.Certificate, trusted ...pki.Certificate) map[string][]byte {
		return peered(t, pki.Secret(chain, trusted...), "hush", 0)
	}
	below := func(issuer pki.Certificate, trusted ...pki.Certificate) map[string][]byte {
		return revision(pki.Chain(issuer.Leaf(), issuer), trusted...)
	}
	alone := func(leaf pki.Certificate, trusted ...pki.Certificate) map[string][]byte {
		return revision(pki.Chain(leaf), trusted...)
	}
	usual, both := below(issuer, root), below(issuer, root, otherRoot)
	pair := pki.Chain(single, otherSingle)
	for name, c := range map[string]struct {
		running, next map[string][]byte
		peers         bool
	}{
		"a new leaf":                        {usual, below(issuer, root), true},
		"a new intermediate":                {usual, below(renewed, root), true},
		"the intermediate is in ca.crt":     {usual, alone(renewed.Leaf(), renewed, root), true},
		"the root is in tls.crt":            {usual, revision(pki.Chain(renewed.Leaf(), renewed, root), root), true},
		"a second root":                     {usual, both, true},
		"a leaf of the second root":         {both, below(otherRoot, root, otherRoot), true},
		"the first root leaves":             {below(otherRoot, root, otherRoot), below(otherRoot, otherRoot), true},
		"the first step is left out":        {usual, below(otherRoot, root, otherRoot), false},
		"the first root leaves too early":   {both, below(otherRoot, otherRoot), false},
		"no root, and a new leaf":           {below(issuer, issuer), below(issuer, issuer), true},
		"no root, and a new intermediate":   {below(issuer, issuer), below(renewed, renewed), false},
		"the root is added":                 {below(issuer, issuer), usual, true},
		"the root is removed":               {usual, below(issuer, issuer), false},
		"a useless ca.crt is corrected":     {alone(root.Leaf(), otherRoot), usual, true},
		"another self-signed leaf":          {alone(single, single), alone(otherSingle, otherSingle), false},
		"both self-signed leaves":           {alone(single, pair...), alone(otherSingle, pair...), true},
		"an upgrade":                        {withoutChain(t, usual), usual, true},
		"an upgrade and a new intermediate": {withoutChain(t, usual), below(renewed, root), false},
		"an expired leaf":                   {alone(root.LeafUntil(time.Now().Add(-time.Hour)), root), usual, true},
	} {
		differences := membership.Differences(settingsIn(t, c.running), settingsIn(t, c.next))
		assert.Equal(t, c.peers, len(differences) == 0, "%s: %v", name, differences)
	}
}

func TestTheSettingsOfAPeeringAreReadFromItsRevision(t *testing.T) {
	root := pki.Root()
	leaf := root.LeafUntil(time.Now().Add(time.Hour))
	tls := pki.Secret(pki.Chain(leaf), root)
	running := settingsIn(t, peered(t, tls, `a "b"; local-port 1`, 0))
	assert.Equal(t, []membership.Difference{membership.Port, membership.OtherPassword},
		membership.Differences(running, settingsIn(t, peered(t, tls, `a "b"; local-port 2`, 4000))))
	assert.False(t, running.IsExpired(leaf.NotAfter))
	assert.True(t, running.IsExpired(leaf.NotAfter.Add(time.Second)))
}
