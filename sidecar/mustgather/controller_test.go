package mustgather

import (
	"context"
	"io/fs"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/tools/events"
	clocktesting "k8s.io/utils/clock/testing"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/support"
	"github.com/datapower-operator/datapower-operator/test/lib/fakecore"
)

// collecting is a controller in whose namespaces there is a service gw without gateways.
type collecting struct {
	*Reconciler
	*testing.T
	clock *clocktesting.FakePassiveClock
	// during is called when a collection has begun.
	during func(m *v1beta1.DataPowerMustGather)
}

func newCollecting(t *testing.T, objects ...client.Object) *collecting {
	kinds := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{scheme.AddToScheme, v1beta1.AddToScheme, v1beta2.AddToScheme, v1beta3.AddToScheme} {
		require.NoError(t, add(kinds))
	}
	c := &collecting{T: t, clock: clocktesting.NewFakePassiveClock(time.Now()), during: func(*v1beta1.DataPowerMustGather) {}}
	begins := func(
		ctx context.Context, api client.Client, _ string, object client.Object, patch client.Patch, options ...client.SubResourcePatchOption,
	) error {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		err := api.Status().Patch(ctx, object, patch, options...)
		m := object.(*v1beta1.DataPowerMustGather)
		now := meta.FindStatusCondition(m.Status.Conditions, datapower.ConditionCollected)
		if err == nil && now != nil && now.Status == metav1.ConditionUnknown {
			c.during(m.DeepCopy())
		}
		return err
	}
	api := fake.NewClientBuilder().WithScheme(kinds).WithStatusSubresource(&v1beta1.DataPowerMustGather{}).WithObjects(objects...).WithObjects(
		&v1beta3.DataPowerService{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "gw"}},
		&v1beta3.DataPowerService{ObjectMeta: metav1.ObjectMeta{Namespace: "other", Name: "gw"}},
	).WithInterceptorFuncs(interceptor.Funcs{SubResourcePatch: begins}).Build()
	c.Reconciler = &Reconciler{
		Client: api, Live: api, Logs: fakecore.NewClientset(), Recorder: events.NewFakeRecorder(100),
		Clock: c.clock, Namespace: "operator", Pod: "pod",
		Store:     &Store{Folder: t.TempDir(), Size: 10 * support.MaxArchive, Clock: c.clock},
		Inspector: &inspection.Inspector{Live: api, Writer: api},
	}
	return c
}

// asked is a DataPowerMustGather for the service gw.
func asked(namespace, name string) *v1beta1.DataPowerMustGather {
	return &v1beta1.DataPowerMustGather{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name, UID: types.UID(namespace + name), Generation: 1},
		Spec:       v1beta1.DataPowerMustGatherSpec{ServiceName: "gw"},
	}
}

// reconcile returns the object afterwards.
func (c *collecting) reconcile(m *v1beta1.DataPowerMustGather) (*v1beta1.DataPowerMustGather, ctrl.Result) {
	c.Helper()
	key := client.ObjectKeyFromObject(m)
	result, err := c.Reconcile(c.Context(), ctrl.Request{NamespacedName: key})
	require.NoError(c, err)
	after := &v1beta1.DataPowerMustGather{}
	require.NoError(c, c.Live.Get(c.Context(), key, after))
	return after, result
}

func (c *collecting) files() (names []string) {
	c.Helper()
	require.NoError(c, c.Store.each(func(_ types.UID, name string, _ fs.FileInfo) error {
		names = append(names, name)
		return nil
	}))
	return names
}

func TestOnlyArchivesOfTheStatusStayOnTheVolume(t *testing.T) {
	m := asked("ns", "case")
	c := newCollecting(t, m)
	edits := 0
	c.during = func(m *v1beta1.DataPowerMustGather) {
		if edits++; edits <= 3 {
			m.Generation++
			require.NoError(t, c.Client.Update(t.Context(), m))
		}
	}
	for range 4 {
		m, _ = c.reconcile(m)
		c.clock.SetTime(c.clock.Now().Add(time.Minute))
		assert.LessOrEqual(t, len(c.files()), 1, "a spec that changes during the collection leaves no files behind")
	}
	if assert.Len(t, m.Status.Available, 1) {
		assert.Equal(t, []string{m.Status.Available[0].FileName}, c.files())
	}
}

func TestANamespaceUsesAtMostHalfOfTheTime(t *testing.T) {
	first, second, third, other := asked("ns", "first"), asked("ns", "second"), asked("ns", "third"), asked("other", "case")
	c := newCollecting(t, first, second, third, other)
	c.during = func(*v1beta1.DataPowerMustGather) { c.clock.SetTime(c.clock.Now().Add(6 * time.Minute)) } // gateways that answer slowly
	first, _ = c.reconcile(first)
	assert.True(t, collected(first))
	second, result := c.reconcile(second)
	assert.False(t, collected(second))
	assert.Equal(t, 6*time.Minute, result.RequeueAfter)
	other, _ = c.reconcile(other)
	assert.True(t, collected(other), "other namespaces don't wait")
	second, _ = c.reconcile(second)
	assert.True(t, collected(second))
	third, _ = c.reconcile(third)
	assert.False(t, collected(third))
}

func TestAReplicaAsksInTheWatchedNamespaces(t *testing.T) {
	c := newCollecting(t, asked("ns", "a"), asked("other", "b"))
	for want, namespaces := range map[int][]string{2: nil, 1: {"ns"}} {
		found, err := (&Replica{Live: c.Live, Namespaces: namespaces}).existing(t.Context())
		require.NoError(t, err)
		assert.Len(t, found, want)
		assert.True(t, found["nsa"])
	}
}

var ofManager = []metav1.OwnerReference{{Kind: "DataPowerMustGatherManager", Name: "watch", Controller: ptr.To(true)}}

func TestAnEventIsNotCollectedLongAfterIt(t *testing.T) {
	event, user := asked("ns", "event"), asked("ns", "user")
	event.OwnerReferences = ofManager
	c := newCollecting(t, event, user)
	for _, m := range []*v1beta1.DataPowerMustGather{event, user} {
		m.CreationTimestamp = metav1.NewTime(c.clock.Now())
		require.NoError(t, c.Client.Update(t.Context(), m))
	}
	c.Store.Size = 0
	event, _ = c.reconcile(event)
	assert.Equal(t, datapower.ReasonNoSpace, event.Status.Conditions[0].Reason)
	c.Store.Size = 10 * support.MaxArchive
	c.clock.SetTime(c.clock.Now().Add(2 * time.Hour))
	event, result := c.reconcile(event)
	assert.Equal(t, datapower.ReasonTooLate, event.Status.Conditions[0].Reason)
	assert.Zero(t, result)
	user, _ = c.reconcile(user)
	assert.True(t, collected(user), "a user's wish has no such limit")
	event.Generation++
	require.NoError(t, c.Client.Update(t.Context(), event))
	event, _ = c.reconcile(event)
	assert.True(t, collected(event), "a user may ask for it nevertheless")
}

func TestAnAnnotationDoesNotEndACollection(t *testing.T) {
	m := asked("ns", "case")
	c := newCollecting(t, m)
	c.during = func(m *v1beta1.DataPowerMustGather) {
		m.Annotations = map[string]string{"edited": "meanwhile"}
		require.NoError(t, c.Client.Update(t.Context(), m))
	}
	m, _ = c.reconcile(m)
	assert.True(t, collected(m))
	assert.Equal(t, "meanwhile", m.Annotations["edited"])
}

func TestAnOrderlyEndIsNoInterruption(t *testing.T) {
	m := asked("ns", "case")
	c := newCollecting(t, m)
	for range 3 {
		ctx, end := context.WithCancel(t.Context())
		c.during = func(*v1beta1.DataPowerMustGather) { end() }
		_, err := c.Reconcile(ctx, ctrl.Request{NamespacedName: client.ObjectKeyFromObject(m)})
		require.ErrorIs(t, err, context.Canceled)
	}
	c.during = func(*v1beta1.DataPowerMustGather) {}
	m, _ = c.reconcile(m)
	assert.True(t, collected(m), "the next leader collects")
}
