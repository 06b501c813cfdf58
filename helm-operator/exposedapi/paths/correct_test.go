// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// withRoutes returns a directory in which all APIs have their routes.
func withRoutes(all []oda.API, s oda.Settings) *Directory {
	d := NewDirectory(func([]oda.Key) {})
	for _, a := range all {
		d.Set(a, s)
		d.SetVirtualService(routeOf(a, s))
	}
	return d
}

// The refreshed copies are those that a deployment would render.
func TestRefreshedCopiesLeadOnlyToPresentAPIs(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := oda.Settings{Gateway: "canvas/g", HostFromSpec: true, SegmentSafePrefix: rapid.Bool().Draw(t, "safe")}
		host := rapid.SampledFrom([]string{"", "a.example.com", "b.example.com"})
		shop := newAPI("a", "shop", "/shop", 1)
		shop.Hostname = host.Draw(t, "host")
		draw := func() []oda.API {
			all := []oda.API{shop}
			for i, path := range []string{"/shop/a", "/shop/a/b", "/shop/", "/shops", "/other"} {
				if rapid.Bool().Draw(t, "exists") {
					a := newAPI("a", fmt.Sprint("x", i), path, 2)
					a.Hostname, a.Port = host.Draw(t, "host"), rapid.Int64Range(80, 81).Draw(t, "port")
					all = append(all, a)
				}
			}
			return all
		}
		before := withRoutes(draw(), s)
		copies := placeOf(before, shop, s).Longer
		s.SegmentSafePrefix = rapid.Bool().Draw(t, "safe afterwards")
		after := withRoutes(draw(), s)

		want := slices.Clone(placeOf(after, shop, s).Longer)
		vs := routeOf(shop, s, copies...)
		require.Equal(t, shop.Key, after.OwnerOf(vs))
		require.Equal(t, append(want, ownRule(shop, s)), after.refreshed(vs))
	})
}

func TestOnlyAPresentAPIKeepsACopyAndOtherRulesStay(t *testing.T) {
	shop, admin := newAPI("a", "shop", "/shop", 1), newAPI("a", "admin", "/shop/admin", 2)
	redirect := map[string]any{
		"match": []any{map[string]any{"uri": map[string]any{"exact": "/shop/old"}}}, "redirect": map[string]any{},
	}
	rules := []any{ownRule(admin, shared), redirect, ownRule(shop, shared)}
	vs := routeOf(shop, shared, rules[:2]...)
	d := follow()
	d.SetVirtualService(restored(routeOf(admin, shared)))
	assert.Equal(t, rules[1:], d.refreshed(vs), "the original is an orphan")
	d.Set(admin, shared)
	assert.Equal(t, rules, d.refreshed(vs), "the original is restored")
}
