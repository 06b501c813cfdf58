//go:build slow

package exposedapi_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// alias turns a Service into one of the type ExternalName for the Service inner.
func (s *canvas) alias(name string) {
	s.Helper()
	s.Patch("service/"+name, fmt.Sprintf(
		`{"spec":{"type":"ExternalName","externalName":"inner.%s.svc.cluster.local"}}`, s.Namespace))
}

func TestAnExternalNameServiceGetsNoRouteUnlessAllowed(t *testing.T) {
	t.Parallel()
	const api = "exposedapi/hub"
	s := open(t, shared.With(t), "alias")
	s.gateway()
	s.service("desk")
	s.service("hub")
	s.api("desk", "/crew", "implementation: desk")
	s.api("hub", "/crew/hub", "implementation: hub")
	s.Becomes("virtualservice/desk", destinations, "hub desk")
	s.Says(api, "Routed", "True")

	s.alias("hub")
	assert.Empty(t, env.Field(s.Says(api, "Routed", "False ExternalNameNotAllowed", oda.EnvAllowExternalName), url))
	s.Gone("virtualservice/hub")
	s.Becomes("virtualservice/desk", destinations, "desk")

	s.restart(oda.EnvAllowExternalName + "=true")
	s.Becomes("virtualservice/desk", destinations, "hub desk")
	s.Says(api, "Routed", "Unknown RouteNotVerified")
	s.service("inner")
	s.Says(api, "Routed", "True")
}

func TestNoStateOfAnAPIKeepsARouteToAnExternalNameService(t *testing.T) {
	t.Parallel()
	s := open(t, shared.With(t), "stuck")
	s.gateway()
	s.service("hub")
	frozen := []string{"paused", "invalid", "deleting", "orphan"}
	for _, name := range frozen {
		s.api(name, "/"+name, "implementation: hub")
	}
	s.api("desk", "/crew", "implementation: desk")
	s.api("hub", "/crew/hub", "implementation: hub")
	s.Becomes("virtualservice/desk", destinations, "hub desk")

	s.Kubectl("annotate", "exposedapi/paused", "datapower.ibm.com/pause=true")
	for _, api := range []string{"exposedapi/invalid", "exposedapi/desk"} {
		s.Patch(api, `{"spec":{"implementation":"No.Name"}}`)
		s.Says(api, "Irreconcilable", "True")
	}
	s.Patch("exposedapi/deleting", `{"metadata":{"finalizers":["example.com/keep"]}}`)
	s.Kubectl("delete", "exposedapi/deleting", "--wait=false")
	s.Kubectl("delete", "exposedapi/orphan", "--cascade=orphan")
	s.Idle(s.user)

	s.alias("hub")
	for _, name := range frozen {
		s.Gone("virtualservice/" + name)
	}
	s.Becomes("virtualservice/desk", destinations, "desk")
	s.StaysIdle(s.user, s.Idle(s.user))
	assert.Nil(t, s.Get("virtualservice/invalid"), "a repair must not restore the route")
	s.Patch("exposedapi/deleting", `{"metadata":{"finalizers":null}}`)
}

// The CRD of the kind API keeps unknown fields, as some CRDs of ODA Canvas do.
func TestASpecCannotSupplyTheOperatorsValues(t *testing.T) {
	t.Parallel()
	s := open(t, shared.With(t), "values")
	api := env.ExposedAPI("catalog", "/v4",
		"operator: {longerPaths: [{route: [{destination: {host: inner.other.svc.cluster.local}}]}]}")
	toLegacy := strings.NewReplacer("ExposedAPI", "API", "apiType", "apitype", "forum.org/v1", "forum.org/v1beta4")
	s.Apply(toLegacy.Replace(api))
	assert.NotEmpty(t, s.Field("apis.v1beta4.oda.tmforum.org/catalog", ".spec.operator.longerPaths"))
	assert.Equal(t, "prodcatapi", env.Field(s.There("virtualservice/catalog"), destinations))
}
