//go:build slow

// Package idle_test reads the API server's audit log while both programs of the operator have nothing to do.
package idle_test

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/test/cluster"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// idleVariable is how long nothing is to happen, "10m". Without it there are some renewals of the Leases.
const idleVariable = "IDLE"

const services, apis = 5, 4

func TestAnIdleOperatorWithoutMonitoredPeeringSendsNoRequest(t *testing.T) {
	idle := 6 * time.Second
	if text := os.Getenv(idleVariable); text != "" {
		var err error
		idle, err = time.ParseDuration(text)
		require.NoError(t, err, idleVariable)
	}
	s := env.New(t, cluster.Options{Nodes: 1, AuditLog: true},
		env.File(t, "config/crd/bases"), env.File(t, "config/crd/oda/bases"), env.IstioCRDs(t), env.ServiceMonitorCRD(t)).In(t, "idle")
	programs := []string{"helm-operator", "sidecar"} // and the users that they authenticate as
	for _, program := range programs {
		args := []string{"--leader-elect=true", "--leader-election-namespace=" + datapower.DefaultOperatorNamespace}
		if program == "sidecar" {
			args = append(args, "--webhook-host=127.0.0.1", "--webhook-bind-address=127.0.0.1:0", "--monitor-retry-interval=1s")
		}
		s.Start(env.Command{Program: program, User: program, Args: args})
	}
	prepare(s)
	for range 2 { // the second time, what the end of the first one's work has caused is done, too
		for _, program := range programs {
			s.Idle(program)
		}
	}

	since := s.Now()
	time.Sleep(idle)
	for _, program := range programs {
		assert.Equal(t, "[]", fmt.Sprint(s.Requests(program, since)), "%s with %d services and %d exposed APIs in %s", program, services, apis, idle)
	}

	// A change shows in the log.
	s.Patch("dp/gw0", `{"spec":{"env":[{"name":"COLOUR","value":"blue"}]}}`)
	s.PatchStatus("service/istio-ingress", `{"status":{"loadBalancer":{"ingress":[{"ip":"203.0.113.20"}]}}}`)
	s.Eventually("both programs follow", func() bool {
		asked := fmt.Sprint(s.Requests("helm-operator", since))
		return strings.Contains(asked, "/datapowerservices/gw0/status") && strings.Count(asked, "/status?fieldManager") > apis && len(s.Requests("sidecar", since)) > 0
	})
}

// prepare makes DataPowerServices and exposed APIs, every other one with a ServiceMonitor, and waits until all are as they are to be.
func prepare(s *env.Env) {
	s.Helper()
	s.Apply(`
apiVersion: networking.istio.io/v1
kind: Gateway
metadata: {name: component-gateway}
spec: {selector: {istio: idle}, servers: [{port: {number: 443, name: https, protocol: HTTPS}, hosts: ["*"], tls: {mode: SIMPLE, credentialName: c}}]}
---
{apiVersion: v1, kind: Service, metadata: {name: istio-ingress}, spec: {type: LoadBalancer, selector: {istio: idle}, ports: [{name: https, port: 443}]}}`)
	s.PatchStatus("service/istio-ingress", `{"status":{"loadBalancer":{"ingress":[{"ip":"203.0.113.10"}]}}}`)
	// Without their Service, the APIs would become Stalled after a while, which is a write.
	s.Apply(env.Manifest("v1", "Service", "prodcatapi", "ports: [{name: http, port: 8080}]"))
	for i := range apis {
		s.Apply(env.ExposedAPI(fmt.Sprintf("api%d", i), fmt.Sprintf("/api%d/v4", i), "segment: coreFunction",
			"apiType: "+[...]string{"openapi", "prometheus"}[i%2]))
	}
	for i := range services {
		s.Until("the webhooks let the service pass once they serve", func() error {
			_, err := s.TryApply(env.Service(fmt.Sprintf("gw%d", i), "storage: [{type: persistent, path: /data, size: 1Gi, deleteClaim: true}]"))
			return err
		})
	}
	for i := range apis {
		s.Becomes(fmt.Sprintf("exposedapi/api%d", i), ".status.apiStatus.url", fmt.Sprintf("https://203.0.113.10/api%d/v4", i))
	}
	for i := range services {
		s.Ready(fmt.Sprintf("gw%d", i))
		// Between a pod's event and the monitor's work there is a silence, too.
		s.Becomes(fmt.Sprintf("dpm/gw%d", i), "{.status.phase} {.status.workPending} {.status.workInProgress}", "Running false false")
		// No gateway answers here, and the operator gives up.
		s.Eventually("the gateway was asked for its firmware", func() bool {
			return strings.Contains(s.Field(fmt.Sprintf("pod/gw%d-0", i), `.metadata.annotations.datapower\.ibm\.com/gateway`), "asked")
		})
	}
}
