// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"pgregory.net/rapid"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// withRoutes returns a directory in which all APIs have their routes, and these routes.
func withRoutes(all []oda.API, s oda.Settings) (*Directory, []unstructured.Unstructured) {
	d := NewDirectory(func([]oda.Key) {})
	var routes []unstructured.Unstructured
	for _, a := range all {
		d.Set(a, s)
		d.SetVirtualService(routeOf(a, s))
		routes = append(routes, *routeOf(a, s))
	}
	return d, routes
}

// The refreshed copies are those that a deployment would render, as far as the route had a copy for their path.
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
		before, _ := withRoutes(draw(), s)
		copies := placeOf(before, shop, s).Longer
		s.SegmentSafePrefix = rapid.Bool().Draw(t, "safe afterwards")
		after, routes := withRoutes(draw(), s)

		want := []any{}
		for _, rule := range placeOf(after, shop, s).Longer {
			if slices.ContainsFunc(copies, func(old any) bool { return pathOf(old) == pathOf(rule) }) {
				want = append(want, rule)
			}
		}
		vs := routeOf(shop, s, copies...)
		owner, route := after.OwnerOf(vs)
		require.Equal(t, shop.Key, owner)
		rules, _, _ := unstructured.NestedSlice(vs.Object, "spec", "http")
		require.Equal(t, append(want, ownRule(shop, s)), after.RefreshCopies(route, rules, routes))
	})
}

func TestOnlyAPresentAPIKeepsACopyAndOtherRulesStay(t *testing.T) {
	shop, admin := newAPI("a", "shop", "/shop", 1), newAPI("a", "admin", "/shop/admin", 2)
	route, _ := shared.Route(shop)
	redirect := map[string]any{
		"match": []any{map[string]any{"uri": map[string]any{"exact": "/shop/old"}}}, "redirect": map[string]any{},
	}
	rules := []any{ownRule(admin, shared), redirect, ownRule(shop, shared)}
	neighbours := []unstructured.Unstructured{*restored(routeOf(admin, shared))}
	d := follow()
	assert.Equal(t, rules[1:], d.RefreshCopies(route, rules, neighbours), "the original is an orphan")
	d.Set(admin, shared)
	assert.Equal(t, rules, d.RefreshCopies(route, rules, neighbours), "the original is restored")
}

// The guard calls RefreshCopies for each invalid API, after each change of a route in the namespace.
func TestARouteWithoutCopiesReadsNoNeighbour(t *testing.T) {
	shop := newAPI("a", "shop", "/shop", 1)
	route, _ := shared.Route(shop)
	rules := []any{ownRule(shop, shared)}
	d, routes := withRoutes([]oda.API{shop, newAPI("a", "other", "/other", 2)}, shared)
	alone := testing.AllocsPerRun(1, func() { d.RefreshCopies(route, rules, nil) })
	assert.InDelta(t, alone, testing.AllocsPerRun(1, func() { d.RefreshCopies(route, rules, routes) }), 10)
}
