//go:build slow

package render_test

import (
	"bytes"
	"encoding/json"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/helm-operator/render"
)

// helmTemplate runs `helm template`. It uses the program, because Helm's package of actions would tie this module to
// Helm's version of the Kubernetes libraries.
func helmTemplate(t *testing.T, path string, values map[string]any) (string, error) {
	t.Helper()
	helm, err := exec.LookPath("helm")
	require.NoError(t, err, "run this test with make test-slow, which provides helm")
	input, err := json.Marshal(values)
	require.NoError(t, err)
	command := exec.CommandContext(t.Context(), helm, "template", "gw", path, "--namespace=prod", "--values=-",
		"--no-hooks", "--kube-version="+cluster.Version, "--api-versions=policy/v1/PodDisruptionBudget")
	command.Stdin = bytes.NewReader(input)
	manifest, err := command.Output()
	return string(manifest), err
}

func TestRenderingEqualsHelmTemplate(t *testing.T) {
	for name, values := range map[string]map[string]any{
		"the defaults":               {},
		"values of the user":         {"greeting": "a: b # c", "replicas": int64(7)},
		"a subchart turned off":      {"store": map[string]any{"enabled": false}},
		"a subchart under two names": {"second": map[string]any{"enabled": true}},
		"a tag":                      {"tags": map[string]any{"extras": true}},
		"a global value":             {"global": map[string]any{"region": "south"}},
		"a template that renders nothing by default": {"namespace": "made"},
		"a default that is removed":                  {"greeting": nil},
		"a value of a subchart": {
			"store": map[string]any{"exports": map[string]any{"exported": map[string]any{"size": "1Ti"}}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			want, err := helmTemplate(t, "testdata/oracle", values)
			require.NoError(t, err)
			got, err := load(t, "testdata/oracle").Render(request(values))
			require.NoError(t, err)
			objects, err := render.Parse(want)
			require.NoError(t, err)
			assert.Equal(t, objects, got.Objects)
		})
	}
}

func TestAChartForAnotherKubernetesIsRefused(t *testing.T) {
	for requires, accepted := range map[string]bool{
		">=1.25.0": true, "1.31.x": true, ">=1.99.0": false, "<1.20.0": false, "newest": false,
	} {
		t.Run(requires, func(t *testing.T) {
			path := write(t, map[string]string{
				"Chart.yaml":       "{apiVersion: v2, name: demo, version: 1.0.0, kubeVersion: '" + requires + "'}",
				"templates/a.yaml": "kind: A",
			})
			_, helmErr := helmTemplate(t, path, nil)
			assert.Equal(t, accepted, helmErr == nil, "Helm decides the same")
			_, err := load(t, path).Render(request(nil))
			if accepted {
				assert.NoError(t, err)
				return
			}
			require.ErrorIs(t, err, render.ErrKubeVersion)
			assert.ErrorContains(t, err, requires)
			assert.ErrorContains(t, err, "v1.31.2")
		})
	}
}
