// SPDX-License-Identifier: Apache-2.0

package oda

import (
	"slices"
	"strings"
)

// Exposure is how an API can be reached.
type Exposure string

const (
	// Routed: the gateway sends the API's requests to the implementation.
	Routed Exposure = "Routed"
	// Internal: the API is available only inside the cluster, because the settings exclude its segment.
	Internal Exposure = "Internal"
	// External: the API is outside the cluster and has no route.
	External Exposure = "External"
)

// Match is a condition on the path of a request: equal to Path, or with the prefix Path.
type Match struct {
	Exact bool
	Path  string
}

// catchAll reports whether m matches all paths. Istio puts routes for the prefix "/" after all others, whatever their
// age (SortVHostRoutes in pilot/pkg/networking/core/route of istio.io/istio).
func (m Match) catchAll() bool { return !m.Exact && m.Path == "/" }

// Overlaps reports whether one of the matches takes requests from the other.
func (m Match) Overlaps(o Match) bool {
	switch {
	case m.catchAll() || o.catchAll():
		return m.catchAll() && o.catchAll()
	case m.Exact && o.Exact:
		return m.Path == o.Path
	case m.Exact:
		return strings.HasPrefix(m.Path, o.Path)
	case o.Exact:
		return strings.HasPrefix(o.Path, m.Path)
	}
	return strings.HasPrefix(m.Path, o.Path) || strings.HasPrefix(o.Path, m.Path)
}

// Route is the route of an API on a gateway.
type Route struct {
	// Gateway is "namespace/name".
	Gateway string
	// Hosts of the requests; "*" matches those that no other route contains.
	Hosts []string
	// Path from the API's spec.
	Path string
	// Matches are alternative conditions on a request's path.
	Matches []Match
}

// Route returns the route of an API under these settings. The Route is empty unless the Exposure is Routed.
func (s Settings) Route(a API) (Route, Exposure) {
	switch {
	case a.External():
		return Route{}, External
	case slices.Contains(s.InternalSegments, a.EffectiveSegment()):
		return Route{}, Internal
	}
	return Route{
		Gateway: QualifiedGateway(s.Gateway, a.Namespace), Hosts: s.Hosts(a), Path: a.Path, Matches: s.Matches(a.Path),
	}, Routed
}

// Hosts returns the hosts of the API's route. As upstream, spec.hostname has no effect unless HostFromSpec is true.
func (s Settings) Hosts(a API) []string {
	switch {
	case s.HostFromSpec && a.Hostname != "":
		return []string{strings.ToLower(a.Hostname)}
	case s.PublicHostname != "":
		return []string{s.PublicHostname}
	}
	return []string{AnyHost}
}

// AnyHost matches hosts that no other route contains.
const AnyHost = "*"

// Matches returns the conditions on the path of requests for an API with the given path.
func (s Settings) Matches(path string) []Match {
	if !s.SegmentSafePrefix || strings.HasSuffix(path, "/") {
		return []Match{{Path: path}}
	}
	return []Match{{Exact: true, Path: path}, {Path: path + "/"}}
}

// QualifiedGateway returns a gateway as "namespace/name". namespace is that of the VirtualService that refers to it.
func QualifiedGateway(gateway, namespace string) string {
	if parts := strings.Split(gateway, "."); len(parts) > 1 && !strings.Contains(gateway, "/") {
		return parts[1] + "/" + parts[0] // Istio's older form, name.namespace.svc.cluster.local
	}
	name, own := strings.CutPrefix(gateway, "./")
	if own || !strings.Contains(gateway, "/") {
		return namespace + "/" + name
	}
	return gateway
}
