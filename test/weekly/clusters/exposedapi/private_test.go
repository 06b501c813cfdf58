//go:build slow

// SPDX-License-Identifier: Apache-2.0

package exposedapi_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const (
	responses = ".spec.http[*].directResponse.status"
	// answers has the Service or the status of each rule.
	answers = "{range .spec.http[*]}{.route[0].destination.host}{.directResponse.status};{end}"

	needsKey   = "apiKeyVerification: {enabled: true}"
	isInternal = "segment: securityFunction"
)

func TestARoutedAPIClosesAndOpensWithItsSpec(t *testing.T) {
	t.Parallel()
	const api = "exposedapi/admin"
	s := openShop(t, "closing", []string{"admin"})
	s.Becomes("virtualservice/shop", answers, "admin;shop;")

	s.Patch(api, `{"spec":{"apiKeyVerification":{"enabled":true}}}`)
	closed := s.Says(api, "Routed", "False PolicyNotEnforced", "spec.apiKeyVerification", "=ignore")
	assert.Equal(t, "https://203.0.113.10/shop/admin", env.Field(closed, url))
	s.Says(api, "Stalled", "True PolicyNotEnforced")
	s.Becomes("virtualservice/admin", answers, "503;")
	s.Becomes("virtualservice/shop", answers, "503;shop;")

	s.Patch(api, `{"spec":{"apiKeyVerification":null}}`)
	s.Says(api, "Routed", "True")
	s.Becomes("virtualservice/shop", answers, "admin;shop;")

	s.Patch(api, `{"spec":{"template":"x","implementation":"No.Name"}}`)
	s.Says(api, "Irreconcilable", "True")
	s.Becomes("virtualservice/admin", answers, "503;")
	s.Delete("virtualservice/admin")
	s.Becomes("virtualservice/admin", answers, "503;") // A repair does not open the API.
	s.Delete(api)
	s.Becomes("virtualservice/shop", answers, "shop;")
	s.StaysIdle(s.user, s.Idle(s.user))
}

func TestAPathThatStaysClosedNamesTheIgnoreDriftRule(t *testing.T) {
	t.Parallel()
	const api, annotation = "exposedapi/tools", "helm.sdk.operatorframework.io/ignore-drift"
	s := openShop(t, "kept-closed", []string{"tools"})
	s.Becomes("virtualservice/shop", answers, "tools;shop;")
	s.Kubectl("annotate", "exposedapi/shop", api, annotation+"=VirtualService:/spec/http")
	s.Patch(api, `{"spec":{"template":"x"}}`)
	s.Becomes("virtualservice/shop", answers, "503;shop;")
	s.Becomes("virtualservice/tools", answers, "503;")

	s.Patch(api, `{"spec":{"template":null}}`)
	s.Says(api, "Routed", "False NotDeployed", "rule VirtualService:/spec/http", "of ExposedAPI kept-closed/tools")
	s.Kubectl("annotate", api, annotation+"-")
	s.Says(api, "Routed", "False RouteShadowed", "rule VirtualService:/spec/http", "of ExposedAPI kept-closed/shop")
	s.Kubectl("annotate", "exposedapi/shop", annotation+"-")
	s.Becomes("virtualservice/shop", answers, "tools;shop;")
	s.Says(api, "Routed", "True")
}

func TestARepairKeepsTheRefusalOfSpellings(t *testing.T) {
	t.Parallel()
	const route, names = "virtualservice/shop", ".spec.http[*].name"
	s := openShop(t, "spellings", nil)
	s.Patch("exposedapi/shop", `{"spec":{"port":80800}}`)
	s.Says("exposedapi/shop", "Routed", "False NotDeployed")
	s.Apply(env.ExposedAPI("admin", "/shop/admin", "implementation: shop", isInternal))
	s.Says("exposedapi/admin", "Routed", "False Internal", "route for /shop of ExposedAPI spellings/shop")
	s.Becomes(route, names, "spellings-of:/shop/admin")

	changes := s.watch(s.Get(route))
	deleted := s.Field(route, ".metadata.uid")
	s.Delete(route)
	repaired := nextVersion(t, changes)
	for string(repaired.GetUID()) == deleted {
		repaired = nextVersion(t, changes)
	}
	assert.Equal(t, "404;404;shop;", env.Field(repaired, answers))
	s.StaysIdle(s.user, s.Idle(s.user))
}

func TestAMaskReplacesARefusalInOneWrite(t *testing.T) {
	t.Parallel()
	const route, mask = "virtualservice/site", ".spec.http[*].rewrite.uriRegexRewrite.rewrite"
	s := open(t, shared.With(t), "masks")
	s.gateway()
	s.service("shop")
	s.api("site", "/", "implementation: shop")
	s.Apply(env.ExposedAPI("sales", "/sales", "implementation: shop", isInternal))
	s.Becomes(route, answers, "404;404;shop;")

	changes := s.watch(s.Get(route))
	s.api("report", "/sales/report", "implementation: reports")
	next := nextVersion(t, changes)
	for next.GetName() != "site" {
		next = nextVersion(t, changes)
	}
	assert.Equal(t, "shop;", env.Field(next, answers))
	assert.Equal(t, "/.not-published", env.Field(next, mask))
	s.Says("exposedapi/sales", "Routed", "False Internal", "is masked")
	s.StaysIdle(s.user, s.Idle(s.user))
}

func TestAnInternalAPILosesTheRoutesOfUpstreamsOperator(t *testing.T) {
	t.Parallel()
	s := open(t, shared.With(t), "internal")
	s.stop()
	s.service("prodcatapi")
	s.Apply(env.ExposedAPI("metrics", "/metrics", "apiType: openmetrics"))
	s.component("managementAPIs", "metrics")
	const route = `{apiVersion: networking.istio.io/v1, kind: VirtualService,
		metadata: {name: %s, ownerReferences: [%s]},
spec: {hosts: ["*"], gateways: [component-gateway], http: [{route: [{destination: {host: prodcatapi}}]}]}}`
	owner := fmt.Sprintf("{apiVersion: oda.tmforum.org/v1, kind: ExposedAPI, name: metrics, uid: %s, controller: true}",
		s.Field("exposedapi/metrics", ".metadata.uid"))
	s.Apply(fmt.Sprintf(route, "metrics", owner))
	s.Apply(fmt.Sprintf(route, "renamed", owner))
	s.Apply(fmt.Sprintf(route, "of-a-user", ""))
	s.restart()

	s.Gone("virtualservice/metrics", "virtualservice/renamed")
	s.There("virtualservice/of-a-user")
	s.There("servicemonitor/metrics")
	s.Becomes("component/ctk", ".status.managementAPIs[0].url",
		"http://prodcatapi.internal.svc.cluster.local:8080/metrics")
}

func TestSaferSettingsReachPausedAndInvalidAPIs(t *testing.T) {
	t.Parallel()
	s := open(t, shared.With(t), "safer", withoutProtection...)
	s.checkChangeToDefaults(t, func() { s.restart() })
}

// checkChangeToDefaults deploys nested APIs with an operator that protects nothing, and lets change replace it.
func (s *canvas) checkChangeToDefaults(t *testing.T, change func()) {
	s.gateway()
	states := []string{"valid", "paused", "invalid"}
	below := map[string]string{"valid": "", "paused": "", "invalid": "", "key": needsKey, "metrics": isInternal}
	for _, outer := range states {
		s.service(outer)
		s.api(outer, "/"+outer, "implementation: "+outer)
		s.api(outer+"-roles", "/"+outer+"/roles", "implementation: "+outer, isInternal)
		for inner, fields := range below {
			s.api(outer+"-"+inner, "/"+outer+"/"+inner, "{implementation: inner-"+inner+", "+fields+"}")
		}
		s.Becomes("virtualservice/"+outer, answers,
			"inner-valid;"+outer+";inner-paused;inner-metrics;inner-key;inner-invalid;"+outer+";")
	}
	paused := []string{"paused", "valid-paused", "paused-paused", "invalid-paused", "paused-key", "paused-roles"}
	for _, api := range paused {
		s.Kubectl("annotate", "exposedapi/"+api, "datapower.ibm.com/pause=true")
	}
	for _, api := range []string{"invalid", "valid-invalid", "paused-invalid", "invalid-invalid", "invalid-key"} {
		s.Patch("exposedapi/"+api, `{"spec":{"implementation":"No.Name"}}`)
		s.Says("exposedapi/"+api, "Irreconcilable", "True")
	}
	changes := s.watch(s.Get("virtualservice/invalid")) // This route was written last.
	change()

	for _, outer := range states {
		want := "inner-valid;404;inner-paused;503;inner-invalid;404;" + outer + ";"
		if outer == "paused" { // The other rules of a paused route keep their places.
			want = "inner-valid;inner-paused;inner-invalid;404;503;404;paused;"
		}
		s.Becomes("virtualservice/"+outer, answers, want)
		s.Becomes("virtualservice/"+outer+"-key", answers, "503;")
		s.Gone("virtualservice/"+outer+"-roles", "virtualservice/"+outer+"-metrics")
	}
	s.StaysIdle(s.user, s.Idle(s.user))
	s.Kubectl("label", "virtualservice/valid", "last=true")
	for isLast := false; !isLast; {
		route := nextVersion(t, changes)
		isLast = route.GetLabels()["last"] != ""
		if slices.Contains(states, route.GetName()) {
			assert.Regexp(s, "^inner-valid;.*inner-paused;.*inner-invalid;", env.Field(route, answers),
				"each version of the route %s has the copies of the open APIs", route.GetName())
		}
	}
}
