// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"pgregory.net/rapid"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// spellingsOf returns other spellings of a path and of a path below it.
func spellingsOf(path string) []string {
	if path == "/" {
		return nil
	}
	last := strings.LastIndex(path, "/")
	head, tail := path[:last], path[last+1:]
	return []string{
		strings.ToUpper(path), head + "/" + strings.ToUpper(tail) + "/x", head + "//" + tail, "/" + path + "/",
		path + ";v=1", path + "%2Fx", head + "/%2f" + tail + "?q", head + "/;v/" + tail,
	}
}

// addRoute adds a user's VirtualService for the Service ns/user, which is younger than all others.
func (s *site) addRoute(t *testing.T, spec, match string) {
	vs := newVirtualService(t, "{gateways: [canvas/g], "+spec+", http: [{match: [{"+match+"}], "+
		"route: [{destination: {host: user, port: {number: 80}}}]}]}")
	s.clock += 100
	vs.SetCreationTimestamp(metav1.Unix(s.clock, 0))
	s.routes[oda.Key{Name: "vs"}] = vs
	s.SetVirtualService(vs)
	s.apply(t)
}

func TestEachRuleAboveAPrivatePathRefusesItsSpellings(t *testing.T) {
	type answers = map[string]string
	shop := openAPI("a", "shop", "/shop", "one")
	for name, c := range map[string]struct {
		apis []oda.API
		want answers
	}{
		"internal": {[]oda.API{shop, internalAPI("/shop/admin")}, answers{
			"/shop/Admin": "404", "/shop//admin/1": "404", "/shop/admin%2F1": "404", "/shop/admin;a": "404",
			"/shop/admin-tools": "a/one", "/shop/x/admin": "a/one", "/shop": "a/one", "/Shop/admin": "",
		}},
		"closed": {[]oda.API{shop, withKey(openAPI("a", "keys", "/shop/keys", "one"))}, answers{"/shop/KEYS": "503"}},
		"a final slash": {
			[]oda.API{openAPI("a", "root", "/", "one"), withKey(openAPI("a", "orders", "/orders/", "one"))},
			answers{"/orders": "503", "/Orders/17": "503", "/orders-2": "a/one"},
		},
		"another Service between": {
			[]oda.API{shop, openAPI("a", "b", "/shop/b", "two"), internalAPI("/shop/b/c")},
			answers{"/shop/B/c": "404", "/shop/b%2fc": "404", "/shop/b/C": "a/two", "/shop/B": "a/one"},
		},
		"a copy": {
			[]oda.API{openAPI("a", "a", "/shop", "two"), openAPI("a", "b", "/shop/b", "one"), internalAPI("/shop/b/c")},
			answers{"/shop/b/C": "404", "/shop/B/c": "a/two", "/shop/b/d": "a/one"},
		},
		"another case of the same Service": {
			[]oda.API{openAPI("a", "upper", "/Shop", "one"), internalAPI("/shop/admin")},
			answers{"/Shop/admin": "404", "/Shop/cart": "a/one"},
		},
		"another case of another namespace": {
			[]oda.API{openAPI("a", "root", "/", "one"), internalAPI("/shop/admin"), openAPI("b", "up", "/Shop", "two")},
			answers{"/Shop/admin": "b/two", "/Shop/admin?a": "b/two", "/SHOP/admin": masked},
		},
		"an open API with a spelling": {
			[]oda.API{shop, internalAPI("/shop/admin"), openAPI("a", "upper", "/shop/Admin", "two")},
			answers{"/shop/Admin/1": "a/two", "/shop/ADMIN": "404"},
		},
		"an expression that Istio would refuse": {
			[]oda.API{shop, internalAPI("/shop" + strings.Repeat("/a", 50))},
			answers{"/shop" + strings.Repeat("/a", 50): "404", "/shop" + strings.Repeat("/A", 50): "a/one"},
		},
	} {
		s := newSite(defaults)
		s.apply(t, c.apis...)
		for path, want := range c.want {
			assert.Equal(t, want, s.answer(path), "%s: %s", name, path)
		}
		for key, vs := range s.routes {
			rules, isChanged := s.Correct(key, vs, Corrections{RefreshCopies: true, Restrict: true})
			assert.False(t, isChanged, "%s: the route of %s becomes %v", name, key, rules)
		}
	}
}

func TestAPausedRouteGetsRefusalsAndKeepsThem(t *testing.T) {
	s, shop := newSite(defaults), openAPI("a", "shop", "/shop", "one")
	s.apply(t, shop)
	s.paused[shop.Key] = true
	s.apply(t, internalAPI("/shop/admin"))
	assert.Equal(t, "404", s.answer("/shop/Admin"))
	s.remove(t, internalAPI("").Key)
	assert.Equal(t, "404", s.answer("/shop/Admin"))

	s.apply(t, openAPI("a", "upper", "/shop/Keys", "one"))
	s.apply(t, internalAPI("/shop/keys"))
	assert.Equal(t, "a/one", s.answer("/shop/Keys"), "the route serves this API without its copy")
}

func TestRefusalsOfSpellingsDoNotOverfillARoute(t *testing.T) {
	d, shop := NewDirectory(func([]oda.Key) {}), openAPI("a", "shop", "/shop", "one")
	d.Set(shop, defaults)
	for i := range 100 {
		a := internalAPI(fmt.Sprint("/shop/", strings.Repeat("x", 900), i))
		a.Name = fmt.Sprint(i)
		d.Set(a, defaults)
	}
	assert.InDelta(t, 100+maxSpellingsBytes/960, len(placeOf(d, shop, defaults).Longer), 2)
}

func TestAPrivateAPIIsReconciledAfterEachChangeOfItsShorterRoute(t *testing.T) {
	d, shop, admin := follow(), openAPI("a", "shop", "/shop", "one"), internalAPI("/shop/admin")
	d.Set(admin, defaults)
	d.Set(shop, defaults)
	d.SetVirtualService(routeOf(shop, defaults))
	assert.Contains(t, d.changed, admin.Key)
	assert.Equal(t, &Shorter{Owner: shop.Key, Path: "/shop"}, placeOf(d, admin, defaults).Shorter)

	admin.Port = 81
	d.Set(admin, defaults)
	assert.Nil(t, placeOf(d, admin, defaults).Shorter)
}

func TestTheCheapTestMissesNoSpelling(t *testing.T) {
	parts := []string{"/", "/", "a", "A", "b", "%2F", ";", ";x"}
	rapid.Check(t, func(t *rapid.T) {
		private := rapid.SampledFrom([]string{"/a", "/a/", "/a/b"}).Draw(t, "private")
		slash := rapid.SampledFrom([]string{"/", "//", "%2F", ";x/", ";x%2f"})
		segments := slices.DeleteFunc(strings.Split(private, "/"), func(s string) bool { return s == "" })
		request := "/" + strings.Join(segments, slash.Draw(t, "slash")) +
			strings.Join(rapid.SliceOfN(rapid.SampledFrom(parts), 0, 4).Draw(t, "rest"), "")
		if regexp.MustCompile("^(?:" + spellingsBelow("/", private) + ")$").MatchString(request) {
			require.True(t, maySpell(oda.Match{Exact: true, Path: request}, private))
			start := request[:rapid.IntRange(0, len(request)).Draw(t, "length")]
			require.True(t, maySpell(oda.Match{Path: start}, private), start)
		}
	})
}

func TestTheNameOfARuleHidesNoClaim(t *testing.T) {
	route := func(uri string) virtualService {
		return readAs(oda.Key{}, newVirtualService(t, "{hosts: ['*'], gateways: [canvas/g], http: ["+
			"{name: 'spellings-of:/zzz', match: [{uri: "+uri+"}], directResponse: {status: 200}}, "+
			"{match: [{uri: {prefix: /other}}]}]}"))
	}
	orders := oda.Route{Gateway: "canvas/g", Hosts: []string{"*"}, Path: "/orders"}
	assert.True(t, route("{prefix: /orders}").holds(orders))
	assert.True(t, route("{regex: /orders.*}").binding.Rivals(orders))
	require.False(t, route("{regex: '"+spellingsBelow("/", "/zzz")+"'}").binding.Rivals(orders))
}

func TestManyRefusalsDoNotHideThatALongerRouteWorks(t *testing.T) {
	s, shop := newSite(defaults), openAPI("a", "shop", "/shop", "one")
	apis := []oda.API{shop, openAPI("a", "v1", "/shop/v1", "one")}
	for _, a := range longPrivateAPIs(90) {
		a.Path = "/shop/v1" + a.Path
		apis = append(apis, a)
	}
	s.apply(t, apis...)
	got := firstMatch(BindingOf(s.routes[shop.Key]).matchers, Request{Path: "/shop/v1"}, action{}, &Budget{})
	assert.True(t, got.Matches)
	assert.False(t, got.MayMatch)
}
