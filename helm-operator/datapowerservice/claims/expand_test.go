package claims

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

func TestOnlyBoundClaimsOfTheServiceAreExpanded(t *testing.T) {
	const (
		small = "{spec: {storageClassName: fast, resources: {requests: {storage: 1Gi}}}, status: {phase: Bound, capacity: {storage: 1Gi}}}"
		asked = "spec: {resources: {requests: {storage: 2048Mi}}}\n"
	)
	cr := resource(func(cr *unstructured.Unstructured) {
		require.NoError(t, yaml.Unmarshal([]byte("spec: {storage: [{type: persistent, path: /a, size: 2Gi, class: fast}]}"), &cr.Object))
	})
	for _, c := range []struct {
		fields, warning string
		patches         int
	}{
		{"", "grows from 1Gi to 2Gi", 1},
		{"status: {phase: Pending}", "", 0},
		{"status: {capacity: {storage: 20Gi}}", "", 0},
		{"metadata: {name: storage-a-gw-1}", "", 0},
		{"metadata: {name: storage-a-other-0}", "", 0},
		{"metadata: {labels: null}", "requests 1Gi, not 2Gi: change its request, or give it the label", 0},
		{"spec: {storageClassName: slow}", `has StorageClass "slow", not "fast"`, 1},
		{asked + "status: {conditions: [{type: FileSystemResizePending}]}", "restart its pod, which keeps the volume", 0},
		{asked + "status: {conditions: [{type: ControllerResizeError, message: pool is full}]}", "pool is full", 0},
	} {
		claim := pvc("storage-a-gw-0")
		require.NoError(t, yaml.Unmarshal([]byte(small), claim))
		require.NoError(t, yaml.Unmarshal([]byte(c.fields), claim))
		Slim(claim)
		e := newEnv(t, nil, claim)
		sizes, err := e.Compare(t.Context(), cr, 1)
		require.NoError(t, err)
		require.NoError(t, e.Expand(t.Context(), sizes))
		assert.Len(t, e.requests, c.patches, c.fields)
		assert.Equal(t, c.warning == "", len(sizes.Warnings) == 0, c.fields)
		assert.Contains(t, strings.Join(sizes.Warnings, ""), c.warning)
	}
}
