// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// Istio compares paths literally, but many servers ignore letter case, repeated and final slashes and parameters after
// ";", or decode "%2F". So each rule that leads to the Service and port of a closed or internal API, above that API's
// path, gets a refusal of these spellings. The refusal directly precedes its rule and matches only requests of that
// rule, so it takes no request from another route. Only the rule for "/" is different, because Istio moves it. See
// shared.go.

const (
	// spellingsName is the name of a refusal, without the private path at its end.
	spellingsName = "spellings-of:"
	// slashPattern matches a slash with the parameters before it, and endPattern what may follow the last segment.
	slashPattern = `(?:(?:;[^/]*)?(?:/|%2f))`
	endPattern   = `(?:(?:[/;]|%2f).*)?`
	// maxSpellingsBytes bounds the expressions of the refusals in one VirtualService.
	maxSpellingsBytes = 64 << 10
)

var (
	parameters = regexp.MustCompile(`;[^/]*`)
	escapes    = regexp.MustCompile(`\\(.)`)
	slashes    = regexp.MustCompile(`(?:/|%2f)+`)
)

// canonical returns the same text for all spellings of a path, except that it keeps a final slash.
func canonical(path string) string {
	path = strings.ToLower(path)
	if !strings.ContainsAny(path, ";%") && !strings.Contains(path, "//") {
		return path // Each decision reads the paths of all routes, and the expressions are slow.
	}
	return slashes.ReplaceAllString(parameters.ReplaceAllString(path, ""), "/")
}

// spelledRest returns what follows a prefix in the canonical form of a private path, without a final slash. It returns
// "" unless the prefix is above the path.
func spelledRest(prefix, private string) string {
	rest, isAbove := strings.CutPrefix(strings.TrimSuffix(canonical(private), "/"), canonical(prefix))
	if !isAbove {
		return ""
	}
	return rest
}

// spellingsBelow returns a regular expression for the spellings of a private path that begin with a prefix. It returns
// "" unless the prefix is above the path.
func spellingsBelow(prefix, private string) string {
	start := regexp.QuoteMeta(prefix) + "(?i)"
	rest := spelledRest(prefix, private)
	switch {
	case prefix+"/" == private && !strings.HasSuffix(prefix, "/"):
		return start + slashPattern + ".*" // The prefix itself is the path of an open API.
	case rest == "":
		return ""
	case strings.HasSuffix(canonical(prefix), "/"):
		start += slashPattern + "*"
	}
	return start + strings.ReplaceAll(regexp.QuoteMeta(rest), "/", slashPattern+"+") + endPattern
}

// refusesSpellingsOf reports whether a match has an expression of [match.spellingsPattern]. The name of a rule proves
// nothing, because anyone may choose it.
func (m match) refusesSpellingsOf(private string) bool {
	regex := strings.TrimPrefix(m.uri.regex, "(?i)")
	quoted, _, _ := strings.Cut(regex, "(?i)")
	return regex != "" && regex == spellingsBelow(escapes.ReplaceAllString(quoted, "$1"), private)
}

// maySpell is a cheap test that never misses a match which gets a spelling of a private path, or of a path below it.
func maySpell(m oda.Match, private string) bool { return stemOf(m).maySpell(folderOf(private)) }

// folderOf returns the canonical form of a path with a final slash.
func folderOf(path string) string { return strings.TrimSuffix(canonical(path), "/") + "/" }

// stem is the canonical beginning of the requests of a match. If isWhole is true, no further segment follows.
type stem struct {
	path    string
	isWhole bool
}

func stemOf(m oda.Match) stem {
	path, _, hasParameters := strings.Cut(m.Path, ";")
	if m.Exact && !hasParameters {
		return stem{canonical(path) + "/", true}
	}
	return stem{path: strings.TrimSuffix(strings.TrimSuffix(canonical(path), "%2"), "%")} // "%2F" may be incomplete.
}

func (s stem) maySpell(folder string) bool {
	return strings.HasPrefix(s.path, folder) || (!s.isWhole && strings.HasPrefix(folder, s.path))
}

// withSpellings gives each rule of a VirtualService the refusals that it needs, and keeps those that it has. missing
// are the copies that the VirtualService lacks. The caller holds the lock.
func (d *Directory) withSpellings(rules []rule, outer outerRoute, missing []rule) []rule {
	room := maxSpellingsBytes
	for i, r := range slices.Backward(rules) { // The route's own rule gets its room first.
		statuses := d.privatePathsBelow(r, outer)
		deployed := map[string]bool{}
		for _, refusal := range r.spellings {
			statuses[refusal.spellingsOf] = refusal.status
			deployed[refusal.spellingsOf] = true
		}
		rules[i].spellings = nil
		for _, path := range slices.Sorted(maps.Keys(statuses)) {
			if !deployed[path] && (room <= 0 || hidesAny(missing, r, path)) {
				continue
			}
			refusal, fits := r.refusalOfSpellings(path, statuses[path])
			if !fits {
				continue
			}
			room -= refusal.patternBytes()
			if deployed[path] || room >= 0 {
				rules[i].spellings = append(rules[i].spellings, refusal)
			}
		}
	}
	return rules
}

// privatePathsBelow returns the status for each closed or internal path below a rule that has the rule's target.
func (d *Directory) privatePathsBelow(r rule, outer outerRoute) map[string]int64 {
	statuses := map[string]int64{}
	if r.target == "" {
		return statuses
	}
	for _, m := range r.matches {
		prefix := canonical(m.literal().Path)
		for _, n := range d.nestedIn(outer.scope(r.target)) {
			if n.isShield && strings.HasPrefix(n.canonical, prefix) {
				statuses[n.route.Path] = max(statuses[n.route.Path], n.rule.status)
			}
		}
	}
	return statuses
}

// hidesAny reports whether a rule serves an open API in place of a missing copy, and that API's path spells a private
// path. A path literally below the private path does not count, because the literal shield has its requests already.
func hidesAny(missing []rule, r rule, private string) bool {
	return slices.ContainsFunc(missing, func(open rule) bool {
		isBelow := strings.HasPrefix(open.path(), strings.TrimSuffix(private, "/")+"/") && open.path() != private
		return open.target == r.target && !isBelow && maySpell(oda.Match{Exact: true, Path: open.path()}, private)
	})
}

// refusalOfSpellings returns the rule that refuses those spellings of a private path that a rule would get. It returns
// false if the rule is not above the path, or if the refusal does not fit.
func (r rule) refusalOfSpellings(private string, status int64) (rule, bool) {
	var matches []any
	for _, m := range r.matches {
		regex := m.spellingsPattern(private)
		if regex == "" || len(regex) > maxRegex {
			continue
		}
		fields := map[string]any{}
		maps.Copy(fields, m.fields)
		fields["uri"] = map[string]any{"regex": regex}
		matches = append(matches, fields)
	}
	return respond(matches, status).with("name", spellingsName+private), len(matches) > 0
}

// spellingsPattern returns a regular expression for the spellings of a private path that a match gets, or "".
func (m match) spellingsPattern(private string) string {
	prefix := m.literal()
	if prefix.Exact || prefix.Path == "" {
		return ""
	}
	regex := spellingsBelow(prefix.Path, private)
	if regex != "" && m.ignoreCase {
		return "(?i)" + regex
	}
	return regex
}

func (r rule) patternBytes() (size int) {
	for _, m := range r.matches {
		size += len(m.uri.regex) + len(m.authority.regex)
	}
	return size
}
