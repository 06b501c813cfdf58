package paths

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// Limits of Place.Longer. They bound the memory for many paths with a common prefix.
const (
	maxLonger      = 50
	maxLongerBytes = 32 << 10
)

// copied is the rule of a longer path, for the VirtualService of a shorter path.
type copied struct {
	name, path string
	// host limits the copy to one host. It is empty if the rule applies to all hosts of the shorter path.
	host string
	from virtualService
}

// longer returns the rules of longer paths that must precede the route of an API, because Istio uses the first match.
// next are the APIs whose paths follow in the alphabet.
func (d *Directory) longer(a *api, next []*api, lost map[oda.Key]Conflict) (rules []any, tooMany bool) {
	var copies []copied
	for _, b := range below(a, next) {
		host, isHidden := hides(a, b)
		if _, hasLost := lost[b.Key]; !isHidden || hasLost {
			continue
		}
		if s := d.virtualServiceOf(b.Key); s.serves(b.route) {
			copies = append(copies, copied{name: b.Name, path: b.route.Path, host: host, from: s})
		}
	}
	return rulesOf(copies)
}

// rulesOf returns the rules for the copies that fit into one VirtualService. It reorders the copies.
func rulesOf(copies []copied) (rules []any, tooMany bool) {
	// A longer path comes before its prefixes, and one host comes before all hosts. Of two APIs that share a path, only
	// the older rule is copied, because Istio never reaches the other rule.
	slices.SortFunc(copies, inRuleOrder)
	copies = slices.CompactFunc(copies, func(x, y copied) bool { return x.path == y.path && x.host == y.host })
	size := 0
	for _, c := range copies {
		if size += c.from.size; len(rules) == maxLonger || size > maxLongerBytes {
			return rules, true
		}
		rules = append(rules, c.rule())
	}
	return rules, false
}

func inRuleOrder(x, y copied) int {
	return cmp.Or(cmp.Compare(y.path, x.path), cmp.Compare(y.host, x.host),
		cmp.Compare(x.from.created, y.from.created), cmp.Compare(x.name, y.name))
}

// below returns the APIs of next whose paths begin with the path of a.
func below(a *api, next []*api) []*api {
	if a.route.Path == "/" {
		return nil // Istio puts "/" after all other paths.
	}
	end := slices.IndexFunc(next, func(b *api) bool {
		return b.route.Gateway != a.route.Gateway || !strings.HasPrefix(b.route.Path, a.route.Path)
	})
	if end < 0 {
		return next
	}
	return next[:end]
}

// hides reports whether the route of a can get the requests of b, which has a longer path. If a has a wildcard and b
// names a host, a Gateway for that host merges both routes. hides then returns the host.
func hides(a, b *api) (host string, isHidden bool) {
	if b.Namespace != a.Namespace || b.route.Path == a.route.Path || !overlap(a.route.Matches, b.route.Matches) {
		return "", false
	}
	outer, inner := a.route.Hosts[0], b.route.Hosts[0]
	if covers(inner, outer) {
		return "", true
	}
	return inner, covers(outer, inner)
}

// covers reports whether a host, which may be a wildcard, includes another host.
func covers(pattern, host string) bool {
	pattern, host = strings.ToLower(pattern), strings.ToLower(host)
	suffix, isWildcard := strings.CutPrefix(pattern, "*")
	return pattern == host || (isWildcard && strings.HasSuffix(host, suffix))
}

// rule returns the rule as JSON. A copy for one host must not publish the API on the other hosts.
func (c copied) rule() map[string]any {
	if c.host == "" {
		return c.from.rule
	}
	authority := map[string]any{"regex": "(?i)" + regexp.QuoteMeta(c.host) + "(:[0-9]+)?"}
	matches, _ := c.from.rule["match"].([]any)
	limited := make([]any, 0, len(matches))
	for _, item := range matches {
		match, _ := item.(map[string]any)
		fields := map[string]any{"authority": authority}
		maps.Copy(fields, match)
		limited = append(limited, fields)
	}
	rule := maps.Clone(c.from.rule)
	rule["match"] = limited
	return rule
}
