package paths

import (
	"cmp"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// nested is a rule that may have to precede the rule of a shorter path.
type nested struct {
	owner oda.Key
	route oda.Route
	rule  rule
	// target is the Service and port of the rule, which a refusal lacks. For a shield, it is the one to protect.
	target string
	// isShield is true for a refusal that only a route to the same target needs. See shields.go.
	isShield bool
	// canonical is the [canonical] path of a shield.
	canonical string
	// created is the age of the VirtualService that has the rule.
	created int64
	// host limits a copy of the rule to one host. It is empty if the rule applies to all hosts of the shorter path.
	host string
	// isConditional is true for a copy that leaves some requests for its path to later rules, such as those of a host.
	isConditional bool
}

// scope is the part of a gateway whose paths APIs may divide among themselves. A target limits the scope to the
// rules and shields of that Service and port.
type scope struct{ gateway, namespace, target string }

func (o outerRoute) scope(target string) scope { return scope{o.Gateway, o.owner.Namespace, target} }

// nestedIn returns the rules of a scope, sorted by path. The caller holds the lock.
func (d *Directory) nestedIn(s scope) []nested {
	if d.nested == nil {
		d.nested = map[scope][]nested{}
		for key, a := range d.apis {
			for _, n := range a.rules(d.virtualServiceOf(key)) {
				at := scope{gateway: n.route.Gateway, namespace: key.Namespace}
				d.nested[at] = append(d.nested[at], n)
				if n.target != "" {
					at.target = n.target
					d.nested[at] = append(d.nested[at], n)
				}
			}
		}
		for _, rules := range d.nested {
			slices.SortFunc(rules, func(x, y nested) int {
				return cmp.Or(strings.Compare(x.route.Path, y.route.Path), strings.Compare(x.owner.Name, y.owner.Name),
					strings.Compare(x.owner.Kind, y.owner.Kind))
			})
		}
	}
	return d.nested[s]
}

// rules returns what shorter paths need to know of an API. A rule that leads to a Service counts as it is deployed,
// because a paused or invalid API keeps its former path and kind of match. A rule that keeps requests out follows the
// spec, and so waits for no deployment.
func (a *api) rules(deployed virtualService) []nested {
	refusal := func(r oda.Route, status int64) nested {
		return nested{owner: a.Key, route: r, rule: respond(matchFields(r.Matches), status), created: deployed.created}
	}
	shield := func(status int64) []nested {
		n := refusal(a.hidden, status)
		n.target = a.target()
		n.isShield = true
		n.canonical = canonical(a.hidden.Path)
		return []nested{n}
	}
	if a.isInternal {
		return shield(http.StatusNotFound)
	}
	var rules []nested
	if a.isClosed {
		rules = shield(http.StatusServiceUnavailable)
	}
	hasPath := a.route.Gateway != "" && a.place.Conflict == nil
	if a.isClosed && hasPath {
		rules = append(rules, refusal(a.route, http.StatusServiceUnavailable))
	}
	route := deployed.route()
	isOfSpec := route.Path == a.route.Path && route.Gateway == a.route.Gateway
	switch {
	case route.Gateway == "", isOfSpec && (a.isClosed || !hasPath):
		return rules
	case a.isClosed:
		return append(rules, refusal(route, http.StatusServiceUnavailable))
	}
	deployed.rule.spellings = nil // Each VirtualService has its own.
	return []nested{{
		owner: a.Key, route: route, rule: deployed.rule, target: deployed.rule.target, created: deployed.created,
	}}
}

// placeOf returns the place of an API that gets its path. The caller holds the lock.
func (d *Directory) placeOf(a *api) Place {
	outer := outerRoute{a.route, a.Key, a.destination()}
	own := readRule(map[string]any{"match": matchFields(a.route.Matches)})
	own.target = outer.target
	rules, obstacle := d.withMasks(d.withSpellings(append(d.longer(outer), own), outer, nil), outer)
	if obstacle != nil {
		return Place{Obstacle: obstacle}
	}
	all := encode(rules)
	longer := append([]any(nil), all[:len(all)-1]...) // The chart renders the API's own rule.
	return Place{Longer: longer, Rewrite: rules[len(rules)-1].fields["rewrite"]}
}

// longer returns the rules of longer paths that must precede the rule of a route, because Istio uses the first match.
// The caller holds the lock.
func (d *Directory) longer(outer outerRoute) (rules []rule) {
	if outer.Gateway == "" {
		return nil
	}
	var copies, shields []nested
	for _, n := range below(outer.Path, d.nestedIn(outer.scope(""))) {
		if n.isShield {
			shields = append(shields, n)
		} else if host, isHidden := hides(outer.Route, n.route); isHidden {
			n.host = host
			n.isConditional = host != ""
			copies = append(copies, n)
		}
	}
	slices.SortFunc(copies, inRuleOrder)
	shields = slices.DeleteFunc(shields, func(n nested) bool { return !exposes(outer, copies, n) })
	copies = append(copies, shields...)
	slices.SortStableFunc(copies, inRuleOrder)
	// Of two APIs that share a path, only the older rule is copied, because Istio never reaches the other rule.
	copies = slices.CompactFunc(copies, func(x, y nested) bool {
		return x.route.Path == y.route.Path && x.host == y.host
	})
	for _, c := range copies {
		rules = append(rules, c.limitedRule())
	}
	return rules
}

// inRuleOrder puts a longer path before its prefixes, one host before all hosts, and 503 before 404.
func inRuleOrder(x, y nested) int {
	return cmp.Or(cmp.Compare(y.route.Path, x.route.Path), cmp.Compare(y.host, x.host),
		cmp.Compare(y.rule.status, x.rule.status), cmp.Compare(x.created, y.created),
		cmp.Compare(x.owner.Name, y.owner.Name))
}

// below returns the rules whose paths begin with a path and are longer. The rules are sorted by path.
func below(path string, rules []nested) []nested {
	start, _ := slices.BinarySearchFunc(rules, path, func(n nested, path string) int {
		return cmp.Or(strings.Compare(n.route.Path, path), -1)
	})
	end := start
	for end < len(rules) && strings.HasPrefix(rules[end].route.Path, path) {
		end++
	}
	return rules[start:end]
}

// hides reports whether a route can get the requests of a route with a longer path. The route for "/" cannot, because
// Istio puts it last. If the outer route has a wildcard and the inner one names a host, a Gateway for that host merges
// both routes. hides then returns the host.
func hides(outer, inner oda.Route) (host string, isHidden bool) {
	isLonger := len(inner.Path) > len(outer.Path) && strings.HasPrefix(inner.Path, outer.Path)
	if !isLonger || !overlap(outer.Matches, inner.Matches) {
		return "", false
	}
	if covers(inner.Hosts[0], outer.Hosts[0]) {
		return "", true
	}
	return inner.Hosts[0], covers(outer.Hosts[0], inner.Hosts[0])
}

// covers reports whether a host, which may be a wildcard, includes another host.
func covers(pattern, host string) bool {
	pattern, host = strings.ToLower(pattern), strings.ToLower(host)
	suffix, isWildcard := strings.CutPrefix(pattern, "*")
	return pattern == host || (isWildcard && strings.HasSuffix(host, suffix))
}

// limitedRule returns the rule of a copy. A copy for one host must not publish the API on the other hosts.
func (n nested) limitedRule() rule {
	if n.host == "" {
		return n.rule
	}
	regex := "(?i)" + strings.Replace(regexp.QuoteMeta(n.host), `\*`, ".*", 1) + "(:[0-9]+)?"
	var matches []any
	for _, m := range n.rule.matches {
		fields := map[string]any{"authority": map[string]any{"regex": regex}}
		maps.Copy(fields, m.fields) // A match keeps its own authority.
		matches = append(matches, fields)
	}
	return n.rule.with("match", matches)
}
