// SPDX-License-Identifier: Apache-2.0

//go:build slow

package histories_test

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// sighting is an event of the watch on pods, and when it arrived.
type sighting struct {
	watch.Event
	at       time.Duration
	wallTime time.Time
}

// podWatch follows the pods of one namespace.
type podWatch struct {
	sightings chan sighting
	stop      context.CancelFunc
	// ready has the pods that the checker knows and that are not terminating.
	ready map[types.UID]bool
	// running has the same pods by their ordinals.
	running map[int]*corev1.Pod
	// lastDeletion is when the previous pod of each name was seen to terminate.
	lastDeletion map[string]time.Time
}

// watchPods notes the time of each event at once, also while the history is busy with one of its own events.
func (r *run) watchPods() *podWatch {
	ctx, stop := context.WithCancel(r.Context())
	events, err := r.Kube.Watch(ctx, &corev1.PodList{}, client.InNamespace(r.Namespace),
		&client.ListOptions{Raw: &metav1.ListOptions{ResourceVersion: "0"}})
	w := &podWatch{
		sightings: make(chan sighting, 4096), stop: stop,
		ready: map[types.UID]bool{}, running: map[int]*corev1.Pod{}, lastDeletion: map[string]time.Time{},
	}
	require.NoError(r, err)
	go func() {
		defer close(w.sightings)
		for event := range events.ResultChan() {
			w.sightings <- sighting{event, r.world.now(), time.Now()}
		}
	}()
	return w
}

// observePods passes on to the checker what has happened to the pods since the last call.
func (r *run) observePods() {
	for {
		select {
		case s := <-r.pods.sightings:
			pod, isPod := s.Object.(*corev1.Pod)
			require.True(r, isPod, "the watch on pods has ended: %v", s.Object)
			r.checker.Advance(s.at)
			r.observePod(pod, s)
		default:
			return
		}
	}
}

func (r *run) observePod(pod *corev1.Pod, s sighting) {
	ordinal, err := strconv.Atoi(strings.TrimPrefix(pod.Name, "gw-"))
	require.NoError(r, err)
	changed := func(format string, args ...any) {
		r.lastActivity, r.lastPodChange = r.world.now(), s.at
		r.noteAt(s.at, pod.Name+" "+format, args...)
	}
	wasReady, known := r.pods.ready[pod.UID]
	if s.Type == watch.Deleted || pod.DeletionTimestamp != nil {
		if known {
			user := r.whoDeleted(pod.Name, s.wallTime)
			changed("is deleted by %s", user)
			delete(r.pods.ready, pod.UID)
			delete(r.pods.running, ordinal)
			if user == statefulSetController {
				r.checker.PodRolled(ordinal)
			}
			r.checker.PodDeleted(ordinal, user == operatorUser)
		}
		return
	}
	if !known {
		version, readable := r.versionOf(pod)
		if !readable {
			return
		}
		changed("is created with %s", version.Name)
		r.checker.PodCreated(ordinal, version)
		r.checker.PodPulls(ordinal, namesOf(pod.Spec.ImagePullSecrets))
	}
	r.observeGate(ordinal, r.pods.running[ordinal], pod)
	r.pods.running[ordinal] = pod
	r.pods.ready[pod.UID] = slices.ContainsFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool {
		return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue
	})
	if ready := r.pods.ready[pod.UID]; ready != wasReady {
		changed("has ready=%t", ready)
		r.checker.PodReady(ordinal, ready)
	}
}

// whoDeleted returns the user whose request began the deletion that was seen at a time. The simulated node sends a
// second request, which only completes a deletion. The audit log can get its line a moment after the watch's event.
func (r *run) whoDeleted(name string, seen time.Time) string {
	since := r.pods.lastDeletion[name]
	r.pods.lastDeletion[name] = seen
	for begin := r.world.now(); r.world.now()-begin < time.Second; time.Sleep(tick / 10) {
		_, deletions := r.world.audit.of(r, r.Namespace)
		for _, d := range deletions {
			inTime := d.RequestReceivedTimestamp.After(since) && d.RequestReceivedTimestamp.Before(seen)
			if inTime && d.ObjectRef.Name == name && !strings.Contains(d.User.Username, "kwok") {
				return d.User.Username
			}
		}
	}
	return "an unknown user"
}

func (w *podWatch) hasUnreadyPod() bool {
	for _, ready := range w.ready {
		if !ready {
			return true
		}
	}
	return false
}
