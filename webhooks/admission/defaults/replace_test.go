// SPDX-License-Identifier: Apache-2.0

package defaults

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/runtime"
)

// manifest returns a service as its author writes it, with the field managers that the API server adds. As after
// kubectl scale, the author does not own replicas.
func manifest(t *testing.T) map[string]any {
	object, err := decode([]byte(`{
		"apiVersion": "datapower.ibm.com/v1beta3", "kind": "DataPowerService",
		"metadata": {"managedFields": [{"operation": "Update", "fieldsV1": {"f:spec":
			{"f:priorityClassName": {}, "f:nodeSelector": {"f:zone": {}}}}}]},
		"spec": {"replicas": 1, "priorityClassName": "high", "nodeSelector": {"zone": "a"}}}`))
	require.NoError(t, err)
	return object
}

func siteWithPool(t *testing.T, pool string) Defaults {
	site, err := FromValues(map[string]any{
		"debug": false, "imagePullPolicy": "Always", "priorityClassName": "high",
		"nodeSelector": map[string]any{"pool": pool},
	})
	require.NoError(t, err)
	return site
}

func TestAReplacementChangesOnlyWhatTheAuthorHasEdited(t *testing.T) {
	site := siteWithPool(t, "gateways")
	stored := manifest(t)
	require.NoError(t, Object(stored, site))
	for name, edit := range map[string]func(spec map[string]any){
		"nothing":                             func(map[string]any) {},
		"another value":                       func(spec map[string]any) { spec["replicas"] = int64(2) },
		"a field that had the chart value":    func(spec map[string]any) { spec["debug"] = true },
		"a removed field with the same value": func(spec map[string]any) { delete(spec, "priorityClassName") },
	} {
		written := manifest(t)
		want := runtime.DeepCopyJSON(stored)
		for _, object := range []map[string]any{written, want} {
			spec, _ := object["spec"].(map[string]any)
			edit(spec)
		}
		require.NoError(t, Update(written, stored, site))
		assert.Equal(t, want["spec"], written["spec"], name)
	}
}

func TestAReplacementCopiesNoNewChartValue(t *testing.T) {
	stored := manifest(t)
	require.NoError(t, Object(stored, siteWithPool(t, "gateways")))
	written := manifest(t)
	require.NoError(t, Update(written, stored, siteWithPool(t, "wrong")))
	assert.Equal(t, map[string]any{"zone": "a"}, at(written, "spec", "nodeSelector"))
}

func TestAnUnchangedManifestGetsNoKeyThatTheSiteHasAdded(t *testing.T) {
	stored := manifest(t)
	require.NoError(t, Object(stored, siteWithPool(t, "gateways")))
	site, err := FromValues(map[string]any{"nodeSelector": map[string]any{"pool": "gateways", "disk": "wrong"}})
	require.NoError(t, err)
	written := manifest(t)
	require.NoError(t, Update(written, stored, site))
	assert.Equal(t, at(stored, "spec", "nodeSelector"), at(written, "spec", "nodeSelector"))
}

func TestAPatchCanRemoveTheCopyOfAChartValue(t *testing.T) {
	site := siteWithPool(t, "gateways")
	stored := manifest(t)
	require.NoError(t, Object(stored, site))
	patched := runtime.DeepCopyJSON(stored)
	spec, _ := patched["spec"].(map[string]any)
	delete(spec, "imagePullPolicy")
	require.NoError(t, Update(patched, stored, site))
	assert.NotContains(t, spec, "imagePullPolicy")
}
