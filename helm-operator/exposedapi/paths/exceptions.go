// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"regexp"
	"regexp/syntax"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// A literal shield of "/" leaves out only the claims of other routes. A refusal of spellings must take no request at
// all, so it leaves out each rule that may get a spelling, whatever the rule's further conditions are.

// routesSpelling returns, by host, the patterns of all other routes that may get a spelling of a private path. The
// caller holds the lock.
func (d *Directory) routesSpelling(root outerRoute, private string) map[string][]string {
	spared := map[string][]string{}
	own := d.virtualServiceOf(root.owner)
	for name, s := range d.routes {
		isLeaving := d.apis[s.owner] != nil && d.apis[s.owner].isInternal
		if name == nameOf(root.owner) || isLeaving || !s.binding.IsFor(root.Gateway) {
			continue
		}
		hosts := hostsWithin(root.Hosts[0], s.binding.hosts)
		if anyCovers(s.binding.hosts, root.Hosts[0]) {
			hosts = append(hosts, strings.ToLower(root.Hosts[0]))
		}
		isYounger := len(own.claims) > 0 && own.created < s.created
		for _, pattern := range s.patternsSpelling(private, root.Gateway, isYounger) {
			for _, host := range hosts {
				spared[host] = append(spared[host], pattern)
			}
		}
	}
	return spared
}

// patternsSpelling returns the patterns of the rules that may get a spelling of a private path. In a VirtualService
// that is younger than that of "/", a rule for all paths gets no request.
func (s virtualService) patternsSpelling(private, gateway string, isYounger bool) (patterns []string) {
	own := s.route()
	for _, m := range s.binding.matchers {
		isCopiedRefusal := m.isOfAPI && m.action.isRefusal && m.action != s.action
		isShield := isCopiedRefusal || m.spellingsOf != ""
		isUnreached := isYounger && m.isCatchAll() && !m.conditional
		if isShield || isUnreached || !m.appliesTo(Request{Gateway: gateway}) {
			continue
		}
		paths := m.literal()
		if m.uri.regex != "" {
			paths = oda.Match{Path: m.start}
		}
		switch {
		case !maySpell(paths, private):
		case m.uri.regex != "":
			patterns = append(patterns, patternOfRegex(m.uri.regex, m.start))
		case m.ignoreCase:
			patterns = append(patterns, "(?i:"+patternsOf([]oda.Match{paths})[0]+")")
		case slices.Contains(own.Matches, paths):
			patterns = append(patterns, patternsOf(own.Matches)...)
		default:
			patterns = append(patterns, patternsOf([]oda.Match{paths})...)
		}
	}
	return patterns
}

// unportable finds the end of the text, a quotation that may lack its end, and a named group.
var unportable = regexp.MustCompile(`\$|\\[zQ]|\(\?P?<`)

// patternOfRegex returns a pattern for [pathHeader] that matches all requests of a regular expression for paths. An
// expression that could break a longer one stands for all paths with its start.
func patternOfRegex(regex, start string) string {
	inner := strings.TrimSuffix(regex, "$")
	parsed, isValid := parse(inner)
	isSmall := isValid && sizeOf(parsed) <= 4*len(inner)
	if !isSmall || unportable.MatchString(inner) {
		return "(?i:" + regexp.QuoteMeta(start) + ").*"
	}
	return "(?:" + inner + `)(\?.*)?`
}

// startOf returns a text with which all matches of a regular expression begin, apart from their letter case.
func startOf(regex string) string {
	parsed, isValid := parse(strings.TrimPrefix(regex, "^"))
	for isValid && (parsed.Op == syntax.OpConcat || parsed.Op == syntax.OpCapture) {
		parsed = parsed.Sub[0]
	}
	if !isValid || parsed.Op != syntax.OpLiteral {
		return ""
	}
	return string(parsed.Rune)
}

// parse returns false for an invalid expression, and for one that may be expensive to parse.
func parse(regex string) (*syntax.Regexp, bool) {
	if regex == "" || len(regex) > maxRegex || usesUnicode(regex) {
		return nil, false
	}
	parsed, err := syntax.Parse(regex, syntax.Perl)
	return parsed, err == nil
}
