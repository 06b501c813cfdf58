package paths

import (
	"encoding/json"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// KindVirtualService is the kind of Istio's routes.
const KindVirtualService = "VirtualService"

// meshGateway is Istio's name for the sidecars of the mesh, which are no gateway.
const meshGateway = "mesh"

// virtualService is the effect of a VirtualService on the requests of gateways.
type virtualService struct {
	// owner is the API that the VirtualService belongs to, zero when there is none.
	owner   oda.Key
	binding Binding
	// created is the creation time in seconds since 1970.
	created  int64
	exportTo []string
	// claims are all paths of a foreign VirtualService, else those of the owner.
	claims []claim
	// rule is the route of the owner, of size bytes as JSON.
	rule   rule
	size   int
	action action
	// rules are all rules in the VirtualService of an API.
	rules []rule
	// named are the paths that can make a private path shared. Copies and shields name none.
	named []namedPath
}

// readVirtualService reads a VirtualService whose owner, if it has one, is its controller.
func readVirtualService(vs *unstructured.Unstructured) virtualService {
	return readAs(controllerOf(vs), vs)
}

// readAs reads the paths of a VirtualService of an owner, which may be zero. In that of an API the last rule is its
// own; the others belong to APIs with longer paths.
func readAs(owner oda.Key, vs *unstructured.Unstructured) virtualService {
	all := rulesOf(vs)
	out := virtualService{owner: owner, binding: bindingOf(vs, all), created: vs.GetCreationTimestamp().Unix()}
	out.exportTo, _, _ = unstructured.NestedStringSlice(vs.Object, "spec", "exportTo")
	key := oda.Key{Kind: KindVirtualService, Namespace: vs.GetNamespace(), Name: vs.GetName()}
	hosts, _, _ := unstructured.NestedStringSlice(vs.Object, "spec", "hosts")
	gateways, _, _ := unstructured.NestedStringSlice(vs.Object, "spec", "gateways")
	rules := all
	if out.owner != (oda.Key{}) {
		key, rules = out.owner, rules[max(0, len(rules)-1):]
	}
	for _, r := range rules {
		for _, gateway := range gateways {
			if gateway == meshGateway {
				continue
			}
			c := claim{
				Key: key, created: out.created, routed: true, existing: true, foreign: owner == oda.Key{},
				Gateway: oda.QualifiedGateway(gateway, vs.GetNamespace()), Hosts: hosts,
				target: r.target, isClosed: r.isRefusal && owner != oda.Key{},
			}
			out.claims = append(out.claims, claimsOfRule(c, r, gateway)...)
		}
	}
	for _, r := range all {
		if owner == (oda.Key{}) || !r.isCopyIn(out.route()) {
			out.named = append(out.named, r.namedPaths()...)
		}
	}
	if owner == (oda.Key{}) || len(rules) == 0 {
		return out
	}
	out.rule = rules[0]
	return out.ofAPI(all, vs.GetNamespace())
}

// claimsOfRule completes a claim with the paths that a rule takes at a gateway.
func claimsOfRule(c claim, r rule, gateway string) (claims []claim) {
	for _, m := range r.matches {
		isForGateway := len(m.gateways) == 0 || slices.Contains(m.gateways, gateway)
		if !isForGateway || !m.takesAll() {
			continue
		}
		if c.foreign || c.Path == "" { // An API has one path, whatever its matches.
			c.Path = m.literal().Path
			c.Matches = nil
		}
		c.Matches = append(c.Matches, m.literal())
		if c.foreign {
			claims = append(claims, c)
		}
	}
	if !c.foreign && c.Path != "" {
		claims = append(claims, c)
	}
	return claims
}

// ofAPI adds what only the VirtualService of an API has.
func (s virtualService) ofAPI(rules []rule, namespace string) virtualService {
	if data, err := json.Marshal(s.rule.fields); err == nil { // JSON from the API server always is
		s.size = len(data)
		s.action = actionOf(s.rule, namespace)
	}
	for i := range s.binding.matchers {
		s.binding.matchers[i].isOfAPI = true
	}
	s.rules = rules
	return s
}

// route returns the route that the VirtualService of an API serves. It is zero if the last rule takes no path.
func (s virtualService) route() oda.Route {
	if len(s.claims) == 0 || len(s.claims[0].Hosts) == 0 {
		return oda.Route{}
	}
	return s.claims[0].Route
}

// serves reports whether a VirtualService has the route of its API.
func (s virtualService) serves(r oda.Route) bool {
	return slices.ContainsFunc(s.claims, func(c claim) bool {
		return c.Gateway == r.Gateway && slices.Equal(c.Hosts, r.Hosts) && slices.Equal(c.Matches, r.Matches)
	})
}

// isCurrent reports whether a VirtualService has the route and the destination of its API.
func (s virtualService) isCurrent(a *api) bool {
	if a.place.Obstacle != nil {
		return s.serves(a.route) && s.rule.isRefusal
	}
	return s.serves(a.route) && s.rule.target == a.destination()
}

// holds reports whether a VirtualService has the path of a route. After a change of the settings its host, gateway or
// kind of match may differ.
func (s virtualService) holds(r oda.Route) bool {
	return slices.ContainsFunc(s.claims, func(c claim) bool { return c.Path == r.Path })
}

// target returns the identity of a Service port.
func target(service string, port int64) string { return fmt.Sprintf("%s:%d", service, port) }
