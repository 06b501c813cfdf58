// SPDX-License-Identifier: Apache-2.0

//go:build slow

package product_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// The harness creates most fixtures without kubectl. Tests of plan and undo depend on what kubectl leaves behind.
func TestTheHarnessStoresAFixtureAsKubectlDoes(t *testing.T) {
	t.Parallel()
	const stored = `{.spec} {.data} {.metadata.annotations} ` +
		`{.metadata.managedFields[?(@.manager=="kubectl-client-side-apply")].fieldsV1}`
	manifests := "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: a, annotations: {b: c}}, " +
		"data: {d: <e>, f: null}}\n---\n" + env.Service("gw", "replicas: 0", "rolloutGate: null")
	byClient := shared.In(t, "fixture-by-client")
	byClient.Apply(manifests)
	byKubectl := shared.In(t, "fixture-by-kubectl")
	_, err := byKubectl.TryApply(manifests)
	require.NoError(t, err)

	for _, object := range []string{"configmap/a", "secret/gw-admin", "dp/gw"} {
		want := strings.ReplaceAll(byKubectl.Field(object, stored), byKubectl.Namespace, byClient.Namespace)
		assert.Equal(t, want, byClient.Field(object, stored), object)
	}
}
