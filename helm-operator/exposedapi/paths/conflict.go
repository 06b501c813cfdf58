package paths

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// Conflict is the reason why an API does not get its path.
type Conflict struct {
	Winner oda.Key
	// Gateway is "namespace/name"; Host and Path are the winner's.
	Gateway string
	Host    string
	Path    string
	// Equal is false when the paths overlap without being equal.
	Equal bool
	// IsFull is true if the route of Winner, which may be the API itself, cannot hold the rules below its path.
	IsFull bool
}

// String explains the conflict to users.
func (c Conflict) String() string {
	if c.IsFull {
		return fmt.Sprintf("the route for %s of %s would exceed the limit of %d APIs, or %d KiB of rules, "+
			"below one path", c.Path, c.Winner, maxLonger, maxLongerBytes>>10)
	}
	what := "overlaps with"
	if c.Equal {
		what = "is"
	}
	return fmt.Sprintf("the path %s %s of %s, which came first, on gateway %s, host %s", what, c.Path, c.Winner, c.Gateway, c.Host)
}

// claim is a request for some paths of a gateway.
type claim struct {
	oda.Key
	oda.Route
	// created is the age that counts, in seconds since 1970: that of the VirtualService that serves the claim, as for
	// Istio, else that of the API. Kubernetes records no fractions.
	created int64
	// routed is true when a VirtualService serves the claim already. Such a claim keeps its path. Otherwise the owner of
	// an old API could take over any path.
	routed bool
	// existing is true for a path that a VirtualService still routes although its API no longer asks for it. No other
	// claim gets these requests.
	existing bool
	// foreign is true for an existing claim that does not belong to an API.
	foreign bool
	// target is the Service and port of an API.
	target string
	// isClosed is true if the claim's rule responds with 503.
	isClosed bool
	// isDeployed is true if the API's VirtualService has the path, and size is the size of that rule in bytes.
	isDeployed bool
	size       int
	// isTwin is true if a claim that was granted earlier has the same path and hosts.
	isTwin bool
	// load is known after the claim is granted.
	load load
}

// resolve returns the conflicts of the claims on one gateway that get no route. It sorts the claims.
func resolve(claims []claim) map[oda.Key]Conflict {
	slices.SortFunc(claims, func(a, b claim) int { return strings.Compare(a.Path, b.Path) })
	lost := map[oda.Key]Conflict{}
	for len(claims) > 0 {
		n := 1
		for n < len(claims) && strings.HasPrefix(claims[n].Path, claims[0].Path) && (claims[0].Path != "/" || claims[n].Path == "/") {
			n++
		}
		place(claims[:n], lost) // only paths with a common prefix can overlap, and sorting makes them neighbours
		claims = claims[n:]
	}
	return lost
}

// place grants one claim after the other: first the routed ones, then the older ones.
func place(claims []claim, lost map[oda.Key]Conflict) {
	slices.SortFunc(claims, inOrder)
	var placed granted
	for _, c := range claims {
		conflict, loses := conflictOf(placed, c)
		if !loses {
			conflict, loses = placed.overflow(c)
		}
		if loses && !c.existing {
			lost[c.Key] = conflict
			continue
		}
		placed = placed.with(c)
	}
}

func inOrder(a, b claim) int { return cmp.Or(cmp.Compare(a.rank(), b.rank()), byAge(a, b)) }

func (c claim) rank() int {
	switch {
	case c.routed:
		return 0
	case c.existing:
		return 1
	}
	return 2
}

func byAge(a, b claim) int {
	return cmp.Or(cmp.Compare(a.created, b.created), strings.Compare(a.Namespace, b.Namespace), strings.Compare(a.Name, b.Name),
		strings.Compare(a.Kind, b.Kind), strings.Compare(a.Path, b.Path))
}

// conflictOf returns the granted claim with the path of c, or else the oldest one whose path overlaps.
func conflictOf(placed []claim, c claim) (found Conflict, exists bool) {
	var winner claim
	for _, p := range placed {
		host, conflicts := conflictingHost(p, c)
		equal := p.Path == c.Path
		isWinnerCloser := found.Equal && !equal
		isWinnerOlder := found.Equal == equal && byAge(winner, p) < 0
		keepsWinner := isWinnerCloser || isWinnerOlder
		if !conflicts || (exists && keepsWinner) {
			continue
		}
		winner, exists = p, true
		found = Conflict{Winner: p.Key, Gateway: p.Gateway, Host: host, Path: p.Path, Equal: equal}
	}
	return found, exists
}

// conflictingHost returns the first host of the winner on which the loser would get no requests, or would take
// requests from the winner. APIs of one namespace may divide a path: the longest match gets a request. Two APIs with
// the same Service may share a path, as two versions of an API often do, unless only one of them is closed.
func conflictingHost(winner, loser claim) (host string, ok bool) {
	switch {
	case winner.Key == loser.Key:
		return "", false // its own VirtualService still routes a former path
	case !winner.foreign && winner.Namespace == loser.Namespace:
		// A closed rule does not name its Service, and APIs of one name would share a VirtualService.
		hidesTarget := winner.isClosed && (winner.existing || loser.existing)
		isAlike := winner.isClosed == loser.isClosed && (winner.target == loser.target || hidesTarget)
		ok = winner.Path == loser.Path && (!isAlike || winner.Name == loser.Name)
	default:
		ok = overlap(winner.Matches, loser.Matches)
	}
	if !ok {
		return "", false
	}
	// Among APIs "*" meets every host: Istio prefers a route that names the host, so a later API with the gateway's public
	// name would take the requests of all that name none. Foreign VirtualServices for a host of their own are common, and
	// leave the other hosts to APIs.
	for _, h := range winner.Hosts {
		hasAnyHost := h == oda.AnyHost || slices.Contains(loser.Hosts, oda.AnyHost)
		if slices.Contains(loser.Hosts, h) || !winner.foreign && hasAnyHost {
			return h, true
		}
	}
	return "", false
}

func overlap(a, b []oda.Match) bool {
	return slices.ContainsFunc(a, func(m oda.Match) bool { return slices.ContainsFunc(b, m.Overlaps) })
}
