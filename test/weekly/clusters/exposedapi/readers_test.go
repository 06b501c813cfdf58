//go:build slow

package exposedapi_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

func TestTheComponentGetsWhatItsAPIsSay(t *testing.T) {
	t.Parallel()
	s := open(t, shared.With(t), "component")
	s.gateway()
	s.api("core", "/core", "developerUI: /core/docs")
	s.api("security", "/security")
	s.component("coreAPIs", "core")
	s.component("securityAPIs", "security")
	s.endpoints("IPv4", "null")
	const core = "core true https://203.0.113.10/core https://203.0.113.10/core/docs"
	entry := func(list string) string {
		return fmt.Sprintf("{.status.%s[*]['name','ready','url','developerUI']}", list)
	}
	s.Becomes("component/ctk", entry("coreAPIs"), core)
	s.Becomes("component/ctk", entry("securityAPIs"), "security true https://203.0.113.10/security")

	// A list that is written anew, with entries that are not ours, is completed anew.
	s.Patch("component/ctk", fmt.Sprintf(`{"status":{"deployment_status":"In-Progress","coreAPIs":[{"name":"other","uid":"other"},{"name":"core","uid":%q,"ready":false}]}}`,
		s.Field("exposedapi/core", ".metadata.uid")))
	s.Becomes("component/ctk", entry("coreAPIs"), "other "+core)
	assert.Equal(t, "In-Progress", s.Field("component/ctk", ".status.deployment_status"))
	since := s.Idle(s.user)
	s.Patch("component/ctk", `{"status":{"deployment_status":"Complete"}}`)
	s.StaysIdle(s.user, since)

	// A Component that the operator may not write costs no URL.
	s.without("components", "patch")
	s.Patch("component/ctk", fmt.Sprintf(`{"status":{"coreAPIs":[{"name":"core","uid":%q}]}}`, s.Field("exposedapi/core", ".metadata.uid")))
	s.Eventually("the operator is refused", func() bool {
		return slices.ContainsFunc(s.Requests(s.user, since), func(r env.Request) bool {
			return r.ResponseStatus.Code == 403 && strings.Contains(r.RequestURI, "/components/ctk")
		})
	})
	s.Patch("exposedapi/core", `{"spec":{"path":"/new/v4"}}`)
	s.Becomes("exposedapi/core", url, "https://203.0.113.10/new/v4")
}

func TestAnExternalAPIKeepsTheStatusThatItWasGiven(t *testing.T) {
	t.Parallel()
	s := open(t, shared.With(t), "external")
	s.Apply(env.ExposedAPI("external", "/x", `implementation: "<external>"`))
	s.component("coreAPIs", "external")
	s.PatchStatus("exposedapi/external", `{"status":{"apiStatus":{"url":"https://elsewhere.example.com/x","note":"kept"},"implementation":{"ready":true}}}`)
	s.Says("exposedapi/external", "Routed", "False External", "--subresource=status")
	s.Says("exposedapi/external", "Ready", "Unknown External")
	s.Becomes("component/ctk", ".status.coreAPIs[*]['name','ready','url']", "external true https://elsewhere.example.com/x")
	s.Idle(s.user)
	assert.Equal(t, "https://elsewhere.example.com/x kept true", s.Field("exposedapi/external", "{.status.apiStatus['url','note']} {.status.implementation.ready}"))
	assert.Nil(t, s.Get("virtualservice/external"))
}

func TestAllPodsOfTheFullSelectorAreAnnotated(t *testing.T) {
	t.Parallel()
	for mode, annotation := range map[string][2]string{
		"PrometheusAnnotation": {`.metadata.annotations.prometheus\.io/scrape`, "true"},
		"datadogAnnotations": {`.metadata.annotations.ad\.datadoghq\.com/catalog\.checks`, `{"openmetrics": {"instances": [{"openmetrics_endpoint": "` +
			`http://%%host%%:8080/metrics", "namespace": "components", "metrics": [".*"]}]}}`},
	} {
		t.Run(mode, func(t *testing.T) {
			t.Parallel()
			variable := oda.EnvMetrics + "=" + mode
			s := open(t, shared.With(t), strings.ToLower(mode), variable)
			pod := func(name, labels string, containers ...string) {
				s.Apply(fmt.Sprintf("{apiVersion: v1, kind: Pod, metadata: {name: %s, labels: {%s}}, spec: {containers: [{name: %s, image: x}]}}",
					name, labels, strings.Join(containers, ", image: x}, {name: ")))
			}
			annotated := func(pods ...string) {
				t.Helper()
				for _, name := range []string{"first", "late", "other"} {
					s.Becomes("pod/"+name, annotation[0], map[bool]string{true: annotation[1]}[slices.Contains(pods, name)])
				}
			}
			s.service("prodcatapi")
			pod("first", "app: prodcatapi, tier: api, more: x", "istio-proxy", "catalog")
			pod("other", "app: prodcatapi", "catalog")
			s.Apply(env.ExposedAPI("metrics", "/metrics", "apiType: prometheus"))
			s.Says("exposedapi/metrics", "Monitored", "True PodsAnnotated")
			pod("late", "app: prodcatapi, tier: api", "catalog", "more")
			annotated("first", "late")
			s.Patch("pod/late", `{"metadata":{"annotations":null}}`)
			annotated("first", "late")

			// The Service selects others.
			s.Patch("service/prodcatapi", `{"spec":{"selector":{"tier":null}}}`)
			annotated("first", "late", "other")
			s.Patch("service/prodcatapi", `{"spec":{"selector":{"tier":"none"}}}`)
			annotated()
			s.Patch("service/prodcatapi", `{"spec":{"selector":{"tier":"api"}}}`)
			annotated("first", "late")
			since := s.Idle(s.user)
			s.Kubectl("label", "pod/first", "touched=1")
			s.StaysIdle(s.user, since)

			// The API is about something else for a while.
			s.Patch("exposedapi/metrics", `{"spec":{"apiType":"openapi"}}`)
			annotated()
			s.Patch("exposedapi/metrics", `{"spec":{"apiType":"openmetrics"}}`)
			annotated("first", "late")

			// The API is deleted while no operator runs.
			s.stop()
			s.Delete("exposedapi/metrics")
			s.restart(variable)
			annotated()

			// In another mode the annotations are an old operator's.
			s.Apply(env.ExposedAPI("again", "/metrics", "apiType: openmetrics"))
			annotated("first", "late")
			s.restart()
			annotated()

			// Pods keep their annotations while the APIs are not known.
			s.restart(variable)
			annotated("first", "late")
			s.without("exposedapis", "list", "watch")
			s.stop()
			since = s.Now()
			s.restart(variable)
			s.Eventually("the new process has failed to list the APIs three times, with pauses", func() bool {
				return len(slices.DeleteFunc(s.Requests(s.user, since), func(r env.Request) bool {
					return r.ObjectRef.Resource != "exposedapis" || r.ResponseStatus.Code != http.StatusForbidden
				})) >= 3
			})
			annotated("first", "late")
		})
	}
}
