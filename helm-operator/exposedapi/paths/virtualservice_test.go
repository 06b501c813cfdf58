package paths

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

func newVirtualService(t *testing.T, spec string) *unstructured.Unstructured {
	t.Helper()
	u := &unstructured.Unstructured{}
	require.NoError(t, yaml.Unmarshal([]byte("{kind: VirtualService, metadata: {name: vs, namespace: ns}, spec: "+spec+"}"), &u.Object))
	return u
}

func TestAVirtualServiceClaimsThePathsThatItTakes(t *testing.T) {
	route := func(gateway string, exact bool, path string) oda.Route {
		return oda.Route{Gateway: gateway, Hosts: []string{"h"}, Path: path, Matches: []oda.Match{{Exact: exact, Path: path}}}
	}
	for name, c := range map[string]struct {
		spec string
		want []oda.Route
	}{
		"every rule, match and gateway, each spelled with its namespace": {
			"{hosts: [h], gateways: [g, c/g], http: [{match: [{uri: {prefix: /a}}, {uri: {exact: /b}}]}, {match: [{uri: {prefix: /c}, name: n, ignoreUriCase: true}]}]}",
			[]oda.Route{route("ns/g", false, "/a"), route("c/g", false, "/a"), route("ns/g", true, "/b"), route("c/g", true, "/b"), route("ns/g", false, "/c"), route("c/g", false, "/c")},
		},
		"a match that spells its gateway in another way": {
			"{hosts: [h], gateways: [ns/g], http: [{match: [{uri: {prefix: /p}, gateways: [g]}]}]}",
			[]oda.Route{route("ns/g", false, "/p")},
		},
		"the rest of all paths by a rule without a match": {"{hosts: [h], gateways: [g], http: [{route: []}]}", []oda.Route{route("ns/g", false, "/")}},
		"and by a match without a path":                   {"{hosts: [h], gateways: [g], http: [{match: [{name: n}]}]}", []oda.Route{route("ns/g", false, "/")}},
		"a match for some of its gateways":                {"{hosts: [h], gateways: [a, b], http: [{match: [{uri: {prefix: /p}, gateways: [b]}]}]}", []oda.Route{route("ns/b", false, "/p")}},
		"nothing by what has further conditions":          {"{hosts: [h], gateways: [g], http: [{match: [{uri: {prefix: /a}, method: {exact: GET}}, {uri: {prefix: /b}, headers: {}}]}]}", nil},
		"nothing by regular expressions":                  {"{hosts: [h], gateways: [g], http: [{match: [{uri: {regex: /a.*}}]}]}", nil},
		"nothing in the mesh":                             {"{hosts: [h], gateways: [mesh], http: [{}]}", nil},
		"nothing without a gateway":                       {"{hosts: [h], http: [{}]}", nil},
		"nothing by rules for TCP":                        {"{hosts: [h], gateways: [g], tcp: [{}]}", nil},
		"nothing by what is no list":                      {"{hosts: h, gateways: g, http: 1}", nil},
	} {
		t.Run(name, func(t *testing.T) {
			var routes []oda.Route
			for _, claim := range readAs(oda.Key{}, newVirtualService(t, c.spec)).claims {
				routes = append(routes, claim.Route)
				assert.True(t, claim.foreign)
				assert.Equal(t, oda.Key{Kind: "VirtualService", Namespace: "ns", Name: "vs"}, claim.Key)
			}
			assert.ElementsMatch(t, c.want, routes)
		})
	}
}

func TestTheVirtualServiceOfAnAPISpeaksForItsOwner(t *testing.T) {
	vs := newVirtualService(t, "{hosts: [h], gateways: [g], http: [{}]}")
	yes := true
	for apiVersion, owner := range map[string]oda.Key{"oda.tmforum.org/v1": {Kind: "ExposedAPI", Namespace: "ns", Name: "x"}, "example.com/v1": {}} {
		vs.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: apiVersion, Kind: "ExposedAPI", Name: "x", UID: "u", Controller: &yes}})
		read := readAs(controllerOf(vs), vs)
		assert.Equal(t, owner, read.owner)
		assert.Equal(t, owner == oda.Key{}, read.claims[0].foreign)
	}
}

func TestRulesKeepUnknownFieldsAndWrongTypes(t *testing.T) {
	vs := newVirtualService(t, `{http: [{match: 1, route: x, future: {a: [1.5]}}, {match: [7, {uri: [], port: a}]},
		{match: [{uri: {prefix: /a}, future: true}],
		route: [{destination: {host: s, port: {number: 80}}, weight: 9}]}]}`)
	rules := rulesOf(vs)
	assert.Equal(t, rulesIn(vs), encode(rules))
	assert.Equal(t, "/a s:80", rules[2].path()+" "+rules[2].target)
}

func TestIstioDoesNotPutAnEmptyPrefixLast(t *testing.T) {
	for match, isLast := range map[string]bool{"{}": true, "{uri: {prefix: /}}": true, "{uri: {prefix: ''}}": false} {
		binding := BindingOf(newVirtualService(t, "{gateways: [g], http: [{match: ["+match+"]}]}"))
		got := firstMatch(binding.matchers, Request{Path: "/shop"}, action{}, &Budget{})
		assert.True(t, got.Matches, match)
		assert.Equal(t, isLast, got.CatchAll, match)
	}
}
