// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package traefik_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/test/e2e/internal/installation"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
)

// infra is the namespace of Traefik and of the Gateway.
const infra = "gateways"

const (
	exposeGuide = "docs/guides/route-client-traffic.md"
	oldResponse = `{"hello":"shop"}`
	newResponse = `{"hello":"shop","version":2}`
)

var httpRoute = route{"httproute", "shop.example.com", frontCertificate}

var routes = []route{
	{"ingress", "ingress.example.com", frontCertificate},
	httpRoute,
	{"httproute-to-https", "secure.example.com", frontCertificate},
	{"tlsroute", "api.example.com", gatewayCertificate},
}

// journey sees the cluster from the gateways' namespace.
type journey struct {
	*env.Journey
	// crds is the folder with the CRDs of Gateway API.
	crds string
}

func TestTraefikCarriesRequestsToTheGatewaysAndNoneFailsDuringAChange(t *testing.T) {
	j := &journey{Journey: env.NewJourney(t)}
	j.Namespace, j.crds = "shop", env.GatewayAPICRDs(t)
	checkout, image := env.File(t), os.Getenv("E2E_IMAGE")
	require.NotEmpty(t, image, "E2E_IMAGE names the operator's image")
	j.Phase("the operator is installed", func() { installation.Install(j.Env, checkout, image) })
	j.Phase("the gateways start without the CRDs of Gateway API, and the status names the missing kinds", j.startShop)
	j.Phase("the operator discovers the CRDs, and creates the routes", j.installGatewayAPI)
	j.Phase("the status names the routes that the Gateway refuses, and the gateways stay Ready", j.startTraefik)
	j.Phase("the warning ends when the Gateway allows the routes", j.allowRoutes)
	j.Phase("each route leads to the gateways", j.reachGateways)
	j.Phase("a change that the gate rejects fails no request", j.rejectChange)
	j.Phase("an update fails no request, and all routes lead to the new revision", j.update)
	j.Phase("only one host remains, and it leads to the HTTP listener", j.prepareMove)
	j.Phase("a rejected move of the host from HTTP to HTTPS fails no request", j.rejectMove)
	j.Phase("the host is reachable after a correct move from HTTP to HTTPS", j.move)
	j.Phase("the objects of the test are removed", func() {
		j.Kubectl("delete", "dp/shop", "statefulset/shop", "--ignore-not-found")
		j.Kubectl("delete", "pods", "--all", "--now") // No client is left for which the gateways could wait.
		j.Kubectl("delete", "namespace/shop", "namespace/"+infra, "clusterrole/traefik", "clusterrolebinding/traefik")
		j.Kubectl("delete", "--filename="+j.crds)
		installation.Remove(j.Env, checkout, image)
	})
}

func (j *journey) startShop() {
	j.Kubectl("create", "namespace", j.Namespace)
	j.Kubectl("create", "namespace", infra)
	j.Apply(guide.HandWrittenInputs(j.Env))
	j.issueCertificates()
	j.editCommands("+GET", "+POST")
	j.setResponse(oldResponse)
	// The gateways must fit on a small node, but need enough CPU to carry the load when the machine is busy.
	const resources = "\n  resources: {requests: {cpu: 300m, memory: 2Gi}, limits: {cpu: 1, memory: 2Gi}}"
	expose := guide.Hunks(guide.FirstBlock(j, exposeGuide, "Use Gateway API"))[0].After
	j.Apply(strings.Replace(guide.HandWrittenService(j)+expose, "\nspec:", "\nspec:"+resources, 1))
	j.Ready("shop")
	j.Says("dp/shop", "Warning", "True", "HTTPRoute", "TLSRoute")
}

func (j *journey) installGatewayAPI() {
	j.Kubectl("apply", "--server-side", "--filename="+j.crds)
	j.There("httproute/shop-web")
	j.There("tlsroute/shop-api")
}

func (j *journey) startTraefik() {
	j.At(infra).Kubectl("apply", "--filename=testdata/traefik.yaml", "--filename=testdata/gateway.yaml")
	j.At(infra).Becomes("pod/traefik", ".status.phase", "Running")
	j.Says("dp/shop", "Warning", "True", "NotAllowedByListeners", "shop-web", "shop-api")
	assert.Regexp(j, "^True", env.Condition(j.Get("dp/shop"), "Ready"))
}

func (j *journey) allowRoutes() {
	const allow = `{"op": "replace", "path": "/spec/listeners/%d/allowedRoutes/namespaces/from", "value": "All"}`
	j.At(infra).Kubectl("patch", "gateway/public", "--type=json",
		"--patch=["+fmt.Sprintf(allow, 0)+","+fmt.Sprintf(allow, 1)+"]")
	j.Says("dp/shop", "Warning", "False")
}

func (j *journey) reachGateways() {
	j.Kubectl("patch", "dp/shop", "--type=json", "--patch-file=testdata/more-ports.yaml")
	policy := env.Shown(j, exposeGuide, "backend-tls.yaml")
	j.Apply(strings.Replace(policy, "sectionName: web", "sectionName: secure", 1))
	j.startClients()
	for _, r := range routes {
		j.Until(r.name+" leads to the gateways", func() error { return j.responds(r, oldResponse) })
	}
}

// rejectChange forbids the clients' method, so each request would fail if it reached the canary.
func (j *journey) rejectChange() {
	const podRevision = ".metadata.labels.controller-revision-hash"
	stable := j.Field("pod/shop-1", podRevision)
	j.Patch("dp/shop", `{"spec": {"rolloutGate": {"timeoutSeconds": 5,
		"requests": [{"name": "order", "port": 8080, "method": "POST", "body": "{}"}]}}}`)
	j.underLoad(routes, func() {
		j.editCommands("+POST", "+GET")
		j.Becomes("dp/shop", ".status.rolloutState", string(rolloutstate.Rejected))
		j.Says("dp/shop", "Ready", "False", "ready: 2/2", "405")
		assert.Equal(j, stable, j.Field("pod/shop-1", podRevision))
		j.allRespond(oldResponse)
		j.editCommands("+GET", "+POST")
		j.Ready("shop")
	})
}

func (j *journey) update() {
	const uid = ".metadata.uid"
	last := j.Field("pod/shop-0", uid)
	j.Patch("dp/shop", `{"spec": {"rolloutGate": {"timeoutSeconds": null}}}`)
	j.underLoad(routes, func() {
		j.setResponse(newResponse)
		j.Changes("pod/shop-0", uid, last)
		j.Ready("shop")
		j.allRespond(newResponse)
	})
	j.Says("dp/shop", "Warning", "False")
}

func (j *journey) allRespond(response string) {
	for _, r := range routes {
		assert.NoError(j, j.responds(r, response))
	}
}

func (j *journey) setResponse(body string) {
	script := "session.output.write(" + body + ");\n"
	j.Patch("configmap/shop-local", fmt.Sprintf(`{"binaryData": null, "data": {"hello.js": %q}}`, script))
}

// editCommands replaces a text in the commands of the domain shop.
func (j *journey) editCommands(from, to string) {
	commands := j.Field("configmap/shop-config", `.data.shop\.cfg`)
	require.Contains(j, commands, from)
	edited := strings.ReplaceAll(commands, from, to)
	j.Patch("configmap/shop-config", fmt.Sprintf(`{"data": {"shop.cfg": %q}}`, edited))
}
