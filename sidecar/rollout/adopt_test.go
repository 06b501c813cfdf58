// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/rollout"
)

// rollerWith returns a roller whose API server has some objects.
func rollerWith(t *testing.T, calls interceptor.Funcs, objects ...client.Object) *rollout.Roller {
	t.Helper()
	scheme := runtime.NewScheme()
	require.NoError(t, v1beta1.AddToScheme(scheme))
	require.NoError(t, v1beta3.AddToScheme(scheme))
	cluster := fake.NewClientBuilder().WithScheme(scheme).WithObjects(objects...).
		WithStatusSubresource(&v1beta1.DataPowerRollout{}).WithInterceptorFuncs(calls).Build()
	return &rollout.Roller{
		Client: cluster, Inspector: &inspection.Inspector{Live: cluster},
		Clock: clocktesting.NewFakePassiveClock(time.Now()),
	}
}

func TestOnlyALivingServiceAdoptsItsOwnOrphanedRollouts(t *testing.T) {
	service := &v1beta3.DataPowerService{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "gw", UID: "uid"}}
	for name, c := range map[string]struct {
		edit      func(live *v1beta3.DataPowerService, orphan *v1beta1.DataPowerRollout)
		isAdopted bool
	}{
		"an orphan": {func(*v1beta3.DataPowerService, *v1beta1.DataPowerRollout) {}, true},
		"the orphan of another service": {edit: func(_ *v1beta3.DataPowerService, r *v1beta1.DataPowerRollout) {
			r.Labels[datapower.ServiceLabel] = "other"
		}},
		"the rollout of a deleted service": {edit: func(_ *v1beta3.DataPowerService, r *v1beta1.DataPowerRollout) {
			r.OwnerReferences = []metav1.OwnerReference{{Name: "gw", UID: "earlier", Controller: new(true)}}
		}},
		"the service is being deleted": {edit: func(s *v1beta3.DataPowerService, _ *v1beta1.DataPowerRollout) {
			s.DeletionTimestamp, s.Finalizers = new(metav1.Now()), []string{metav1.FinalizerOrphanDependents}
		}},
		"the service was replaced": {edit: func(s *v1beta3.DataPowerService, _ *v1beta1.DataPowerRollout) {
			s.UID = "later"
		}},
	} {
		live := service.DeepCopy()
		orphan := &v1beta1.DataPowerRollout{ObjectMeta: metav1.ObjectMeta{
			Namespace: "ns", Name: "gw-1", Labels: map[string]string{datapower.ServiceLabel: "gw"},
			Annotations: map[string]string{datapower.RevisionAnnotation: "7"},
		}}
		c.edit(live, orphan)
		r := rollerWith(t, interceptor.Funcs{}, live, orphan)
		set := &appsv1.StatefulSet{Status: appsv1.StatefulSetStatus{UpdateRevision: "gw-2"}}

		current, _, err := r.Current(t.Context(), service, set, nil)

		require.NoError(t, err, name)
		require.NoError(t, r.Client.Get(t.Context(), client.ObjectKeyFromObject(orphan), orphan))
		assert.Equal(t, c.isAdopted, metav1.IsControlledBy(orphan, service), name)
		assert.Equal(t, c.isAdopted, current.Annotations[datapower.RevisionAnnotation] == "8", name)
	}
}

func TestATerminatingNamespaceNeedsNoRollout(t *testing.T) {
	terminating := apierrors.NewForbidden(corev1.Resource("any"), "gw-1", assert.AnError)
	terminating.ErrStatus.Details.Causes = []metav1.StatusCause{{Type: corev1.NamespaceTerminatingCause}}
	refuse := func(context.Context, client.WithWatch, client.Object, ...client.CreateOption) error {
		return terminating
	}
	r := rollerWith(t, interceptor.Funcs{Create: refuse})

	_, isActive, err := r.Current(t.Context(), &v1beta3.DataPowerService{}, &appsv1.StatefulSet{
		Status: appsv1.StatefulSetStatus{UpdateRevision: "gw-1"},
	}, nil)

	require.NoError(t, err)
	assert.False(t, isActive)
}

func TestAnAdoptionKeepsTheOrderOfTheHistory(t *testing.T) {
	service := &v1beta3.DataPowerService{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "gw", UID: "uid"}}
	numbered := func(name, number string) *v1beta1.DataPowerRollout {
		return &v1beta1.DataPowerRollout{ObjectMeta: metav1.ObjectMeta{
			Namespace: "ns", Name: name, Labels: map[string]string{datapower.ServiceLabel: "gw"},
			Annotations: map[string]string{datapower.RevisionAnnotation: number},
		}}
	}
	historyOf := func(r *rollout.Roller) (names []string) {
		all := &v1beta1.DataPowerRolloutList{}
		require.NoError(t, r.Client.List(t.Context(), all))
		for _, adopted := range rolloutstate.History(service, all.Items) {
			names = append(names, adopted.Name+"="+adopted.Annotations[datapower.RevisionAnnotation])
		}
		return names
	}
	set := &appsv1.StatefulSet{Status: appsv1.StatefulSetStatus{UpdateRevision: "gw-c"}}

	t.Run("the service has begun its own history", func(t *testing.T) {
		own := numbered("gw-c", "1")
		own.OwnerReferences = []metav1.OwnerReference{{Name: "gw", UID: service.UID, Controller: new(true)}}
		r := rollerWith(t, interceptor.Funcs{}, service.DeepCopy(), own, numbered("gw-a", "1"), numbered("gw-b", "2"))
		_, _, err := r.Current(t.Context(), service, set, nil)
		require.NoError(t, err)
		assert.Equal(t, []string{"gw-c=1"}, historyOf(r))
	})

	t.Run("the adoption is interrupted", func(t *testing.T) {
		patches := 0
		failSecond := func(
			ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption,
		) error {
			patches++
			if patches == 2 {
				return assert.AnError
			}
			return c.Patch(ctx, o, p, opts...)
		}
		r := rollerWith(t, interceptor.Funcs{Patch: failSecond}, service.DeepCopy(),
			numbered("gw-a", "1"), numbered("gw-b", "2"), numbered("gw-c", "3"))
		_, _, err := r.Current(t.Context(), service, set, nil)
		require.ErrorIs(t, err, assert.AnError)
		_, _, err = r.Current(t.Context(), service, set, nil)
		require.NoError(t, err)
		assert.Equal(t, []string{"gw-c=3", "gw-b=2", "gw-a=1"}, historyOf(r))
	})
}
