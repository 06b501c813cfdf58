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
	stem   stem
	target string
}

// namedPaths returns the exact and prefix matches of a rule.
func (r rule) namedPaths() (named []namedPath) {
	for _, m := range r.matches {
		if literal := m.literal(); literal.Path != "" && literal.Path != "/" {
			named = append(named, namedPath{literal, stemOf(literal), r.target})
		}
	}
	return named
}

// privatePath is a path that the route for "/" keeps from its Service.
type privatePath struct {
	// folder is [folderOf] the path.
	path, folder string
	// isOpenEnded is true if the path's shield does not match whole segments, so that /sales includes /sales-admin.
	isOpenEnded bool
	// rival is the route because of which the path is shared, or zero. Of several routes, it is the first by name.
	rival oda.Key
}

// mayGet reports whether a match may get a request that the refusals of a private path would take.
func (n namedPath) mayGet(p *privatePath) bool {
	return n.stem.maySpell(p.folder) || (p.isOpenEnded && strings.HasPrefix(n.stem.path, p.folder[:len(p.folder)-1]))
}

// privatePathsOf returns the paths that the rules of the route for "/" refuse, sorted.
func privatePathsOf(rules []rule, shielded map[string]bool) (paths []privatePath) {
	isOpenEnded := map[string]bool{}
	for _, r := range slices.Backward(rules) { // A shield precedes the refusal of its spellings, and knows more.
		for _, refusal := range r.spellings {
			isOpenEnded[refusal.spellingsOf] = false
		}
		if r.isShield() && shielded[r.path()] {
			isOpenEnded[r.path()] = r.matches[0].uri.prefix != "" && !strings.HasSuffix(r.path(), "/")
		}
	}
	for _, path := range slices.Sorted(maps.Keys(isOpenEnded)) {
		if folder := folderOf(path); folder != "/" { // A path such as "//" has no spellings, and keeps its shield.
			paths = append(paths, privatePath{path: path, folder: folder, isOpenEnded: isOpenEnded[path]})
		}
	}
	return paths
}

// sharedPaths returns those private paths of the route for "/" that have a rival. The caller holds the lock.
func (d *Directory) sharedPaths(rules []rule, root outerRoute) []privatePath {
	paths := privatePathsOf(rules, d.shieldedPaths(rules, root))
	for name, s := range d.routes {
		if name == nameOf(root.owner) || !s.binding.IsFor(root.Gateway) {
			continue
		}
		rival := cmp.Or(s.owner, oda.Key{Kind: KindVirtualService, Namespace: name.Namespace, Name: name.Name})
		for i := range paths {
			p := &paths[i]
			shares := func(n namedPath) bool { return n.mayGet(p) && !d.refusesToo(rival, n, p.path, root) }
			if slices.ContainsFunc(s.named, shares) && (p.rival == oda.Key{} || rival.String() < p.rival.String()) {
				p.rival = rival
			}
		}
	}
	return slices.DeleteFunc(paths, func(p privatePath) bool { return p.rival == oda.Key{} })
}

// refusesToo reports whether a match of another route must not serve a private path of the route for "/" either. Such
// a match loses nothing to a refusal. The caller holds the lock.
func (d *Directory) refusesToo(other oda.Key, n namedPath, private string, root outerRoute) bool {
	a := d.apis[other]
	isAbove := !n.Exact && spelledRest(n.Path, private) != ""
	switch {
	case a != nil && a.isInternal:
		return true // The VirtualService is about to be deleted.
	case other.Namespace != root.owner.Namespace:
		return false
	case a != nil && a.isClosed:
		isItself := d.virtualServiceOf(other).route().Path == private
		return a.target() == root.target && (isItself || isAbove)
	}
	return n.target == root.target && isAbove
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
