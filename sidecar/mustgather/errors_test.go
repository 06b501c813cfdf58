// SPDX-License-Identifier: Apache-2.0

package mustgather

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/util/repeated"
)

func TestAnErrorThatRepeatsStallsAManagerUntilItEnds(t *testing.T) {
	c, failure := newCollecting(t), errors.New("no permission")
	name := metav1.ObjectMeta{Namespace: "ns", Name: "gw"}
	m := &v1beta1.DataPowerMustGatherManager{ObjectMeta: name}
	m.Spec.ServiceName = name.Name
	api := fake.NewClientBuilder().WithScheme(c.Client.Scheme()).WithStatusSubresource(m).
		WithObjects(m, &v1beta3.DataPowerService{ObjectMeta: name}).WithInterceptorFuncs(interceptor.Funcs{
		List: func(context.Context, client.WithWatch, client.ObjectList, ...client.ListOption) error { return failure },
	}).Build()
	w := &Watcher{Client: api, Live: api, Clock: c.clock}
	isStalled := func() bool {
		c.clock.SetTime(c.clock.Now().Add(repeated.Delay))
		_, err := w.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(m)})
		require.ErrorIs(t, err, failure)
		require.NoError(t, api.Get(t.Context(), client.ObjectKeyFromObject(m), m))
		return meta.IsStatusConditionTrue(m.Status.Conditions, "Stalled")
	}
	assert.Equal(t, []bool{false, false, true}, []bool{isStalled(), isStalled(), isStalled()})
	reported := m.ResourceVersion
	w = &Watcher{Client: api, Live: api, Clock: c.clock}
	assert.True(t, isStalled(), "a new process keeps the error")
	assert.Equal(t, reported, m.ResourceVersion)
	failure = nil
	assert.False(t, isStalled())
	assert.Empty(t, m.Status.Conditions)
}
