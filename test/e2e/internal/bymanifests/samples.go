//go:build e2e

package bymanifests

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// Pausing makes the simulator's primary pause writes during a switchover. Redis Sentinel alone may lose some,
// whatever the operator does.
const Pausing = `{"name":"GATEWAY_PEERING","value":"switch=pause"}`

// serving are fields of the peers: they serve HTTP, and REST management shows a certificate.
const serving = `
env: [` + Pausing + `]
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
func (w *Site) fields(text string) func(map[string]any) {
	return func(spec map[string]any) {
		require.NoError(w, yaml.Unmarshal([]byte(text), &spec))
		if spec["peering"] == nil {
			delete(spec, "peering") // an older CRD refuses even null
		}
	}
}

// applyServing creates what the fields of serving name, and a Service for the peers.
func (w *Site) applyServing(shown Certificate) {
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
func (w *Site) startGateways(shown Certificate) {
	w.Kubectl("create", "namespace", Shop)
	w.Kubectl("label", "namespace", Shop, "metrics=enabled") // the operator's NetworkPolicy then admits the scrape
	w.applyServing(shown)
	w.Apply(env.Monitor("peers", "monitorGatewayPeering: true"))
	noClients := w.fields("lifecycle: {preStop: {sleep: {seconds: 1}}}")
	w.Apply(w.Sample(w.Previous, "service-minimal.yaml", noClients))
	w.Apply(w.Sample(w.Previous, "service-persistent.yaml", noClients))
	peerings := handWritten
	if w.Previous.hasRevisions() {
		peerings = twoPeerings
	}
	w.Apply(w.Sample(w.Previous, "service-peering.yaml", w.fields(serving+peerings)))
	w.Ready("gateway", "editor")
	w.Peered(shown)
}

// StartPeers applies the peering sample, with a second peering.
func (w *Site) StartPeers(namespace string, shown Certificate) {
	w.Env = w.In(w.TB, namespace)
	w.applyServing(shown)
	w.Apply(w.Sample(w.Current, "service-peering.yaml", w.fields(serving+twoPeerings)))
	w.Peered(shown)
}

// Sample is a file of a tree's config/samples, with the Secret of its administrator.
func (w *Site) Sample(from Tree, name string, more func(spec map[string]any)) string {
	w.Helper()
	text, err := os.ReadFile(filepath.Join(from.Root, "config/samples", name))
	require.NoError(w, err)
	var out []string
	for part := range strings.SplitSeq(string(text), "\n---\n") {
		var object map[string]any
		require.NoError(w, yaml.Unmarshal([]byte(part), &object))
		if object["kind"] == "DataPowerService" {
			spec := object["spec"].(map[string]any)
			more(spec)
			const secret = "{apiVersion: v1, kind: Secret, metadata: {name: %s}, stringData: {password: %s}}\n"
			admin := spec["users"].([]any)[0].(map[string]any)
			out = append(out, fmt.Sprintf(secret, admin["passwordSecret"], samplePassword))
		}
		encoded, err := yaml.Marshal(object)
		require.NoError(w, err)
		out = append(out, string(encoded))
	}
	return strings.Join(out, "---\n")
}
