package paths

import (
	"slices"
	"strings"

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

// matcher is a match with what its rule does. Its gateways are "namespace/name".
type matcher struct {
	match
	// isOfAPI is true in the VirtualService of an API. APIs may divide a path among themselves.
	isOfAPI bool
	action  action
	// spellingsOf is [rule.spellingsOf].
	spellingsOf string
}

// matchersOf returns the matches of the rules of a VirtualService, in order.
func matchersOf(rules []rule, namespace string) (out []matcher) {
	for _, r := range rules {
		out = append(out, matchersOf(r.spellings, namespace)...)
		does := actionOf(r, namespace)
		for _, m := range r.matches {
			m.gateways = slices.Clone(m.gateways)
			for i, gateway := range m.gateways {
				m.gateways[i] = oda.QualifiedGateway(gateway, namespace)
			}
			out = append(out, matcher{match: m, action: does, spellingsOf: r.spellingsOf})
		}
	}
	return out
}

// matches reports whether a text matches. isKnown is false for a regular expression that cannot be evaluated. As in
// Envoy, a regular expression must match the whole text, and ignoreCase does not apply to it.
func (t textMatch) matches(text string, ignoreCase bool, budget *Budget) (isMatch, isKnown bool) {
	if t.regex != "" {
		return budget.match(t.regex, text)
	}
	return t.matchesLiterally(text, ignoreCase), true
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
	if m.spellingsOf != "" {
		return maySpell(oda.Match{Exact: true, Path: path}, m.spellingsOf)
	}
	return m.uri.regex != "" ||
		m.uri.matchesLiterally(path, m.ignoreCase) || m.uri.matchesLiterally(child(path), m.ignoreCase)
}

func (m matcher) appliesTo(r Request) bool {
	isForPort := m.port == 0 || r.Port == 0 || m.port == int64(r.Port)
	return isForPort && (len(m.gateways) == 0 || slices.Contains(m.gateways, r.Gateway))
}

// isCatchAll reports whether Istio puts a match last, unless the match is conditional.
func (m match) isCatchAll() bool {
	hasNoPath := m.uri == textMatch{} && !m.hasEmptyPrefix
	hasAllPaths := hasNoPath || m.uri.prefix == "/" || m.uri.regex == ".*"
	return hasAllPaths && m.authority == textMatch{}
}

// evaluate reports whether the match gets a request for certain, or else whether it gets some requests of the API.
func (m matcher) evaluate(r Request, budget *Budget) (isCertain, isPossible bool) {
	if !m.mayMatchPath(r.Path) {
		return false, false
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
