// SPDX-License-Identifier: Apache-2.0

//go:build integration

package journeys_test

import (
	"testing"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

func TestOnlyAnOpenAndPublicAPIWithAFreePathIsRouted(t *testing.T) {
	e := begin(t, "private")
	const answers = "{range .spec.http[*]}{.route[0].destination.host}{.directResponse.status};{end}"
	e.Apply(env.Manifest("v1", "Service", "prodcatapi", "{ports: [{port: 8080}]}"))
	e.Apply(env.ExposedAPI("admin", "/private/admin"))
	e.Becomes("virtualservice/admin", answers, "prodcatapi;")

	e.Apply(env.ExposedAPI("second", "/private/admin", "implementation: other"))
	e.Says("exposedapi/second", "Routed", "False PathConflict")
	e.Delete("exposedapi/second")
	e.Gone("exposedapi/second")

	e.Patch("exposedapi/admin", `{"spec":{"apiKeyVerification":{"enabled":true}}}`)
	e.Says("exposedapi/admin", "Routed", "False PolicyNotEnforced")
	e.Becomes("virtualservice/admin", answers, "503;")

	e.Patch("exposedapi/admin", `{"spec":{"apiKeyVerification":null,"segment":"securityFunction"}}`)
	e.Gone("virtualservice/admin")

	e.Delete("exposedapi/admin")
	e.Gone("exposedapi/admin")
}
