// SPDX-License-Identifier: Apache-2.0

package defaults

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func TestTheHandlerOfTheSpecReplacesThatOfTheChartValues(t *testing.T) {
	own := map[string]any{"port": int64(9090)}
	for name := range strings.FieldsSeq("livenessProbe readinessProbe lifecycle.postStart lifecycle.preStop") {
		path := strings.Split(name, ".")
		values := map[string]any{}
		ofSite := map[string]any{"exec": map[string]any{"command": []any{"site"}}}
		require.NoError(t, unstructured.SetNestedField(values, ofSite, path...))
		site, err := FromValues(values)
		require.NoError(t, err)
		inSpec := append([]string{"spec"}, path...)
		admit := func(object map[string]any, owned string, old []byte) (map[string]any, []byte) {
			object["apiVersion"], object["kind"] = "datapower.ibm.com/v1beta3", "DataPowerService"
			object["metadata"] = map[string]any{"managedFields": []any{map[string]any{
				"operation": "Apply", "apiVersion": object["apiVersion"],
				"fieldsV1": json.RawMessage(`{"f:spec":` + owned + `}`),
			}}}
			raw, err := json.Marshal(object)
			require.NoError(t, err)
			filled, err := JSON(raw, old, site)
			require.NoError(t, err)
			admitted, err := decode(filled)
			require.NoError(t, err)
			return admitted, filled
		}
		owned := `{"f:` + strings.Join(path, `":{"f:`) + `":{"f:tcpSocket":{"f:port":{}}}`
		owned += strings.Repeat("}", len(path))
		plain, stored := admit(map[string]any{"spec": map[string]any{"debug": true}}, `{"f:debug":{}}`, nil)
		require.Contains(t, at(plain, inSpec...), "exec", name)

		for step, c := range map[string]struct {
			object map[string]any
			old    []byte
		}{"creation": {map[string]any{}, nil}, "update": {plain, stored}} {
			require.NoError(t, unstructured.SetNestedField(c.object, own, append(inSpec, "tcpSocket")...))
			admitted, _ := admit(c.object, owned, c.old)
			assert.Contains(t, at(admitted, inSpec...), "tcpSocket", "%s of %s", step, name)
			assert.NotContains(t, at(admitted, inSpec...), "exec", "%s of %s", step, name)
		}
	}
}
