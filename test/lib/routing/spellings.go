// SPDX-License-Identifier: Apache-2.0

package routing

import (
	"regexp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// objects are keyed by "a/name" or "b/name".
type objects = map[string]*unstructured.Unstructured

// spellingsOf returns requests that common servers handle like a path, or like a path below it.
func spellingsOf(path string) []string {
	path = strings.TrimSuffix(path, "/")
	last := strings.LastIndex(path, "/")
	if last < 0 {
		return nil
	}
	head, tail := path[:last], path[last+1:]
	return []string{
		strings.ToUpper(path), head + "/" + strings.ToUpper(tail) + "/items/1", "/" + path, head + "//" + tail, path,
		path + "/", path + "%2Fitems", head + "/%2f" + tail, path + ";v=1", head + "/;v=1/" + tail,
	}
}

// isLeftToOthers reports whether the route for "/" of a private API's namespace must leave a request to another
// VirtualService. If Istio then ignores that VirtualService, or a condition of its rule fails, "/" gets the request.
func isLeftToOthers(path string, api *unstructured.Unstructured, routes objects) bool {
	var hasRoot, isWanted bool
	for _, route := range routes {
		rules, _, _ := unstructured.NestedSlice(route.Object, "spec", "http")
		own, _ := rules[len(rules)-1].(map[string]any)
		isRoot := metav1.GetControllerOf(route) != nil && env.Field(route, ".spec.http[-1].match[0].uri.prefix") == "/"
		if isRoot && route.GetNamespace() == api.GetNamespace() {
			hasRoot = true
			continue
		}
		isForGateway := strings.HasSuffix(env.Field(route, ".spec.gateways[0]"), "component-gateway")
		matches, _ := own["match"].([]any)
		isMatched := slices.ContainsFunc(matches, func(m any) bool { return hasPath(m, path) })
		isWanted = isWanted || (isForGateway && isMatched)
	}
	return hasRoot && isWanted
}

// hasPath reports whether a match has a path, whatever its further conditions are.
func hasPath(match any, path string) bool {
	fields, _ := match.(map[string]any)
	uri, _, _ := unstructured.NestedStringMap(fields, "uri")
	pattern := regexp.QuoteMeta(uri["prefix"]) + ".*"
	if uri["prefix"] == "" {
		pattern = regexp.QuoteMeta(uri["exact"]) + uri["regex"]
	}
	if fields["ignoreUriCase"] == true {
		pattern = "(?i)" + pattern
	}
	return regexp.MustCompile("^(?:" + pattern + ")$").MatchString(path)
}

// spelledPaths has open routes whose paths are spellings of private paths. Each must keep its requests.
func spelledPaths() Case {
	return Case{World{Name: "spelled", Steps: [][]string{
		append(services(), canvasGateway,
			api("a/a-root", "/", "one:8080"),
			api("a/a-top", "/top", "one:8080"),
			api("a/b-between", "/top/b", "two:8080"),
			api("a/c-deep", "/top/b/c", "one:8080", isInternal),
			api("a/c-copied", "/top/b/d", "two:8080", needsKey),
			api("a/c-admin", "/shop/admin", "one:8080", isInternal),
			api("a/c-orders", "/orders/", "one:8080", needsKey),
			api("a/c-metrics", "/metrics", "one:8080", isInternal),
		), {
			api("b/d-shop", "/Shop", "one:8080"),
			api("b/d-admin", "/SHOP/ADMIN", "two:8080"),
			api("a/d-upper", "/top/B/C", "two:8080"),
			foreign("b/d-regex", "*", "uri: {regex: '^/M[A-Z]+$'}"),
		},
	}}, map[string]status{
		"a/a-root": routed, "a/a-top": routed, "a/b-between": routed, "a/c-deep": internal, "a/c-copied": closed,
		"a/c-admin": internal, "a/c-orders": closed, "a/c-metrics": internal,
		"b/d-shop": routed, "b/d-admin": routed, "a/d-upper": routed,
	}}
}
