//go:build slow

package defaults_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/datapower-operator/datapower-operator/webhooks/admission/defaults"
)

// TestRenderingOldVersionsIsTheSameAfterDefaulting sets the defaults before the conversion, like the webhook.
func TestRenderingOldVersionsIsTheSameAfterDefaulting(t *testing.T) {
	t.Parallel()
	for _, version := range []string{"v1beta1", "v1beta2"} {
		for _, use := range []string{"production", "nonproduction", "developers-limited"} {
			for _, spec := range []string{
				``, `resources: {requests: {cpu: 6}}`, `resources: {limits: {memory: 3Gi}}`,
				`resources: {requests: {memory: 16Gi}}`,
				`livenessProbe: {exec: {command: [a]}}`,
				`users: [{name: a, passwordSecret: s, accessLevel: privileged}]`, `affinity: {}`,
			} {
				object := service(t, version, `{license: {accept: true, use: `+use+`}, version: 10.0.0, `+spec+`}`)
				requireSameRenderOfHub(t, object)
			}
		}
	}
}

func requireSameRenderOfHub(t *testing.T, object map[string]any) {
	t.Helper()
	filled := runtime.DeepCopyJSON(object)
	require.NoError(t, defaults.Object(filled, chartDefaults(t)))
	before := render(t, toHub(t, object)["spec"].(map[string]any))
	require.NotContains(t, before[:len(refused)], refused, "%.300s", before)
	require.Equal(t, before, render(t, toHub(t, filled)["spec"].(map[string]any)))
}
