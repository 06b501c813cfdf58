// SPDX-License-Identifier: Apache-2.0

//go:build slow

// Package routes_test runs helm-operator while the real CRDs of Gateway API come and go. The test answers the routes in
// place of a Gateway's controller.
package routes_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

const (
	operator = "helm-operator"
	tlsCRD   = "crd/tlsroutes.gateway.networking.k8s.io"
	plain    = "route: {parentRefs: [{name: public}]}"
	tls      = "route: {parentRefs: [{name: public}], hostnames: [shop.example], passthrough: true}"
)

func expose(s *env.Env, web, secure string, spec ...string) {
	s.Helper()
	ports := fmt.Sprintf("expose: {ports: [{name: web, port: 80, %s}, {name: secure, port: 443, %s}]}", web, secure)
	s.Apply(env.Service("gw", append(spec, ports)...))
}

// warns waits until the warning contains a text, and checks that the gateways run the present spec all the same.
func warns(s *env.Env, text string) {
	s.Helper()
	s.Says("dp/gw", "Warning", "True", text)
	s.Says("dp/gw", "Ready", "True")
	s.Says("dp/gw", "Error", "False")
}

func forgets(s *env.Env, text string) {
	s.Helper()
	s.Eventually("the warning no longer contains "+text, func() bool {
		warning := env.Condition(s.Get("dp/gw"), "Warning")
		return warning != "" && !strings.Contains(warning, text)
	})
}

func TestRoutesFollowTheirCRDsAndTheStatusFollowsTheRoutes(t *testing.T) {
	s := env.New(t, cluster.Options{Nodes: 1, AuditLog: true}).In(t, "routes")
	// The cluster begins as with an earlier Gateway API: it serves TLSRoute, but not as v1.
	s.InstallGatewayAPI("tlsroutes")
	s.Kubectl("patch", tlsCRD, "--type=json", `--patch=[{"op":"replace","path":"/spec/versions/0/served","value":false},
		{"op":"replace","path":"/spec/versions/1/served","value":true}]`)
	args := []string{"--watches-file=" + env.WatchesFile(t)}
	s.Start(env.Command{Program: operator, User: operator, Args: args})
	expose(s, plain, tls)
	warns(s, "HTTPRoute (CustomResourceDefinition httproutes.gateway.networking.k8s.io, version v1)")
	warns(s, "TLSRoute (CustomResourceDefinition tlsroutes.gateway.networking.k8s.io, version v1)")

	s.InstallGatewayAPI("httproutes")
	s.AnswerRoute("httproute/gw-web", "False", "NotAllowedByListeners")
	warns(s, `HTTPRoute "gw-web" (spec.expose) is refused by Gateway "routes/public"`)
	s.InstallGatewayAPI("tlsroutes")
	s.AnswerRoute("tlsroutes.v1.gateway.networking.k8s.io/gw-secure", "False", "NoMatchingParent")
	warns(s, `TLSRoute "gw-secure" (spec.expose) is refused`)

	// A new deployment checks each route, but neither the API server's defaults nor an answer cause a write.
	since := s.Now()
	s.Kubectl("annotate", "httproute/gw-web", "example.com/seen=yes", "--field-manager=another")
	expose(s, plain, tls, "replicas: 2")
	warns(s, "NotAllowedByListeners")
	s.AnswerRoute("httproute/gw-web", "True", "Accepted")
	forgets(s, "HTTPRoute")
	for _, request := range s.Requests(operator, since) {
		text := fmt.Sprint(request)
		isWrite := request.Verb != "get" && !strings.Contains(text, "dryRun")
		assert.False(t, isWrite && strings.Contains(text, "gateway.networking.k8s.io"), text)
	}

	// The name of somebody else's route is refused like that of an Ingress, and the gateways keep running.
	s.Apply(env.Manifest("gateway.networking.k8s.io/v1", "HTTPRoute", "gw-secure", "hostnames: [other.example]"))
	expose(s, plain, plain)
	s.Says("dp/gw", "ReleaseFailed", "True", "HTTPRoute gw-secure")
	assert.NotNil(t, s.Get("tlsroutes.v1.gateway.networking.k8s.io/gw-secure"), "a refused change prunes nothing")

	expose(s, tls, "")
	s.There("tlsroutes.v1.gateway.networking.k8s.io/gw-web")
	s.Gone("httproute/gw-web", "tlsroutes.v1.gateway.networking.k8s.io/gw-secure")

	s.Kubectl("delete", tlsCRD)
	warns(s, "the API server does not serve TLSRoute")
	expose(s, plain, "")
	s.There("httproute/gw-web")
	forgets(s, "TLSRoute")
	s.Idle(operator) // A deleted CRD costs no request.
}
