package apply

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestDefaultsApplyOnlyToTheVersionWhoseManagersWereRead(t *testing.T) {
	desired := object(t, `{metadata: {annotations: {`+overridableAnnotation+`: "/spec/a,/spec/ab"}},
 spec: {a: chart, ab: chart, fixed: chart}}`)
	live := object(t, `{spec: {a: old, ab: user, fixed: user}, metadata: {resourceVersion: "7",
 managedFields: [{manager: kubectl-edit, fieldsV1: {"f:spec": {"f:ab": {}, "f:fixed": {}}}}]}}`)
	require.NoError(t, Writer{}.KeepOverrides(desired, live))
	assert.Equal(t, map[string]any{"a": "chart", "fixed": "chart"}, desired.Object["spec"])
	assert.Equal(t, "7", desired.GetResourceVersion())
}
