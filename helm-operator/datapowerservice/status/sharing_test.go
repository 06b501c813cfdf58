package status_test

import (
	"reflect"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/status"
)

func TestCachedServicesShareEqualListsOfVersions(t *testing.T) {
	cached := func(channel string) uintptr {
		versions := map[string]any{"available": map[string]any{"channels": []any{channel}}}
		service := &unstructured.Unstructured{Object: map[string]any{
			"kind": "DataPowerService", "status": map[string]any{"versions": versions},
		}}
		_, err := status.Slim(service)
		require.NoError(t, err)
		available, _, err := unstructured.NestedFieldNoCopy(service.Object, "status", "versions", "available")
		require.NoError(t, err)
		assert.Equal(t, map[string]any{"channels": []any{channel}}, available)
		return reflect.ValueOf(available).Pointer()
	}
	first := cached("10.6-lts")
	assert.NotEqual(t, first, cached("10.5-lts"))
	assert.Equal(t, first, cached("10.6-lts"))
}
