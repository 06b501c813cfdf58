// SPDX-License-Identifier: Apache-2.0

package rollouttest

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// oldSet imitates the StatefulSet of IBM's operator. Its gateways have no management interface.
const oldSet = `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: gw}, spec: {replicas: 2, serviceName: gw,
  selector: {matchLabels: {app: gw}},
  template: {metadata: {labels: {app: gw}, annotations: {productName: "IBM's $(gateway)"}},
    spec: {containers: [{name: datapower, image: old, resources: {requests: {cpu: 1}}}]}},
  volumeClaimTemplates: [{metadata: {name: storage-data},
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]}}`

const (
	oldVolume = "storage: [{type: persistent, path: /data, size: 1Gi}]"
	// Metering is the field of the spec that keeps the metering annotations of [Cluster.StartForeign].
	Metering = "annotations: {productName: gateway}"
)

// StartForeign runs a test in parallel, and returns a service that has the ready gateways of another operator.
func (c *Cluster) StartForeign(t *testing.T, namespace string, isPaused bool, spec ...string) *env.Env {
	t.Helper()
	t.Parallel()
	e := c.In(t, namespace)
	e.Apply(oldSet)
	e.Becomes("statefulset/gw", ".status.readyReplicas", "2")
	service := env.Service("gw", append([]string{"replicas: 2", oldVolume}, spec...)...)
	pause := fmt.Sprintf("metadata:\n  annotations: {datapower.ibm.com/pause: '%t'}\n", isPaused)
	e.Apply(strings.Replace(service, "metadata:\n", pause, 1))
	e.Says("dp/gw", "Pending", "True ForeignGateways", "gw-0", "kubectl datapower migrate gw -n "+namespace)
	e.Says("dp/gw", "Available", "True GatewaysReady")
	return e
}

// PluginCommand returns a call of kubectl datapower in the namespace of a test.
func PluginCommand(ctx context.Context, e *env.Env, args ...string) *exec.Cmd {
	program := filepath.Join(env.NeedPrograms(e), "kubectl-datapower")
	return exec.CommandContext(ctx, program, append(args, "-n", e.Namespace)...)
}

// Migrate runs kubectl datapower migrate for the service gw, and answers its question.
func Migrate(e *env.Env, answer string) (string, error) {
	return e.Exec(PluginCommand(e.Context(), e, "migrate", "gw", "--operator-namespace="+e.Namespace), answer)
}
