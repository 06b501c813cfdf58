package status

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
)

func TestAFirstInstallationIsVerifyingUntilItsRequestsHavePassed(t *testing.T) {
	for requests, expected := range map[string]string{"any": "Verifying", "": "Stable"} {
		in := healthy(t, service("{}"))
		in.StatefulSet.Annotations = map[string]string{
			datapower.RolloutPlanAnnotation: `{"hash": "a", "state": "Stable", "firstInstallation": true, ` +
				`"policy": {"requests": "` + requests + `"}}`,
		}
		assert.Equal(t, expected, Compute(in).RolloutState)
	}
}

func TestTheVersionChangesOnlyWhenTheGatewaysGetIt(t *testing.T) {
	for state, expected := range map[string]string{
		"Verifying": "10.5.0.0", "Paused": "10.5.0.0", "Rejected": "10.5.0.0", "Blocked": "10.5.0.0",
		"Progressing": "10.6.0.1", "Stable": "10.6.0.1",
	} {
		in := healthy(t, service("status: {versions: {reconciled: 10.5.0.0}}"))
		in.StatefulSet.Annotations = map[string]string{
			datapower.RolloutPlanAnnotation: `{"hash": "a", "state": "` + state + `"}`,
		}
		assert.Equal(t, expected, Compute(in).Versions.Reconciled, state)
	}
}

func TestOrphanedGatewaysAreCountedButNotReady(t *testing.T) {
	for owner, expected := range map[string]string{
		"deleted": "StatefulSet replicas ready: 3/3, the StatefulSet is not adopted yet",
		"":        "StatefulSet replicas ready: 0/3", // The StatefulSet is not the operator's.
	} {
		cluster := healthy(t, set("metadata: {namespace: gateways}"))
		metav1.SetMetaDataLabel(&cluster.StatefulSet.ObjectMeta, apply.OwnerUIDLabel, owner)
		reporter := &Reporter{
			Cached:    fake.NewClientBuilder().WithObjects(cluster.StatefulSet).Build(),
			Catalogue: cluster.Catalogue, Clock: clock.RealClock{},
		}
		in, err := reporter.observe(t.Context(), cluster.Service)
		require.NoError(t, err)
		assert.Equal(t, "False StatefulSetNotReady: "+expected, computed(Compute(in), "Ready"))
	}
}

func TestOnlyALostPodMakesNotReadyAWarning(t *testing.T) {
	before := Compute(healthy(t))
	for name, test := range map[string]struct {
		in        Input
		eventType string
	}{
		"a pod fails": {healthy(t, set("status: {readyReplicas: 2}")), "Warning"},
		"a scale-up":  {healthy(t, set("spec: {replicas: 5}")), "Normal"},
		"hibernation": {healthy(t, withoutSet, reports("Deployed", "False", "Hibernated", "")), "Normal"},
		"a pod fails during a scale-up": {
			healthy(t, set("{spec: {replicas: 5}, status: {readyReplicas: 2}}")), "Warning",
		},
		"the StatefulSet is deleted": {healthy(t, withoutSet), "Warning"},
	} {
		test.in.Service.Status.Replicas = &before.Replicas
		events := transitions(before.Conditions, Compute(test.in).Conditions, lostPod(test.in))
		require.Len(t, events, 1, name)
		assert.Equal(t, test.eventType, events[0].Type, name)
	}
}
