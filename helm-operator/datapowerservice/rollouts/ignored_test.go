// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
)

func TestTheManagerOfTheReplicasMattersOnlyForTheHandOverToAnAutoscaler(t *testing.T) {
	const rendered = `{"kind": "StatefulSet", "metadata": {"annotations": {%q: "3"}}, "spec": %s}`
	const live = `{spec: {replicas: 1},
metadata: {managedFields: [{manager: %s, operation: Apply, fieldsV1: {"f:spec": {"f:replicas": {}}}}]}}`
	ignored := apply.Ignored{{Kind: "StatefulSet", Paths: []string{"/spec/replicas"}}}
	for _, test := range []struct {
		spec, manager string
		ignored       apply.Ignored
		want          int32
	}{
		{`{}`, apply.FieldManager, nil, 3},
		{`{}`, "autoscaler", nil, 1},
		{`{"replicas": 2}`, apply.FieldManager, nil, 2},
		{`{"replicas": 2}`, "autoscaler", nil, 2},
		{`{"replicas": 2}`, apply.FieldManager, ignored, 1},
	} {
		set := &appsv1.StatefulSet{}
		require.NoError(t, yaml.Unmarshal(fmt.Appendf(nil, live, test.manager), set))
		record := rolloutrecord.Record{StatefulSet: fmt.Appendf(nil, rendered, apply.MinReplicasAnnotation, test.spec)}
		assert.Equal(t, test.want, desiredReplicas(record.StatefulSet, set, test.ignored), "%+v", test)
	}
}
