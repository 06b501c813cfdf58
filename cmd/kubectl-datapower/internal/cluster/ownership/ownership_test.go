// SPDX-License-Identifier: Apache-2.0

package ownership

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/cmd/kubectl-datapower/internal/cluster/dryrun"
)

func parse(t *testing.T, text string) *unstructured.Unstructured {
	u := &unstructured.Unstructured{}
	require.NoError(t, yaml.Unmarshal([]byte(text), &u.Object))
	return u
}

// fieldsByManager has the keys MANAGER/OPERATION.
func fieldsByManager(u *unstructured.Unstructured) map[string]string {
	fields := map[string]string{}
	for _, entry := range u.GetManagedFields() {
		fields[entry.Manager+"/"+string(entry.Operation)] = entry.FieldsV1.GetRawString()
	}
	return fields
}

func TestTheFieldsOfAnUndoJoinThoseOfTheDeployer(t *testing.T) {
	after, err := handedOver(parse(t, `
metadata:
  annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"spec":{"replicas":1}}'}
  managedFields:
    - {manager: kubectl, operation: Apply, fieldsV1: {"f:spec": {"f:replicas": {}}}}
    - {manager: kubectl-datapower, operation: Update, fieldsV1: {"f:spec": {"f:debug": {}}}}
spec: {replicas: 1, debug: true}`), dryrun.Method{Strategy: dryrun.ServerSide})
	require.NoError(t, err)
	assert.Equal(t, map[string]string{
		"kubectl/Apply": `{"f:spec":{"f:debug":{},"f:replicas":{}}}`, "kubectl-datapower/Update": `{}`,
	}, fieldsByManager(after))
	assert.JSONEq(t, `{"spec": {"replicas": 1, "debug": true}}`,
		after.GetAnnotations()[corev1.LastAppliedConfigAnnotation])
}

func TestTheAnnotationOfAConfigMapGetsOnlyTheKeys(t *testing.T) {
	live := parse(t, `
apiVersion: v1
kind: ConfigMap
metadata: {managedFields: [{manager: kubectl-datapower, operation: Update, fieldsV1: {"f:data": {"f:a.js": {}}}}]}
data: {a.js: a long script}`)
	after, err := handedOver(live, dryrun.Method{})
	require.NoError(t, err)
	assert.JSONEq(t, `{"apiVersion": "v1", "kind": "ConfigMap", "data": {"a.js": ""}}`,
		after.GetAnnotations()[corev1.LastAppliedConfigAnnotation])
	assert.Equal(t, map[string]any{"a.js": "a long script"}, after.Object["data"])
	assert.JSONEq(t, `{"f:data": {"f:a.js": {}}}`, fieldsByManager(after)["kubectl-client-side-apply/Update"])

	after, err = handedOver(live, dryrun.Method{Strategy: dryrun.ServerSide})
	require.NoError(t, err)
	assert.Empty(t, after.GetAnnotations())
}

func TestLeftoversAreWhatAPersonHasSetAndTheFileLacks(t *testing.T) {
	service := parse(t, `
metadata:
  managedFields:
    - {manager: kubectl-edit, fieldsV1: {"f:spec": {"f:debug": {}, "f:resources": {"f:limits": {"f:cpu": {}}}}}}
    - {manager: kubectl-patch, fieldsV1: {"f:spec": {"f:image": {}}, "f:metadata": {"f:labels": {"f:a": {}}}}}
    - {manager: kubectl-patch, subresource: scale, fieldsV1: {"f:spec": {"f:replicas": {}}}}
    - {manager: another-controller, fieldsV1: {"f:spec": {"f:env": {}}}}
    - manager: kubectl-datapower
      fieldsV1: {"f:spec": {"f:users": {'k:{"name":"eve"}': {".": {}, "f:name": {}}, 'k:{"name":"admin"}': {}}}}`)
	file := parse(t, `spec: {debug: false, resources: {requests: {cpu: 1}}, users: [{name: admin}]}`)
	assert.Equal(t, []string{"spec.image", "spec.resources.limits", `spec.users[name="eve"]`}, Leftovers(service, file))

	scripts := parse(t, `
metadata: {name: scripts, managedFields: [{manager: kubectl-edit, fieldsV1: {"f:data": {".": {}, "f:a.js": {}}}}]}`)
	assert.Equal(t, []string{"scripts/a.js"}, Leftovers(scripts, parse(t, "kind: ConfigMap")))
	assert.Empty(t, Leftovers(scripts, parse(t, `data: {a.js: ""}`)))
}

// The API server records no manager for a scale to 0, nor for any later scale.
func TestReplicasThatNoManagerOwnsAreScaledUnlessTheyAreTheDefault(t *testing.T) {
	const (
		version  = "{manager: kubectl, fieldsV1: {'f:spec': {'f:version': {}}}}"
		replicas = "{manager: kubectl, fieldsV1: {'f:spec': {'f:replicas': {}}}}"
		scale    = "{manager: kubectl, subresource: scale, fieldsV1: {'f:spec': {'f:replicas': {}}}}"
	)
	for _, c := range []struct {
		spec, managers string
		want           bool
	}{
		{"replicas: 1", scale, true},
		{"replicas: 0", version, true},
		{"replicas: 2", version, true},
		{"replicas: 1", version, false},
		{"replicas: 0", version + "," + replicas, false},
		{"replicas: 0", "", false},
		{"", version, false},
	} {
		text := "{kind: DataPowerService, spec: {" + c.spec + "}, metadata: {managedFields: [" + c.managers + "]}}"
		live := &unstructured.Unstructured{}
		require.NoError(t, yaml.Unmarshal([]byte(text), live))
		assert.Equal(t, c.want, IsScaled(live), c)
	}
}
