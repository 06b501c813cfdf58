//go:build slow

package exposedapi_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAPausedAPILosesOnlyTheRulesForAnExternalNameService(t *testing.T) {
	t.Parallel()
	s := open(t, shared.With(t), "paused-alias")
	s.gateway()
	s.service("desk")
	s.service("hub")
	s.api("desk", "/crew", "implementation: desk")
	s.api("hub", "/crew/hub", "implementation: hub")
	s.Becomes("virtualservice/desk", destinations, "hub desk")
	uid := s.Field("virtualservice/desk", ".metadata.uid")
	s.Kubectl("annotate", "exposedapi/desk", "datapower.ibm.com/pause=true")
	s.Idle(s.user)

	s.alias("hub")
	s.Becomes("virtualservice/desk", destinations, "desk")
	assert.Equal(t, uid, s.Field("virtualservice/desk", ".metadata.uid"))
	s.Says("exposedapi/desk", "Routed", "True")

	s.Kubectl("delete", "service/hub")
	s.service("hub")
	s.Kubectl("annotate", "exposedapi/desk", "datapower.ibm.com/pause-")
	s.Becomes("virtualservice/desk", destinations, "hub desk")
}

func TestAPausedAPIIsRoutedOnlyWithTheCORSPolicyOfItsSpec(t *testing.T) {
	t.Parallel()
	s := open(t, shared.With(t), "paused-cors", "APIOPERATORISTIO_CORS=true")
	s.gateway()
	s.service("hub")
	apis := map[string]struct{ cors, pause, change string }{
		"narrowed": {"enabled: true", "true", `"allowOrigins":"https://shop.example.com"`},
		"enabled":  {"enabled: false", "1h", `"enabled":true`},
		"detailed": {
			"enabled: true, allowCredentials: true, allowOrigins: 'https://*.example.com, https://example.org', " +
				"handlePreflightRequests: {enabled: true, allowMethods: 'PUT, GET', allowHeaders: A, maxAge: 0}",
			"true", `"handlePreflightRequests":{"maxAge":60}`,
		},
	}
	for name, c := range apis {
		api := "exposedapi/" + name
		s.api(name, "/"+name, "implementation: hub", "CORS: {"+c.cors+"}")
		s.Kubectl("annotate", api, "datapower.ibm.com/pause="+c.pause)
		s.Patch(api, `{"spec":{"developerUI":"/docs"}}`)
		s.Says(api, "Routed", "True")
		s.Patch(api, `{"spec":{"CORS":{`+c.change+`}}}`)
		s.Says(api, "Routed", "False NotDeployed")
	}
}
