//go:build slow

package exposedapi_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/env"
)

func TestARefusedPolicyKeepsTheRouteAndSaysNothingElse(t *testing.T) {
	t.Parallel()
	s := open(t, shared.With(t), "refused-change", "APIOPERATORISTIO_UNSUPPORTEDPOLICIES=refuse",
		"APIOPERATORISTIO_CORS=true")
	const api = "exposedapi/shop"
	s.Apply(env.ExposedAPI("shop", "/shop", "CORS: {enabled: true, allowOrigins: shop.example.com}"))
	s.Says(api, "PoliciesEnforced", "False", `"shop.example.com"`)
	s.Says(api, "Deployed", "True")

	s.Apply(env.ExposedAPI("shop", "/shop", "template: x"))
	refused := s.Says(api, "Routed", "False NotDeployed", "still exists", "spec.template")
	assert.NotContains(t, env.Field(refused, ".status.conditions[*].message"), "not exposed")
}
