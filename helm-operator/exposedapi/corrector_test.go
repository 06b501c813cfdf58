// SPDX-License-Identifier: Apache-2.0

package exposedapi

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/paths"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
)

// guardedShop returns a source whose cluster has the route of the API shop. That route has a rule for /shop/admin,
// which no API has, before its own rule.
func guardedShop(t *testing.T, settings config.APISettings, others ...client.Object) *Source {
	t.Helper()
	const rule = "{match: [{uri: {prefix: %s}}], route: [{destination: {host: %s}}]}"
	route := object(t, `
apiVersion: networking.istio.io/v1
kind: VirtualService
metadata:
  name: shop
  namespace: a
  labels: {`+apply.OwnerUIDLabel+`: u}
  ownerReferences: [{apiVersion: oda.tmforum.org/v1, kind: ExposedAPI, name: shop, uid: u, controller: true}]
spec:
  hosts: ['*']
  gateways: [g]
  http: [`+fmt.Sprintf(rule, "/shop/admin", "admin")+", "+fmt.Sprintf(rule, "/shop", "shop")+"]")
	server := fake.NewClientBuilder().WithObjects(append(others, route)...).Build()
	c := &Cluster{
		cached: server, client: server, kinds: map[string]*Source{}, paths: paths.NewDirectory(func([]oda.Key) {}),
	}
	c.corrector = &corrector{cluster: c}
	c.routeKind.Store(new(route.GroupVersionKind()))
	return c.Source(oda.KindExposedAPI, settings)
}

// destinationsWhileInvalid reports the API shop as invalid, runs the corrector, and returns the routed Services.
func destinationsWhileInvalid(t *testing.T, s *Source, annotations map[string]string) string {
	t.Helper()
	shop := object(t, "{kind: ExposedAPI, metadata: {name: shop, namespace: a}}")
	shop.SetAnnotations(annotations)
	s.cluster.corrector.setUndeployable(shop, true)
	request := reconcile.Request{NamespacedName: client.ObjectKey{Namespace: "a"}}
	_, err := s.cluster.corrector.Reconcile(t.Context(), request)
	require.NoError(t, err)

	routes, err := s.cluster.routes(t.Context(), "a")
	require.NoError(t, err)
	var services []string
	for _, route := range routes {
		rules, _, _ := unstructured.NestedSlice(route.Object, "spec", "http")
		for _, rule := range rules {
			destination := rule.(map[string]any)["route"].([]any)[0].(map[string]any)["destination"]
			services = append(services, destination.(map[string]any)["host"].(string))
		}
	}
	return strings.Join(services, " ")
}

func TestTheCorrectorKeepsRulesWhoseDriftIsIgnored(t *testing.T) {
	for rules, want := range map[string]string{
		"":                           "shop",
		"VirtualService:/spec/hosts": "shop",
		"VirtualService:/spec/http":  "admin shop",
		"*:/spec":                    "admin shop",
	} {
		s := guardedShop(t, config.APISettings{})
		annotations := map[string]string{operating.IgnoreDriftAnnotation: rules}
		assert.Equal(t, want, destinationsWhileInvalid(t, s, annotations), "annotation %s", rules)

		ofWatch, err := config.ParseIgnoreRules(rules)
		require.NoError(t, err)
		s = guardedShop(t, config.APISettings{IgnoreDrift: ofWatch})
		assert.Equal(t, want, destinationsWhileInvalid(t, s, nil), "watch %s", rules)
	}
}

// Without its own rule, the last copy would pass for that rule, and would outlive its API.
func TestAnInvalidAPILosesItsCopiesWithItsOwnRule(t *testing.T) {
	alias := object(t, `
apiVersion: v1
kind: Service
metadata: {name: shop, namespace: a}
spec: {type: ExternalName}`)
	original := object(t, `
apiVersion: networking.istio.io/v1
kind: VirtualService
metadata:
  name: admin
  namespace: a
  ownerReferences: [{apiVersion: oda.tmforum.org/v1, kind: ExposedAPI, name: admin, uid: v, controller: true}]
spec:
  hosts: ['*']
  gateways: [g]
  http: [{match: [{uri: {prefix: /shop/admin}}], route: [{destination: {host: admin}}]}]`)
	s := guardedShop(t, config.APISettings{}, alias, original)
	assert.NotContains(t, destinationsWhileInvalid(t, s, nil), "shop")

	require.NoError(t, s.cluster.client.Delete(t.Context(), original))
	assert.Empty(t, destinationsWhileInvalid(t, s, nil))
}
