package paths

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// deployed returns a Directory in which each API has a VirtualService of its own age.
func deployed(s oda.Settings, all ...oda.API) *follower {
	d := follow()
	for _, a := range all {
		vs := routeOf(a, s)
		vs.SetCreationTimestamp(metav1.NewTime(a.Created))
		d.Set(a, s)
		d.SetVirtualService(vs)
	}
	return d
}

// A Gateway for one host merges the routes for that host with the routes for all hosts.
func TestALongerPathOfOneHostIsCopiedOnlyForThatHost(t *testing.T) {
	settings := oda.Settings{Gateway: "canvas/g", HostFromSpec: true}
	crew, metrics := newAPI("a", "crew", "/crew", 1), newAPI("a", "metrics", "/crew/metrics", 2)
	metrics.Hostname = "a.example.com"
	d := deployed(settings, crew, metrics)
	d.SetVirtualService(routeOf(crew, settings, placeOf(d, crew, settings).Longer...))
	rivals := d.Rivals(metrics.Key)
	require.Len(t, rivals, 1)
	for authority, want := range map[string]bool{
		"a.example.com": true, "A.example.com:8443": true, "b.example.com": false, "a.example.com.example.org": false,
	} {
		request := Request{Gateway: "canvas/g", Port: 443, Authority: authority, Path: metrics.Path}
		got := rivals[0].Follow(request, &Budget{})
		assert.Equal(t, Outcome{Matches: true, LikeOwn: want, Difference: got.Difference}, got, authority)
		assert.Equal(t, want, got.Difference == "", authority)
	}
}

func TestOfTwoAPIsWithOnePathOnlyTheOlderRuleIsCopied(t *testing.T) {
	crew, v4, v5 := newAPI("a", "crew", "/crew", 1), newAPI("a", "v4", "/crew/v", 3), newAPI("a", "v5", "/crew/v", 2)
	v5.Implementation = v4.Implementation
	d := deployed(shared, crew, v4, v5)
	older := routeOf(v5, shared)
	older.SetCreationTimestamp(metav1.NewTime(v5.Created))
	older.Object["spec"].(map[string]any)["http"].([]any)[0].(map[string]any)["corsPolicy"] = "of v5"
	d.SetVirtualService(older)
	longer := placeOf(d, crew, shared).Longer
	require.Len(t, longer, 1)
	assert.Equal(t, "of v5", longer[0].(map[string]any)["corsPolicy"])
}
