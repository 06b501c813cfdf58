// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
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

func TestARootThatCannotSpareAllRoutesIsClosed(t *testing.T) {
	for _, isPaused := range []bool{false, true} {
		s, root := shieldedSite(t, "")
		s.paused[root.Key] = isPaused
		var others []oda.API
		for i := range 40 {
			others = append(others, openAPI("b", fmt.Sprint(i), fmt.Sprintf("/sales/productOrder%d/v4", i), "two"))
		}
		for _, step := range []struct {
			count       int
			root, sales string
		}{{25, "a/one", "404"}, {40, "503", "503"}} {
			s.remove(t, internalAPI("").Key)
			s.apply(t, others[:step.count]...)
			s.apply(t, internalAPI("/sales"))
			for _, a := range others[:step.count] {
				assert.Equal(t, "b/two", s.answer(a.Path), a.Path)
			}
			assert.Equal(t, step.root, s.answer("/x"))
			assert.Equal(t, step.sales, s.answer("/sales"))
		}
		place := placeOf(s, root, s.settings)
		assert.Equal(t, Place{Unshielded: "/sales", Obstacle: place.Obstacle}, place)
		assert.Regexp(t, "ExposedAPI a/internal, .* 1024 characters. See ExposedAPI b/10", place.Obstacle)
		assert.True(t, s.IsDeployed(root.Key, nil))

		open := routeOf(root, s.settings, respond(matchFields(s.settings.Matches("/sales")), 404).fields)
		assert.Equal(t, rulesIn(open), s.refreshed(open), "an open rule stays shielded")

		s.paused[root.Key] = false
		s.remove(t, internalAPI("").Key)
		assert.Equal(t, "a/one", s.answer("/x"))
	}
}

func TestAShieldSparesARouteOnlyOnItsHosts(t *testing.T) {
	s, root := shieldedSite(t, "*")
	hosts := map[string]string{"all": "*", "domain": "*.example.com", "api": "api.example.com"}
	for name, host := range hosts {
		a := openAPI("b", name, "/sales/"+name, name)
		a.Hostname = host
		s.apply(t, a)
	}
	shield := BindingOf(s.routes[root.Key]).matchers
	for host, served := range map[string][]string{
		"api.example.com": {"all", "domain", "api"}, "www.example.com": {"all", "domain"}, "example.org": {"all"},
	} {
		for _, name := range []string{"all", "domain", "api", "none"} {
			want := "404"
			if slices.Contains(served, name) {
				want = "b/" + name
			}
			assert.Equal(t, want, s.answerAt(host, "/sales/"+name), "%s on %s", name, host)
			seen := firstMatch(shield, Request{Authority: host + ":8443", Path: "/sales/" + name}, action{}, &Budget{})
			assert.Equal(t, want != "404", seen.CatchAll, "the status of %s on %s", name, host)
			assert.False(t, seen.MayMatch)
		}
	}
	assert.Equal(t, rulesIn(s.routes[root.Key]), s.restricted(s.routes[root.Key]), "the chart needs no correction")
}

// Whether the gateway merges the two routes depends on the Gateway's hosts, so no shield is right in both cases.
func TestARouteWithAWiderHostClosesTheRoot(t *testing.T) {
	s, root := shieldedSite(t, "api.example.com")
	s.addRoute(t, "hosts: ['*']", "uri: {prefix: /sales}")
	assert.Equal(t, "ns/user", s.answer("/sales"))
	assert.Equal(t, []any{respond(matchFields(s.settings.Matches("/")), 503).fields}, rulesIn(s.routes[root.Key]))
}

func TestAShieldSparesARouteThatIsExportedToAll(t *testing.T) {
	for exportTo, want := range map[string]string{`["*"]`: "ns/two", `[".", "*"]`: "ns/two", `["."]`: "404"} {
		s, _ := shieldedSite(t, "")
		vs := routeOf(openAPI("ns", "vs", "/sales", "two"), defaults)
		vs.SetOwnerReferences(nil)
		vs.Object["spec"].(map[string]any)["exportTo"] =
			newVirtualService(t, "{exportTo: "+exportTo+"}").Object["spec"].(map[string]any)["exportTo"]
		s.SetVirtualService(vs)
		s.apply(t)
		vs.SetCreationTimestamp(metav1.Unix(s.clock+1, 0))
		s.routes[oda.Key{Name: "vs"}] = vs
		assert.Equal(t, want, s.answer("/sales"), exportTo)
	}
}

func TestAShieldThatOutlivesItsAPIHidesNoRoute(t *testing.T) {
	s, root := shieldedSite(t, "")
	s.paused[root.Key] = true
	s.remove(t, internalAPI("").Key)
	sales := openAPI("b", "sales", "/sales", "two")
	s.apply(t, sales)
	assert.Equal(t, "b/two", s.answer("/sales"))
	s.remove(t, sales.Key)
	assert.Equal(t, "404", s.answer("/sales"), "a paused route opens no path")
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
	roles := openAPI("b", "roles", "/sales/roles", "two")
	s.apply(t, roles)
	binding := BindingOf(s.routes[roles.Key])
	s.paused[root.Key] = true
	root.Path = "/moved"
	s.apply(t, root)
	s.remove(t, roles.Key)
	assert.Equal(t, []string{"a"}, s.ShieldedNamespaces(binding))
	assert.Equal(t, "404", s.answer(roles.Path))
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
