// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

var usersRoute = oda.Key{Kind: KindVirtualService, Namespace: "ns", Name: "vs"}

// refusalOf returns the withoutHeaders of each match that refuses spellings in the route of an API.
func (s *site) refusalOf(key oda.Key) (without []any) {
	rules := rulesOf(s.routes[key])
	for _, r := range rules[len(rules)-1].spellings {
		for _, m := range r.matches {
			without = append(without, m.fields["withoutHeaders"])
		}
	}
	return without
}

func (s *site) shorterOfSales() Shorter {
	return *placeOf(s, internalAPI("/sales"), s.settings).Shorter
}

func TestTwoAPIsForTheRootBothRefuseSpellings(t *testing.T) {
	s, root := shieldedSite(t, "")
	twin := openAPI("a", "twin", "/", "one")
	s.apply(t, twin)
	for _, vs := range s.routes {
		vs.SetCreationTimestamp(metav1.Unix(1, 0))
		s.SetVirtualService(vs)
	}
	s.apply(t)
	assert.Equal(t, []any{nil}, s.refusalOf(root.Key))
	assert.Equal(t, []any{nil}, s.refusalOf(twin.Key))
}

func TestOfTwoRoutesOfOneSecondTheLaterNameIsYounger(t *testing.T) {
	s, root := shieldedSite(t, "")
	s.clock = s.routes[root.Key].GetCreationTimestamp().Unix() - 100
	s.addRoute(t, "hosts: ['*']", "uri: {prefix: /}")
	assert.Equal(t, "404", s.answer("/Sales"))
}

func TestARuleWithAHeaderKeepsOnlyTheRequestsWithThatHeader(t *testing.T) {
	type object = map[string]any
	for match, want := range map[string][]any{
		"headers: {x-canary: {exact: '1.0'}}":       {object{"x-canary": object{"regex": `1\.0`}}},
		"uri: {prefix: /}, headers: {x-canary: {}}": {object{"x-canary": object{}}},
		"headers: {cookie: {regex: '^(.*;)?beta=1.*'}}": {
			object{"cookie": object{"regex": "(?:^(.*;)?beta=1.*)"}},
		},
		"headers: {a: {prefix: x}}}, {headers: {a: {exact: z}}": {object{"a": object{"regex": "x.*|z"}}},
		"uri: {prefix: /Sales}, headers: {a: {exact: b}}": {
			object{":path": object{"regex": "/Sales.*"}}, object{"a": object{"regex": "b"}},
		},
	} {
		for _, isPaused := range []bool{false, true} {
			s, root := shieldedSite(t, "")
			s.paused[root.Key] = isPaused
			s.addRoute(t, "hosts: ['*']", match)
			assert.Equal(t, want, s.refusalOf(root.Key), match)
			assert.Equal(t, Shorter{Owner: root.Key, Path: "/"}, s.shorterOfSales(), match)
		}
	}
}

func TestAPrivateAPINamesTheRouteThatWeakensItsRefusal(t *testing.T) {
	for match, isLiteralOnly := range map[string]bool{
		"method: {exact: GET}":                                        true,
		"headers: {a: {exact: b}, c: {exact: d}}":                     true,
		"headers: {a: {exact: b}}, method: {exact: GET}":              true,
		"headers: {a: {regex: '.*'}}":                                 true,
		"uri: {regex: '(?P<a>.*)x'}":                                  true,
		"uri: {prefix: /Sales/" + strings.Repeat("a", maxRegex) + "}": true,
		"uri: {prefix: /Sales}, method: {exact: GET}":                 false,
	} {
		s, root := shieldedSite(t, "")
		s.addRoute(t, "hosts: ['*']", match)
		assert.Equal(t, Shorter{root.Key, "/", usersRoute, isLiteralOnly}, s.shorterOfSales(), match)
		assert.Equal(t, isLiteralOnly, len(s.refusalOf(root.Key)) == 0, match)
	}
}

func TestARouteForTheNamespaceOfTheGatewaysPodsKeepsItsRequests(t *testing.T) {
	s, _ := shieldedSite(t, "")
	s.addRoute(t, "hosts: ['*'], exportTo: [.]", "uri: {prefix: /Sales}")
	assert.Equal(t, "404", s.answer("/Sales"))
	s.SetProxies("canvas/g", "ns")
	s.apply(t)
	assert.Equal(t, "ns/user", s.answer("/Sales"))
}

func TestADecisionParsesNoExpressionOfAnotherRoute(t *testing.T) {
	s, root := shieldedSite(t, "")
	var matches []string
	for i := range 20 {
		matches = append(matches, fmt.Sprintf("uri: {regex: '/(a%d|%sz)'}", i, strings.Repeat("[a-c]x+|", 100)))
	}
	s.addRoute(t, "hosts: ['*']", strings.Join(matches, "}, {"))
	allocations := testing.AllocsPerRun(1, func() { s.placeOf(s.Directory.apis[root.Key]) })
	assert.Less(t, allocations, 1000.0, "parsing the expressions needs thousands")
}

func TestTheNameOfARuleHidesNoClaim(t *testing.T) {
	route := func(uri string) virtualService {
		return readVirtualService(newVirtualService(t, "{hosts: ['*'], gateways: [canvas/g], http: ["+
			"{name: 'spellings-of:/zzz', match: [{uri: "+uri+"}], directResponse: {status: 200}}, "+
			"{match: [{uri: {prefix: /other}}]}]}"))
	}
	orders := oda.Route{Gateway: "canvas/g", Hosts: []string{"*"}, Path: "/orders"}
	assert.True(t, route("{prefix: /orders}").holds(orders))
	assert.True(t, route("{regex: /orders.*}").binding.Rivals(orders))
	require.False(t, route("{regex: '"+spellingsBelow("/", "/zzz")+"'}").binding.Rivals(orders))
}
