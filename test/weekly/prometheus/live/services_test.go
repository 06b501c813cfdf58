//go:build slow

// SPDX-License-Identifier: Apache-2.0

package live_test

import (
	"fmt"
	"strings"
	"time"

	"github.com/datapower-operator/datapower-operator/internal/program/certs"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// These are the namespaces of the stories in this file.
const gated, divided, neglected = "gated", "divided", "neglected"

// launch creates the service gw, and waits until its first rollout has ended.
func (p *prometheus) launch(namespace, manifests string) step {
	return step{
		make: func() { p.apply(namespace, manifests) },
		until: func() bool {
			return env.Field(p.At(namespace).Get("dp/gw"), "{.status.phase} {.status.rolloutState}") == "Running Stable"
		},
	}
}

// stopRollout makes a change that the rollout gate blocks.
func (p *prometheus) stopRollout() story {
	const mistake = `{"data":{"crypto.cfg":"crypto\n  certificate \"gw\" \"cert:///missing.pem\"\nexit\n"}}`
	return story{p.launch(gated, env.Peered("gw", 1, "replicas: 1", "rolloutGate: {timeoutSeconds: 600}")), {
		how:   "a change of a gated service names a file that does not exist",
		make:  func() { p.At(gated).Patch("configmap/peering", mistake) },
		fires: []firing{fires("DataPowerRolloutStopped", "namespace="+gated, "service=gw", "reason=LintFailed")},
	}}
}

// split starts two gateways that each found a group.
func (p *prometheus) split() step {
	return step{
		how: "the gateways of a peering do not name each other as peers",
		make: func() {
			p.afflict(gateway.Faults{}) // Hanging gateways would occupy the only worker for monitors.
			p.apply(divided, env.Monitor("gw", "{lifecycleDebounceMs: 1000, monitorGatewayPeering: true}")+"---\n"+
				strings.ReplaceAll(env.Peered("gw", 1, "replicas: 2"), "# @PEERS@", ""))
		},
		fires: []firing{fires("DataPowerPeeringBroken", "namespace="+divided, "service=gw", "reason=SplitBrain")},
	}
}

// neglect adds one fault after another to a service without spec.metrics.
func (p *prometheus) neglect() story {
	alert := func(name string) []firing { return []firing{fires(name, "namespace="+neglected, "service=gw")} }
	expose := func(how string) func() {
		return func() {
			p.At(neglected).Patch("dp/gw", `{"spec":{"expose":{"ports":[{"name":"web","port":8080,`+how+`}]}}}`)
		}
	}
	return story{p.launch(neglected, env.Service("gw")), {
		how: "a quota refuses the second gateway of a service",
		make: func() {
			p.apply(neglected, env.Manifest("v1", "ResourceQuota", "one", "hard: {pods: 1}"))
			p.At(neglected).Becomes("resourcequota/one", ".status.used.pods", "1")
			p.At(neglected).Patch("dp/gw", `{"spec":{"replicas":2}}`)
		},
		fires: alert("DataPowerServiceError"),
	}, {
		make: func() { p.At(neglected).Patch("dp/gw", `{"spec":{"replicas":1}}`) },
	}, {
		how:   "the TLS Secret of an Ingress is missing",
		make:  expose(`"ingress":{"host":"a.example.com","tlsSecret":"missing"}`),
		fires: alert("DataPowerServiceWarning"),
	}, {
		how:   "a service has a route, without Gateway API",
		make:  expose(`"route":{"parentRefs":[{"name":"public"}]}`),
		fires: alert("DataPowerReleasePending"),
	}}
}

// expire creates a service with an expired certificate. As a change of a running service, that would be blocked.
func (p *prometheus) expire() step {
	const domains = "domains: [{name: shop, dpApp: {config: [crypto]}, certs: [{certType: usrcerts, secret: old}]}]"
	return step{
		how: "a service without spec.metrics starts with an expired certificate",
		make: func() {
			_, leaf := p.issue(400*24*time.Hour, certs.Names{DNS: []string{"shop.example.com"}})
			p.apply(gated, fmt.Sprintf(`
{apiVersion: v1, kind: Secret, metadata: {name: old}, stringData: {gw.pem: %q}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: crypto}, data: {crypto.cfg: %q}}`,
				leaf.Cert, "crypto\n  certificate gw cert:///gw.pem\nexit\n"))
			p.apply(gated, env.Service("expired", domains))
		},
		fires: []firing{fires("DataPowerGatewayCertificateExpired", "namespace="+gated, "service=expired")},
	}
}

// strand creates a service whose pod waits for a node. That is no failure during the first two minutes.
func (p *prometheus) strand() step {
	return step{
		how:   "the gateway of a new service waits for a node",
		make:  func() { p.apply(gated, env.Service("stranded", "nodeSelector: {any: missing}")) },
		fires: []firing{fires("DataPowerServiceNotReady", "namespace="+gated, "name=stranded", "service=stranded")},
	}
}
