// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"reflect"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// api is an API with the outcome of its claim.
type api struct {
	oda.API
	route  oda.Route // without a gateway when the API is not to be routed
	routed bool      // see claim
	// trustsRoute is true while the API's VirtualService proves that the API has its path. It is false after a change
	// of the path, until the new path is granted, because the user could have created the VirtualService by hand.
	trustsRoute          bool
	place                Place
	isClosed, isInternal bool
	// hidden is the route that a closed or internal API would have if it were open.
	hidden oda.Route
	// shorter is [Place.Shorter].
	shorter *Shorter
}

// describe returns an API with what the settings make of it.
func describe(a oda.API, s oda.Settings) *api {
	route, exposure := s.Route(a)
	out := &api{API: a, isClosed: s.Closes(a), isInternal: exposure == oda.Internal}
	if !strings.HasPrefix(a.Path, "/") {
		return out // No request can have this path.
	}
	out.route = route
	if out.isPrivate() {
		s.InternalSegments = nil
		out.hidden, _ = s.Route(a)
	}
	return out
}

// isPrivate reports whether no request for the API's path may reach its Service.
func (a *api) isPrivate() bool { return a.isClosed || a.isInternal }

// actsLike reports whether two states of an API with the same route lead to the same decisions.
func (a *api) actsLike(other *api) bool {
	isAsPrivate := a.isClosed == other.isClosed && a.isInternal == other.isInternal
	hidesAlike := isAsPrivate && reflect.DeepEqual(a.hidden, other.hidden)
	isSameAPI := a.Key == other.Key && a.Created.Equal(other.Created)
	return isSameAPI && a.target() == other.target() && hidesAlike
}

func (a *api) target() string { return target(a.Implementation, a.Port) }

// destination returns the Service and port of the API's rule. It is empty for a closed API.
func (a *api) destination() string {
	if a.isClosed {
		return ""
	}
	return a.target()
}
