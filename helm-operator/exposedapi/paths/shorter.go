// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"math"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// Shorter is a route that leads to the Service and port of a closed or internal API, at or above that API's path.
type Shorter struct {
	Owner oda.Key
	Path  string
	// Rival, unless it is zero, is the route because of which the route for "/" lets spellings reach the Service.
	Rival oda.Key
	// IsLiteralOnly is true if the route for "/" refuses no other spelling at all.
	IsLiteralOnly bool
}

// shorterThan returns the first such route of an API, or nil. The caller holds the lock.
func (d *Directory) shorterThan(a *api) *Shorter {
	if a.hidden.Gateway == "" {
		return nil
	}
	private := canonical(a.Path)
	reaches := func(m match) bool {
		shorter := m.literal()
		isAbove := !shorter.Exact && strings.HasPrefix(private, canonical(shorter.Path))
		return isAbove && shorter.Path != ""
	}
	for _, n := range d.nestedIn(scope{a.hidden.Gateway, a.Namespace, target(a.Implementation, a.Port)}) {
		if n.isShield || !slices.ContainsFunc(n.rule.matches, reaches) {
			continue
		}
		shorter := &Shorter{Owner: n.owner, Path: n.route.Path}
		if n.route.Path == "/" && private != "/" && d.apis[n.owner].place.Unshielded == "" {
			shorter.Rival, shorter.IsLiteralOnly = d.gapIn(n, a.hidden.Path)
		}
		return shorter
	}
	return nil
}

// gapIn returns [Shorter.Rival] and [Shorter.IsLiteralOnly] for a route for "/". The caller holds the lock.
func (d *Directory) gapIn(root nested, private string) (rival oda.Key, isLiteralOnly bool) {
	host := root.route.Hosts[0]
	exceptions := d.exceptionsOf(outerRoute{root.route, root.owner, root.target}, private)
	_, refuses := withExceptions(respond(nil, 0), host, exceptions)
	headersFit := headersOf(exceptions) != nil
	sizes := map[oda.Key]int{}
	for _, e := range exceptions {
		isByHeader := e.header.name != "" && headersFit
		isVague := e.isVague || (e.header.name != "" && !headersFit)
		switch {
		case e.hasAllPathsOf(host) && !isByHeader:
			sizes[e.rival] = math.MaxInt32
		case isVague || !refuses:
			sizes[e.rival] += len(e.patterns[0])
		}
	}
	return largest(sizes), !refuses
}

// Gaps returns [Place.Shorter] for each API whose shorter route has a [Shorter.Rival].
func (d *Directory) Gaps() map[oda.Key]Shorter {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.decideOnce()
	found := map[oda.Key]Shorter{}
	for key, a := range d.apis {
		if a.shorter != nil && a.shorter.Rival != (oda.Key{}) {
			found[key] = *a.shorter
		}
	}
	return found
}
