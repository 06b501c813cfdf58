// SPDX-License-Identifier: Apache-2.0

package defaults

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"
)

func TestAnUpdateChangesOnlyTheEditedFieldsAndThoseThatDependOnThem(t *testing.T) {
	parse := func(text string) (fields map[string]any) {
		encoded, err := yaml.YAMLToJSON([]byte(text))
		require.NoError(t, err)
		fields, err = decode(encoded)
		require.NoError(t, err)
		return fields
	}
	site, err := FromValues(parse(`
replicas: 2
affinity: {podAffinity: {}}
defaults:
  users: [{name: admin, passwordSecret: admin, accessLevel: privileged}]
  livenessProbe: {terminationGracePeriodSeconds: 30}
  readinessProbe: {periodSeconds: 3}
  resources: {production: {requests: {memory: 8Gi}}, developers: {requests: {memory: 4Gi}}}
  healthCheck: {port: 7879, logLevel: info}
  snmp: {port: 1161}
  updateStrategy: {rolloutHistoryLimit: 3}`))
	require.NoError(t, err)
	const stored = `
apiVersion: datapower.ibm.com/v1beta3
kind: DataPowerService
spec:
  license: {use: production}
  livenessProbe: {periodSeconds: 5}
  healthCheck: {}
  snmp: {exporter: {}}
  updateStrategy: {mode: automatic}`
	for edit, want := range map[string][]string{
		"{}":                                     {},
		"license: {use: production, license: L}": {},
		"license: {use: developers}":             {"resources"},
		"livenessProbe: {periodSeconds: 6}":      {"livenessProbe"},
		"livenessProbe: null":                    {"livenessProbe"},
		"healthCheck: {logLevel: debug}":         {"healthCheck"},
		"healthCheck: {probe: {port: 1}}":        {"healthCheck", "livenessProbe", "readinessProbe"},
	} {
		edited := func() (object, spec map[string]any) {
			object = parse(stored)
			spec, _ = object["spec"].(map[string]any)
			for name, value := range parse(edit) {
				spec[name] = value
			}
			return object, spec
		}
		_, requested := edited()
		object, spec := edited()
		require.NoError(t, Update(object, parse(stored), site))
		var changed []string
		for name, value := range spec {
			if !assert.ObjectsAreEqual(requested[name], value) {
				changed = append(changed, name)
			}
		}
		assert.ElementsMatch(t, append(want, "replicas"), changed, edit)
	}
}
