package paths

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// Binding says for which hosts of which gateways a VirtualService has HTTP routes.
type Binding struct {
	gateways, hosts []string
	matchers        []matcher
}

// BindingOf reads the binding of a VirtualService.
func BindingOf(vs *unstructured.Unstructured) Binding { return bindingOf(vs, rulesOf(vs)) }

func bindingOf(vs *unstructured.Unstructured, rules []rule) Binding {
	var b Binding
	if _, found, _ := unstructured.NestedFieldNoCopy(vs.Object, "spec", "http"); !found {
		return b
	}
	b.hosts, _, _ = unstructured.NestedStringSlice(vs.Object, "spec", "hosts")
	gateways, _, _ := unstructured.NestedStringSlice(vs.Object, "spec", "gateways")
	for _, gateway := range gateways {
		if gateway != meshGateway {
			b.gateways = append(b.gateways, oda.QualifiedGateway(gateway, vs.GetNamespace()))
		}
	}
	if len(b.gateways) > 0 {
		b.matchers = matchersOf(rules, vs.GetNamespace())
	}
	return b
}

// IsFor reports whether the VirtualService has HTTP routes for a gateway.
func (b Binding) IsFor(gateway string) bool { return slices.Contains(b.gateways, gateway) }

// Rivals reports whether the VirtualService may get requests of a route on the route's gateway: because one of its
// rules may match the path, or because a wildcard overlaps with other hosts.
func (b Binding) Rivals(r oda.Route) bool {
	if !b.IsFor(r.Gateway) {
		return false
	}
	wild := func(host string) bool { return strings.HasPrefix(host, "*") }
	hasWildcard := slices.ContainsFunc(b.hosts, wild) || slices.ContainsFunc(r.Hosts, wild)
	if hasWildcard && !slices.Equal(b.hosts, r.Hosts) {
		return true
	}
	return slices.ContainsFunc(b.matchers, func(m matcher) bool { return m.mayMatchPath(r.Path) })
}

// Rival is a VirtualService that may get the requests of an API. Whether it does depends on the Gateway's servers.
type Rival struct {
	oda.Key
	Hosts []string
	// ExportTo is the VirtualService's field exportTo.
	ExportTo []string
	// Precedes is true if the rival is older than the API's VirtualService.
	Precedes bool
	// Yields is true if the rival belongs to an API of the same namespace, and the operator will resolve the overlap,
	// usually by copying the API's rule into the rival.
	Yields bool
	// Owner is the API to which the rival belongs, or zero.
	Owner oda.Key
	// IgnoreRule names the ignore-drift rule that keeps the operator from updating the rival. The caller sets it.
	IgnoreRule string

	binding Binding
	created int64
	// own is the action of the API's own rule.
	own action
}

// HasRules reports whether a rule applies to a request's Gateway and port. Otherwise, Istio ignores the rival.
func (r Rival) HasRules(request Request) bool {
	return r.binding.IsFor(request.Gateway) &&
		slices.ContainsFunc(r.binding.matchers, func(m matcher) bool { return m.appliesTo(request) })
}

// Follow returns what the rival's rules do with a request, whatever the rival's hosts and gateways are.
func (r Rival) Follow(request Request, budget *Budget) Outcome {
	budget.spentOnRival = 0
	return firstMatch(r.binding.matchers, request, r.own, budget)
}

// Rivals returns the rivals of an API on all gateways, in the order in which Istio merges them.
func (d *Directory) Rivals(key oda.Key) []Rival {
	d.mu.Lock()
	defer d.mu.Unlock()
	a, own := d.apis[key], d.virtualServiceOf(key)
	if a == nil {
		return nil
	}
	self, isDeployed := Rival{Key: key, created: own.created}, own.isCurrent(a)
	var rivals []Rival
	for name, s := range d.routes {
		isSibling := name.Namespace == key.Namespace && slices.Equal(s.binding.gateways, []string{a.route.Gateway})
		isHarmless := isSibling && !s.binding.Rivals(a.route)
		if s.owner == key || isHarmless {
			continue
		}
		r := Rival{
			Key:   oda.Key{Kind: KindVirtualService, Namespace: name.Namespace, Name: name.Name},
			Hosts: s.binding.hosts, ExportTo: s.exportTo, binding: s.binding, created: s.created, own: own.action,
			Owner: s.owner,
		}
		r.Precedes = len(own.claims) == 0 || inIstioOrder(r, self) < 0
		isTwin := isDeployed && s.holds(a.route)
		r.Yields = isSibling && s.owner != oda.Key{} && !isTwin
		rivals = append(rivals, r)
	}
	slices.SortFunc(rivals, inIstioOrder)
	return rivals
}

// IsDeployed reports whether the VirtualService of an API has the API's current hosts, path and destination, no
// outdated copy of another API's rule, and the given corsPolicy, which is nil for none.
func (d *Directory) IsDeployed(key oda.Key, corsPolicy map[string]any) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	a, own := d.apis[key], d.virtualServiceOf(key)
	if a == nil || own.hasOutdatedCopy(a.place) {
		return false
	}
	if a.place.Obstacle != nil {
		corsPolicy = nil // A closed rule has none.
	}
	deployed, _ := own.rule.fields["corsPolicy"].(map[string]any)
	return own.isCurrent(a) && equality.Semantic.DeepEqual(deployed, corsPolicy)
}

// Refuses reports whether the own rule in the VirtualService of an API answers its requests itself.
func (d *Directory) Refuses(key oda.Key) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.virtualServiceOf(key).rule.isRefusal
}

// HasRoute reports whether the directory has a VirtualService of an API.
func (d *Directory) HasRoute(key oda.Key) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return len(d.virtualServiceOf(key).rules) > 0
}

// inIstioOrder sorts VirtualServices as Istio does: by age, then by name, then by namespace.
func inIstioOrder(a, b Rival) int {
	return cmp.Or(
		cmp.Compare(a.created, b.created), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Namespace, b.Namespace))
}
