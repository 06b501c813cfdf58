// SPDX-License-Identifier: Apache-2.0

package routing

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// The worlds of this file have the API a/root for "/", private APIs with the same Service and port, and other tenants'
// routes near the private paths.

var root = api("a/root", "/", "one:8080")

// rootGateways are the ways in which a Gateway merges the route for "/" with other routes.
var rootGateways = []struct {
	gateway string
	// settings give the APIs a host. hosts are those of foreign routes, and probeHost is a host that reaches them.
	settings, hosts []string
	probeHost       string
}{
	{canvasGateway, nil, []string{"*"}, balancerIP},
	{
		gateway(secure(443, "a.example.com")), []string{"PUBLICHOSTNAME=a.example.com"},
		[]string{"*", "*.example.com", "a.example.com"}, "a.example.com",
	},
	{canvasGateway, []string{"PUBLICHOSTNAME=a.example.com"}, []string{"*"}, "b.example.com"},
}

// RandomRoot returns the world of a seed in which other routes get spellings of the private paths below "/".
func RandomRoot(seed uint64) World {
	d, g := dice{Rand: rand.New(rand.NewPCG(seed, 1))}, rootGateways[seed%uint64(len(rootGateways))]
	w := World{
		Name: fmt.Sprintf("root-%d", seed), Steps: make([][]string, steps),
		settings: slices.Clone(g.settings), probeHost: g.probeHost,
	}
	if d.oneIn(3) {
		w.settings = append(w.settings, "SEGMENTSAFEPREFIX=false")
	}
	w.Steps[0] = append(services(), g.gateway, root)
	for step := range w.Steps {
		for group := range groups * changesPerGroup {
			w.Steps[step] = append(w.Steps[step], d.changeNearRoot(group%groups, d.pick(g.hosts...)))
		}
	}
	return w
}

// changeNearRoot creates, changes or deletes the private API of a group, or one of its rivals.
func (d dice) changeNearRoot(group int, host string) string {
	prefix := fmt.Sprintf("/g%d", group)
	private := prefix + "/sales"
	near := d.pick(append(spellingsOf(private), prefix, private+"/report", private+"force", prefix+"/shop")...)
	apiOf := fmt.Sprintf("%s/g%d-open", d.pick("a", "b"), group)
	routeOf := fmt.Sprintf("b/g%d-%s", group, d.pick("f", "x"))
	switch throw := d.IntN(10); {
	case throw < 3:
		return api(fmt.Sprintf("a/g%d-private", group), private, "one:8080", d.pick(needsKey, isInternal, isInternal))
	case throw < 5:
		path := d.pick(prefix, prefix+"/Sales", private+"/report", private+"force", strings.ToUpper(private))
		return api(apiOf, path, d.pick("one:8080", "two:8080"))
	case throw < 7:
		return foreign(routeOf, host, fmt.Sprintf("uri: {%s: '%s'}", d.pick("exact", "prefix"), near))
	case throw < 9:
		return foreign(routeOf, host, d.pick(
			"method: {exact: OPTIONS}",
			"headers: {a: {exact: b}, c: {exact: d}}",
			"uri: {regex: '"+prefix+"/[A-Z]+'}",
			"uri: {prefix: '"+near+"'}, method: {exact: PUT}",
			"uri: {prefix: '"+near+"'}, ignoreUriCase: true",
		))
	}
	return d.pick(deletion(odaV1, "ExposedAPI", apiOf), deletion(istioV1, "VirtualService", routeOf))
}

// RootCases returns hand-written cases that only the row for Istio runs.
func RootCases() []Case {
	return []Case{
		longPaths("long-paths", "/sales/report", routed),
		longPaths("long-mask", "/r1-", status{routed: "False PathConflict", answer: closedAnswer}),
		emptyPrefix(),
	}
}

// longPaths has 30 long internal paths and /sales below "/", and a foreign route for a prefix on a wider host.
func longPaths(name, prefix string, ofRoot status) Case {
	g := rootGateways[1]
	first := append(services(), g.gateway, root, api("a/sales", "/sales", "one:8080", isInternal))
	want := map[string]status{"a/root": ofRoot, "a/sales": internal}
	for i := range 30 {
		object := fmt.Sprint("a/internal-", i)
		path := fmt.Sprintf("/r1-productcatalogmanagement%d/tmf-api/partyRoleManagement/v4", i)
		first = append(first, api(object, path, "one:8080", isInternal))
		want[object] = internal
	}
	second := []string{foreign("b/wider", "*", "uri: {prefix: "+prefix+"}")}
	return Case{World{Name: name, settings: g.settings, probeHost: g.probeHost, Steps: [][]string{first, second}}, want}
}

// emptyPrefix has an older rule for all paths that Istio does not put last.
func emptyPrefix() Case {
	return Case{World{Name: "empty-prefix", Steps: [][]string{
		append(services(), canvasGateway, foreign("b/earlier", "*", "uri: {prefix: ''}")),
		{api("a/shop", "/shop", "one:8080")},
	}}, map[string]status{"a/shop": {routed: "False PathConflict"}}}
}

// BeforeMasks returns a world in which 0.8.0 writes shields with exceptions, and lets spellings through. With
// closesRoot, 0.8.0 closes "/" instead. The API a/former shares its path, and can be deleted during a pause.
func BeforeMasks(name string, closesRoot bool) World {
	g, host := rootGateways[1], "a.example.com"
	if closesRoot {
		host = "*"
	}
	return World{Name: name, settings: g.settings, probeHost: g.probeHost, Steps: [][]string{
		append(services(), g.gateway, root,
			api("a/metrics", "/metrics", "one:8080", isInternal),
			api("a/sales", "/sales", "one:8080", isInternal),
			api("a/former", "/former", "one:8080", isInternal),
			api("a/keys", "/keys", "one:8080", needsKey),
			api("a/shop", "/shop", "one:8080"),
			api("a/roles", "/shop/roles", "one:8080", needsKey),
		), {
			api("b/public", "/former/public", "two:8080"),
			foreign("b/report", host, "uri: {prefix: /sales/report}"),
			foreign("b/options", host, "method: {exact: OPTIONS}"),
		},
	}}
}

// SharedSales returns a world in which the last step makes the internal path /sales shared.
func SharedSales(name string) World {
	return World{Name: name, probeHost: balancerIP, Steps: [][]string{
		append(services(), canvasGateway, root, api("a/sales", "/sales", "one:8080", isInternal)),
		{foreign("b/report", "*", "uri: {prefix: /sales/report}")},
	}}
}
