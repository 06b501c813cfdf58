// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"maps"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// rule is one of Istio's HTTP rules. A field of a wrong type counts as absent.
type rule struct {
	// fields are the whole rule, with the fields that this package does not know. They never change.
	fields map[string]any
	// matches are never empty, because a rule without a match takes all requests.
	matches []match
	// services are the hosts of all destinations, and target is the Service and port of the first one.
	services []string
	target   string
	// isRefusal is true if the rule itself responds with status.
	isRefusal bool
	status    int64
	// spellings are the refusals that directly precede the rule and belong to it. See spellings.go.
	spellings []rule
	// spellingsOf is the private path whose spellings the rule refuses. It is empty for any other rule.
	spellingsOf string
	// isMigratedShield is true if this reading has removed the exceptions from a shield of 0.8.0.
	isMigratedShield bool
}

// match is one alternative of a rule.
type match struct {
	fields         map[string]any
	uri, authority textMatch
	// hasEmptyPrefix is true for the prefix "", which matches all paths as a missing uri does.
	hasEmptyPrefix bool
	ignoreCase     bool
	port           int64
	// gateways limit the match to some gateways of the VirtualService.
	gateways []string
	// conditional is true if the match also depends on headers, the method, the query, the proxy or a delegate.
	conditional bool
	// isNarrowed is true if the match has any condition beside its path and its gateways.
	isNarrowed bool
}

// textMatch is Istio's StringMatch. The zero value matches every text.
type textMatch struct{ exact, prefix, regex string }

// rulesOf reads the HTTP rules of a VirtualService.
func rulesOf(vs *unstructured.Unstructured) []rule {
	items, _, _ := unstructured.NestedSlice(vs.Object, "spec", "http")
	return readRules(items)
}

func readRules(items []any) []rule {
	var rules, spellings []rule
	for _, item := range items {
		fields, _ := item.(map[string]any)
		r := readRule(fields)
		if r.spellingsOf != "" {
			spellings = append(spellings, r)
			continue
		}
		r.spellings = spellings
		spellings = nil
		rules = append(rules, r)
	}
	return append(rules, spellings...)
}

// encode is the inverse of readRules.
func encode(rules []rule) (items []any) {
	for _, r := range rules {
		items = append(items, encode(r.spellings)...)
		items = append(items, r.fields)
	}
	return items
}

func readRule(fields map[string]any) rule {
	r := rule{fields: fields, isRefusal: fields["directResponse"] != nil}
	r.status, _, _ = unstructured.NestedInt64(fields, "directResponse", "status")
	matches, _ := fields["match"].([]any)
	if len(matches) == 0 {
		matches = []any{nil}
	}
	for _, item := range matches {
		m := readMatch(item)
		if fields["delegate"] != nil {
			m.conditional = true
		}
		r.matches = append(r.matches, m)
	}
	name, _ := fields["name"].(string)
	private, isNamed := strings.CutPrefix(name, spellingsName)
	isOther := func(m match) bool { return !m.refusesSpellingsOf(private) }
	if isNamed && r.isRefusal && !slices.ContainsFunc(r.matches, isOther) {
		r.spellingsOf = private
	}
	destinations, _ := fields["route"].([]any)
	for i, item := range destinations {
		destination, _ := item.(map[string]any)
		host, _, _ := unstructured.NestedString(destination, "destination", "host")
		r.services = append(r.services, host)
		if i == 0 {
			port, _, _ := unstructured.NestedInt64(destination, "destination", "port", "number")
			r.target = target(host, port)
		}
	}
	return r
}

func readMatch(item any) match {
	fields, _ := item.(map[string]any)
	m := match{fields: fields, uri: readTextMatch(fields, "uri"), authority: readTextMatch(fields, "authority")}
	prefix, hasPrefix, _ := unstructured.NestedString(fields, "uri", "prefix")
	m.hasEmptyPrefix = hasPrefix && prefix == ""
	m.ignoreCase, _, _ = unstructured.NestedBool(fields, "ignoreUriCase")
	m.port, _, _ = unstructured.NestedInt64(fields, "port")
	m.gateways, _, _ = unstructured.NestedStringSlice(fields, "gateways")
	for name := range fields {
		switch name {
		case "uri", "name", "gateways", "ignoreUriCase", "statPrefix":
		case "authority", "port":
			m.isNarrowed = true
		default:
			m.isNarrowed = true
			m.conditional = true
		}
	}
	return m
}

func readTextMatch(fields map[string]any, name string) textMatch {
	text, _, _ := unstructured.NestedStringMap(fields, name)
	return textMatch{exact: text["exact"], prefix: text["prefix"], regex: text["regex"]}
}

// literal returns the paths of a match, whatever its further conditions are. The path of a regular expression is "".
func (m match) literal() oda.Match {
	if m.uri == (textMatch{}) {
		return oda.Match{Path: "/"}
	}
	return oda.Match{Exact: m.uri.exact != "", Path: m.uri.exact + m.uri.prefix} // A match has only one of them.
}

// takesAll reports whether a match leaves no request for its literal paths to other rules.
func (m match) takesAll() bool { return !m.isNarrowed && m.literal().Path != "" }

// path returns the path in the first match of a rule, or "" if that match names none.
func (r rule) path() string { return r.matches[0].uri.exact + r.matches[0].uri.prefix }

// equals ignores the refusals of spellings.
func (r rule) equals(other rule) bool { return reflect.DeepEqual(r.fields, other.fields) }

func contains(rules []rule, r rule) bool { return slices.ContainsFunc(rules, r.equals) }

// with returns the rule with another value of one field.
func (r rule) with(name string, value any) rule {
	fields := maps.Clone(r.fields)
	fields[name] = value
	return readRule(fields)
}

// rewrite returns a copy of the rule's field of that name. The result is never nil.
func (r rule) rewrite() map[string]any {
	fields := map[string]any{}
	own, _ := r.fields["rewrite"].(map[string]any)
	maps.Copy(fields, own)
	return fields
}

// respond returns a rule that answers its requests with a status.
func respond(matches any, status int64) rule {
	fields := map[string]any{"directResponse": map[string]any{"status": status}}
	if matches != nil {
		fields["match"] = matches
	}
	return readRule(fields)
}

// matchFields returns matches as the chart renders them.
func matchFields(matches []oda.Match) []any {
	var fields []any
	for _, m := range matches {
		kind := "prefix"
		if m.Exact {
			kind = "exact"
		}
		fields = append(fields, map[string]any{"uri": map[string]any{kind: m.Path}})
	}
	return fields
}
