// SPDX-License-Identifier: Apache-2.0

package routing

import (
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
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

// spelledPaths has open routes whose paths are spellings of private paths. Each API must keep its requests.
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
