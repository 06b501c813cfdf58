package paths

import (
	"encoding/json"
	"fmt"
	"reflect"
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

// readAs reads the paths of a VirtualService of an owner, which may be zero. In that of an API the last rule is its
// own; the others belong to APIs with longer paths.
func readAs(owner oda.Key, vs *unstructured.Unstructured) virtualService {
	rules := rulesOf(vs)
	s := virtualService{owner: owner, binding: bindingOf(vs, rules), created: vs.GetCreationTimestamp().Unix()}
	s.exportTo, _, _ = unstructured.NestedStringSlice(vs.Object, "spec", "exportTo")
	if owner == (oda.Key{}) {
		key := oda.Key{Kind: KindVirtualService, Namespace: vs.GetNamespace(), Name: vs.GetName()}
		for _, r := range rules {
			s.addClaims(claim{Key: key, foreign: true}, r)
		}
	} else if len(rules) > 0 {
		s.rules = rules
		s.rule = rules[len(rules)-1]
		s.addClaims(claim{Key: owner, isClosed: s.rule.isRefusal}, s.rule)
		data, _ := json.Marshal(s.rule.fields) // JSON from the API server can always be encoded.
		s.size = len(data)
		s.action = actionOf(s.rule, vs.GetNamespace())
		for i := range s.binding.matchers {
			s.binding.matchers[i].isOfAPI = true
		}
	}
	for _, r := range rules {
		if owner == (oda.Key{}) || !r.isCopyIn(s.route()) {
			s.named = append(s.named, r.namedPaths()...)
		}
	}
	return s
}

// addClaims completes a claim with the paths that a rule takes at each gateway.
func (s *virtualService) addClaims(c claim, r rule) {
	c.created = s.created
	c.target = r.target
	c.existing = true
	matchesPerClaim := 1
	if !c.foreign {
		matchesPerClaim = len(r.matches) // An API has one path, whatever its matches.
	}
	for _, gateway := range s.binding.gateways {
		isGateway := func(name string) bool { return oda.QualifiedGateway(name, c.Namespace) == gateway }
		var taken []oda.Match
		for _, m := range r.matches {
			if m.takesAll() && (len(m.gateways) == 0 || slices.ContainsFunc(m.gateways, isGateway)) {
				taken = append(taken, m.literal())
			}
		}
		for matches := range slices.Chunk(taken, matchesPerClaim) {
			c.Route = oda.Route{Gateway: gateway, Hosts: s.binding.hosts, Path: matches[0].Path, Matches: matches}
			s.claims = append(s.claims, c)
		}
	}
}

// route returns the route that the VirtualService of an API serves. It is zero if the last rule takes no path.
func (s virtualService) route() oda.Route {
	if len(s.claims) == 0 || len(s.claims[0].Hosts) == 0 {
		return oda.Route{}
	}
	return s.claims[0].Route
}

// isCurrent reports whether a VirtualService has the route and the destination of its API.
func (s virtualService) isCurrent(a *api) bool {
	hasRoute := slices.ContainsFunc(s.claims, func(c claim) bool { return reflect.DeepEqual(c.Route, a.route) })
	if a.place.Obstacle != nil {
		return hasRoute && s.rule.isRefusal
	}
	return hasRoute && s.rule.target == a.destination()
}

// holds reports whether a VirtualService has the path of a route. After a change of the settings its host, gateway or
// kind of match may differ.
func (s virtualService) holds(r oda.Route) bool {
	return slices.ContainsFunc(s.claims, func(c claim) bool { return c.Path == r.Path })
}

// target returns the identity of a Service port.
func target(service string, port int64) string { return fmt.Sprintf("%s:%d", service, port) }
