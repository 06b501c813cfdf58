package rollout_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/sidecar/rollout"
)

func TestARolloutWithoutAnOwnerIsReplaced(t *testing.T) {
	scheme := runtime.NewScheme()
	require.NoError(t, v1beta1.AddToScheme(scheme))
	orphan := &v1beta1.DataPowerRollout{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "gw-1"}}
	writer := fake.NewClientBuilder().WithScheme(scheme).WithObjects(orphan).Build()
	service := &v1beta3.DataPowerService{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "gw", UID: "uid"}}
	set := &appsv1.StatefulSet{Status: appsv1.StatefulSetStatus{UpdateRevision: "gw-1"}}

	r := &rollout.Roller{Client: writer, Clock: clocktesting.NewFakePassiveClock(metav1.Now().Time)}
	_, _, err := r.Current(t.Context(), service, set, nil)
	require.Error(t, err)
	current, _, err := r.Current(t.Context(), service, set, nil)
	require.NoError(t, err)
	assert.True(t, metav1.IsControlledBy(current, service))
}

func TestANewerRevisionEndsTheRolloutBefore(t *testing.T) {
	scheme := runtime.NewScheme()
	require.NoError(t, v1beta1.AddToScheme(scheme))
	service := &v1beta3.DataPowerService{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "gw", UID: "uid"}}
	old := &v1beta1.DataPowerRollout{Status: v1beta1.DataPowerRolloutStatus{WorkInProgress: true, Conditions: []metav1.Condition{
		{Type: datapower.ConditionProgressing, Status: metav1.ConditionTrue, Reason: datapower.ReasonGatewayStarting},
	}}}
	old.Namespace, old.Name = "ns", "gw-1"
	old.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(service, v1beta3.GroupVersion.WithKind("DataPowerService"))}
	writer := fake.NewClientBuilder().WithScheme(scheme).WithObjects(old).WithStatusSubresource(old).Build()
	set := &appsv1.StatefulSet{Status: appsv1.StatefulSetStatus{UpdateRevision: "gw-2"}}

	r := &rollout.Roller{Client: writer, Clock: clocktesting.NewFakePassiveClock(metav1.Now().Time)}
	_, active, err := r.Current(t.Context(), service, set, nil)
	require.NoError(t, err)
	assert.True(t, active)
	require.NoError(t, writer.Get(t.Context(), types.NamespacedName{Namespace: "ns", Name: "gw-1"}, old))
	assert.False(t, old.Status.WorkInProgress)
	assert.False(t, old.Status.WorkComplete)
	assert.Equal(t, datapower.ReasonRolloutSuperseded,
		meta.FindStatusCondition(old.Status.Conditions, datapower.ConditionProgressing).Reason)
}

func TestAnAcceptanceEndsWithTheNextRollout(t *testing.T) {
	scheme := runtime.NewScheme()
	require.NoError(t, v1beta1.AddToScheme(scheme))
	require.NoError(t, v1beta3.AddToScheme(scheme))
	service := &v1beta3.DataPowerService{ObjectMeta: metav1.ObjectMeta{
		Namespace: "ns", Name: "gw", UID: "uid", Annotations: map[string]string{datapower.AcceptRevisionAnnotation: "gw-1"},
	}}
	writer := fake.NewClientBuilder().WithScheme(scheme).WithObjects(service).WithStatusSubresource(&v1beta1.DataPowerRollout{}).Build()
	r := &rollout.Roller{Client: writer, Clock: clocktesting.NewFakePassiveClock(metav1.Now().Time)}
	accepted := func(revision string) bool {
		_, _, err := r.Current(t.Context(), service, &appsv1.StatefulSet{Status: appsv1.StatefulSetStatus{UpdateRevision: revision}}, nil)
		require.NoError(t, err)
		require.NoError(t, writer.Get(t.Context(), types.NamespacedName{Namespace: "ns", Name: "gw"}, service))
		return rolloutstate.Accepted(service, revision)
	}
	assert.True(t, accepted("gw-1"))
	assert.False(t, accepted("gw-2"))
	assert.False(t, accepted("gw-1"), "the same mistake returns")
}
