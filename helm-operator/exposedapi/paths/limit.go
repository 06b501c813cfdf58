// SPDX-License-Identifier: Apache-2.0

package paths

import "slices"

// A VirtualService needs a copy of each rule below its path, so a claim that would overfill a VirtualService gets no
// route. The limits bound the memory for many paths with a common prefix. The rules of closed APIs do not count.
const (
	maxLonger      = 50
	maxLongerBytes = 32 << 10
)

// load is what a VirtualService holds for longer paths.
type load struct{ rules, bytes int }

func (l load) with(c claim) load { return load{l.rules + 1, l.bytes + c.size} }

func (l load) exceedsLimit() bool { return l.rules > maxLonger || l.bytes > maxLongerBytes }

// granted are the claims that have their paths.
type granted []claim

// with grants one more claim.
func (g granted) with(c claim) granted {
	for _, outer := range g.holders(c) {
		outer.load = outer.load.with(c)
	}
	c.isTwin = g.hasTwin(c)
	c.load = g.loadOf(c)
	return append(g, c)
}

// overflow returns the conflict of a claim whose route would overfill its own or another VirtualService. A claim that
// is served already has none.
func (g granted) overflow(c claim) (Conflict, bool) {
	if c.routed || c.isDeployed {
		return Conflict{}, false
	}
	full := func(outer claim) Conflict {
		return Conflict{Winner: outer.Key, Gateway: outer.Gateway, Path: outer.Path, IsFull: true}
	}
	for _, outer := range g.holders(c) {
		if outer.load.with(c).exceedsLimit() && !g.movesBelow(*outer, c) {
			return full(*outer), true
		}
	}
	return full(c), g.loadOf(c).exceedsLimit()
}

// movesBelow reports whether a claim only replaces a copy that the outer claim has for the same API.
func (g granted) movesBelow(outer, c claim) bool {
	return slices.ContainsFunc(g, func(former claim) bool { return former.Key == c.Key && outer.mustCopy(former) })
}

// holders returns the claims that need one more copy for a new claim.
func (g granted) holders(c claim) (holders []*claim) {
	if g.hasTwin(c) {
		return nil
	}
	for i, outer := range g {
		if outer.mustCopy(c) {
			holders = append(holders, &g[i])
		}
	}
	return holders
}

func (g granted) loadOf(outer claim) (l load) {
	for _, inner := range g {
		if !inner.isTwin && outer.mustCopy(inner) {
			l = l.with(inner)
		}
	}
	return l
}

// hasTwin reports whether a granted claim has the path and the hosts of a claim. One copy serves both.
func (g granted) hasTwin(c claim) bool {
	return slices.ContainsFunc(g, func(other claim) bool {
		return other.Path == c.Path && other.Namespace == c.Namespace && slices.Equal(other.Hosts, c.Hosts)
	})
}

// mustCopy reports whether the VirtualService of a claim needs a copy that counts for the limits.
func (c claim) mustCopy(inner claim) bool {
	areSiblings := !c.foreign && !inner.foreign && c.Namespace == inner.Namespace
	if !areSiblings || inner.isClosed {
		return false
	}
	if len(c.Hosts) == 0 || len(inner.Hosts) == 0 { // A user has edited the VirtualService.
		return false
	}
	_, isHidden := hides(c.Route, inner.Route)
	return isHidden
}
