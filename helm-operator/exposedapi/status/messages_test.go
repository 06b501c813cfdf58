package status

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/oda"
)

func TestARedirectBehindALoadBalancerThatTerminatesTLSIsNotVerified(t *testing.T) {
	redirect := server(80, "http", "*")
	redirectingTLS := strings.Replace(server(443, "HTTPS", "*"), "SIMPLE", "SIMPLE, httpsRedirect: true", 1)
	for servers, want := range map[string]string{redirect: unknown, redirect + redirectingTLS: arrives} {
		got := Compute(in(t, shop(), behind(t, servers, stockPorts), func(in *Input) {
			in.Settings.PublicHostname, in.Settings.PublicScheme = "a.example.com", "https"
		}))
		assert.Equal(t, want, says(got, oda.ConditionRouted), servers)
		assert.Equal(t, want == unknown, strings.Contains(message(t, got, oda.ConditionRouted), "X-Forwarded-Proto"))
		assert.Equal(t, "https://a.example.com/shop/v4", got.APIStatus.URL)
	}
}

func TestARefusedChangeMakesNoClaimAboutRequests(t *testing.T) {
	got := Compute(in(t, shop(), undeployed("Irreconcilable", "RenderError", "why"), func(in *Input) {
		in.Entrypoint.Gateway = nil
	}))
	assert.Equal(t, "VirtualService components/shop still exists, but the current spec cannot be deployed: why",
		message(t, got, oda.ConditionRouted))
}

func TestAConflictNamesWhatDiffers(t *testing.T) {
	const cors = "corsPolicy: {allowOrigins: [{regex: .*}]}"
	own := rule("/shop/v4", "shop", "")
	for theirs, want := range map[string]string{
		rule("/shop/v4", "shop", cors):                              "the CORS policy",
		rule("/shop/v4", "desk", ""):                                "the Service",
		rule("/shop/v4", "desk", cors):                              "the Service and the CORS policy",
		strings.Replace(own, "8080", "9090", 1):                     "the port",
		rule("/shop/v4", "shop", "timeout: 1s"):                     "other fields",
		rule("/shop/v4", "shop.components.svc.cluster.local", cors): "the CORS policy",
	} {
		got := Compute(in(t, shop(), withRoutes(t, foreign("components/x", older, "http: ["+theirs+"]"))))
		assert.Contains(t, message(t, got, oda.ConditionRouted), "differs from this API's rule in "+want+". ")
	}
}

func TestMessagesAboutAPauseNameTheAnnotation(t *testing.T) {
	missing := Compute(in(t, metrics(), func(in *Input) { in.Route, in.Monitor = "", "" }))
	assert.Contains(t, message(t, missing, oda.ConditionRouted), datapower.PauseAnnotation)
	assert.Contains(t, message(t, missing, oda.ConditionMonitored), datapower.PauseAnnotation)
	outdated := Compute(in(t, shop(), func(in *Input) { in.HeldBack = true }))
	assert.Contains(t, message(t, outdated, oda.ConditionRouted), datapower.PauseAnnotation)
}
