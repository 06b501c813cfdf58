package status

import (
	"testing"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestReady(t *testing.T) {
	const (
		ready, notReady, changing = "", "StatefulSetNotReady", "StatefulSetChanging" // reason of Pending
		unprocessed               = ", applying the change"
		onDelete                  = "spec: {updateStrategy: {type: OnDelete}}\n"
	)
	for name, test := range map[string]struct{ set, pending, want string }{
		"all pods are ready and up to date":                      {"{}", ready, "3/3"},
		"a pod is not ready":                                     {"status: {readyReplicas: 2}", notReady, "2/3"},
		"pods do not exist yet":                                  {"status: {replicas: 1, readyReplicas: 1, updatedReplicas: 1}", notReady, "1/3"},
		"a deleted pod is missing, which is no update":           {"status: {readyReplicas: 2, updatedReplicas: 2}", notReady, "2/3"},
		"the StatefulSet still counts pods that are gone":        {"status: {updatedReplicas: 2}", notReady, "0/3"},
		"no pods are desired":                                    {"{spec: {replicas: 0}, status: {replicas: 0, readyReplicas: 0, updatedReplicas: 0}}", ready, "0/0"},
		"a scale-down has to delete a pod":                       {"spec: {replicas: 2}", changing, "3/2, surplus: 1"},
		"an autoscaler's number counts and not the spec's":       {"{spec: {replicas: 5}, status: {replicas: 5, readyReplicas: 5, updatedReplicas: 5}}", ready, "5/5"},
		"a StatefulSet without a number needs one pod":           {"{spec: {replicas: null}, status: {replicas: 1, readyReplicas: 1, updatedReplicas: 1}}", ready, "1/1"},
		"a change is not processed":                              {"metadata: {generation: 7}", changing, "3/3" + unprocessed},
		"a rolling update":                                       {"status: {updatedReplicas: 1, updateRevision: gw-new}", changing, "3/3, updated: 1/3"},
		"a partition holds back two pods":                        {"{spec: {updateStrategy: {rollingUpdate: {partition: 2}}}, status: {updatedReplicas: 1, updateRevision: gw-new}}", ready, "3/3, updated: 1/3, partition: 2"},
		"a partition requires updates of the pods above it":      {"{spec: {updateStrategy: {rollingUpdate: {partition: 1}}}, status: {updatedReplicas: 1, updateRevision: gw-new}}", changing, "3/3, updated: 1/2"},
		"a partition beyond the last pod holds back all":         {"{spec: {updateStrategy: {rollingUpdate: {partition: 9}}}, status: {updatedReplicas: 0, updateRevision: gw-new}}", ready, "3/3, updated: 0/3, partition: 3"},
		"a partition does not excuse a pod that is not ready":    {"{spec: {updateStrategy: {rollingUpdate: {partition: 2}}}, status: {readyReplicas: 2, updatedReplicas: 1, updateRevision: gw-new}}", notReady, "2/3"},
		"OnDelete: the operator replaces the pods":               {onDelete + "status: {updatedReplicas: 1, updateRevision: gw-new}", changing, "3/3, updated: 1/3"},
		"OnDelete: Kubernetes never calls a revision current":    {onDelete + "status: {updateRevision: gw-new}", ready, "3/3"},
		"OnDelete: a deleted pod is missing, which is no update": {onDelete + "status: {replicas: 2, readyReplicas: 2, updatedReplicas: 2, updateRevision: gw-new}", notReady, "2/3"},
	} {
		t.Run(name, func(t *testing.T) { assertReady(t, Compute(healthy(t, set(test.set))), test.pending, test.want) })
	}
	assertReady(t, Compute(healthy(t, withoutSet)), notReady, "0/3")
	assertReady(t, Compute(healthy(t, func(in *Input) { in.Outdated = true })), changing, "3/3"+unprocessed)
}

// assertReady checks the conditions Ready and Pending. pending is the latter's reason, "" for a service that is ready.
func assertReady(t *testing.T, got Status, pending, want string) {
	t.Helper()
	want = "StatefulSet replicas ready: " + want
	if pending == "" {
		assert.Equal(t, "True StatefulSetReady: "+want, computed(got, "Ready"))
		assert.Empty(t, computed(got, "Pending"))
		assert.EqualValues(t, "Running", got.Phase)
		return
	}
	assert.Equal(t, "False StatefulSetNotReady: "+want, computed(got, "Ready"))
	assert.Equal(t, "True "+pending+": "+want, computed(got, "Pending"))
	assert.EqualValues(t, "Pending", got.Phase)
}

func TestReadySpeaksOfTheDeployedGeneration(t *testing.T) {
	condition := func(conditionType string, status metav1.ConditionStatus, generation int64) metav1.Condition {
		return metav1.Condition{Type: conditionType, Status: status, ObservedGeneration: generation}
	}
	for name, test := range map[string]struct {
		conditions []metav1.Condition
		want       int64
	}{
		"an edit is not deployed yet":    {[]metav1.Condition{condition("Deployed", "True", 4)}, 4},
		"an edit is deployed":            {[]metav1.Condition{condition("Deployed", "True", 5), condition("ReleaseFailed", "False", 5), condition("Ready", "True", 4)}, 5},
		"an edit cannot be deployed":     {[]metav1.Condition{condition("Deployed", "False", 5), condition("ReleaseFailed", "True", 5), condition("Ready", "True", 4)}, 4},
		"an edit cannot be rendered":     {[]metav1.Condition{condition("Deployed", "True", 5), condition("Irreconcilable", "True", 5), condition("Ready", "False", 4)}, 4},
		"the service was never deployed": {[]metav1.Condition{condition("Deployed", "False", 0)}, 0},
	} {
		in := healthy(t)
		in.Service.Generation, in.Service.Status.Conditions = 5, test.conditions
		got := Compute(in)
		assert.Equal(t, test.want, find(got.Conditions, "Ready").ObservedGeneration, name)
		assert.EqualValues(t, 5, find(got.Conditions, "Error").ObservedGeneration, name)
	}
}

func TestTheSummaryNamesAVersionThatIsHeldBack(t *testing.T) {
	held := Compute(healthy(t, func(in *Input) { merge(in.Service, "spec: {version: 10.5.0.0}") })).Conditions[0].Message
	assert.Contains(t, held,
		"3/3: the rollout is stopped: version 10.5.0.0 is held back until spec.license.license names its licence")
}
