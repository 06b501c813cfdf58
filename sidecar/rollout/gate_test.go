// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/gaterequest"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

func TestTheReadinessTimeoutLeavesAPodOnTrialToTheGate(t *testing.T) {
	service, pod := &v1beta3.DataPowerService{}, &corev1.Pod{}
	require.NoError(t, yaml.Unmarshal([]byte("spec: {rolloutGate: {}, readinessTimeoutSeconds: 60}"), service))
	require.NoError(t, yaml.Unmarshal([]byte(`
metadata: {creationTimestamp: "2020-01-01T00:00:00Z"}
status: {containerStatuses: [{name: datapower, state: {running: {startedAt: "2020-01-01T00:00:00Z"}}}]}`), pod))
	due := func() bool {
		set := &appsv1.StatefulSet{}
		found := inspection.Of(set, []*corev1.Pod{pod})
		found.Basis = inspection.NotMonitored
		// The API server lacks the pod, so a deletion ends at its check of the pods, and asks for no second attempt.
		r := &Roller{Clock: clock.RealClock{}, Inspector: &inspection.Inspector{Live: fake.NewClientBuilder().Build()}}
		_, wait, err := r.RestartUnready(t.Context(), service, set, found, &Readiness{})
		require.NoError(t, err)
		return wait == 0
	}
	assert.True(t, due())
	pod.Spec.ReadinessGates = []corev1.PodReadinessGate{{ConditionType: datapower.PodConditionRolloutGate}}
	assert.False(t, due())
}

func TestTheLargestRequestsFitIntoTheSpecOfARollout(t *testing.T) {
	long := strings.Repeat("a", 253)
	spec := v1beta3.DataPowerServiceSpec{RolloutGate: &v1beta3.RolloutGate{}}
	for range 100 {
		ignored := v1beta3.IgnoredObject{Domain: long, Class: long, Name: long}
		spec.RolloutGate.Ignore = append(spec.RolloutGate.Ignore, ignored)
	}
	encoded, err := json.Marshal(spec)
	require.NoError(t, err)
	assert.Less(t, len(encoded)+gaterequest.MaxSize, maxSpec)
}

func TestTheLastGatewayStaysAfterAFailingCanaryHasDisappeared(t *testing.T) {
	service, set, last := &v1beta3.DataPowerService{}, &appsv1.StatefulSet{}, &corev1.Pod{}
	current := &v1beta1.DataPowerRollout{}
	for text, object := range map[string]any{
		`{metadata: {name: gw}, status: {updateRevision: new}}`: set,
		`{metadata: {name: gw-0, labels: {controller-revision-hash: old}},
		  status: {conditions: [{type: Ready, status: "True"}]}}`: last,
		`{metadata: {name: new}, status: {canary: {pod: gw-1, checks: [{name: objects, result: Retrying}]}}}`: current,
	} {
		require.NoError(t, yaml.Unmarshal([]byte(text), object))
	}
	set.Annotations = map[string]string{datapower.RolloutPlanAnnotation: `{"state": "Verifying", "hash": "hash",
		"stable": "old", "desired": "new", "policy": {"gate": {}, "operated": true}}`}
	scheme := runtime.NewScheme()
	require.NoError(t, corev1.AddToScheme(scheme))
	require.NoError(t, v1beta1.AddToScheme(scheme))
	objects := fake.NewClientBuilder().WithScheme(scheme)
	cluster := objects.WithObjects(last, current).WithStatusSubresource(current).Build()
	r := &Roller{Client: cluster, Inspector: &inspection.Inspector{Live: cluster}, Clock: clock.RealClock{}}
	found := &inspection.Inspection{Pods: []*corev1.Pod{last}, Gateways: []*peering.Gateway{{Ready: true}}}

	_, err := r.Advance(t.Context(), service, current, set, found, peering.NewPatience(r.Clock), "")
	require.NoError(t, err)
	require.NoError(t, cluster.Get(t.Context(), client.ObjectKeyFromObject(current), current))
	assert.Equal(t, datapower.ReasonObjectsDown, rolloutstate.VerdictOf(current).Reason)
	assert.NoError(t, cluster.Get(t.Context(), client.ObjectKeyFromObject(last), last))
}
