// SPDX-License-Identifier: Apache-2.0

package render_test

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/helm-operator/render"
)

// Helm refuses such a reference, because a chart could otherwise read any file of the machine.
func TestASchemaCannotReferToAFile(t *testing.T) {
	outside := filepath.Join(write(t, map[string]string{"other.json": `{"type": "object"}`}), "other.json")
	c := load(t, write(t, map[string]string{"values.schema.json": `{"$ref": "file://` + outside + `"}`}))
	_, err := c.Render(render.Request{Name: "a", Namespace: "b"})
	require.ErrorContains(t, err, outside)
}
