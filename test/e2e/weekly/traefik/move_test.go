// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package traefik_test

import (
	"fmt"
	"strings"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// The host of httpRoute moves from the first of these entries of expose.ports to the second one.
const (
	httpEntry  = `"name": "http", "port": 80, "targetPort": 8080, "appProtocol": "http"`
	httpsEntry = `"name": "https", "port": 443, "targetPort": 8443, "appProtocol": "https"`
)

// These ConfigMaps hold the commands of the domain shop. All have the listener on 8080.
const (
	// httpConfig has no listener on 8443.
	httpConfig  = "shop-http"
	httpsConfig = "shop-config"
	// brokenConfig has the listener on 8443, but forbids the method of the clients and of the gate's request.
	brokenConfig = "shop-broken"
)

// exposeOnly sets the domain's commands and the only entry of expose.ports in one edit.
func (j *journey) exposeOnly(entry, configMap string) {
	const patch = `[{"op": "replace", "path": "/spec/domains/1/dpApp/config", "value": [%q]},
		{"op": "replace", "path": "/spec/expose/ports", "value": [{%s, "route": {"hostnames": [%q],
		"parentRefs": [{"name": "public", "namespace": %q, "sectionName": "https"}]}}]}]`
	j.Kubectl("patch", "dp/shop", "--type=json", "--patch="+fmt.Sprintf(patch, configMap, entry, httpRoute.host, infra))
}

// moveTo waits until all gateways run the commands, and the host reaches them through the entry.
func (j *journey) moveTo(entry, configMap, targetPort string) {
	const uid = ".metadata.uid"
	last := j.Field("pod/shop-0", uid)
	j.exposeOnly(entry, configMap)
	j.Changes("pod/shop-0", uid, last)
	j.Ready("shop")
	j.Becomes("service/shop", ".spec.ports[*].targetPort", targetPort)
	j.Until("the host leads to the gateways", func() error { return j.responds(httpRoute, newResponse) })
}

// prepareMove closes port 8443, so that the move needs a new listener.
func (j *journey) prepareMove() {
	commands := "--from-literal=shop.cfg=" + j.Field("configmap/"+httpsConfig, `.data.shop\.cfg`)
	j.Kubectl("create", "configmap", httpConfig, strings.ReplaceAll(commands, "port 8443", "port 9443"))
	j.Kubectl("create", "configmap", brokenConfig, strings.ReplaceAll(commands, "+POST", "+GET"))
	policy := env.Shown(j, exposeGuide, "backend-tls.yaml")
	j.Apply(strings.Replace(policy, "sectionName: web", "sectionName: https", 1))
	j.moveTo(httpEntry, httpConfig, "8080")
}

func (j *journey) rejectMove() {
	j.Patch("dp/shop", `{"spec": {"rolloutGate": {"timeoutSeconds": 5}}}`)
	j.underLoad([]route{httpRoute}, func() {
		j.exposeOnly(httpsEntry, brokenConfig)
		j.Becomes("dp/shop", ".status.rolloutState", string(rolloutstate.Rejected))
		j.Says("dp/shop", "Ready", "False", "ready: 2/2", "405")
		assert.Equal(j, "http", j.Field("service/shop", ".spec.ports[*].name"))
		assert.NoError(j, j.responds(httpRoute, newResponse))
		j.exposeOnly(httpEntry, httpConfig)
		j.Ready("shop")
	})
}

// move only logs the failed requests, because the Service and the route cannot change in one write.
func (j *journey) move() {
	j.Patch("dp/shop", `{"spec": {"rolloutGate": {"timeoutSeconds": null}}}`)
	j.measure([]route{httpRoute}, func() { j.moveTo(httpsEntry, httpsConfig, "8443") })
	assert.NoError(j, j.responds(httpRoute, newResponse))
	j.Says("dp/shop", "Warning", "False")
}
