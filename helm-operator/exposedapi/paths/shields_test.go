// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

func openAPI(namespace, name, path, service string) oda.API {
	a := newAPI(namespace, name, path, 0)
	a.Implementation = service
	return a
}

// internalAPI belongs to the Service a/one.
func internalAPI(path string) oda.API {
	a := openAPI("a", "internal", path, "one")
	a.Segment = oda.SegmentSecurity
	return a
}

// shieldedSite has "/" and an internal /sales with one Service. host is that of "/".
func shieldedSite(t *testing.T, host string) (*site, oda.API) {
	settings := defaults
	settings.HostFromSpec = true
	s, root := newSite(settings), openAPI("a", "root", "/", "one")
	root.Hostname = host
	s.apply(t, root, internalAPI("/sales"))
	return s, root
}

func TestAShieldThatOutlivesItsAPIHidesNoRoute(t *testing.T) {
	s, root := shieldedSite(t, "")
	s.paused[root.Key] = true
	s.remove(t, internalAPI("").Key)
	sales := openAPI("b", "sales", "/sales", "two")
	s.apply(t, sales)
	assert.Equal(t, "b/two", s.answer("/sales"))
	s.remove(t, sales.Key)
	assert.Equal(t, masked, s.answer("/sales"), "a paused route opens no path")
}

func TestAnOutdatedCopyExposesNoInternalAPI(t *testing.T) {
	for _, c := range []struct {
		copied, internal, request, want string
		isSafe                          bool
	}{
		{"/shop/cart", "/shop/cart/roles", "/shop/cart/roles", "404", true},
		{"/shop/cart", "/shop/cart-admin", "/shop/cart-admin", "404", false},
		{"/shop/cart/roles", "/shop/cart", "/shop/cart/roles", "a/two", true},
	} {
		settings := defaults
		settings.SegmentSafePrefix = c.isSafe
		s, shop, cart := newSite(settings), openAPI("a", "shop", "/shop", "two"), openAPI("a", "cart", c.copied, "one")
		s.apply(t, shop, cart)
		s.paused[shop.Key] = true
		s.settings = defaults
		s.remove(t, cart.Key)
		s.apply(t, shop, internalAPI(c.internal))
		assert.Equal(t, c.want, s.answer(c.request), "%+v", c)
	}
}

func TestARouteConcernsTheNamespacesWithAShieldedRootOnItsGateway(t *testing.T) {
	s, root := shieldedSite(t, "")
	roles := openAPI("b", "roles", "/roles", "two")
	s.apply(t, roles)
	binding := BindingOf(s.routes[roles.Key])
	s.paused[root.Key] = true
	root.Path = "/moved"
	s.apply(t, root)
	s.remove(t, roles.Key)
	assert.Equal(t, []string{"a"}, s.ShieldedNamespaces(binding))
	assert.Empty(t, s.ShieldedNamespaces(BindingOf(routeOf(roles, oda.Settings{Gateway: "canvas/other"}))))

	s.paused[root.Key] = false
	root.Path = "/"
	s.apply(t, root)
	s.remove(t, internalAPI("").Key)
	assert.Empty(t, s.ShieldedNamespaces(binding), "a root without a shield needs no check")
}

func TestAPauseNeitherLeaksNorHidesTheAPIsOfOthers(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		settings := defaults
		settings.SegmentSafePrefix = rapid.Bool().Draw(t, "safe")
		s := newSite(settings)
		for range rapid.IntRange(1, 16).Draw(t, "steps") {
			a := drawAPI(t)
			s.remove(t, a.Key)
			s.apply(t, a)
			s.paused[a.Key] = a.Namespace == "n" && s.routes[a.Key] != nil && rapid.Bool().Draw(t, "paused")
			s.requireNoLeak(t)
			for _, other := range s.apis {
				if other.Namespace == "m" && !s.isPrivate(other) && s.routes[other.Key] != nil {
					require.Equal(t, serviceOf(other), s.answer(other.Path), "%+v", other)
				}
			}
			for key, vs := range s.routes {
				require.Equal(t, rulesIn(vs), s.restricted(vs), "the corrector must leave %v alone", key)
			}
		}
	})
}
