//go:build slow

// SPDX-License-Identifier: Apache-2.0

package exposedapi_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/oda"
)

// openShop prepares the API shop with APIs below its path. Each API has the Service of its name.
func openShop(t *testing.T, namespace string, below []string, variables ...string) *canvas {
	t.Helper()
	s := open(t, shared.With(t), namespace, variables...)
	s.gateway()
	s.service("shop")
	s.api("shop", "/shop", "implementation: shop")
	for _, name := range below {
		s.service(name)
		s.api(name, "/shop/"+name, "implementation: "+name)
	}
	return s
}

func TestTheRouteOfAnInvalidAPILeadsToNoDeletedOrMovedAPI(t *testing.T) {
	const route = "virtualservice/shop"
	t.Parallel()
	s := openShop(t, "copies-invalid", []string{"a", "b", "c", "d"}, oda.EnvAllowExternalName+"=true")
	s.Becomes(route, destinations, "d c b a shop")
	s.Patch("exposedapi/shop", `{"spec":{"implementation":"No.Name","path":"no path"}}`)
	s.Says("exposedapi/shop", "Irreconcilable", "True")

	s.Delete("exposedapi/a")
	s.Patch("exposedapi/b", `{"spec":{"path":"/elsewhere"}}`)
	s.Patch("exposedapi/c", `{"spec":{"implementation":"b"}}`)
	s.Becomes(route, destinations, "d b shop")
	s.Says("exposedapi/c", "Routed", "True")
	s.Delete(route)
	s.Becomes(route, destinations, "d b shop") // A repair restores no outdated copy.

	s.api("a", "/shop/a", "implementation: a")
	s.Becomes(route, destinations, "d b a shop")
	s.Says("exposedapi/a", "Routed", "True")
	s.Delete("exposedapi/a")

	s.stop()
	s.Delete("exposedapi/d")
	s.restart(oda.EnvAllowExternalName + "=true")
	s.Becomes(route, destinations, "b shop")
	s.StaysIdle(s.user, s.Idle(s.user))
}

func TestAPausedAPIKeepsAnOutdatedCopyAndIsNotRouted(t *testing.T) {
	const route = "virtualservice/shop"
	t.Parallel()
	s := openShop(t, "copies-paused", []string{"a", "b"})
	s.Becomes(route, destinations, "b a shop")
	s.Kubectl("annotate", "exposedapi/shop", "datapower.ibm.com/pause=true")
	s.Idle(s.user)

	s.Delete("exposedapi/a")
	s.Says("exposedapi/shop", "Routed", "False NotDeployed", "outdated rule")
	s.Gone("virtualservice/a")
	s.alias("b") // The corrector has checked the route when this rule is gone.
	s.Becomes(route, destinations, "a shop")

	s.Kubectl("annotate", "exposedapi/shop", "datapower.ibm.com/pause-")
	s.Becomes(route, destinations, "shop")
	s.Says("exposedapi/shop", "Routed", "True")
}

func TestAnAPITakesBackTheRouteThatHasOutlivedIt(t *testing.T) {
	const route = "virtualservice/shop"
	t.Parallel()
	s := openShop(t, "copies-orphan", nil)
	uid := s.Field(route, ".metadata.uid")
	s.Kubectl("delete", "exposedapi/shop", "--cascade=orphan")
	s.Idle(s.user)

	s.api("shop", "/shop", "implementation: shop")
	s.Says("exposedapi/shop", "Routed", "True")
	assert.Equal(t, uid+" shop", s.Field(route, "{.metadata.uid} {.metadata.ownerReferences[0].name}"))
}
