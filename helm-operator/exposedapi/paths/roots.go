// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"cmp"
	"maps"
	"slices"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// The route for "/" is closed if one of its shields cannot leave out the other routes. So a new or edited open API that
// would close a working "/" gets no route. A "/" that is closed for a while keeps its room, so that it can open again.

// rootShield is a shield of a working "/" with the claims that it leaves out.
type rootShield struct {
	root   outerRoute
	shield nested
	claims []claim
	// isIdle is true if "/" does not need the shield now. Only an API that already waits for the shield keeps waiting.
	isIdle bool
}

// resolveBelowRoots is like [resolve] for the claims on a gateway, and also refuses those that would close a working
// "/". The caller holds the lock.
func (d *Directory) resolveBelowRoots(gateway string, claims []claim) map[oda.Key]Conflict {
	refused := map[oda.Key]Conflict{}
	for {
		lost := resolve(claims)
		closing := d.closingRoots(gateway, claims, lost)
		if len(closing) == 0 {
			maps.Copy(lost, refused)
			return lost
		}
		maps.Copy(refused, closing)
		claims = slices.DeleteFunc(claims, func(c claim) bool { // A refused claim takes no path from another claim.
			_, isRefused := closing[c.Key]
			return isRefused && !c.existing
		})
	}
}

// closingRoots returns the conflicts of the new claims that a shield of a working "/" cannot leave out.
func (d *Directory) closingRoots(gateway string, claims []claim, lost map[oda.Key]Conflict) map[oda.Key]Conflict {
	newcomers := slices.DeleteFunc(slices.Clone(claims), func(c claim) bool {
		_, hasLost := lost[c.Key]
		return hasLost || !c.opensPath()
	})
	if len(newcomers) == 0 {
		return nil
	}
	// A claim that was granted keeps its room, because its VirtualService may be on its way.
	slices.SortFunc(newcomers, func(a, b claim) int { return cmp.Or(cmp.Compare(a.turn(), b.turn()), byAge(a, b)) })
	shields := d.workingShields(gateway)
	shields = append(shields, d.reservedShields(gateway, shields)...)
	slices.SortStableFunc(shields, func(a, b rootShield) int {
		return cmp.Compare(a.root.owner.String(), b.root.owner.String())
	})
	closing := map[oda.Key]Conflict{}
	for _, c := range newcomers {
		refuses := func(s rootShield) bool { return (!s.isIdle || s.isAwaitedBy(d.apis[c.Key])) && !s.fits(c) }
		if i := slices.IndexFunc(shields, refuses); i >= 0 {
			closing[c.Key] = shields[i].conflictOf(c)
			continue
		}
		for i, s := range shields {
			if overlap(c.Matches, s.shield.route.Matches) {
				shields[i].claims = append(s.claims, c)
			}
		}
	}
	return closing
}

// opensPath reports whether a claim is that of an open API whose route gets no requests yet.
func (c claim) opensPath() bool {
	isServed := c.routed && !c.isRefusing
	return !c.existing && !c.isClosed && !isServed
}

func (c claim) turn() int {
	if c.wasGranted {
		return 0
	}
	return 1
}

// fits reports whether the shield can leave out a claim in place of the former claims of the same API.
func (s rootShield) fits(c claim) bool {
	if !overlap(c.Matches, s.shield.route.Matches) {
		return true
	}
	_, isPossible := sparing(s.root.Route, s.shield, s.claimsWith(c))
	return isPossible
}

func (s rootShield) claimsWith(c claim) []claim {
	return append(slices.DeleteFunc(slices.Clone(s.claims), func(other claim) bool { return other.Key == c.Key }), c)
}

func (s rootShield) conflictOf(c claim) Conflict {
	cause, _ := whyNotSparing(s.root.Route, s.claimsWith(c))
	return Conflict{
		Winner: s.root.owner, Gateway: s.root.Gateway, Path: "/", Private: s.shield.route.Path, Cause: cause,
	}
}

// isAwaitedBy reports whether the last decision refused an API because of the shield.
func (s rootShield) isAwaitedBy(a *api) bool {
	conflict := a.place.Conflict
	return conflict != nil && conflict.Winner == s.root.owner && conflict.Private == s.shield.route.Path
}

// reservedShields returns the shields of each API for "/" that has no working shield. They follow the spec, and leave
// out only open APIs, because "/" is to open again when a VirtualService or a closed API goes.
func (d *Directory) reservedShields(gateway string, working []rootShield) (shields []rootShield) {
	for key, a := range d.apis {
		isRoot := a.route.Path == "/" && a.route.Gateway == gateway
		if !isRoot || slices.ContainsFunc(working, func(s rootShield) bool { return s.root.owner == key }) {
			continue
		}
		root := outerRoute{a.route, key, target(a.Implementation, a.Port)}
		canOpen := !a.isClosed && d.virtualServiceOf(key).holds(a.route)
		first := len(shields)
		for _, n := range below(root.Path, d.nestedIn(root.scope(root.target))) {
			if !n.isShield {
				continue
			}
			open := slices.DeleteFunc(d.claimsOverlapping(root.Route, n), func(c claim) bool {
				return c.foreign || c.isClosed
			})
			_, isPossible := sparing(root.Route, n, open)
			canOpen = canOpen && isPossible
			shields = append(shields, rootShield{root: root, shield: n, claims: open})
		}
		for i := first; i < len(shields); i++ {
			shields[i].isIdle = !canOpen
		}
	}
	return shields
}

// workingShields returns the shields of the routes for "/" on a gateway that are open and can stay open.
func (d *Directory) workingShields(gateway string) (shields []rootShield) {
	for _, s := range d.routes {
		root := s.asOuter()
		owner := d.apis[s.owner]
		isOpen := owner != nil && !owner.isPrivate() && root.target != ""
		if isOpen && root.Path == "/" && root.Gateway == gateway {
			shields = append(shields, d.shieldsOf(root)...)
		}
	}
	return shields
}

// shieldsOf returns the shields of a route for "/", or none if one of them closes the route already.
func (d *Directory) shieldsOf(root outerRoute) (shields []rootShield) {
	for _, n := range below(root.Path, d.nestedIn(root.scope(root.target))) {
		if !n.isShield {
			continue
		}
		claims := d.claimsOverlapping(root.Route, n)
		if _, isPossible := sparing(root.Route, n, claims); !isPossible {
			return nil
		}
		shields = append(shields, rootShield{root: root, shield: n, claims: claims})
	}
	return shields
}

// Unshielded returns the place of each API that has a path [Place.Unshielded].
func (d *Directory) Unshielded() map[oda.Key]Place {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.decideOnce()
	found := map[oda.Key]Place{}
	for key, a := range d.apis {
		if a.place.Unshielded != "" {
			found[key] = a.place
		}
	}
	return found
}
