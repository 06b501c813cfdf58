// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package byolm

import (
	"fmt"
	"strings"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// Serve makes a DataPowerService of two gateways and waits until they run.
func (w *Site) Serve(image string) {
	w.Helper()
	w.ApplyIn(Gateways, env.Service("gateway", "replicas: 2", "image: "+image,
		"domains: [{name: default, dpApp: {config: [management]}}]",
		`resources: {requests: {cpu: 100m, memory: 2Gi}, limits: {cpu: "1", memory: 2Gi}}`)+`---
apiVersion: v1
kind: ConfigMap
metadata: {name: management}
data:
  management.cfg: |
    top; configure terminal;
    rest-mgmt
      admin-state enabled
      local-address 0.0.0.0 5554
    exit
`)
	w.Running(2)
}

// Running waits until the service is Running with so many ready pods.
func (w *Site) Running(replicas int) {
	w.Helper()
	s := w.At(Gateways)
	s.Becomes("statefulset/gateway", "{.status.readyReplicas} {.status.updatedReplicas}",
		fmt.Sprintf("%d %[1]d", replicas))
	s.Becomes("dp/gateway", ".status.phase", "Running")
}

// Identities are the UIDs of the gateways' pods, and how often their containers were restarted.
func (w *Site) Identities() map[string]string {
	w.Helper()
	out := map[string]string{}
	pods := w.At(Gateways).Kubectl("get", "pods", "--selector=datapower.ibm.com/service=gateway",
		`--output=jsonpath={range .items[*]}{.metadata.name} {.metadata.uid} `+
			`{.status.containerStatuses[*].restartCount}{"\n"}{end}`)
	for line := range strings.Lines(pods) {
		name, identity, _ := strings.Cut(strings.TrimSpace(line), " ")
		out[name] = identity
	}
	return out
}
