// SPDX-License-Identifier: Apache-2.0

package env

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// GatewayAPICRDs is the folder with the CRDs of Gateway API's standard channel.
func GatewayAPICRDs(t testing.TB) string {
	return filepath.Join(ModuleDir(t, File(t), "sigs.k8s.io/gateway-api"), "config", "crd", "standard")
}

// InstallGatewayAPI applies the CRDs of some resources, such as "httproutes". It leaves out their check for IP
// addresses, which needs Kubernetes 1.31.
func (e *Env) InstallGatewayAPI(resources ...string) {
	e.Helper()
	for _, resource := range resources {
		crd, err := os.ReadFile(filepath.Join(GatewayAPICRDs(e), "gateway.networking.k8s.io_"+resource+".yaml"))
		require.NoError(e, err)
		e.Apply(strings.ReplaceAll(string(crd), "!isIP(h)", "true"), "--server-side", "--force-conflicts")
		e.Says("crd/"+resource+".gateway.networking.k8s.io", "Established", "True")
	}
}

// AnswerRoute waits for a route, and sets the condition Accepted for its first parent, as a Gateway's controller does.
func (e *Env) AnswerRoute(route, status, reason string) {
	e.Helper()
	generation := Field(e.There(route), ".metadata.generation")
	parent := e.Kubectl("get", route, "--output=jsonpath={.spec.parentRefs[0]}")
	e.PatchStatus(route, fmt.Sprintf(`{"status":{"parents":[{"parentRef":%s,"controllerName":"example.com/test",
		"conditions":[{"type":"Accepted","status":%q,"reason":%q,"message":"","observedGeneration":%s,
		"lastTransitionTime":"2026-01-01T00:00:00Z"}]}]}}`, parent, status, reason, generation))
}
