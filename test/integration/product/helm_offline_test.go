// SPDX-License-Identifier: Apache-2.0

//go:build slow

package product_test

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// The charts rely on the built-in capabilities of Helm, so the row versions repeats this test with Helm 4.
func TestHelmTemplateShowsOptionalKindsWithoutFlags(t *testing.T) {
	t.Parallel()
	for chart, c := range map[string]struct {
		spec  string
		kinds []string
	}{
		"datapowerservice": {`{license: {accept: true, use: production}, version: 10.6-lts,
			podAutoScaling: {method: VPA},
			expose: {ports: [{name: http, port: 80, route: {parentRefs: [{name: public}]}}]}}`,
			[]string{"HTTPRoute", "VerticalPodAutoscaler"}},
		"exposedapi": {`{implementation: orders, path: /metrics, port: 8080, apiType: prometheus,
			segment: coreFunction}`,
			[]string{"VirtualService", "ServiceMonitor"}},
	} {
		template := func(spec string) (string, error) {
			cmd := exec.CommandContext(t.Context(), env.HelmPath(t), "template", "shop", chart, "--values=-")
			cmd.Dir = env.File(t, "helm-charts")
			cmd.Stdin = strings.NewReader(spec)
			output, err := cmd.CombinedOutput()
			return string(output), err
		}
		output, err := template(c.spec)
		require.NoError(t, err, output)
		for _, kind := range c.kinds {
			assert.Contains(t, output, "\nkind: "+kind+"\n")
		}
		output, err = template("")
		require.Error(t, err, output)
		assert.Contains(t, output, "The values of this chart are the content of spec")
	}
}
