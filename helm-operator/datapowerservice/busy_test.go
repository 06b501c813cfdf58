package datapowerservice_test

import (
	"testing"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
)

// neverWritten is what a new process of the operator knows about rendered objects.
type neverWritten struct{ kind.View }

func (neverWritten) Conditions() []metav1.Condition                { return nil }
func (neverWritten) Outdated(schema.GroupKind, metav1.Object) bool { return false }
func (neverWritten) Warnings() []string                            { return nil }
func (neverWritten) Refused() []apply.Ref                          { return nil }
func (neverWritten) UID(schema.GroupKind, string) types.UID        { return "" }

// After a restart, a large service waits for its lane before the reconciler has checked the StatefulSet for drift.
func TestARolloutAdvancesWhileItsServiceWaitsForALane(t *testing.T) {
	n := newNamespace(t)
	advance := func(in kind.Staging) (*unstructured.Unstructured, error) {
		step, err := n.begin().NextStep(t.Context(), in)
		return step.Workload, err
	}
	require.NoError(t, v1beta1.AddToScheme(n.api.Scheme()))
	in := kind.Staging{
		Resource: n.cr, Cluster: n.reader, Objects: neverWritten{}, Exists: func() error { return nil },
		Deployed: true, Busy: true, Unedited: func(schema.GroupKind, metav1.Object) bool { return false },
	}
	store := func(staged *unstructured.Unstructured) {
		set := &appsv1.StatefulSet{}
		require.NoError(t, runtime.DefaultUnstructuredConverter.FromUnstructured(staged.Object, set))
		set.Namespace, set.UID = "prod", "uid-set"
		set.OwnerReferences = []metav1.OwnerReference{apply.OwnerOf(n.cr).Reference()}
		set.Status.CurrentRevision, set.Status.UpdateRevision = "gw-first", "gw-first"
		n.put(set)
	}
	rendered := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": map[string]any{"name": "gw"},
		"spec": map[string]any{"template": map[string]any{}},
	}}
	run := n.begin()
	_, err := run.Values(t.Context())
	require.NoError(t, err)
	staged, commit, err := run.Stage(t.Context(), in, []*unstructured.Unstructured{rendered})
	require.NoError(t, err)
	require.NoError(t, commit(t.Context()))
	store(staged[0])
	next, err := advance(in)
	require.NoError(t, err)
	assert.Nil(t, next, "waiting writes nothing")

	const outdated = `{"hash":"outdated","state":"Verifying"}`
	staged[0].SetAnnotations(map[string]string{datapower.RolloutPlanAnnotation: outdated})
	store(staged[0])
	next, err = advance(in)
	require.NoError(t, err)
	assert.NotNil(t, next, "a StatefulSet with an outdated plan gets the next one")
}
