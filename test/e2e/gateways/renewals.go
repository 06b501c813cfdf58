// SPDX-License-Identifier: Apache-2.0

package gateways

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/stretchr/testify/require"
)

// renewals replaces the certificates of a peering as cert-manager does. A renewed CA keeps its name and gets a new key.
func renewals(r *Run) {
	root, nextRoot := newRoot(r, "root"), newRoot(r, "next root")
	intermediate := root.issueCA(r, "intermediate")
	first, nextLeaf := intermediate.issueLeaf(r, "peers"), nextRoot.issueCA(r, "intermediate").issueLeaf(r, "peers")
	r.createShopInputs()
	r.editShop("+GET", "+GET+POST")
	r.setPeeringTLS(first, root)
	r.createShopService("replicas: 3", noDrain, losslessSwitchover,
		"peering: [{name: sessions, domain: shop, tlsSecret: peers-tls}]")
	r.Ready("shop")
	r.oneGroup()

	intermediate = root.issueCA(r, "intermediate")
	renewed := intermediate.issueLeaf(r, "peers")
	var entries []string
	for i, change := range []struct {
		name  string
		leaf  credential
		roots []credential
	}{
		{"a new intermediate CA", intermediate.issueLeaf(r, "peers"), []credential{root}},
		{"a new leaf", renewed, []credential{root}},
		{"a second root", renewed, []credential{root, nextRoot}},
		{"a leaf of the second root", nextLeaf, []credential{root, nextRoot}},
		{"the removal of the first root", nextLeaf, []credential{nextRoot}},
	} {
		r.Check(change.name+" keeps the group", func() {
			if r.options.simulated() {
				entries = append(entries, r.writeEntry(fmt.Sprint("before-", i)))
			}
			r.rollsOut(func() { r.setPeeringTLS(change.leaf, change.roots...) })
			r.oneGroup()
			if r.options.simulated() {
				r.allHaveEntries(entries...)
			}
		})
		if r.Failed() { // Each change begins where the previous one has ended.
			break
		}
	}
}

func (r *Run) setPeeringTLS(leaf credential, roots ...credential) {
	var trusted strings.Builder
	for _, root := range roots {
		trusted.WriteString(root.certificatePEM())
	}
	files := map[string]string{"tls.crt": leaf.chain, "tls.key": leaf.keyPEM(), "ca.crt": trusted.String()}
	r.Create(secret("peers-tls", files))
}

// entriesPath is where the simulator serves the data of the peering sessions. A real gateway has no such path.
const entriesPath = "/gateway-peering/sessions"

// losslessSwitchover makes the simulator's primary pause writes during a switchover. By default, the simulator uses
// SENTINEL FAILOVER, which can lose an acknowledged write. A rollout ends with a switchover after the service is Ready.
const losslessSwitchover = "env: [{name: GATEWAY_PEERING, value: switch=pause}]"

// writeEntry adds an entry to the peering through the first gateway, and returns the entry. The service needs
// [losslessSwitchover].
func (r *Run) writeEntry(entry string) string {
	r.Helper()
	r.Until("the peering accepts the entry "+entry, func() error {
		request, err := http.NewRequestWithContext(
			r.Context(), http.MethodPost, "http://localhost"+entriesPath, strings.NewReader(entry))
		require.NoError(r, err)
		if status, response := r.send(peers[0], httpPort, request); status != http.StatusOK {
			return fmt.Errorf("%d %s", status, response)
		}
		return nil
	})
	return entry
}

// allHaveEntries waits until each gateway has these entries and no others.
func (r *Run) allHaveEntries(entries ...string) {
	r.Helper()
	for _, pod := range peers {
		r.Until(fmt.Sprintf("%s has the entries %v", pod, entries), func() error {
			status, response := r.Fetch(pod, httpPort, entriesPath)
			// A repeated write may have arrived twice.
			found := slices.Compact(slices.Sorted(strings.FieldsSeq(response)))
			if status != http.StatusOK || !slices.Equal(found, slices.Sorted(slices.Values(entries))) {
				return fmt.Errorf("%d %q", status, response)
			}
			return nil
		})
	}
}
