//go:build slow

package exposedapi_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const path = "/ctk/tmf-api/productCatalogManagement/v4"

func TestTheLifeOfAnAPI(t *testing.T) { live(t, shared.With(t)) }

func live(t *testing.T, e *env.Env) {
	s := open(t, e, "life")
	s.gateway()
	s.service("prodcatapi")
	const api, route, ready = "exposedapi/catalog", "virtualservice/catalog", ".status.implementation.ready"
	since := s.Now()
	s.api("catalog", path, "developerUI: "+path+"/docs")
	got := s.Get(api)
	assert.Equal(t, map[string]any{
		"name": "catalog", "uid": s.Field(route, ".metadata.uid"), "path": path, "port": int64(8080), "implementation": "prodcatapi",
		"url": "https://203.0.113.10" + path, "developerUI": "https://203.0.113.10" + path + "/docs", "ip": "203.0.113.10",
	}, got.Object["status"].(map[string]any)["apiStatus"])
	for condition, want := range map[string]string{"Routed": "True Routed", "Deployed": "True UpToDate", "Ready": "False NoReadyEndpoint"} {
		assert.Regexp(t, "^"+want, env.Condition(got, condition))
	}
	assert.Empty(t, env.Condition(got, "Monitored"))
	assert.Equal(t, "false", env.Field(got, ready))
	assert.Equal(t, 1, s.writes(since, "catalog"))

	// Readiness, in both directions, from every slice.
	since = s.Now()
	s.endpoints("IPv4", "false")
	s.endpoints("IPv6", "null", "false")
	s.Becomes(api, ready, "true")
	s.endpoints("IPv6")
	s.Becomes(api, ready, "false")
	assert.Equal(t, 2, s.writes(since, "catalog"), "one for each change")

	since = s.Now()
	s.Patch(api, `{"spec":{"path":"/new/v4"}}`)
	s.Becomes(api, url, "https://203.0.113.10/new/v4")
	assert.Equal(t, 1, s.writes(since, "catalog"))

	// What is changed by hand comes back. The UID of a route that is made anew is one write.
	s.Patch(route, `{"spec":{"hosts":["else.example.com"]}}`)
	s.Becomes(route, ".spec.hosts[*]", "*")
	since = s.Idle(s.user)
	uid := s.Field(route, ".metadata.uid")
	s.Delete(route)
	s.Becomes(api, ".status.apiStatus.uid", s.Changes(route, ".metadata.uid", uid))
	assert.Equal(t, 1, s.writes(since, "catalog"))

	// What cannot be deployed leaves the URL that works.
	s.Patch(api, `{"spec":{"port":80800}}`)
	got = s.Says(api, "Routed", "False NotDeployed", "80800 is no port")
	assert.Equal(t, "https://203.0.113.10/new/v4", env.Field(got, url))
	s.Patch(api, `{"spec":{"port":8080}}`)
	s.Says(api, "Routed", "True Routed")

	s.address()
	assert.Empty(t, env.Field(s.Says(api, "Routed", "False AddressPending"), url))
	s.address(`{"hostname":"lb.example.com"}`)
	s.Becomes(api, url, "https://lb.example.com/new/v4")
	assert.Equal(t, "lb.example.com", s.Field(api, ".status.apiStatus.ip"))

	s.Delete("gateway/component-gateway")
	s.Says(api, "Routed", "False GatewayNotFound")
	s.Event("catalog", "GatewayNotFound", "component-gateway does not exist")
	s.gateway()
	s.Says(api, "Routed", "True Routed")

	// What another controller writes stays, and nobody writes in a circle.
	s.PatchStatus(api, `{"status":{"kopf":{"progress":"x"}}}`)
	since = s.Idle(s.user)
	s.Kubectl("annotate", api, "touched=1")
	s.Kubectl("annotate", "service/istio-ingress", "touched=1")
	s.endpoints("IPv4", "false", "false")
	s.StaysIdle(s.user, since)
	assert.Equal(t, "True", s.Field(api, `.status.conditions[?(@.type=="Deployed")].status`))

	s.Delete(api)
	s.Gone(route)
	s.Apply(env.ExposedAPI("lost", path, "implementation: other"))
	s.Says("exposedapi/lost", "Ready", "False ServiceNotFound")
	s.Event("lost", "ServiceNotFound", s.Namespace+"/other")
	s.service("other")
	s.Says("exposedapi/lost", "Ready", "False NoReadyEndpoint")
}

func TestEveryServedVersionAndTheKindsOfOldGetAStatus(t *testing.T) {
	t.Parallel()
	s := open(t, shared.With(t), "versions")
	s.gateway()
	for i, kind := range []string{"exposedapis.v1", "exposedapis.v1beta4", "exposedapis.v1beta3", "apis.v1beta4", "apis.v1beta2"} {
		resource, version, _ := strings.Cut(kind, ".")
		s.Apply(strings.NewReplacer("oda.tmforum.org/v1", "oda.tmforum.org/"+version, "kind: ExposedAPI", "kind: "+map[string]string{"exposedapis": "ExposedAPI", "apis": "API"}[resource]).
			Replace(env.ExposedAPI(fmt.Sprintf("catalog-%d", i), fmt.Sprintf("/v%d", i), "apitype: openapi")))
		s.Becomes(fmt.Sprintf("%s.oda.tmforum.org/catalog-%d", kind, i), url, fmt.Sprintf("https://203.0.113.10/v%d", i))
	}

	// The same API by its name of old keeps off its successor's release.
	s.Apply(strings.NewReplacer("ExposedAPI", "API", "apiType", "apitype", "forum.org/v1", "forum.org/v1beta4").Replace(env.ExposedAPI("catalog-0", "/v0")))
	s.Says("apis.v1beta4.oda.tmforum.org/catalog-0", "Deployed", "True")
	s.Delete("apis.v1beta4.oda.tmforum.org/catalog-0")
	s.Gone("apis.v1beta4.oda.tmforum.org/catalog-0")
	s.Idle(s.user)
	assert.Equal(t, "ExposedAPI", s.Field("virtualservice/catalog-0", ".metadata.ownerReferences[*].kind"))
}

func TestEveryURLFollowsTheLoadBalancerWithOneWriteEach(t *testing.T) {
	const apis = 100
	s := open(t, shared.With(t), "many")
	s.gateway()
	since := s.Now()
	var all []string
	for i := range apis {
		all = append(all, env.ExposedAPI(fmt.Sprintf("api-%d", i), fmt.Sprintf("/api-%d/v4", i)))
	}
	s.Apply(strings.Join(all, "---\n"))
	follow := func(address string) {
		t.Helper()
		s.Eventually("all URLs have the address "+address, func() bool {
			list := &unstructured.UnstructuredList{}
			list.SetAPIVersion("oda.tmforum.org/v1")
			list.SetKind("ExposedAPIList")
			require.NoError(t, s.Kube.List(t.Context(), list, client.InNamespace(s.Namespace)))
			right := 0
			for _, api := range list.Items {
				if env.Field(&api, url) == "https://"+address+"/"+api.GetName()+"/v4" {
					right++
				}
			}
			return right == apis
		})
		assert.Equal(t, apis, s.writes(since, "api-"), "one write for each")
	}
	follow("203.0.113.10")
	since = s.Now()
	s.address(`{"ip":"203.0.113.20"}`)
	follow("203.0.113.20")
}
