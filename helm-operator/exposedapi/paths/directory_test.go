package paths

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"pgregory.net/rapid"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

var shared = oda.Settings{Gateway: "canvas/g"}

// newAPI is one of a given age: the higher the second, the younger.
func newAPI(namespace, name, path string, second int64) oda.API {
	return oda.API{
		Key: oda.Key{Kind: oda.KindExposedAPI, Namespace: namespace, Name: name}, Created: time.Unix(second, 0), Implementation: name, Port: 80, Path: path,
	}
}

// routeOf is the VirtualService that the chart makes of an API.
func routeOf(a oda.API, s oda.Settings, longer ...any) *unstructured.Unstructured {
	var matches []any
	for _, m := range s.Matches(a.Path) {
		matches = append(matches, map[string]any{"uri": map[string]any{map[bool]string{true: "exact", false: "prefix"}[m.Exact]: m.Path}})
	}
	var hosts []any
	for _, h := range s.Hosts(a) {
		hosts = append(hosts, h)
	}
	rule := map[string]any{"match": matches, "route": []any{map[string]any{"destination": map[string]any{
		"host": a.Implementation, "port": map[string]any{"number": a.Port}}}}}
	u := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{
		"hosts": hosts, "gateways": []any{s.Gateway}, "http": append(slices.Clone(longer), rule)}}}
	u.SetNamespace(a.Namespace)
	u.SetName(a.Name)
	yes := true
	u.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: "oda.tmforum.org/v1", Kind: a.Kind, Name: a.Name, Controller: &yes}})
	return u
}

// rivals returns the conflicts of all APIs that are not routed, as computed after a restart.
func rivals(all []oda.API, s oda.Settings, virtualServices ...*unstructured.Unstructured) map[string]string {
	d := NewDirectory(func([]oda.Key) {})
	for _, a := range all {
		d.Set(a, s)
	}
	for _, vs := range virtualServices {
		d.SetVirtualService(vs)
	}
	out := map[string]string{}
	for _, a := range all {
		if c := placeOf(d, a, s).Conflict; c != nil {
			out[a.Namespace+"/"+a.Name] = c.String()
		}
	}
	return out
}

func TestWhoLosesAPath(t *testing.T) {
	const onGateway = ", which came first, on gateway canvas/g, host *"
	versions := []oda.API{newAPI("a", "v4", "/p", 1), newAPI("a", "v5", "/p", 2)}
	versions[1].Implementation = versions[0].Implementation
	for name, c := range map[string]struct {
		settings oda.Settings
		all      []oda.API
		want     map[string]string // loser: what is in the way
	}{
		"equal paths: the younger": {shared, []oda.API{newAPI("b", "x", "/p", 1), newAPI("a", "x", "/p", 2)},
			map[string]string{"a/x": "the path is /p of ExposedAPI b/x" + onGateway}},
		"of one age: the later by name": {shared, []oda.API{newAPI("b", "x", "/p", 1), newAPI("a", "x", "/p", 1)},
			map[string]string{"b/x": "the path is /p of ExposedAPI a/x" + onGateway}},
		"below an older one of another namespace": {shared, []oda.API{newAPI("a", "x", "/p", 1), newAPI("b", "y", "/p/v4", 2)},
			map[string]string{"b/y": "the path overlaps with /p of ExposedAPI a/x" + onGateway}},
		"above an older one of another namespace": {shared, []oda.API{newAPI("a", "x", "/p/v4", 1), newAPI("b", "y", "/p", 2)},
			map[string]string{"b/y": "the path overlaps with /p/v4 of ExposedAPI a/x" + onGateway}},
		"/v4x begins with /v4":                                           {shared, []oda.API{newAPI("a", "x", "/v4", 1), newAPI("b", "y", "/v4x", 2)}, map[string]string{"b/y": "the path overlaps with /v4 of ExposedAPI a/x" + onGateway}},
		"but not by segments":                                            {oda.Settings{Gateway: "canvas/g", SegmentSafePrefix: true}, []oda.API{newAPI("a", "x", "/v4", 1), newAPI("b", "y", "/v4x", 2)}, map[string]string{}},
		"nobody, when a namespace divides its path":                      {shared, []oda.API{newAPI("a", "x", "/p", 1), newAPI("a", "y", "/p/v4", 2), newAPI("a", "z", "/p/", 3)}, map[string]string{}},
		"nor when two versions are one Service":                          {shared, versions, map[string]string{}},
		"in one namespace, too, who asks for the same":                   {shared, []oda.API{newAPI("a", "x", "/p", 1), newAPI("a", "y", "/p", 2)}, map[string]string{"a/y": "the path is /p of ExposedAPI a/x" + onGateway}},
		"other namespaces' own gateways":                                 {oda.Settings{Gateway: "g"}, []oda.API{newAPI("a", "x", "/p", 1), newAPI("b", "x", "/p", 2)}, map[string]string{}},
		"the rest of all paths comes last in Istio, so it takes nothing": {shared, []oda.API{newAPI("a", "x", "/", 1), newAPI("b", "y", "/p", 2)}, map[string]string{}},
		"but there is only one rest": {shared, []oda.API{newAPI("a", "x", "/", 1), newAPI("b", "y", "/", 2)},
			map[string]string{"b/y": "the path is / of ExposedAPI a/x" + onGateway}},
		"who lost takes nothing": {shared, []oda.API{newAPI("a", "x", "/p/a", 1), newAPI("b", "y", "/p", 2), newAPI("c", "z", "/p/b", 3)},
			map[string]string{"b/y": "the path overlaps with /p/a of ExposedAPI a/x" + onGateway}},
		"the oldest in the way is named": {shared, []oda.API{newAPI("a", "y", "/p/b", 2), newAPI("a", "x", "/p/a", 1), newAPI("b", "z", "/p", 3)},
			map[string]string{"b/z": "the path overlaps with /p/a of ExposedAPI a/x" + onGateway}},
	} {
		t.Run(name, func(t *testing.T) { assert.Equal(t, c.want, rivals(c.all, c.settings)) })
	}
}

func TestTheRouteOfSomebodyElseKeepsItsPaths(t *testing.T) {
	foreign := newVirtualService(t, `{hosts: [h, "*"], gateways: [canvas/other, canvas/g], http: [{match: [{uri: {prefix: /p}}]}]}`)
	foreign.SetCreationTimestamp(metav1.Unix(2, 0))
	old, young := newAPI("a", "old", "/p/v4", 1), newAPI("a", "young", "/p/v5", 3)
	assert.Len(t, rivals([]oda.API{young}, shared, foreign), 1)
	assert.Len(t, rivals([]oda.API{newAPI("ns", "young", "/p/v5", 3)}, shared, foreign), 1, "also those of its own namespace")
	assert.Empty(t, rivals([]oda.API{old}, shared, foreign, routeOf(old, shared)), "an older API keeps the path that it has")
	assert.Contains(t, rivals([]oda.API{old, young}, shared, foreign, routeOf(old, shared)), "a/young", "whatever is older")
	public := shared
	public.PublicHostname = "elsewhere"
	assert.Empty(t, rivals([]oda.API{young}, public, foreign), "another host is another route")
}

// Requests for one host must not reach the Service of another.
func TestOnlyRoutesOfTheSameHostComeFirst(t *testing.T) {
	hosts := shared
	hosts.HostFromSpec = true
	for host, want := range map[string]int{"a.example.com": 1, "b.example.com": 0, "": 1} {
		crew, metrics := newAPI("a", "crew", "/crew", 1), newAPI("a", "metrics", "/crew/metrics", 2)
		crew.Hostname, metrics.Hostname = "a.example.com", host
		d := NewDirectory(func([]oda.Key) {})
		for _, a := range []oda.API{crew, metrics} {
			d.Set(a, hosts)
			d.SetVirtualService(routeOf(a, hosts))
		}
		assert.Len(t, placeOf(d, crew, hosts).Longer, want, host)
	}
}

// follower is a Directory in use, with the APIs that it enqueued.
type follower struct {
	*Directory
	changed []oda.Key
}

func follow() *follower {
	f := &follower{}
	f.Directory = NewDirectory(func(keys []oda.Key) { f.changed = append(f.changed, keys...) })
	starter := newAPI("start", "start", "/start", 0)
	f.Set(starter, shared)
	f.Place(starter, shared)
	f.Forget(starter.Key)
	return f
}

// placeOf returns the place of an API that is known.
func placeOf(d interface {
	Place(oda.API, oda.Settings) (Place, bool)
}, a oda.API, s oda.Settings) Place {
	place, _ := d.Place(a, s)
	return place
}

// The owner of an old API could take any path otherwise.
func TestWhoHasAPathKeepsIt(t *testing.T) {
	d := follow()
	old, young := newAPI("a", "old", "/idle", 1), newAPI("b", "young", "/payments", 2)
	for _, a := range []oda.API{old, young} {
		d.Set(a, shared)
		d.SetVirtualService(routeOf(a, shared))
	}
	d.changed = nil
	old.Path = "/payments"
	d.SetVirtualService(routeOf(old, shared)) // by hand, to pretend that the path is served
	d.Set(old, shared)
	assert.Equal(t, []oda.Key{old.Key}, d.changed, "no other API changes")
	require.NotNil(t, placeOf(d, old, shared).Conflict)
	assert.Equal(t, "the path is /payments of ExposedAPI b/young, which came first, on gateway canvas/g, host *", placeOf(d, old, shared).Conflict.String())

	d.ForgetVirtualService(client.ObjectKeyFromObject(routeOf(young, shared))) // it was deleted, and comes back
	old.Generation++
	d.Set(old, shared)
	assert.Nil(t, placeOf(d, young, shared).Conflict)

	young.Path, d.changed = "/elsewhere", nil
	d.Set(young, shared)
	assert.Equal(t, []oda.Key{old.Key}, d.changed, "the path is free")
	assert.Nil(t, placeOf(d, old, shared).Conflict)

	young.Path = "/payments"
	assert.Contains(t, rivals([]oda.API{old, young}, shared, routeOf(young, shared)), "a/old", "the same for a program that starts later")
}

func TestTheRouteOfAnAPIThatIsNotKnownYetKeepsItsPath(t *testing.T) {
	gone, next := newAPI("a", "gone", "/p", 1), newAPI("b", "next", "/p", 2)
	d := follow()
	d.SetVirtualService(routeOf(gone, shared))
	d.Set(next, shared)
	require.NotNil(t, placeOf(d, next, shared).Conflict)
	assert.Equal(t, gone.Key, placeOf(d, next, shared).Conflict.Winner)
	d.changed = nil
	d.ForgetVirtualService(client.ObjectKeyFromObject(routeOf(gone, shared))) // the garbage collector was there
	assert.Equal(t, []oda.Key{next.Key}, d.changed)
	assert.Nil(t, placeOf(d, next, shared).Conflict)
}

func TestWhatAVirtualServiceStillServesIsNotFree(t *testing.T) {
	moved, next := newAPI("a", "moved", "/payments", 1), newAPI("b", "next", "/payments", 2)
	d := follow()
	d.Set(moved, shared)
	d.SetVirtualService(routeOf(moved, shared))
	moved.Path = "/tmp" // while it is paused, or with a port that is none
	d.Set(moved, shared)
	d.Set(next, shared)
	assert.Nil(t, placeOf(d, moved, shared).Conflict)
	require.NotNil(t, placeOf(d, next, shared).Conflict)
	d.SetVirtualService(routeOf(moved, shared))
	assert.Nil(t, placeOf(d, next, shared).Conflict)
}

func TestOtherSettingsTakeNoPathAway(t *testing.T) {
	old, young := newAPI("a", "old", "/payments", 1), newAPI("b", "young", "/payments", 2)
	for _, settings := range []oda.Settings{{Gateway: "canvas/other"}, {Gateway: "canvas/g", PublicHostname: "h"}, {Gateway: "canvas/g", SegmentSafePrefix: true}} {
		assert.Contains(t, rivals([]oda.API{old, young}, settings, routeOf(young, shared)), "a/old")
		assert.Contains(t, rivals([]oda.API{old, young}, shared, routeOf(young, settings)), "a/old")
	}
}

func TestAnAPIWithoutAPathClaimsNothing(t *testing.T) {
	assert.Empty(t, rivals([]oda.API{newAPI("a", "x", "", 1), newAPI("a", "y", "p", 1), newAPI("b", "z", "/p", 2)}, shared))
}

func TestASpecThatIsNewerThanItsEventCounts(t *testing.T) {
	d := follow()
	old, young := newAPI("a", "old", "/idle", 1), newAPI("b", "young", "/payments", 2)
	d.Set(old, shared)
	d.Set(young, shared)
	d.SetVirtualService(routeOf(young, shared))
	before := old
	old.Path, old.Generation = "/payments", 2
	assert.NotNil(t, placeOf(d, old, shared).Conflict)
	d.Set(before, shared) // an event that comes late
	assert.NotNil(t, placeOf(d, old, shared).Conflict)
	old.UID = "another"
	_, known := d.Place(old, shared)
	assert.False(t, known)
}

// Istio prefers the route that names a request's host.
func TestAnAPIWithTheGatewaysNameTakesNoPathOfThoseWithoutAName(t *testing.T) {
	settings := oda.Settings{Gateway: "canvas/g", HostFromSpec: true}
	first, second, third := newAPI("a", "x", "/p", 1), newAPI("b", "x", "/p", 2), newAPI("c", "x", "/p", 3)
	second.Hostname = "gateway.example.com"
	assert.Contains(t, rivals([]oda.API{first, second}, settings), "b/x")
	third.Hostname = "other.example.com"
	assert.Empty(t, rivals([]oda.API{second, third}, settings), "two names are two hosts")
}

func TestLongerPathsStandBeforeAShorterOne(t *testing.T) {
	all := []oda.API{
		newAPI("a", "root", "/", 1), newAPI("a", "crew", "/crew", 2), newAPI("a", "slash", "/crew/", 3), newAPI("a", "metrics", "/crew/metrics", 4),
		newAPI("a", "deep", "/crew/metrics/deep", 5), newAPI("a", "other", "/cr", 6), newAPI("b", "elsewhere", "/x", 7),
	}
	for _, settings := range []oda.Settings{shared, {Gateway: "canvas/g", SegmentSafePrefix: true}} {
		d := follow()
		for _, a := range all {
			d.Set(a, settings)
			d.SetVirtualService(routeOf(a, settings))
		}
		longer := func(i int) (out []any) {
			for _, rule := range placeOf(d, all[i], settings).Longer {
				destination := rule.(map[string]any)["route"].([]any)[0].(map[string]any)["destination"]
				out = append(out, destination.(map[string]any)["host"])
			}
			return out
		}
		assert.Empty(t, longer(0), "Istio puts / last by itself")
		assert.Equal(t, []any{"deep", "metrics", "slash"}, longer(1))
		assert.Equal(t, []any{"deep", "metrics"}, longer(2))
		assert.Equal(t, []any{"deep"}, longer(3))
		if settings.SegmentSafePrefix {
			assert.Empty(t, longer(5))
		} else {
			assert.Equal(t, []any{"deep", "metrics", "slash", "crew"}, longer(5))
		}

		// The rules before its own are not what an API serves itself.
		d.SetVirtualService(routeOf(all[1], settings, placeOf(d, all[1], settings).Longer...))
		assert.Equal(t, []any{"deep", "metrics", "slash"}, longer(1))
		d.changed = nil
		d.Forget(all[3].Key)
		d.ForgetVirtualService(client.ObjectKeyFromObject(routeOf(all[3], settings)))
		assert.Contains(t, d.changed, all[1].Key)
		assert.Equal(t, []any{"deep", "slash"}, longer(1))
	}
}

// After any sequence of changes, a Directory must equal a new one with the final state, and must have reported all APIs
// whose place changed.
func TestFollowingChangesComesToTheSameAsStartingAnew(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		settings := oda.Settings{Gateway: "canvas/g", SegmentSafePrefix: rapid.Bool().Draw(t, "safe")}
		paths := []string{"/", "/a", "/a/", "/ab", "/a/b", "/a/b/c", "/c", "/c/d"}
		d, known, before := follow(), map[oda.Key]oda.API{}, map[oda.Key]Place{}
		for range rapid.IntRange(1, 30).Draw(t, "steps") {
			a := newAPI(rapid.SampledFrom([]string{"n", "m"}).Draw(t, "namespace"), fmt.Sprint(rapid.IntRange(0, 5).Draw(t, "name")),
				rapid.SampledFrom(paths).Draw(t, "path"), rapid.Int64Range(0, 3).Draw(t, "age"))
			d.changed = nil
			if _, found := known[a.Key]; found && rapid.Bool().Draw(t, "delete") {
				d.Forget(a.Key)
				delete(known, a.Key)
				d.ForgetVirtualService(client.ObjectKeyFromObject(routeOf(a, settings)))
			} else {
				d.Set(a, settings)
				known[a.Key] = a
			}
			// The reconciler routes the APIs that have a place, and no others, until nothing changes any more.
			for last := -1; last != len(d.changed); {
				last = len(d.changed)
				for _, each := range known {
					if vs := routeOf(each, settings); placeOf(d, each, settings).Conflict == nil {
						d.SetVirtualService(vs)
					} else {
						d.ForgetVirtualService(client.ObjectKeyFromObject(vs))
					}
				}
			}
			late := NewDirectory(func([]oda.Key) {})
			for _, each := range known {
				late.Set(each, settings)
				if placeOf(d, each, settings).Conflict == nil {
					late.SetVirtualService(routeOf(each, settings))
				}
			}
			for key, each := range known {
				now := placeOf(d, each, settings)
				require.Equal(t, placeOf(late, each, settings), now, "%v", key)
				if key != a.Key && !assert.ObjectsAreEqual(before[key], now) {
					require.Contains(t, d.changed, key)
				}
				before[key] = now
			}
		}
	})
}
