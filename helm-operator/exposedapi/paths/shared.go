// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// Istio puts only the rule for "/" last, so a refusal in the route for "/" can precede the routes of any namespace. A
// private path is shared if its refusal could take a request from an exact or prefix match of another route. Hosts and
// conditions do not matter, and no regular expression of another route is read.

// namedPath is an exact or prefix match, other than "/", with the Service and port of its rule.
type namedPath struct {
	oda.Match
	target string
}

// namedPaths returns the exact and prefix matches of a rule.
func (r rule) namedPaths() (named []namedPath) {
	for _, m := range r.matches {
		if literal := m.literal(); literal.Path != "" && literal.Path != "/" {
			named = append(named, namedPath{literal, r.target})
		}
	}
	return named
}

// privatePath is a path that the route for "/" keeps from its Service.
type privatePath struct {
	path string
	// isOpenEnded is true if the path's shield does not match whole segments, so that /sales includes /sales-admin.
	isOpenEnded bool
}

// mayGet reports whether a match may get a request that the refusals of a private path would take.
func (n namedPath) mayGet(p privatePath) bool {
	return maySpell(n.Match, p.path) || (p.isOpenEnded && strings.HasPrefix(strings.ToLower(n.Path), canonical(p.path)))
}

// isAbove reports whether a match also has other paths than the spellings of a private path.
func (n namedPath) isAbove(p privatePath) bool { return !n.Exact && spelledRest(n.Path, p.path) != "" }

// rivalFor returns the route because of which a private path of the route for "/" is shared, or zero. Of several
// routes, it returns the first by name. The caller holds the lock.
func (d *Directory) rivalFor(p privatePath, root outerRoute) (first oda.Key) {
	for name, s := range d.routes {
		if name == nameOf(root.owner) || !s.binding.IsFor(root.Gateway) {
			continue
		}
		isSibling := name.Namespace == root.owner.Namespace
		shares := func(n namedPath) bool { return n.mayGet(p) && !d.refusesToo(s, n, p, root.target, isSibling) }
		if !slices.ContainsFunc(s.named, shares) {
			continue
		}
		rival := cmp.Or(s.owner, oda.Key{Kind: KindVirtualService, Namespace: name.Namespace, Name: name.Name})
		if first == (oda.Key{}) || rival.String() < first.String() {
			first = rival
		}
	}
	return first
}

// refusesToo reports whether a match of a VirtualService must not serve the private path of a Service and port either.
// Such a match loses nothing to a refusal. The caller holds the lock.
func (d *Directory) refusesToo(s virtualService, n namedPath, p privatePath, protected string, isSibling bool) bool {
	owner := d.apis[s.owner]
	switch {
	case owner != nil && owner.isInternal:
		return true // The VirtualService is about to be deleted.
	case !isSibling:
		return false
	case owner != nil && owner.isClosed:
		hasSameTarget := target(owner.Implementation, owner.Port) == protected
		return hasSameTarget && (s.route().Path == p.path || n.isAbove(p))
	}
	return n.target == protected && n.isAbove(p)
}

// ShieldedNamespaces returns the namespaces whose deployed refusals depend on a VirtualService with one of the
// bindings.
func (d *Directory) ShieldedNamespaces(bindings ...Binding) []string {
	d.mu.Lock()
	defer d.mu.Unlock()
	namespaces := map[string]bool{}
	for name, s := range d.routes {
		root := s.route()
		refuses := func(r rule) bool { return len(r.spellings) > 0 || (r.isRefusal && r.isCopyIn(root)) }
		hasRefusal := root.Path == "/" && slices.ContainsFunc(s.rules, refuses)
		if hasRefusal && slices.ContainsFunc(bindings, func(b Binding) bool { return b.IsFor(root.Gateway) }) {
			namespaces[name.Namespace] = true
		}
	}
	return slices.Sorted(maps.Keys(namespaces))
}
