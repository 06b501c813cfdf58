// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"pgregory.net/rapid"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

var defaults = oda.Settings{
	Gateway: "canvas/g", SegmentSafePrefix: true, InternalSegments: []string{oda.SegmentSecurity},
}

func withKey(a oda.API) oda.API {
	a.Policies = []oda.Policy{{Field: "spec.apiKeyVerification", ControlsAccess: true}}
	return a
}

// site plays the reconciler, the corrector and Istio for one gateway.
type site struct {
	*Directory
	settings oda.Settings
	apis     []oda.API
	paused   map[oda.Key]bool
	routes   map[oda.Key]*unstructured.Unstructured
	clock    int64
}

func newSite(s oda.Settings) *site {
	return &site{
		Directory: follow().Directory, settings: s, paused: map[oda.Key]bool{},
		routes: map[oda.Key]*unstructured.Unstructured{},
	}
}

// apply creates or changes APIs, and returns when no route changes any more.
func (s *site) apply(t require.TestingT, apis ...oda.API) {
	for _, a := range apis {
		s.apis = append(slices.DeleteFunc(s.apis, func(old oda.API) bool { return old.Key == a.Key }), a)
		s.Set(a, s.settings)
	}
	for range 10 {
		before := maps.Clone(s.routes)
		for _, a := range s.apis {
			s.reconcile(a)
		}
		if assert.ObjectsAreEqual(before, s.routes) {
			return
		}
	}
	require.Fail(t, "the routes keep changing")
}

func (s *site) reconcile(a oda.API) {
	place, deployed := placeOf(s, a, s.settings), s.routes[a.Key]
	vs := routeOf(a, s.settings, place.Longer...)
	rules := rulesIn(vs)
	switch _, exposure := s.settings.Route(a); {
	case s.paused[a.Key] && deployed != nil:
		rules = s.restricted(deployed)
	case s.paused[a.Key] || place.Conflict != nil || exposure != oda.Routed:
		rules = nil
	case s.settings.Closes(a) || place.Obstacle != nil:
		rules[len(rules)-1] = respond(matchFields(s.settings.Matches(a.Path)), 503).fields
	case place.Rewrite != nil:
		rules[len(rules)-1].(map[string]any)["rewrite"] = place.Rewrite
	}
	if len(rules) == 0 {
		delete(s.routes, a.Key)
		s.ForgetVirtualService(nameOf(a.Key))
		return
	}
	vs.Object["spec"].(map[string]any)["http"] = rules
	s.clock++
	vs.SetCreationTimestamp(metav1.Unix(s.clock, 0))
	if deployed != nil {
		vs.SetCreationTimestamp(deployed.GetCreationTimestamp())
	}
	s.routes[a.Key] = vs
	s.SetVirtualService(vs)
}

func (d *Directory) restricted(vs *unstructured.Unstructured) []any {
	rules, _ := d.Correct(d.OwnerOf(vs), vs, Corrections{Restrict: true})
	return rules
}

func (d *Directory) refreshed(vs *unstructured.Unstructured) []any {
	rules, _ := d.Correct(d.OwnerOf(vs), vs, Corrections{RefreshCopies: true})
	return rules
}

func rulesIn(vs *unstructured.Unstructured) []any {
	rules, _, _ := unstructured.NestedSlice(vs.Object, "spec", "http")
	return rules
}

// masked is the answer for a request that reaches a Service with [MaskedPath].
const masked = "masked"

// answer returns "namespace/Service", [masked], the status of a direct response, or "" if no rule matches.
func (s *site) answer(path string) string { return s.answerAt("api.example.com", path) }

// answerAt plays a Gateway for the request's host, which merges all routes that cover the host.
func (s *site) answerAt(host, path string) string {
	byAge := func(a, b *unstructured.Unstructured) int {
		return a.GetCreationTimestamp().Compare(b.GetCreationTimestamp().Time)
	}
	var catchAll string
	for _, vs := range slices.SortedFunc(maps.Values(s.routes), byAge) {
		if !covers(BindingOf(vs).hosts[0], host) {
			continue
		}
		for _, item := range rulesIn(vs) {
			r := readRule(item.(map[string]any))
			answer := vs.GetNamespace() + "/" + strings.TrimSuffix(r.target, ":80")
			if r.isRefusal {
				answer = fmt.Sprint(r.status)
			}
			if rewritten(r, path) == MaskedPath {
				answer = masked
			}
			if r.path() == "/" {
				catchAll = cmp.Or(catchAll, answer)
				break // Istio ignores the further rules.
			}
			if slices.ContainsFunc(r.matches, func(m match) bool { return gets(m.fields, host, path) }) {
				return answer
			}
		}
	}
	return catchAll
}

var compiled = map[string]*regexp.Regexp{}

func compile(regex string) *regexp.Regexp {
	if compiled[regex] == nil {
		compiled[regex] = regexp.MustCompile(regex)
	}
	return compiled[regex]
}

// rewritten returns the path of a request, without its query, after the uriRegexRewrite of a rule.
func rewritten(r rule, path string) string {
	path, _, _ = strings.Cut(path, "?")
	rewrite, found, _ := unstructured.NestedStringMap(r.fields, "rewrite", "uriRegexRewrite")
	if !found {
		return path
	}
	return compile(rewrite["match"]).ReplaceAllLiteralString(path, rewrite["rewrite"])
}

// gets reports whether a match gets a GET request without special headers.
func gets(fields map[string]any, host, path string) bool {
	has := func(text string, field ...string) bool {
		regex, found, _ := unstructured.NestedString(fields, append(field, "regex")...)
		return found && compile("^(?:"+regex+")$").MatchString(text)
	}
	isLeftOut := fields["method"] != nil || fields["headers"] != nil
	hasHost := fields["authority"] == nil || has(host, "authority")
	path, _, _ = strings.Cut(path, "?")
	uri := readTextMatch(fields, "uri")
	hasPath := has(path, "uri") || (uri.regex == "" && uri.matchesLiterally(path, fields["ignoreUriCase"] == true))
	return hasHost && !isLeftOut && hasPath
}

// remove deletes an API with its route.
func (s *site) remove(t require.TestingT, key oda.Key) {
	s.apis = slices.DeleteFunc(s.apis, func(a oda.API) bool { return a.Key == key })
	delete(s.routes, key)
	delete(s.paused, key)
	s.Forget(key)
	s.ForgetVirtualService(nameOf(key))
	s.apply(t)
}

func (s *site) isPrivate(a oda.API) bool { return a.Segment != "" || len(a.Policies) > 0 }

func serviceOf(a oda.API) string { return a.Namespace + "/" + a.Implementation }

// drawAPI returns an open, a closed or an internal API.
func drawAPI(t *rapid.T) oda.API {
	paths := []string{"/", "/a", "/ab", "/a/b", "/a/b/c", "/a/b/c/d", "/c"}
	a := newAPI(rapid.SampledFrom([]string{"n", "n", "m"}).Draw(t, "namespace"),
		fmt.Sprint(rapid.IntRange(0, 5).Draw(t, "name")), rapid.SampledFrom(paths).Draw(t, "path"), 0)
	a.Implementation = rapid.SampledFrom([]string{"one", "two"}).Draw(t, "Service")
	switch rapid.IntRange(0, 3).Draw(t, "exposure") {
	case 2:
		return withKey(a)
	case 3:
		a.Segment = oda.SegmentSecurity
	}
	return a
}

// requireNoLeak permits a request for the path of a private API only if an open API publishes that very path.
func (s *site) requireNoLeak(t require.TestingT) {
	for _, a := range s.apis {
		isPublished := slices.ContainsFunc(s.apis, func(other oda.API) bool {
			return !s.isPrivate(other) && other.Path == a.Path && serviceOf(other) == serviceOf(a)
		})
		if s.isPrivate(a) && !isPublished {
			require.NotEqual(t, serviceOf(a), s.answer(a.Path), "%+v", a)
			require.NotEqual(t, serviceOf(a), s.answer(strings.TrimSuffix(a.Path, "/")+"/x"), "%+v", a)
			for _, path := range spellingsOf(a.Path) {
				require.NotEqual(t, serviceOf(a), s.answer(path), "%s of %+v", path, a)
			}
		}
	}
}

func TestOnlyOpenAPIsGetRequestsAfterAnyChanges(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		settings := defaults
		settings.SegmentSafePrefix = rapid.Bool().Draw(t, "safe")
		s := newSite(settings)
		for range rapid.IntRange(1, 12).Draw(t, "steps") {
			s.apply(t, drawAPI(t))
			s.requireNoLeak(t)
			for _, a := range s.apis {
				if a.Segment != "" || placeOf(s, a, settings).Conflict != nil {
					continue
				}
				want := serviceOf(a)
				if settings.Closes(a) {
					want = "503"
				}
				require.Equal(t, want, s.answer(a.Path), "%+v", a)
			}
		}
	})
}

// The former settings close nothing, and match by prefix.
func TestNewSettingsMisrouteNothingWhateverIsPaused(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := newSite(oda.Settings{Gateway: "canvas/g", UnsupportedPolicies: oda.IgnorePolicies})
		for _, a := range rapid.SliceOfNDistinct(rapid.Custom(drawAPI), 1, 7, func(a oda.API) string {
			return a.Path
		}).Draw(t, "APIs") {
			s.apply(t, a)
		}
		working := slices.DeleteFunc(slices.Clone(s.apis), func(a oda.API) bool {
			return s.isPrivate(a) || s.routes[a.Key] == nil
		})
		s.Directory, s.settings = NewDirectory(func([]oda.Key) {}), defaults
		for _, a := range s.apis {
			s.paused[a.Key] = rapid.Bool().Draw(t, "paused")
			s.Set(a, defaults)
		}
		for _, vs := range s.routes {
			s.SetVirtualService(vs)
		}
		for _, changed := range rapid.Permutation(s.apis).Draw(t, "order") {
			s.reconcile(changed)
			for _, a := range working {
				require.Equal(t, serviceOf(a), s.answer(a.Path), "%+v", a)
			}
		}
		s.apply(t)
		s.requireNoLeak(t)
	})
}

func TestAShorterRouteToTheSameServiceRespondsWith404ForAnInternalAPI(t *testing.T) {
	for _, path := range []string{"/", "/shop"} {
		outer, roles, other := newAPI("a", "shop", path, 1), newAPI("a", "roles", "/shop/roles", 2),
			newAPI("a", "other", "/shop/other", 3)
		roles.Implementation = outer.Implementation
		roles.Segment, other.Segment = oda.SegmentSecurity, oda.SegmentSecurity
		s := newSite(defaults)
		s.apply(t, outer, roles, other)
		assert.Equal(t, "404", s.answer("/shop/roles/1"), path)
		assert.Equal(t, "a/shop", s.answer("/shop/roles-and-more"), path)
		assert.Equal(t, "a/shop", s.answer("/shop/other"), "%s: another Service needs no rule", path)
	}
}

func TestAnOpenAndAClosedAPIOnOnePathConflict(t *testing.T) {
	v4, v5 := newAPI("a", "v4", "/p", 1), newAPI("a", "v5", "/p", 2)
	v5.Implementation = v4.Implementation
	assert.Contains(t, rivals([]oda.API{v4, withKey(v5)}, defaults), "a/v5")
	assert.Contains(t, rivals([]oda.API{withKey(v4), v5}, defaults), "a/v5")
	assert.Empty(t, rivals([]oda.API{withKey(v4), withKey(v5)}, defaults))
}

func TestAClosedAPIKeepsItsPathWhenItsTwinIsDeleted(t *testing.T) {
	s := newSite(defaults)
	twin := withKey(newAPI("n", "twin", "/a", 0))
	closed := withKey(newAPI("n", "closed", "/a", 0))
	closed.Implementation = twin.Implementation
	s.apply(t, twin, closed)
	s.apply(t, newAPI("m", "rival", "/a", 0))
	s.remove(t, twin.Key)
	assert.Equal(t, "503", s.answer("/a"))
}
