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
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"pgregory.net/rapid"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

const anyHost = "hosts: ['*']"

var usersRoute = oda.Key{Kind: KindVirtualService, Namespace: "ns", Name: "vs"}

// removeRoute deletes the VirtualService of [site.addRoute].
func (s *site) removeRoute(t *testing.T) {
	delete(s.routes, oda.Key{Name: "vs"})
	s.ForgetVirtualService(nameOf(usersRoute))
	s.apply(t)
}

// edit pauses an API, and changes the rules of its route as a user does.
func (s *site) edit(t *testing.T, key oda.Key, change func(rules []any) []any) {
	s.paused[key] = true
	vs := s.routes[key].DeepCopy()
	require.NoError(t, unstructured.SetNestedSlice(vs.Object, change(rulesIn(vs)), "spec", "http"))
	s.routes[key] = vs
	s.SetVirtualService(vs)
	s.apply(t)
}

// rewrite pauses an API, and sets the field rewrite of its own rule.
func (s *site) rewrite(t *testing.T, key oda.Key, rewrite map[string]any) {
	s.edit(t, key, func(rules []any) []any {
		rules[len(rules)-1].(map[string]any)["rewrite"] = rewrite
		return rules
	})
}

func (s *site) ownRuleOf(key oda.Key) rule { return s.virtualServiceOf(key).rule }

// longPrivateAPIs returns internal APIs of the Service a/one, with paths as ODA components have them.
func longPrivateAPIs(count int) (apis []oda.API) {
	for i := range count {
		a := internalAPI(fmt.Sprintf("/r1-productcatalogmanagement/tmf-api/partyRoleManagement%02d/v4", i))
		a.Name = fmt.Sprint("internal", i)
		apis = append(apis, a)
	}
	return apis
}

func TestOnlyAnExactOrPrefixMatchMakesAPathShared(t *testing.T) {
	for _, c := range []struct{ spec, match, taken, want string }{
		{anyHost, "uri: {prefix: /Sales}", "/Sales/1", masked},
		{anyHost, "uri: {prefix: /sa}", "/sales", masked},
		{anyHost, "uri: {exact: //sales}", "//sales?a", masked},
		{anyHost, "uri: {prefix: /SALES/a}, ignoreUriCase: true", "/Sales/A", masked},
		{anyHost, "uri: {prefix: /sales/report}, method: {exact: PUT}", "", masked},
		{anyHost + ", exportTo: [.]", "uri: {prefix: /sales/report}", "", masked},
		{"hosts: [example.org]", "uri: {prefix: /sales}", "", masked},
		{"hosts: ['*.example.com']", "uri: {prefix: /sales/report}", "/sales/report", masked},
		{anyHost, "uri: {prefix: /salesforce}", "/salesforce", "404"},
		{anyHost, "uri: {exact: /sa}", "/sa", "404"},
		{anyHost, "uri: {regex: '/[A-Z]+[0-9]?'}", "/SALES1", "404"},
		{anyHost, "uri: {prefix: /}", "", "404"},
		{anyHost, "method: {exact: OPTIONS}", "", "404"},
		{anyHost, "headers: {a: {exact: b}, c: {exact: d}}", "", "404"},
	} {
		for _, isPaused := range []bool{false, true} {
			s, root := shieldedSite(t, "api.example.com")
			s.paused[root.Key] = isPaused
			s.addRoute(t, c.spec, c.match)
			if c.taken != "" {
				assert.Equal(t, "ns/user", s.answer(c.taken), "%+v", c)
			}
			for _, path := range []string{"/SALES", "/SALES/1?a", "///sales;v=1"} {
				assert.Equal(t, c.want, s.answer(path), "%s: %+v", path, c)
			}
			for _, path := range []string{"/x", "/x/sales", "/SALESFORCE-1", "/x?/sales"} {
				assert.Equal(t, "a/one", s.answer(path), "%s: %+v", path, c)
			}
			assert.Equal(t, c.want == masked, placeOf(s, internalAPI("/sales"), s.settings).Shorter.IsMasked, "%+v", c)
		}
	}
}

func TestARouteThatMustNotServeAPathEitherDoesNotShareIt(t *testing.T) {
	const private = "/shop/keys"
	closed := func(path, service string) oda.API { return withKey(openAPI("a", "other", path, service)) }
	for name, c := range map[string]struct {
		other    oda.API
		isMasked bool
	}{
		"closed, with the same Service":        {closed(private, "one"), false},
		"closed, with another Service":         {closed(private, "two"), true},
		"closed and above":                     {closed("/shop", "one"), false},
		"above, with the same Service":         {openAPI("a", "other", "/shop", "one"), false},
		"above, with another Service":          {openAPI("a", "other", "/shop", "two"), true},
		"above, in another namespace":          {openAPI("b", "other", "/shop", "one"), true},
		"below, with the same Service":         {openAPI("a", "other", private+"/public", "one"), true},
		"a spelling, with the same Service":    {openAPI("a", "other", "/shop/Keys", "one"), true},
		"another route for / with its shields": {openAPI("a", "other", "/", "one"), false},
	} {
		s, root := newSite(defaults), openAPI("a", "root", "/", "one")
		s.apply(t, root, internalAPI(private), c.other)
		assert.Equal(t, c.isMasked, s.ownRuleOf(root.Key).masks(private), name)
		want := serviceOf(c.other)
		if s.isPrivate(c.other) {
			want = "503"
		}
		if c.other.Path != private || c.isMasked {
			assert.Equal(t, want, s.answer(c.other.Path), name)
		}
	}
}

func TestAMaskCoversTheWholePrefixOfAShield(t *testing.T) {
	settings := defaults
	settings.SegmentSafePrefix = false
	s := newSite(settings)
	s.apply(t, openAPI("a", "root", "/", "one"), internalAPI("/sales"))
	require.Equal(t, "404", s.answer("/sales-admin"))
	s.apply(t, openAPI("b", "other", "/salesforce", "two"))
	assert.Equal(t, "b/two", s.answer("/salesforce"))
	assert.Equal(t, masked, s.answer("/sales-admin"))
}

func TestAMaskHasTheSpellingsOfARefusal(t *testing.T) {
	parts := []string{"/", "/", "a", "A", "b", "%2F", ";", ";x", ".", ")|("}
	privates := []string{"/a", "/a/", "/a/b", "/A;x/b", "/a.b", "/a)|(b"}
	rapid.Check(t, func(t *rapid.T) {
		request := "/" + strings.Join(rapid.SliceOfN(rapid.SampledFrom(parts), 0, 7).Draw(t, "request"), "")
		r, isRefused := readRule(map[string]any{}), false
		for _, private := range rapid.SliceOfN(rapid.SampledFrom(privates), 1, 3).Draw(t, "paths") {
			r, _ = r.masking([]privatePath{{path: private}})
			require.True(t, r.masks(private))
			require.Equal(t, MaskedPath, rewritten(r, private))
			isRefused = isRefused || regexp.MustCompile("^(?:"+spellingsBelow("/", private)+")$").MatchString(request)
		}
		want := request
		if isRefused {
			want = MaskedPath
		}
		require.Equal(t, want, rewritten(r, request))
	})
}

func TestManyLongPrivatePathsLeaveTheRootOpen(t *testing.T) {
	s, _ := shieldedSite(t, "")
	s.apply(t, longPrivateAPIs(30)...)
	s.apply(t, openAPI("b", "report", "/sales/report", "two"))
	s.apply(t, openAPI("a", "r1", "/r1-productcatalogmanagement", "one"))
	s.requireNoLeak(t)
	assert.Equal(t, "a/one", s.answer("/x"))
	assert.Equal(t, "b/two", s.answer("/sales/report"))
}

func TestAMaskThatIsTooLongClosesTheRoot(t *testing.T) {
	for _, isPaused := range []bool{false, true} {
		s, root := newSite(defaults), openAPI("a", "root", "/", "one")
		above, private := openAPI("b", "above", "/r1-productcatalogmanagement/tmf-api", "two"), longPrivateAPIs(9)
		s.apply(t, root, above)
		s.paused[root.Key] = isPaused
		s.apply(t, private[:8]...)
		require.Equal(t, "a/one", s.answer("/x"))

		s.apply(t, private[8])
		want := Obstacle{Path: private[8].Path, Rival: above.Key}
		assert.Equal(t, map[oda.Key]Obstacle{root.Key: want}, s.Obstacles())
		assert.Equal(t, isPaused, s.BarrierOf(root.Key) != nil)
		assert.Equal(t, !isPaused, s.IsDeployed(root.Key, nil))
		assert.Equal(t, "503", s.answer("/x"))
		assert.Equal(t, "b/two", s.answer(private[8].Path))

		s.remove(t, above.Key)
		assert.Equal(t, "a/one", s.answer("/x"))
		s.requireNoLeak(t)
	}
}

func TestTheRootBlocksNoNewAPI(t *testing.T) {
	s, _ := shieldedSite(t, "api.example.com")
	for i := range 40 {
		a := openAPI("b", fmt.Sprint(i), fmt.Sprintf("/sales/productOrder%d/v4", i), "two")
		s.apply(t, a)
		assert.Equal(t, "b/two", s.answer(a.Path))
	}
	assert.Equal(t, "a/one", s.answer("/x"))
	assert.Equal(t, masked, s.answer("/sales"))
}

func TestAUsersRewriteOfThePathClosesTheRootWhileAPathIsShared(t *testing.T) {
	for _, rewrite := range []map[string]any{
		{"uri": "/app/"}, {"uriRegexRewrite": map[string]any{"match": "^/old$", "rewrite": MaskedPath}},
	} {
		s, root := shieldedSite(t, "")
		s.rewrite(t, root.Key, rewrite)
		edited := rulesIn(s.routes[root.Key])
		require.Equal(t, "404", s.answer("/Sales"))

		s.addRoute(t, anyHost, "uri: {prefix: /sales/report}")
		assert.Equal(t, "503", s.answer("/x"))
		assert.Equal(t, "503", s.answer("/Sales"))
		assert.Equal(t, "ns/user", s.answer("/sales/report"))
		assert.Equal(t, &Obstacle{Path: "/sales", Rival: usersRoute, IsRewritten: true}, s.BarrierOf(root.Key))
		assert.Equal(t, []string{"a"}, s.ShieldedNamespaces(BindingOf(s.routes[root.Key])))

		s.removeRoute(t)
		assert.Equal(t, edited, rulesIn(s.routes[root.Key]), "the user's rule is not lost")
	}
}

func TestAMaskKeepsAUsersRewriteOfTheHost(t *testing.T) {
	s, root := shieldedSite(t, "")
	s.rewrite(t, root.Key, map[string]any{"authority": "shop.internal"})
	s.addRoute(t, anyHost, "uri: {prefix: /sales/report}")
	assert.Equal(t, masked, s.answer("/sales"))
	assert.Equal(t, "shop.internal", s.ownRuleOf(root.Key).rewrite()["authority"])
	assert.Equal(t, map[string]any{"authority": "shop.internal"}, s.ownRuleOf(root.Key).unmasked().rewrite())
}

func TestAUsersRulesInTheRootPublishNoSharedPath(t *testing.T) {
	s, root := shieldedSite(t, "")
	added := rulesIn(newVirtualService(t, `{http: [
		{match: [{uri: {prefix: /sales/gone}}], directResponse: {status: 410}},
		{match: [{uri: {regex: '/old/.*'}}], rewrite: {uri: /},
			route: [{destination: {host: two, port: {number: 80}}}]},
		{match: [{uri: {regex: '/s.*'}}], route: [{destination: {host: one, port: {number: 80}}}]},
		{match: [{uri: {prefix: /Sa}}], route: [{destination: {host: one, port: {number: 80}}}]}]}`))
	s.edit(t, root.Key, func(rules []any) []any { return slices.Insert(rules, 1, added...) })
	s.addRoute(t, anyHost, "uri: {prefix: /SALES/report}")
	for path, want := range map[string]string{
		"/sales": masked, "/Sales": "404", "/SALES": masked, "/sales/gone": "410", "/old/1": "a/two", "/shop": "a/one",
	} {
		assert.Equal(t, want, s.answer(path), path)
	}
}

func TestOnlyADeploymentTakesAPathOutOfAMask(t *testing.T) {
	s, root := shieldedSite(t, "")
	s.addRoute(t, anyHost, "uri: {prefix: /s}, method: {exact: PUT}")
	s.paused[root.Key] = true
	s.apply(t, internalAPI("/stock"))
	assert.Equal(t, masked, s.answer("/sales"))
	assert.Equal(t, masked, s.answer("/stock"))

	refreshed := s.refreshed(s.routes[root.Key])
	s.paused[root.Key] = false
	s.apply(t)
	assert.Equal(t, "a/one", s.answer("/sales"))
	assert.Equal(t, rulesIn(s.routes[root.Key]), refreshed, "the route of a stuck API")

	s.removeRoute(t)
	assert.Equal(t, "404", s.answer("/stock"))
	assert.Empty(t, s.ownRuleOf(root.Key).rewrite())
}

func TestAPathThatAPausedRootRefusesAgainIsNotCalledMasked(t *testing.T) {
	s, root := shieldedSite(t, "")
	s.paused[root.Key] = true
	s.addRoute(t, anyHost, "uri: {prefix: /sales/report}")
	s.removeRoute(t)
	require.Equal(t, "404", s.answer("/Sales"))
	assert.False(t, placeOf(s, internalAPI("/sales"), s.settings).Shorter.IsMasked)
}

// The rules are those of 0.8.0 beside a route for /sales/report on api.example.com. Both private APIs are gone.
func TestAPausedRootLosesTheExceptionsOfItsShields(t *testing.T) {
	const (
		otherHosts = `withoutHeaders: {':authority': {regex: '(?i)api\.example\.com(:[0-9]+)?'}}`
		oneHost    = `authority: {regex: '(?i)api\.example\.com(:[0-9]+)?'}, ` +
			`withoutHeaders: {':path': {regex: '/sales/report.*'}}`
	)
	stored := rulesIn(newVirtualService(t, fmt.Sprintf(`{http: [
		{directResponse: {status: 404}, match: [{uri: {exact: /sales}, %[1]s}, {uri: {prefix: /sales/}, %[1]s},
			{uri: {exact: /sales}, %[2]s}, {uri: {prefix: /sales/}, %[2]s}]},
		{name: 'spellings-of:/sales', directResponse: {status: 404},
			match: [{uri: {regex: '%[3]s'}, %[1]s}, {uri: {regex: '%[3]s'}, %[2]s}]}]}`,
		otherHosts, oneHost, spellingsBelow("/", "/sales"))))
	for rival, want := range map[string]string{"/other": "404", "/sales/report": masked} {
		s, root := newSite(defaults), openAPI("a", "root", "/", "one")
		s.apply(t, root, openAPI("b", "rival", rival, "two"))
		s.edit(t, root.Key, func(rules []any) []any { return slices.Concat(stored, rules) })
		assert.NotContains(t, fmt.Sprint(rulesIn(s.routes[root.Key])), "withoutHeaders")
		assert.Equal(t, "b/two", s.answer(rival))
		assert.Equal(t, want, s.answer("/sales"))
		assert.Equal(t, want, s.answer("/Sales/report"))
	}
}

// BenchmarkNewAPI measures the decisions for one API and its route that come and go, beside 300 open APIs.
func BenchmarkNewAPI(b *testing.B) {
	for _, count := range []int{0, 30} {
		b.Run(fmt.Sprint("private=", count), func(b *testing.B) {
			d, root := NewDirectory(func([]oda.Key) {}), openAPI("a", "root", "/", "one")
			for _, a := range append(longPrivateAPIs(count), root) {
				d.Set(a, defaults)
			}
			for i := range 300 {
				a := openAPI("b", fmt.Sprint(i), fmt.Sprintf("/r%d/tmf-api/productOrder/v4", i), "two")
				d.Set(a, defaults)
				d.SetVirtualService(routeOf(a, defaults))
			}
			d.SetVirtualService(routeOf(root, defaults, placeOf(d, root, defaults).Longer...))
			added := openAPI("b", "new", "/new", "two")
			for b.Loop() {
				d.Set(added, defaults)
				d.SetVirtualService(routeOf(added, defaults))
				d.Forget(added.Key)
				d.ForgetVirtualService(nameOf(added.Key))
			}
		})
	}
}
