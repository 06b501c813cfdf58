// Package paths decides which API gets which path of a gateway.
//
// Istio merges the VirtualServices of a gateway in the order of their creation, and the first matching route gets a
// request. So of two APIs with the same path only one is reachable, and the VirtualService of a path must contain the
// routes of longer paths before its own.
package paths

import (
	"maps"
	"reflect"
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// Directory decides which API gets which path. Callers record each change of an API or a VirtualService, and Directory
// decides again for the affected gateways only. It is safe for concurrent use.
type Directory struct {
	// changed is called with the APIs whose place changed.
	changed func([]oda.Key)

	mu     sync.Mutex
	apis   map[oda.Key]*api
	routes map[types.NamespacedName]virtualService // VirtualServices
	// uncontrolled are the operator's VirtualServices without a controller. Their owner depends on the APIs that exist.
	uncontrolled map[types.NamespacedName]*unstructured.Unstructured
	// decided is true after the first call of Place. Before that, the directory is being filled.
	decided bool
	// nested is the cache of [Directory.nestedIn]. It is nil after a change.
	nested map[scope][]nested
}

// Place is the result for an API on its gateway.
type Place struct {
	// Conflict is the reason why the API does not get its path, nil when it does.
	Conflict *Conflict
	// Longer are the rules of longer paths, as JSON, that the VirtualService must contain before its own. The longest path
	// comes first.
	Longer []any
	// Rewrite is the field of that name, as JSON, for the API's own rule. It is nil unless the rule needs a mask.
	Rewrite any
	// Obstacle is nil unless the route for "/" must be closed.
	Obstacle *Obstacle
	// Shorter is nil unless the API is closed or internal, and a shorter route leads to its Service and port.
	Shorter *Shorter
}

// NewDirectory returns an empty Directory. changed must not call its methods.
func NewDirectory(changed func([]oda.Key)) *Directory {
	return &Directory{
		changed: changed, apis: map[oda.Key]*api{}, routes: map[types.NamespacedName]virtualService{},
		uncontrolled: map[types.NamespacedName]*unstructured.Unstructured{},
	}
}

// Set records an API and the settings that determine its route.
func (d *Directory) Set(a oda.API, s oda.Settings) {
	d.record(a, s, func(before *api) bool {
		return before == nil || before.UID != a.UID || before.Generation <= a.Generation
	})
}

// record records an API if accept returns true for its previous state, which may be nil.
func (d *Directory) record(a oda.API, s oda.Settings, accept func(before *api) bool) {
	now := describe(a, s)
	d.update(func() []string {
		before := d.apis[a.Key]
		if !accept(before) {
			return nil
		}
		if before == nil {
			before = &api{route: now.route, trustsRoute: true}
		}
		same := reflect.DeepEqual(before.route, now.route)
		now.routed = before.routed && same
		now.trustsRoute = before.trustsRoute && same
		now.shorter = before.shorter
		d.apis[a.Key] = now
		if now.route.Gateway != "" {
			now.place = before.place
		}
		if same && now.actsLike(before) {
			return nil
		}
		return slices.Concat(d.reassign(nameOf(a.Key)), d.gatewaysOf(before), d.gatewaysOf(now))
	})
}

// gatewaysOf returns the gateways whose rules depend on an API. The caller holds the lock.
func (d *Directory) gatewaysOf(a *api) []string {
	return []string{a.route.Gateway, a.hidden.Gateway, d.virtualServiceOf(a.Key).route().Gateway}
}

// Forget removes an API.
func (d *Directory) Forget(key oda.Key) {
	d.update(func() []string {
		before := d.apis[key]
		if before == nil {
			return nil
		}
		delete(d.apis, key)
		return append(d.reassign(nameOf(key)), d.gatewaysOf(before)...)
	})
}

// SetVirtualService records a VirtualService in the served apiVersion.
func (d *Directory) SetVirtualService(vs *unstructured.Unstructured) {
	name := client.ObjectKeyFromObject(vs)
	if !lacksController(vs) {
		d.serve(name, readAs(controllerOf(vs), vs))
		return
	}
	d.update(func() []string {
		d.uncontrolled[name] = vs.DeepCopy()
		return d.reassign(name)
	})
}

// ForgetVirtualService removes a VirtualService.
func (d *Directory) ForgetVirtualService(name types.NamespacedName) { d.serve(name, virtualService{}) }

func (d *Directory) serve(name types.NamespacedName, now virtualService) {
	d.update(func() []string {
		delete(d.uncontrolled, name)
		return d.store(name, now)
	})
}

// store replaces a VirtualService, and returns the affected gateways.
func (d *Directory) store(name types.NamespacedName, now virtualService) []string {
	before := d.routes[name]
	if reflect.DeepEqual(before, now) {
		return nil
	}
	d.routes[name] = now
	if len(now.binding.gateways) == 0 {
		delete(d.routes, name)
	}
	return slices.Concat(before.binding.gateways, now.binding.gateways)
}

// Place returns the place of an API. It returns false for an unrecorded API: it was deleted, or the event of its
// creation has not arrived yet.
func (d *Directory) Place(a oda.API, s oda.Settings) (Place, bool) {
	// The event of a change may also arrive later.
	d.record(a, s, func(before *api) bool {
		return before != nil && before.UID == a.UID && before.Generation < a.Generation
	})
	d.mu.Lock()
	defer d.mu.Unlock()
	d.decideOnce()
	known := d.apis[a.Key]
	if known == nil || known.UID != a.UID {
		return Place{}, false
	}
	place := known.place
	place.Shorter = known.shorter
	return place, true
}

// decideOnce ends the time in which the directory is being filled. The caller holds the lock.
func (d *Directory) decideOnce() {
	if !d.decided {
		d.decided = true
		d.decide(func(string) bool { return true })
	}
}

// Postpone makes the following changes cheap: nothing is decided, and no change is reported, until the next call of
// [Directory.Place].
func (d *Directory) Postpone() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.decided = false
}

// Find returns the APIs for which a function returns true.
func (d *Directory) Find(is func(oda.API) bool) []oda.API {
	d.mu.Lock()
	defer d.mu.Unlock()
	var found []oda.API
	for _, a := range d.apis {
		if is(a.API) {
			found = append(found, a.API)
		}
	}
	return found
}

// update makes a change, which returns the affected gateways, and decides about their paths again.
func (d *Directory) update(change func() (gateways []string)) {
	d.mu.Lock()
	gateways := change()
	if len(gateways) > 0 {
		d.nested = nil
	}
	var changed []oda.Key
	if d.decided && len(gateways) > 0 {
		changed = d.decide(func(gateway string) bool { return slices.Contains(gateways, gateway) })
	}
	d.mu.Unlock()
	if len(changed) > 0 {
		d.changed(changed)
	}
}

// decide assigns the paths of gateways to APIs, and returns the APIs whose place changed.
func (d *Directory) decide(concerns func(gateway string) bool) []oda.Key {
	claims, all := map[string][]claim{}, []*api{}
	for key, a := range d.apis {
		if a.route.Gateway == "" || !concerns(a.route.Gateway) {
			continue
		}
		now, created := d.virtualServiceOf(key), a.Created.Unix()
		a.routed = a.routed || a.trustsRoute && now.holds(a.route)
		if a.routed && len(now.claims) > 0 {
			created = now.claims[0].created
		}
		claims[a.route.Gateway] = append(claims[a.route.Gateway], claim{
			Key: key, Route: a.route, created: created, routed: a.routed, target: a.target(),
			isClosed: a.isClosed, isDeployed: now.holds(a.route), size: now.size,
		})
		all = append(all, a)
	}
	for _, s := range d.routes {
		owner := d.apis[s.owner]
		if owner != nil && owner.isInternal {
			continue // The VirtualService is about to be deleted.
		}
		for _, c := range s.claims {
			if concerns(c.Gateway) && (owner == nil || owner.route.Path != c.Path) {
				c.routed = owner == nil // else the user may have changed it by hand, to take the path of another API
				c.size = s.size
				claims[c.Gateway] = append(claims[c.Gateway], c)
			}
		}
	}
	lost := map[oda.Key]Conflict{}
	for _, ofGateway := range claims {
		maps.Copy(lost, resolve(ofGateway))
	}
	return append(d.assign(all, lost), d.findShorterRoutes(concerns)...)
}

// findShorterRoutes stores [Place.Shorter], and returns the APIs for which it has changed.
func (d *Directory) findShorterRoutes(concerns func(gateway string) bool) (changed []oda.Key) {
	for key, a := range d.apis {
		if a.hidden.Gateway != "" && !concerns(a.hidden.Gateway) {
			continue
		}
		if shorter := d.shorterThan(a); !reflect.DeepEqual(shorter, a.shorter) {
			a.shorter = shorter
			changed = append(changed, key)
		}
	}
	return changed
}

// virtualServiceOf returns the VirtualService of an API. Both have the same name.
func (d *Directory) virtualServiceOf(key oda.Key) virtualService {
	s := d.routes[nameOf(key)]
	if s.owner != key {
		return virtualService{}
	}
	return s
}

// assign stores the place of each API, and returns the APIs whose place changed.
func (d *Directory) assign(all []*api, lost map[oda.Key]Conflict) []oda.Key {
	before := make([]Place, len(all))
	for i, a := range all {
		before[i] = a.place
		a.place = Place{}
		if conflict, is := lost[a.Key]; is {
			a.place.Conflict = &conflict
		}
		a.trustsRoute = a.place.Conflict == nil
		a.routed = a.routed && a.trustsRoute
	}
	d.nested = nil // The rules depend on the conflicts.
	var changed []oda.Key
	for i, a := range all {
		if a.place.Conflict == nil {
			a.place = d.placeOf(a)
		}
		if !reflect.DeepEqual(a.place, before[i]) {
			changed = append(changed, a.Key)
		}
	}
	return changed
}
