//go:build e2e

package manifests_test

import (
	"fmt"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/test/env"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
)

// pausing makes the simulator's primary pause writes during a switchover. Redis Sentinel alone may lose some, whatever the operator does.
const pausing = `{"name":"GATEWAY_PEERING","value":"switch=pause"}`

// serving are fields of the peers: they serve HTTP, and REST management shows a certificate.
const serving = `
env: [` + pausing + `]
domains:
- {name: default, dpApp: {config: [rest]}, certs: [{certType: sharedcerts, secret: gateway-certificates}]}
- {name: shop, dpApp: {config: [peers-web]}}
`

// twoPeerings replaces the peering of the sample.
const twoPeerings = "peering: [{name: sessions, domain: shop}, {name: limits, domain: shop}]"

// handWritten are fields that make peerings without spec.peering. Pods start in order, so that only the first founds a group.
const handWritten = `
peering: null
podManagementPolicy: OrderedReady
initCmds:
- |
  peers=$(getent ahostsv4 peers-headless | sed -n 's/ *STREAM.*//p' | while read -r a; do grep -qwF $a /etc/hosts || echo "  peer $a"; done)
  for p in sessions:6380 limits:6381; do
    echo "top; configure terminal; gateway-peering ${p%:*}; local-address eth0_ipv4_1; enable-ssl off"
    echo "  local-port 1${p#*:}; monitor-port 2${p#*:}; priority $((${HOSTNAME##*-} + 1))"
    echo "$peers; exit"
  done >>/opt/ibm/datapower/drouter/config/shop/shop.cfg
`

// fields replaces fields of a spec.
func (w *journey) fields(text string) func(map[string]any) {
	return func(spec map[string]any) {
		require.NoError(w, yaml.Unmarshal([]byte(text), &spec))
		if spec["peering"] == nil {
			delete(spec, "peering") // an older CRD refuses even null
		}
	}
}

// applyServing creates what the fields of serving name, and a Service for the peers.
func (w *journey) applyServing(shown certificate) {
	w.Apply(fmt.Sprintf(`
{apiVersion: v1, kind: Secret, metadata: {name: gateway-certificates}, stringData: {tls.crt: %q, tls.key: %q}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: peers-web}, data: {web.cfg: %q}}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {datapower.ibm.com/service: peers}, ports: [{port: 8080}]}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: rest}, data: {rest.cfg: "rest-mgmt\n  admin-state enabled\nexit\n"}}
`, shown.cert, shown.key, config.WebService("web", 8080)))
}

// startGateways applies three samples of the previous version: one gateway, one on persistent volumes, three that are peers.
func (w *journey) startGateways(shown certificate) {
	w.Kubectl("create", "namespace", shop)
	w.Kubectl("label", "namespace", shop, "metrics=enabled") // the operator's NetworkPolicy then admits the scrape
	w.applyServing(shown)
	w.Apply(env.Monitor("peers", "monitorGatewayPeering: true"))
	noClients := w.fields("lifecycle: {preStop: {sleep: {seconds: 1}}}")
	w.Apply(w.sample(w.then, "service-minimal.yaml", noClients))
	w.Apply(w.sample(w.then, "service-persistent.yaml", noClients))
	peerings := handWritten
	if w.then.hasRevisions() {
		peerings = twoPeerings
	}
	w.Apply(w.sample(w.then, "service-peering.yaml", w.fields(serving+peerings)))
	w.Ready("gateway", "editor")
	w.peered(shown)
}

// startPeers applies the peering sample, with a second peering.
func (w *journey) startPeers(namespace string, shown certificate) {
	w.Env = w.In(w.TB, namespace)
	w.applyServing(shown)
	w.Apply(w.sample(w.now, "service-peering.yaml", w.fields(serving+twoPeerings)))
	w.peered(shown)
}

func (w *journey) removePeers() {
	w.Kubectl("delete", "dp/peers", "--ignore-not-found", "--cascade=foreground")
}
