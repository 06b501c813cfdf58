package status

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/paths"
)

// place is the position of a VirtualService's rule among the routes that Istio builds for a host.
type place struct {
	// closeness is the specificity of the virtual host. A request gets only the routes of the closest virtual host.
	closeness int
	// last is 1 for a rule that matches all requests, and otherwise 0.
	last int
	// server is the index of the first server that adds the VirtualService to the virtual host.
	server int
	export exportRank
}

// exportRank sorts VirtualServices by exportTo, which counts more than their age.
type exportRank int

const (
	exportedToOwnNamespace exportRank = iota
	exportedToProxies
	exportedToAll
	notExported
)

func (p place) compare(o place) int {
	return cmp.Or(cmp.Compare(p.last, o.last), cmp.Compare(p.server, o.server), cmp.Compare(p.export, o.export))
}

// exportOf ranks an object of a namespace by its exportTo, for the proxies of an entrypoint. If the namespace of the
// proxies is unknown, the object may be exported to them.
func exportOf(exportTo []string, namespace string, d Entrypoint) exportRank {
	front := d.service()
	switch {
	case len(exportTo) == 0 || slices.Contains(exportTo, "*"):
		return exportedToAll
	case front == nil:
		return exportedToProxies
	case front.Namespace == namespace && (slices.Contains(exportTo, ".") || slices.Contains(exportTo, namespace)):
		return exportedToOwnNamespace
	case slices.Contains(exportTo, front.Namespace):
		return exportedToProxies
	}
	return notExported
}

// ownPlace returns the place of the API's own rule.
func (w way) ownPlace(in Input, host string) place {
	own := place{export: exportedToAll}
	if in.API.Path == "/" {
		own.last = 1
	}
	for i, s := range w.servers {
		if closeness := virtualHost(s.hostsFor(in), in.Settings.Hosts(in.API), host); closeness > own.closeness {
			own.closeness, own.server = closeness, i
		}
	}
	return own
}

// contender is a rival with what its rules do with the API's URL.
type contender struct {
	paths.Rival
	paths.Outcome
	place
	request paths.Request
}

// contenderOf returns the place of a rival and the request that it sees. The closeness is 0 if Istio ignores the
// rival.
func (w way) contenderOf(in Input, rival paths.Rival, host string) contender {
	c := contender{Rival: rival, place: place{export: exportOf(rival.ExportTo, rival.Namespace, in.Entrypoint)}}
	for i, s := range w.servers {
		closeness := virtualHost(s.admitted(rival.Namespace), rival.Hosts, host)
		if closeness <= c.closeness || c.export == notExported {
			continue
		}
		request := paths.Request{Gateway: s.gateway, Port: s.Port, Authority: w.authority(host), Path: in.API.Path}
		if rival.HasRules(request) {
			c.request, c.closeness, c.server = request, closeness, i
		}
	}
	return c
}

// precedes reports whether the contender's rule comes before the API's own rule.
func (c contender) precedes(own place) bool {
	order := c.compare(own)
	return order < 0 || (order == 0 && c.Precedes)
}

// taken returns the reason why another VirtualService gets, or may get, the requests for the API's URL.
func taken(in Input, w way, host string) *finding {
	own := w.ownPlace(in, host)
	var matching []contender
	var doubt *finding
	var budget paths.Budget
	for _, rival := range in.Rivals {
		c := w.contenderOf(in, rival, host)
		if c.closeness > own.closeness {
			return refusal(oda.ReasonHostTaken,
				"%s names the host %s more closely than this route (%s), and so gets all "+
					"of its requests. Let the route name the host too: set %s, or spec.hostname with "+
					"APIOPERATORISTIO_HOSTFROMSPEC=true.", c.Key, host, in.Settings.Hosts(in.API)[0],
				oda.EnvPublicHostname)
		}
		if c.closeness < own.closeness || !c.precedes(own) {
			continue
		}
		if c.Outcome = c.Follow(c.request, &budget); c.MayMatch && doubt == nil {
			doubt = uncertainty("%s comes first, and has a rule that may get requests for %s on host %s. The "+
				"operator cannot evaluate that rule, because the rule depends on more than the URL, or because the "+
				"gateway's routes have too many or too complex regular expressions. Test the API, or "+
				"limit the rule to other paths.", c.Key, in.API.Path, host)
		}
		if c.CatchAll {
			c.last = 1
		}
		if c.Matches && c.precedes(own) {
			matching = append(matching, c)
		}
	}
	return cmp.Or(shadowed(matching, fmt.Sprintf("%s on host %s", in.API.Path, host)), doubt)
}

// shadowed reports matching rules that precede the API's own rule, unless the first one is equal to the API's own rule.
func shadowed(matching []contender, requests string) *finding {
	slices.SortStableFunc(matching, func(a, b contender) int { return a.compare(b.place) })
	if len(matching) == 0 || matching[0].LikeOwn {
		return nil
	}
	if i := slices.IndexFunc(matching, func(c contender) bool { return !c.Yields && !c.LikeOwn }); i >= 0 {
		return refusal(oda.ReasonPathConflict, "%s comes first, and gets the requests for %s. Its rule differs from "+
			"this API's rule in %s. Change spec.path, or the other route.",
			matching[i].Key, requests, matching[i].Difference)
	}
	if i := slices.IndexFunc(matching, func(c contender) bool { return c.IgnoreRule != "" && !c.LikeOwn }); i >= 0 {
		return refusal(oda.ReasonRouteShadowed, "%s of another API gets the requests for %s. The operator may not "+
			"update that route, because of the ignore-drift rule %s. Remove that rule, or correct the route yourself.",
			matching[i].Key, requests, matching[i].IgnoreRule)
	}
	return refusal(oda.ReasonRouteShadowed, "%s of another API gets the requests for %s until the operator has "+
		"updated both routes. If this lasts, check whether the other API is paused.", matching[0].Key, requests)
}
