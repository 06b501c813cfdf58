// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// A literal shield of "/" leaves out only the claims of other routes. A refusal of spellings must take no request at
// all, so it leaves out each rule that may get a spelling. Of a rule's further conditions, only one header counts.

// maxSparedHeaders bounds the headers that a refusal leaves out.
const maxSparedHeaders = 8

// exception has the requests that a refusal in the route for "/" leaves to a rule of another route.
type exception struct {
	reach
	rival    oda.Key
	hosts    []string
	patterns []string
}

// SetProxies records the namespace of a gateway's pods, to which the field exportTo of a VirtualService refers.
func (d *Directory) SetProxies(gateway, namespace string) {
	d.update(func() []string {
		if d.proxies[gateway] == namespace {
			return nil
		}
		d.proxies[gateway] = namespace
		return []string{gateway}
	})
}

func (s virtualService) isExportedToAll() bool {
	return len(s.exportTo) == 0 || slices.Contains(s.exportTo, "*")
}

// isSeenBy reports whether the pods of a gateway see a VirtualService. Until their namespace is known, that of the
// Gateway counts. The caller holds the lock.
func (d *Directory) isSeenBy(gateway string, name types.NamespacedName) bool {
	s := d.routes[name]
	ofGateway, _, _ := strings.Cut(gateway, "/")
	proxies := cmp.Or(d.proxies[gateway], ofGateway)
	isLocal := name.Namespace == proxies && slices.Contains(s.exportTo, ".")
	return s.binding.IsFor(gateway) && (s.isExportedToAll() || isLocal || slices.Contains(s.exportTo, proxies))
}

// exceptionsOf returns the rules of all other routes that may get a spelling of a private path, in no fixed order. The
// caller holds the lock.
func (d *Directory) exceptionsOf(root outerRoute, private string) (exceptions []exception) {
	own := d.virtualServiceOf(root.owner)
	self := Rival{Key: root.owner, created: own.created}
	for name, s := range d.routes {
		isLeaving := d.apis[s.owner] != nil && d.apis[s.owner].isInternal
		if name == nameOf(root.owner) || isLeaving || !d.isSeenBy(root.Gateway, name) {
			continue
		}
		hosts := hostsWithin(root.Hosts[0], s.binding.hosts)
		if anyCovers(s.binding.hosts, root.Hosts[0]) {
			hosts = append(hosts, strings.ToLower(root.Hosts[0]))
		}
		if len(hosts) == 0 {
			continue
		}
		key := oda.Key{Kind: KindVirtualService, Namespace: name.Namespace, Name: name.Name}
		isYounger := len(own.claims) > 0 && inIstioOrder(self, Rival{Key: key, created: s.created}) < 0
		isLater := isYounger && s.isExportedToAll() // Istio puts a VirtualService with a narrower exportTo first.
		isTwin := name.Namespace == root.owner.Namespace && root.target != "" && s.rule.target == root.target
		for _, e := range s.exceptionsOf(private, root.Gateway, isLater || isTwin) {
			e.rival = cmp.Or(s.owner, key)
			e.hosts = hosts
			exceptions = append(exceptions, e)
		}
	}
	return exceptions
}

// exceptionsOf returns the rules that may get a spelling of a private path. skipsCatchAll is true if a rule for all
// paths gets no request, or leads to the private Service itself.
func (s virtualService) exceptionsOf(private, gateway string, skipsCatchAll bool) (exceptions []exception) {
	own := s.route()
	for _, m := range s.binding.matchers {
		isShield := m.isOfAPI && (m.spellingsOf != "" || (m.action.isRefusal && m.action != s.action))
		isSkipped := skipsCatchAll && m.isCatchAll() && !m.conditional
		if isShield || isSkipped || !m.appliesTo(Request{Gateway: gateway}) {
			continue
		}
		paths := m.literal()
		if m.uri.regex != "" {
			paths = oda.Match{Path: m.reach.start}
		}
		var patterns []string
		switch {
		case !maySpell(paths, private):
			continue
		case m.uri.regex != "":
			patterns = []string{m.reach.pattern}
		case m.ignoreCase:
			patterns = []string{"(?i:" + patternsOf([]oda.Match{paths})[0] + ")"}
		case slices.Contains(own.Matches, paths):
			patterns = patternsOf(own.Matches)
		default:
			patterns = patternsOf([]oda.Match{paths})
		}
		exceptions = append(exceptions, exception{reach: m.reach, patterns: patterns})
	}
	return exceptions
}

// withExceptions returns a refusal for a host that takes no request of the exceptions. It returns false if they do not
// fit, or leave nothing to refuse.
func withExceptions(refusal rule, host string, exceptions []exception) (rule, bool) {
	var matches []any
	if outside, fits := outsidePaths(refusal, host, exceptions); fits {
		matches = outside.matchesWith(map[string]any{})
	}
	// In the paths of a rule that needs a header, the requests without that header are refused.
	if headers := headersOf(exceptions); len(headers) > 0 {
		plain := slices.DeleteFunc(slices.Clone(exceptions), func(e exception) bool { return e.header.name != "" })
		if outside, fits := outsidePaths(refusal, host, plain); fits {
			matches = append(matches, outside.matchesWithout(headers)...)
		}
	}
	return refusal.with("match", matches), len(matches) > 0
}

// outsidePaths is like [withExceptions], but leaves out the paths of each exception whatever the headers are.
func outsidePaths(refusal rule, own string, exceptions []exception) (rule, bool) {
	spared := map[string][]string{}
	sizes := map[string]int{}
	for _, e := range exceptions {
		if e.hasAllPathsOf(own) {
			return rule{}, false
		}
		for _, host := range e.hosts {
			for _, pattern := range e.patterns {
				if !slices.Contains(spared[host], pattern) {
					spared[host] = append(spared[host], pattern)
					sizes[host] += len(pattern)
				}
			}
			if sizes[host] > maxRegex || len(spared) > maxSparedHosts {
				return rule{}, false
			}
		}
	}
	return leavingOut(refusal, own, spared)
}

func (e exception) hasAllPathsOf(host string) bool { return e.hasAllPaths && anyCovers(e.hosts, host) }

// headersOf returns the headers of the exceptions for the field withoutHeaders, or nil if they do not fit.
func headersOf(exceptions []exception) map[string]any {
	patterns := map[string][]string{}
	for _, e := range exceptions {
		if e.header.name != "" {
			patterns[e.header.name] = append(patterns[e.header.name], e.header.pattern)
		}
	}
	if len(patterns) > maxSparedHeaders {
		return nil
	}
	headers := map[string]any{}
	for name, values := range patterns {
		slices.Sort(values)
		regex := strings.Join(slices.Compact(values), "|")
		switch {
		case values[0] == "":
			headers[name] = map[string]any{}
		case len(regex) > maxRegex:
			return nil
		default:
			headers[name] = map[string]any{"regex": regex}
		}
	}
	return headers
}

// largest returns the key with the greatest size, and of equal ones the first by name.
func largest(sizes map[oda.Key]int) oda.Key {
	if len(sizes) == 0 {
		return oda.Key{}
	}
	return slices.MinFunc(slices.Collect(maps.Keys(sizes)), func(a, b oda.Key) int {
		return cmp.Or(cmp.Compare(sizes[b], sizes[a]), strings.Compare(a.String(), b.String()))
	})
}
