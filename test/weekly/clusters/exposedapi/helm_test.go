// SPDX-License-Identifier: Apache-2.0

//go:build slow

package exposedapi_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestHelmUpgradeWithTheNameOfAnAPIKeepsItsRoute(t *testing.T) {
	t.Parallel()
	s := open(t, shared.With(t), "helm-upgrade")
	s.gateway()
	s.api("orders", "/helm-upgrade")
	s.There("secret/sh.helm.release.v1.orders.v1")
	route := s.Field("virtualservice/orders", ".metadata.uid")

	chart := t.TempDir()
	metadata := []byte("{apiVersion: v2, name: of-the-team, version: 1.0.0}")
	require.NoError(t, os.WriteFile(filepath.Join(chart, "Chart.yaml"), metadata, 0o600))
	s.Helm("", "upgrade", "--install", "orders", chart)
	s.Gone("secret/sh.helm.release.v1.orders.v1")
	assert.Contains(t, s.Helm("", "history", "orders"), "of-the-team")
	s.Helm("", "uninstall", "orders")
	assert.Equal(t, route, s.Field("virtualservice/orders", ".metadata.uid"))
}
