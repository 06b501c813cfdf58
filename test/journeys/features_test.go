// SPDX-License-Identifier: Apache-2.0

//go:build integration

package journeys_test

import (
	"fmt"
	"io"
	"net/http"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/fleettest"
)

const uid = ".metadata.uid"

// begin runs a journey in parallel, in its own namespace.
func begin(t *testing.T, namespace string) *env.Env {
	t.Helper()
	t.Parallel()
	return shared.In(t, namespace)
}

func TestAServiceIsCreatedRepairedScaledAndDeleted(t *testing.T) {
	e := begin(t, "service")
	e.Apply(env.Shown(t, "README.md", "gateway.yaml"))
	e.Ready("gateway")
	assert.Regexp(t, `gateway +Running +True +StatefulSet replicas ready: 1/1`, e.Kubectl("get", "dp"))
	assert.Equal(t, "gateway", e.Field("dpm/gateway", ".metadata.ownerReferences[0].name"))
	pod := e.Field("pod/gateway-0", uid)

	e.DeleteRecreated("service/gateway-headless")
	e.There("service/gateway-headless")
	e.Event("gateway", "DriftCorrected", "gateway-headless")

	e.Kubectl("scale", "dp/gateway", "--replicas=2")
	e.Says("dp/gateway", "Ready", "True", "2/2")
	assert.Equal(t, pod, e.Field("pod/gateway-0", uid))

	e.Delete("dp/gateway")
	e.Gone("statefulset/gateway", "service/gateway-headless", "dpm/gateway", "pod/gateway-0")
	assert.NotNil(t, e.Get("secret/admin-credentials"))
}

func TestAWrongResponseIsRejectedAndUndoneAndAGoodChangeRollsOut(t *testing.T) {
	e := begin(t, "updates")
	respond := func(text string) {
		e.Patch("configmap/gated-scripts", fmt.Sprintf(`{"data":{"hello.js":"session.output.write('%s')"}}`, text))
	}
	e.Apply(env.Monitor("gated", "lifecycleDebounceMs: 1000"))
	e.Apply(env.ReadFile(t, env.File(t, "hack/demo/gated.yaml")))
	e.Ready("gated")
	e.Becomes("dp/gated", ".status.rolloutState", "Stable")
	pod := e.Field("pod/gated-0", uid)

	respond("oops")
	e.Says("dp/gated", "Ready", "False", "request greeting failed", "ready: 1/1, updated: 0/1", "is stopped")
	assert.Equal(t, "Rejected", e.Field("dp/gated", ".status.rolloutState"))

	plugin := filepath.Join(env.NeedPrograms(t), "kubectl-datapower")
	_, err := e.Exec(exec.Command(plugin, "rollout", "undo", "gated", "--yes", "--namespace="+e.Namespace), "")
	require.NoError(t, err)
	e.Ready("gated")
	assert.Equal(t, pod, e.Field("pod/gated-0", uid), "the canary was an extra pod")

	respond("hello again")
	e.Changes("pod/gated-0", uid, pod)
	e.Ready("gated")
}

func TestAnIngressLeadsToTheGatewaysUntilItIsWithdrawn(t *testing.T) {
	e := begin(t, "traffic")
	e.Apply(env.Service("gw", "replicas: 2",
		"expose: {ports: [{name: web, port: 80, targetPort: 8080, ingress: {host: shop.example}}]}"))
	e.Ready("gw")
	assert.Equal(t, "shop.example gw", e.Field("ingress/gw-web", "{.spec.rules[0].host} {..backend.service.name}"))
	e.Eventually("both gateways are endpoints", func() bool {
		return slices.Equal(e.ReadyEndpoints("gw"), []string{"gw-0:8080", "gw-1:8080"})
	})
	pod := e.Field("pod/gw-1", uid)

	e.Patch("dp/gw", `{"spec":{"expose":null}}`)
	e.Gone("ingress/gw-web", "service/gw")
	e.Ready("gw")
	assert.Equal(t, pod, e.Field("pod/gw-1", uid))
}

func TestTheMonitorRemovesAStalePeer(t *testing.T) {
	e := begin(t, "monitor")
	e.Apply(env.Monitor("gw", "{lifecycleDebounceMs: 1000, monitorGatewayPeering: true}"))
	e.Apply(env.Peered("gw", 1))
	fleettest.WaitHealed(t, fleet, e.Namespace, "gw", 3, e.Patience)
	e.Says("dpm/gw", "PeeringHealthy", "True")

	e.Kubectl("scale", "dp/gw", "--replicas=2")
	e.Event("gw", "PeeringReset", "pod gw-0")
	fleettest.WaitHealed(t, fleet, e.Namespace, "gw", 2, e.Patience)
	e.Becomes("dpm/gw", "{.status.phase} {.status.workPending} {.status.workInProgress}", "Running false false")
	assert.Regexp(t, `Observed Pod event.*"Pod.Namespace":"monitor"`, e.Program("sidecar").Log(0))
}

func TestTheWebhooksDefaultValidateAndConvert(t *testing.T) {
	e := begin(t, "webhooks")
	e.Apply(env.Manifest("datapower.ibm.com/v1beta1", "DataPowerService", "old", `
replicas: 1
version: 10.6-lts
license: {accept: true, use: nonproduction}
users: [{name: admin, passwordSecret: admin, accessLevel: privileged}]
datapowerMonitor: {lifecycleDebounceMs: 20000}`))
	assert.Equal(t, "datapower.ibm.com/v1beta3 8Gi", e.Field("dp/old", "{.apiVersion} {.spec.resources.limits.memory}"))
	const asWritten = "datapowerservices.v1beta1.datapower.ibm.com/old"
	assert.Equal(t, "20000", e.Field(asWritten, ".spec.datapowerMonitor.lifecycleDebounceMs"))

	_, err := e.TryApply(env.Service("wrong", "version: 9.9-lts"))
	require.ErrorContains(t, err, "spec.version")
	assert.Nil(t, e.Get("dp/wrong"))
}

func TestAnAPIGetsARouteAURLAndAServiceMonitor(t *testing.T) {
	e := begin(t, "api")
	e.Apply(env.Manifest("v1", "Service", "istio-ingress",
		"{type: LoadBalancer, selector: {istio: ingressgateway}, ports: [{name: http2, port: 80}]}"))
	e.PatchStatus("service/istio-ingress", `{"status":{"loadBalancer":{"ingress":[{"ip":"203.0.113.10"}]}}}`)
	e.Apply(strings.ReplaceAll(env.ReadFile(t, env.File(t, "hack/demo/api.yaml")), "NAMESPACE", e.Namespace))
	const api = "exposedapi/orders-api"
	e.Says(api, "Routed", "True")
	e.Becomes(api, ".status.apiStatus.url", "http://203.0.113.10/api/orders")
	assert.Contains(t, e.Field("virtualservice/orders-api", ".spec.http"), "/api/orders")

	e.Patch(api, `{"spec":{"apiType":"prometheus","segment":"coreFunction"}}`)
	e.Becomes("servicemonitor/orders-api", ".spec.endpoints[0].path", "/api/orders")

	e.Delete(api)
	e.Gone("virtualservice/orders-api", "servicemonitor/orders-api")
}

func TestTheMetricsFollowAService(t *testing.T) {
	e := begin(t, "metrics")
	e.Apply(env.Service("gw", "extraExe: [absent]"))
	const ready = `datapower_operator_service_condition\{condition="Ready",name="gw",namespace="metrics"\} `
	awaitMetric(e, "helm-operator", `datapower_operator_release_state\{.*"metrics",state="Irreconcilable"\} 1`)
	awaitMetric(e, "sidecar", ready+"0")
	e.Patch("dp/gw", `{"spec":{"extraExe":null}}`)
	awaitMetric(e, "sidecar", ready+"1")
	for program := range metricsAddresses {
		awaitMetric(e, program, `datapower_operator_replica_role\{.*"standalone".* 1`)
	}
}

// awaitMetric waits until a whole line of a program's metrics matches a pattern.
func awaitMetric(e *env.Env, program, pattern string) {
	e.Helper()
	line := regexp.MustCompile("(?m)^" + pattern + "$")
	e.Eventually(program+" has the metric "+pattern, func() bool {
		response, err := http.Get("http://" + metricsAddresses[program] + "/metrics")
		require.NoError(e, err)
		defer response.Body.Close()
		metrics, err := io.ReadAll(response.Body)
		require.NoError(e, err)
		return line.Match(metrics)
	})
}
