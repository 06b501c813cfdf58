// SPDX-License-Identifier: Apache-2.0

package env

import (
	"path/filepath"
	"testing"
)

// GatewayAPICRDs is the folder with the CRDs of Gateway API's standard channel.
func GatewayAPICRDs(t testing.TB) string {
	return filepath.Join(ModuleDir(t, File(t), "sigs.k8s.io/gateway-api"), "config", "crd", "standard")
}
