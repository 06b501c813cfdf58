// SPDX-License-Identifier: Apache-2.0

package quiesce

import (
	"net"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

func TestQuiescingLeavesAPartOfThePreStopWaitForOpenRequests(t *testing.T) {
	const s = time.Second
	for name, test := range map[string]struct {
		preStop, observedAfter time.Duration
		monitored, handedOver  bool
		otherHook              bool
		want                   time.Duration
	}{
		"by default":                        {preStop: 20 * s, want: 10 * s},
		"with a short wait":                 {preStop: 4 * s, want: 2 * s},
		"with a wait of 21 seconds":         {preStop: 21 * s, want: 10 * s},
		"with a wait of 25 seconds":         {preStop: 25 * s, want: 10 * s},
		"with a wait of 26 seconds":         {preStop: 26 * s, want: 11 * s},
		"with a long wait":                  {preStop: 60 * s, want: 45 * s},
		"with a long wait and monitoring":   {preStop: 60 * s, monitored: true, handedOver: true, want: 10 * s},
		"with a hook other than sleep":      {preStop: 60 * s, otherHook: true, want: 5 * s},
		"in a new process":                  {preStop: 20 * s, observedAfter: 12 * s, want: 10 * s},
		"after a switchover":                {preStop: 20 * s, monitored: true, handedOver: true, want: 10 * s},
		"during a switchover":               {preStop: 20 * s, monitored: true, want: 10 * s},
		"after one with a short wait":       {preStop: 4 * s, monitored: true, handedOver: true, want: 2 * s},
		"during one with a short wait":      {preStop: 4 * s, monitored: true, want: 3 * s},
		"during one in a new process":       {preStop: 20 * s, observedAfter: 3 * s, monitored: true, want: 13 * s},
		"during one in a very late process": {preStop: 20 * s, observedAfter: 12 * s, monitored: true, want: 15 * s},
	} {
		ending := termination{deleted: noon, observed: noon.Add(test.observedAfter)}
		ending.handedOver.Store(test.handedOver)
		wait := preStop{test.preStop, !test.otherHook}
		assert.Equal(t, test.want, ending.quiesceAfter(wait, test.monitored), name)
	}
}

func TestTheCacheKeepsThePreStopWaitOfATerminatingPod(t *testing.T) {
	for want, hook := range map[time.Duration]*corev1.LifecycleHandler{
		20 * time.Second: {Sleep: &corev1.SleepAction{Seconds: 20}},
		time.Minute:      {Exec: &corev1.ExecAction{}},
	} {
		pod := &corev1.Pod{}
		pod.DeletionTimestamp, pod.DeletionGracePeriodSeconds = &metav1.Time{Time: noon}, new(int64(60))
		pod.Spec.Containers = []corev1.Container{
			{Name: "mesh"}, {Name: datapower.ContainerName, Lifecycle: &corev1.Lifecycle{PreStop: hook}},
		}
		pod.Spec.Containers = Containers(pod)
		assert.Equal(t, preStop{want, hook.Sleep != nil}, preStopWait(pod))
	}
}

func TestAPreStopCommandCountsAsASleepOnlyIfItDoesNothingElse(t *testing.T) {
	const unknown = -1
	for command, seconds := range map[string]float64{
		"sleep,90": 90, "/bin/sleep,90s": 90, "/usr/bin/sleep,1.5m": 90, "sleep,1m,30": 90, "sleep,0": 0,
		"sh,-c,sleep 90": 90, "/bin/bash,-ec,exec /bin/sleep 90;\n": 90, "/usr/bin/env,sh,-c, sleep 90": 90,
		"sleep,1h": 120, "sleep,infinity": 120, "sleep,99999999999999999999d": 120,
		"": unknown, "sleep": unknown, "sleep 90": unknown, "sleep,-5": unknown, "sleep,nan": unknown,
		"sh,-c,sleep,90": unknown, "sh,-c,sleep $WAIT": unknown, "sh,-c,sleep 1; drain": unknown,
		"sh,-c,sleep 90 &": unknown, "sh,-c,": unknown, "drain,90": unknown,
	} {
		hook := &corev1.LifecycleHandler{Exec: &corev1.ExecAction{Command: strings.Split(command, ",")}}
		pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{DeletionGracePeriodSeconds: new(int64(120))}}
		pod.Spec.Containers = []corev1.Container{
			{Name: datapower.ContainerName, Lifecycle: &corev1.Lifecycle{PreStop: hook}},
		}
		want := preStop{time.Duration(seconds) * time.Second, true}
		if seconds == unknown {
			want = preStop{duration: 2 * time.Minute}
		}
		assert.Equal(t, want, preStopWait(pod), command)
	}
}

func TestAGatewayIsQuiescedOnceAfterTheNodesHaveRemovedIt(t *testing.T) {
	e := newEnding(t, true, func(*corev1.Pod) {})
	assert.True(t, e.quiesceAfter(2*time.Second))
	assert.Zero(t, e.actions.Load())
	assert.False(t, e.quiesceAfter(3*time.Second))
	assert.False(t, e.quiesceAfter(4*time.Second))
	assert.EqualValues(t, 1, e.actions.Load())

	e.c.terminatingPods().Delete(t.Context(), event.DeleteEvent{Object: e.pod}, nil)
	assert.Nil(t, e.c.terminationOf(e.pod.UID))
}

func TestQuiescingIsRetriedOnlyWhileItCanHelp(t *testing.T) {
	t.Run("a gateway that responds late", func(t *testing.T) {
		e := newEnding(t, false, func(*corev1.Pod) {})
		assert.True(t, e.quiesceAfter(3*time.Second))
		e.responds.Store(true)
		assert.False(t, e.quiesceAfter(4*time.Second))
		assert.EqualValues(t, 1, e.actions.Load())
	})
	t.Run("a gateway that never responds", func(t *testing.T) {
		assert.False(t, newEnding(t, false, func(*corev1.Pod) {}).quiesceAfter(time.Minute))
	})
	t.Run("a gateway without REST management", func(t *testing.T) {
		e := newEnding(t, true, func(*corev1.Pod) {})
		closed := httptest.NewServer(nil)
		e.monitor.Spec.RestManagement.Port = new(int32(closed.Listener.Addr().(*net.TCPAddr).Port))
		closed.Close()
		require.NoError(t, e.cluster.Update(t.Context(), e.monitor))
		assert.False(t, e.quiesceAfter(3*time.Second))
	})
}

func TestTheSuccessorOfATerminatingPodIsNotQuiescedWhenTheCacheIsBehind(t *testing.T) {
	e := newEnding(t, true, func(*corev1.Pod) {})
	password := &corev1.Secret{}
	require.NoError(t, e.cluster.Get(t.Context(), client.ObjectKey{Namespace: "ns", Name: "admin"}, password))
	successor := e.pod.DeepCopy()
	successor.UID, successor.DeletionTimestamp = "successor", nil
	e.c.Inspector.Live = fake.NewClientBuilder().WithObjects(successor, password).Build()
	assert.False(t, e.quiesceAfter(3*time.Second))
	assert.Zero(t, e.actions.Load())
}

func TestOnlyAGatewayOfTheServiceIsQuiesced(t *testing.T) {
	for name, test := range map[string]struct {
		owner, login string
		want         int32
	}{
		"its StatefulSet was deleted":     {"gw", "gw-login", 1},
		"it has no revision":              {"gw", "", 0},
		"another StatefulSet has the pod": {"other", "gw-login", 0},
	} {
		e := newEnding(t, true, func(pod *corev1.Pod) {
			set := &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Name: test.owner, UID: "another"}}
			pod.OwnerReferences[0] = *metav1.NewControllerRef(set, appsv1.SchemeGroupVersion.WithKind("StatefulSet"))
			metav1.SetMetaDataAnnotation(&pod.ObjectMeta, revision.LoginAnnotation, test.login)
		})
		assert.False(t, e.quiesceAfter(3*time.Second), name)
		assert.Equal(t, test.want, e.actions.Load(), name)
	}
}

// setReady creates a ready pod, or makes the terminating pod ready.
func (e *ending) setReady(name, revision string) {
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: name}}
	_, err := ctrl.CreateOrUpdate(e.Context(), e.cluster, pod, func() error {
		pod.Labels = map[string]string{datapower.ServiceLabel: "gw", appsv1.ControllerRevisionHashLabelKey: revision}
		return nil
	})
	require.NoError(e, err)
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
	require.NoError(e, e.cluster.Status().Update(e.Context(), pod))
}

func TestTheLastGatewayServesForAsLongAsItCan(t *testing.T) {
	for name, test := range map[string]struct {
		// other is the revision of another pod that is ready from the second readyAt, and selected is the Service's.
		other, selected string
		readyAt         int
		stopped         bool
		want            int
	}{
		"it is the only one":                       {want: 18},
		"the service is stopped":                   {stopped: true, want: 10},
		"another one serves":                       {other: "old", selected: "old", want: 10},
		"one of another revision serves":           {other: "new", want: 10},
		"the Service selects only its revision":    {other: "new", selected: "old", want: 18},
		"the Service selects only the other":       {other: "new", selected: "new", want: 10},
		"another one becomes ready":                {other: "old", readyAt: 5, want: 14},
		"another one becomes ready just before it": {other: "old", readyAt: 17, want: 18},
	} {
		e := newEnding(t, true, func(pod *corev1.Pod) {
			hook := &corev1.Lifecycle{PreStop: &corev1.LifecycleHandler{Sleep: &corev1.SleepAction{Seconds: 20}}}
			pod.Spec.Containers = []corev1.Container{{Name: datapower.ContainerName, Lifecycle: hook}}
		})
		e.setReady("gw-0", "old")
		named := metav1.ObjectMeta{Namespace: "ns", Name: "gw"}
		if test.selected != "" {
			selector := map[string]string{appsv1.ControllerRevisionHashLabelKey: test.selected}
			service := &corev1.Service{ObjectMeta: named, Spec: corev1.ServiceSpec{Selector: selector}}
			require.NoError(t, e.cluster.Create(t.Context(), service))
		}
		if test.stopped {
			zero := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"replicas":0}}`))
			require.NoError(t, e.cluster.Patch(t.Context(), &appsv1.StatefulSet{ObjectMeta: named}, zero))
		}
		second := 2
		for ; second < 20; second++ {
			if test.other != "" && second >= test.readyAt {
				e.setReady("gw-1", test.other)
			}
			if !e.quiesceAfter(time.Duration(second-2) * time.Second) {
				break
			}
		}
		assert.Equal(t, test.want, second, name)
		assert.EqualValues(t, 1, e.actions.Load(), name)
	}
}
