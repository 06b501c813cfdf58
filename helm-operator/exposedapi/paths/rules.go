package paths

import (
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// Request is a request for the URL of an API, as a server of a Gateway receives it.
type Request struct {
	// Gateway is "namespace/name".
	Gateway string
	// Port is the number of the Gateway's server, or 0 if the Gateway cannot be read.
	Port int32
	// Authority is the host of the URL, with the port if the URL has one.
	Authority string
	Path      string
}

// Outcome says what the rules of a VirtualService do with a [Request].
type Outcome struct {
	// Matches is true if a rule gets the request.
	Matches bool
	// CatchAll is true if that rule matches all requests. Istio puts such a rule after all other rules.
	CatchAll bool
	// LikeOwn is true if that rule has the same destination and policies as the API's own rule.
	LikeOwn bool
	// Difference names the parts in which that rule differs from the API's own rule, such as "the port".
	Difference string
	// MayMatch is true if a rule gets some requests of the API, depending on more than their URL, or if a
	// rule cannot be evaluated.
	MayMatch bool
}

// textMatch is Istio's StringMatch. The zero value matches every text.
type textMatch struct{ exact, prefix, regex string }

// matcher is one match of an HTTP rule.
type matcher struct {
	uri, authority textMatch
	// except and exceptHosts have the paths and authorities that the match leaves out. The zero value leaves out none.
	except, exceptHosts textMatch

	ignoreCase bool
	port       int64
	// gateways are "namespace/name". An empty list means all gateways of the VirtualService.
	gateways []string
	// conditional is true if the match also depends on headers, the method, the query, the proxy or a delegate.
	conditional bool
	// isOfAPI is true in the VirtualService of an API. APIs may divide a path among themselves.
	isOfAPI bool
	action  action
}

// matchersOf returns the matches of all HTTP rules of a VirtualService, in order.
func matchersOf(vs *unstructured.Unstructured) []matcher {
	var out []matcher
	value, _, _ := unstructured.NestedFieldNoCopy(vs.Object, "spec", "http")
	rules, _ := value.([]any)
	for _, item := range rules {
		rule, _ := item.(map[string]any)
		matches, _ := rule["match"].([]any)
		if len(matches) == 0 {
			matches = []any{nil}
		}
		does := actionOf(rule, vs.GetNamespace())
		for _, match := range matches {
			fields, _ := match.(map[string]any)
			m := readMatcher(fields, vs.GetNamespace())
			m.action = does
			m.conditional = m.conditional || rule["delegate"] != nil
			out = append(out, m)
		}
	}
	return out
}

func readMatcher(fields map[string]any, namespace string) matcher {
	m := matcher{uri: readTextMatch(fields, "uri"), authority: readTextMatch(fields, "authority")}
	m.ignoreCase, _, _ = unstructured.NestedBool(fields, "ignoreUriCase")
	m.port, _, _ = unstructured.NestedInt64(fields, "port")
	gateways, _, _ := unstructured.NestedStringSlice(fields, "gateways")
	for _, gateway := range gateways {
		m.gateways = append(m.gateways, oda.QualifiedGateway(gateway, namespace))
	}
	rest := maps.Clone(fields)
	delete(rest, "authority")
	delete(rest, "port")
	without, _ := fields["withoutHeaders"].(map[string]any)
	m.except = readTextMatch(without, pathHeader)
	m.exceptHosts = readTextMatch(without, authorityHeader)
	delete(rest, "withoutHeaders")
	m.conditional = hasConditions(rest)
	for name := range without {
		isURL := name == pathHeader || name == authorityHeader
		m.conditional = m.conditional || !isURL || readTextMatch(without, name) == textMatch{}
	}
	return m
}

func readTextMatch(fields map[string]any, name string) textMatch {
	match, _, _ := unstructured.NestedStringMap(fields, name)
	return textMatch{exact: match["exact"], prefix: match["prefix"], regex: match["regex"]}
}

// matches reports whether a text matches. isKnown is false for a regular expression that cannot be evaluated. As in
// Envoy, a regular expression must match the whole text, and ignoreCase does not apply to it.
func (t textMatch) matches(text string, ignoreCase bool, budget *Budget) (isMatch, isKnown bool) {
	if t.regex != "" {
		return budget.match(t.regex, text)
	}
	return t.matchesLiterally(text, ignoreCase), true
}

// leavesOut is like matches for an exception, whose zero value matches no text.
func (t textMatch) leavesOut(text string, budget *Budget) (isLeftOut, isKnown bool) {
	if t == (textMatch{}) {
		return false, true
	}
	return t.matches(text, false, budget)
}

func (t textMatch) matchesLiterally(text string, ignoreCase bool) bool {
	if ignoreCase {
		text, t.exact, t.prefix = strings.ToLower(text), strings.ToLower(t.exact), strings.ToLower(t.prefix)
	}
	if t.exact != "" {
		return text == t.exact
	}
	return strings.HasPrefix(text, t.prefix)
}

// mayMatchPath is a cheap test that never misses a match of the path or of all paths below it.
func (m matcher) mayMatchPath(path string) bool {
	return m.uri.regex != "" ||
		m.uri.matchesLiterally(path, m.ignoreCase) || m.uri.matchesLiterally(child(path), m.ignoreCase)
}

func (m matcher) appliesTo(r Request) bool {
	isForPort := m.port == 0 || r.Port == 0 || m.port == int64(r.Port)
	return isForPort && (len(m.gateways) == 0 || slices.Contains(m.gateways, r.Gateway))
}

func (m matcher) isCatchAll() bool {
	hasAllPaths := m.uri == textMatch{} || m.uri.prefix == "/" || m.uri.regex == ".*"
	hasNoException := m.except == textMatch{} && m.exceptHosts == textMatch{}
	return hasAllPaths && hasNoException && m.authority == textMatch{}
}

// evaluate reports whether the match gets a request for certain, or else whether it gets some requests of the API.
func (m matcher) evaluate(r Request, budget *Budget) (isCertain, isPossible bool) {
	if !m.mayMatchPath(r.Path) {
		return false, false
	}
	if isLeftOut, isKnown := m.except.leavesOut(r.Path, budget); isLeftOut || !isKnown {
		return false, !isKnown
	}
	if isLeftOut, isKnown := m.exceptHosts.leavesOut(r.Authority, budget); isLeftOut || !isKnown {
		return false, !isKnown
	}
	hasHost, isHostKnown := m.authority.matches(r.Authority, false, budget)
	if isHostKnown && !hasHost {
		return false, false
	}
	hasPath, isPathKnown := m.uri.matches(r.Path, m.ignoreCase, budget)
	isPossible = hasPath || !isPathKnown
	if !isPossible && !m.isOfAPI {
		// A match such as /orders/.* misses the API's own path, but gets the paths below it.
		hasChild, isChildKnown := m.uri.matches(child(r.Path), m.ignoreCase, budget)
		hasGrandchild, isGrandchildKnown := m.uri.matches(child(r.Path)+"/1", m.ignoreCase, budget)
		hasPath = hasChild && hasGrandchild
		isPossible = hasChild || hasGrandchild || !isChildKnown || !isGrandchildKnown
	}
	isPortKnown := m.port == 0 || r.Port != 0
	return hasPath && isHostKnown && isPortKnown && !m.conditional, isPossible
}

// child returns an arbitrary path below a path.
func child(path string) string { return strings.TrimSuffix(path, "/") + "/anything" }

// firstMatch applies the matches in order until one of them gets the request.
func firstMatch(matchers []matcher, r Request, own action, budget *Budget) Outcome {
	var out Outcome
	for _, m := range matchers {
		if !m.appliesTo(r) {
			continue
		}
		isCertain, isPossible := m.evaluate(r, budget)
		if isCertain {
			out.Matches, out.CatchAll, out.LikeOwn = true, m.isCatchAll(), m.action == own
			out.Difference = m.action.difference(own)
			break
		}
		out.MayMatch = out.MayMatch || isPossible
	}
	return out
}
