// SPDX-License-Identifier: Apache-2.0

package paths

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"pgregory.net/rapid"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
)

// restored returns a VirtualService as a backup has it: with the operator's label, and without an owner reference.
func restored(vs *unstructured.Unstructured) *unstructured.Unstructured {
	vs.SetOwnerReferences(nil)
	vs.SetLabels(map[string]string{apply.OwnerUIDLabel: "former"})
	return vs
}

// ownRule returns the rule that the chart renders for an API.
func ownRule(a oda.API, s oda.Settings) any {
	rules, _, _ := unstructured.NestedSlice(routeOf(a, s).Object, "spec", "http")
	return rules[0]
}

func TestRestoredAPIsGetTheirRoutesBackInAnyOrder(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		shop, admin := newAPI("a", "shop", "/shop", 1), newAPI("a", "admin", "/shop/admin", 1)
		shop.Kind = rapid.SampledFrom([]string{oda.KindExposedAPI, oda.KindLegacyAPI}).Draw(t, "kind")
		copies := []any{ownRule(admin, shared)}
		d := follow()
		steps := []func(){
			func() { d.Set(shop, shared) },
			func() { d.Set(admin, shared) },
			func() { d.SetVirtualService(restored(routeOf(shop, shared, copies...))) },
			func() { d.SetVirtualService(restored(routeOf(admin, shared))) },
		}
		for _, i := range rapid.Permutation([]int{0, 1, 2, 3}).Draw(t, "order") {
			steps[i]()
		}
		require.Equal(t, Place{Longer: copies}, placeOf(d, shop, shared))
		require.Equal(t, Place{}, placeOf(d, admin, shared))
	})
}

func TestARouteWithoutAControllerBelongsOnlyToTheAPIOfItsName(t *testing.T) {
	const taken = "the path is /orders of VirtualService a/orders, which came first, on gateway canvas/g, host *"
	orders, other := newAPI("a", "orders", "/orders", 1), newAPI("a", "other", "/orders", 2)
	unlabelled := restored(routeOf(orders, shared))
	unlabelled.SetLabels(nil)
	assert.Equal(t, map[string]string{"a/orders": taken}, rivals([]oda.API{orders}, shared, unlabelled))

	d := follow()
	d.SetVirtualService(restored(routeOf(orders, shared)))
	d.Set(orders, shared)
	d.Set(other, shared)
	assert.Nil(t, placeOf(d, orders, shared).Conflict)
	d.Forget(orders.Key)
	require.NotNil(t, placeOf(d, other, shared).Conflict, "an orphan keeps its path")
	assert.Equal(t, taken, placeOf(d, other, shared).Conflict.String())
}

func TestARouteWithAnOutdatedCopyIsNotDeployed(t *testing.T) {
	shop, admin := newAPI("a", "shop", "/shop", 1), newAPI("a", "admin", "/shop/admin", 2)
	d := follow()
	d.Set(shop, shared)
	d.Set(admin, shared)
	d.SetVirtualService(routeOf(admin, shared))
	d.SetVirtualService(routeOf(shop, shared))
	assert.True(t, d.IsDeployed(shop.Key, nil), "a missing copy is reported by the API below")
	d.SetVirtualService(routeOf(shop, shared, ownRule(admin, shared)))
	assert.True(t, d.IsDeployed(shop.Key, nil))

	d.changed = nil
	d.Forget(admin.Key)
	assert.False(t, d.IsDeployed(shop.Key, nil))
	assert.Contains(t, d.changed, shop.Key, "the status must be computed again")
}
