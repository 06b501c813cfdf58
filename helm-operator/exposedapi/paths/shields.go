// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// An internal API has no route, and a closed API may have none. But a shorter route to the same Service and port would
// publish the path of such an API. That route therefore gets a shield, which is a rule that refuses the path. A shield
// claims nothing: it takes no request from another route.

// exposes reports whether a VirtualService would send the requests for a shield's path to the shield's target.
// copies are in the order of the rules.
func exposes(outer Deployed, copies []copied, shield nested) bool {
	path := shield.route.Path
	for _, c := range copies {
		if !takes(c.route.Matches, path) {
			continue
		}
		if c.target == shield.target && c.route.Path != path {
			return true
		}
		if c.host == "" {
			return false
		}
	}
	return outer.target == shield.target && takes(outer.Matches, path)
}

// takes reports whether one of the matches gets the requests for a path.
func takes(matches []oda.Match, path string) bool {
	return slices.ContainsFunc(matches, func(m oda.Match) bool {
		return m.Path == path || (!m.Exact && strings.HasPrefix(path, m.Path))
	})
}

// readShield returns a deployed shield without its exceptions. It returns false for any other kind of rule.
func readShield(rule any) (nested, bool) {
	fields, _ := rule.(map[string]any)
	status, _, _ := unstructured.NestedInt64(fields, "directResponse", "status")
	route := oda.Route{Path: pathOf(rule)}
	matches, _, _ := unstructured.NestedSlice(fields, "match")
	var plain []any
	for _, item := range matches {
		if match, _ := item.(map[string]any); match["authority"] == nil {
			delete(match, "withoutHeaders")
			plain = append(plain, match)
		}
	}
	route.Matches = urisOf(plain)
	shield := nested{route: route, rule: respond(matchFields(route.Matches), status)}
	isPlain := len(plain) > 0 && reflect.DeepEqual(shield.rule, respond(plain, status))
	return shield, isPlain && isRefusal(rule) && route.Path != "/"
}

// readCopies returns the deployed rules that precede the rule of a route.
func readCopies(rules []any, of oda.Route) []copied {
	var copies []copied
	for _, rule := range rules {
		if !isCopy(rule, of) {
			continue
		}
		fields, _ := rule.(map[string]any)
		matches, _ := fields["match"].([]any)
		c := copied{nested: nested{route: oda.Route{Path: pathOf(rule), Matches: urisOf(matches)}}}
		c.target = targetOf(fields)
		if _, isShield := readShield(rule); !isShield && len(matchesOf(fields)) < len(matches) {
			c.host = "some" // Like a copy for one host, a rule with any condition leaves requests to later rules.
		}
		copies = append(copies, c)
	}
	return copies
}

// urisOf returns the literal paths of matches, whatever their further conditions are.
func urisOf(matches []any) []oda.Match {
	var uris []oda.Match
	for _, item := range matches {
		match, _ := item.(map[string]any)
		if uri := readTextMatch(match, "uri"); uri.exact+uri.prefix != "" {
			uris = append(uris, oda.Match{Exact: uri.exact != "", Path: uri.exact + uri.prefix})
		}
	}
	return uris
}
