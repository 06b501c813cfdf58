// SPDX-License-Identifier: Apache-2.0

//go:build slow

// Package clients_test fires the alerts about what clients see, with the real Prometheus and blackbox exporter. The
// whole operator runs on real Kubernetes with simulated nodes and gateways.
package clients_test

import (
	"net/http"
	"path/filepath"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
	"github.com/datapower-operator/datapower-operator/test/lib/wholeoperator"
)

const (
	clientAlert = `ALERTS{alertname="DataPowerClientRequestsFailing", alertstate="firing", service="shop"}`
	// The probe has only failed, or only succeeded, for twice as long as an alert waits.
	keepsFailing    = `max_over_time(probe_success[10s]) == 0`
	keepsSucceeding = `min_over_time(probe_success[10s]) == 1`
)

const istioGateway = `
apiVersion: networking.istio.io/v1
kind: Gateway
metadata: {name: component-gateway}
spec: {servers: [{port: {number: 80, name: http, protocol: HTTP}, hosts: ["*"]}]}
`

func TestTheAlertsAboutClients(t *testing.T) {
	site := wholeoperator.Start(t)
	e := site.In(t, "shop")
	var backendIsDown atomic.Bool
	site.Fleet.ServeBackend("orders.example:80", nil, http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		if backendIsDown.Load() {
			panic(http.ErrAbortHandler) // The server closes the connection without a response.
		}
	}))
	project := guide.NewProject(e, t.TempDir(), "--backend=http://orders.example")
	project.CreateSecrets()
	project.Edit(guide.ServiceFile, "replicas: 1", "replicas: 2")
	e.Apply(project.Manifests())
	e.Ready("shop")

	probeCRD := filepath.Join(filepath.Dir(env.ServiceMonitorCRD(t)), "monitoring.coreos.com_probes.yaml")
	env.InstallCRDs(t, e.Config, probeCRD)
	e.Kubectl("apply", "--validate=strict", "--filename="+env.File(t, "config/samples/prometheus/probe.yaml"))
	p := startMonitoring(e, site.MetricsAddresses, serveService(e, site.Fleet))
	p.await(1, keepsSucceeding)

	changeWithoutHarmToClients(p, project)
	falseAlarms, err := p.count("last_over_time(" + clientAlert + "[1h])")
	require.NoError(t, err)
	require.Zero(t, falseAlarms)

	t.Log("The alert fires while the backend is down.")
	backendIsDown.Store(true)
	p.await(1, clientAlert)
	backendIsDown.Store(false)
	p.await(0, clientAlert)

	publishWithoutPolicies(p)
}

// changeWithoutHarmToClients causes a good rollout, a rejection, a stop and a hibernation.
func changeWithoutHarmToClients(p prometheus, project guide.Project) {
	first := p.Field("pod/shop-0", ".metadata.uid")
	project.Append(guide.DomainFile, "matching good\nexit\n")
	good := project.Manifests()
	p.Apply(good)
	p.Changes("pod/shop-0", ".metadata.uid", first)
	p.Ready("shop")

	project.Edit(guide.DomainFile, `url "http://orders.example"`, `url "http://other.example"`)
	project.Edit(guide.ServiceFile, "timeoutSeconds: 30", "timeoutSeconds: 8")
	p.Apply(project.Manifests())
	p.Becomes("dp/shop", ".status.rolloutState", "Rejected")
	p.Apply(good)
	p.Ready("shop")

	for _, annotation := range []string{"datapower.ibm.com/stop", "datapower.ibm.com/hibernate"} {
		p.Kubectl("annotate", "dp/shop", annotation+"=true")
		p.await(1, keepsFailing)
		p.Kubectl("annotate", "dp/shop", annotation+"-")
		p.await(1, keepsSucceeding)
	}
}

// publishWithoutPolicies checks that an API without its rate limit is visible, and that CORS alone raises no alert.
func publishWithoutPolicies(p prometheus) {
	const alert = `ALERTS{alertname="DataPowerExposedAPIUnprotected"`
	p.Apply(istioGateway)
	p.Kubectl("create", "service", "clusterip", "backend", "--tcp=8080:8080")
	const backend = "{implementation: backend, port: 8080}"
	p.Apply(env.ExposedAPI("shared", "/shared", backend, "CORS: {enabled: true, allowCredentials: true}"))
	p.Says("exposedapi/shared", "PoliciesEnforced", "False")
	p.Apply(env.ExposedAPI("open", "/open", backend, "rateLimit: {enabled: true}"))
	p.await(1, alert+`, alertstate="firing", service="open"}`)
	p.await(1, alert+"}")
	assert.Regexp(p, `AGE +POLICIES\n.* PolicyNotEnforced$`, p.Kubectl("get", "exposedapi/open"))

	p.Patch("exposedapi/open", `{"spec":{"rateLimit":null}}`)
	p.await(0, alert+"}")
}
