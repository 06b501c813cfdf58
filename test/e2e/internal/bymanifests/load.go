// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package bymanifests

import (
	"encoding/json"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/gateway/load"
)

// UnderLoad sends requests and writes to the peers while something happens to them, and returns what failed or is lost.
func (w *Site) UnderLoad(happens func()) (report load.Report) {
	w.Helper()
	// A lookup for each request would load DNS more than the gateways.
	web := "http://" + w.Field("service/web", ".spec.clusterIP") + ":8080"
	w.Kubectl("run", "load", "--image="+GatewayImage, "--image-pull-policy=IfNotPresent", "--restart=Never",
		// Without a CPU request, the client itself stalls on a busy node until its requests time out.
		"--override-type=strategic",
		`--overrides={"spec":{"containers":[{"name":"load","resources":{"requests":{"cpu":"100m"}}}]}}`,
		"--command", "--", "/gateway", "load", "--url="+web+"/?take=50ms", "--rate=100", "--writes=40",
		"--entries="+web+"/gateway-peering/sessions,"+web+"/gateway-peering/limits")
	w.Kubectl("wait", "--for=condition=Ready", "pod/load", "--timeout=120s")
	happens()
	w.Kubectl("exec", "load", "--", "/bin/sh", "-c", "kill 1")
	w.Becomes("pod/load", ".status.phase", "Succeeded")
	require.NoError(w, json.Unmarshal([]byte(w.Kubectl("logs", "load")), &report))
	w.Delete("pod/load")
	return report
}

// NothingLost asserts that no request of a load has failed, and that no accepted write is lost.
func (w *Site) NothingLost(report load.Report) {
	w.Helper()
	assert.Zero(w, report.New.Failed, "requests on new connections: %v", report.Errors)
	assert.Zero(w, report.Kept.Failed, "requests on kept connections: %v", report.Errors)
	assert.Empty(w, report.Lost, "writes")
	// A gateway refuses writes until it has joined. Without a primary, all would refuse them for seconds.
	assert.Less(w, 20*report.Writes.Failed, report.Writes.Sent, "writes: %v", report.Errors)
}
