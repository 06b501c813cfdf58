// SPDX-License-Identifier: Apache-2.0

//go:build sentinel

package monitor

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/retry"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/peeringstart"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	simulator "github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/gateway/config"
	backend "github.com/datapower-operator/datapower-operator/test/gateway/peering"
)

// labPreStop is how long a terminating gateway keeps running.
const labPreStop = 7 * time.Second

func labPodOf(ordinal int) *corev1.Pod {
	return &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: fmt.Sprint("gw-", ordinal)}}
}

func mergePatch(format string, arguments ...any) client.Patch {
	return client.RawPatch(types.MergePatchType, fmt.Appendf(nil, format, arguments...))
}

func (l *lab) statefulSet() *appsv1.StatefulSet {
	set := &appsv1.StatefulSet{}
	assert.NoError(l, l.r.Client.Get(context.Background(), l.key, set))
	return set
}

func (l *lab) setReplicas(replicas int) {
	require.NoError(l, l.r.Client.Patch(l.Context(), l.statefulSet(), mergePatch(`{"spec":{"replicas":%d}}`, replicas)))
}

func (l *lab) setRevision(revision string) {
	l.setReplicas(len(l.pods))
	set := l.statefulSet()
	set.Status.UpdateRevision, set.Status.ObservedGeneration = revision, set.Generation
	require.NoError(l, l.r.Client.Status().Update(l.Context(), set))
	l.queue.Add(ctrl.Request{NamespacedName: l.key})
}

// report changes the status of a pod, as its node does.
func (l *lab) report(ordinal int, change func(*corev1.PodStatus)) {
	pod := labPodOf(ordinal)
	assert.NoError(l, retry.RetryOnConflict(retry.DefaultRetry, func() error {
		if err := l.r.Client.Get(context.Background(), client.ObjectKeyFromObject(pod), pod); err != nil {
			return err
		}
		change(&pod.Status)
		return l.r.Client.Status().Update(context.Background(), pod)
	}))
	l.notify()
}

// create makes a pod at a new address, whose gateway boots.
func (l *lab) create(ordinal int) {
	l.mutex.Lock()
	l.made++
	address := l.subnet + strconv.Itoa(l.made)
	l.pods[ordinal].address = address
	l.mutex.Unlock()
	set, pod := l.statefulSet(), labPodOf(ordinal)
	pod.UID, pod.Finalizers, pod.CreationTimestamp = types.UID(address), []string{"test/node"}, metav1.Now()
	pod.Labels = map[string]string{datapower.ServiceLabel: "gw", appsv1.ControllerRevisionHashLabelKey: set.Status.UpdateRevision}
	pod.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(set, appsv1.SchemeGroupVersion.WithKind("StatefulSet"))}
	assert.NoError(l, l.r.Client.Create(context.Background(), pod))
	l.runContainer(ordinal)
}

func (l *lab) runContainer(ordinal int) {
	l.report(ordinal, func(status *corev1.PodStatus) {
		*status = corev1.PodStatus{Phase: corev1.PodRunning, PodIP: l.snapshot()[ordinal].address}
		status.ContainerStatuses = []corev1.ContainerStatus{{
			Name: datapower.ContainerName, ContainerID: fmt.Sprint(ordinal, time.Now().UnixNano()),
			State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: metav1.Now()}},
		}}
	})
}

// start runs the gateway of a pod after the time to boot, with the other pods as peers.
func (l *lab) start(ordinal int) {
	if !l.sleep(l.boot) {
		return
	}
	rank := ordinal
	if l.readsSigns {
		rank = config.Unranked
		l.await(3*time.Minute, func() error { return l.sign(ordinal) })
	}
	pods := l.snapshot()
	var peers []string
	for other, pod := range pods {
		if other != ordinal && pod.address != "" {
			peers = append(peers, pod.address)
		}
	}
	files, _ := config.Files{"drouter/config/auto-startup.cfg": []byte(labConfig)}.WithPeers(rank, peers)
	instance := l.host.NewInstance(simulator.InstanceOptions{
		Address: pods[ordinal].address, Files: files, Peering: backend.Redis{}, Settings: simulator.Settings{Variant: l.variant},
		BeforeReset: func(string, string) { l.note("reset of gw-%d", ordinal) },
	})
	l.mutex.Lock()
	l.pods[ordinal].instance = instance
	l.mutex.Unlock()
	l.note("gw-%d runs at %s", ordinal, pods[ordinal].address)
	l.report(ordinal, func(status *corev1.PodStatus) {
		status.ContainerStatuses[0].Ready = true
		status.Conditions = []corev1.PodCondition{
			{Type: corev1.PodReady, Status: corev1.ConditionTrue}, {Type: corev1.ContainersReady, Status: corev1.ConditionTrue},
		}
		if l.isGateClosed.Load() {
			status.Conditions[0] = corev1.PodCondition{
				Type: corev1.PodReady, Status: corev1.ConditionFalse, Reason: "ReadinessGatesNotReady",
				LastTransitionTime: status.ContainerStatuses[0].State.Running.StartedAt,
			}
		}
	})
}

// sign writes the signs of the start protocol. It fails while the pod of an ordinal must wait.
func (l *lab) sign(ordinal int) error {
	objects, err := gatewaypod.List(l.Context(), l.r.Client, "ns", "gw")
	var pods []peeringstart.Pod
	for _, object := range objects {
		pod := peeringstart.PodOf(object)
		pod.Peerings = []string{"default/sessions"}
		if pod.Ordinal == ordinal && (pod.Sign.Word.IsTurn() || pod.Sign.Word == peeringstart.Join) {
			return nil
		}
		pods = append(pods, pod)
	}
	for _, sign := range peeringstart.Decide(pods, rolloutstate.Plan{}, time.Now()) {
		at := slices.IndexFunc(pods, func(pod peeringstart.Pod) bool { return pod.UID == sign.Pod })
		patch := mergePatch(`{"metadata":{"annotations":{%q:%q}}}`, datapower.PeeringStartAnnotation, sign)
		err = errors.Join(err, l.r.Client.Patch(l.Context(), objects[at], patch))
	}
	return errors.Join(err, errors.New("the gateway must wait"))
}

func (l *lab) kill(ordinal int) {
	l.mutex.Lock()
	instance := l.pods[ordinal].instance
	l.pods[ordinal].instance = nil
	l.mutex.Unlock()
	if instance != nil {
		instance.Close()
	}
}

// crash kills gateways, removes their pods, and returns when their successors run.
func (l *lab) crash(ordinals ...int) { l.replace(ordinals, l.recreate) }

func (l *lab) recreate(ordinal int) {
	l.releasePod(ordinal)
	l.deletePod(ordinal)
	l.create(ordinal)
}

// deletePod makes a pod terminate. It sends only metadata, so that the lab does not take it for the operator's request.
func (l *lab) deletePod(ordinal int) {
	gone := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Pod"}}
	gone.ObjectMeta = labPodOf(ordinal).ObjectMeta
	assert.NoError(l, client.IgnoreNotFound(l.r.Client.Delete(context.Background(), gone)))
	l.notify()
}

// releasePod lets a deleted pod disappear.
func (l *lab) releasePod(ordinal int) {
	err := l.r.Client.Patch(context.Background(), labPodOf(ordinal), mergePatch(`{"metadata":{"finalizers":null}}`))
	assert.NoError(l, client.IgnoreNotFound(err))
	l.notify()
}

// resize changes the number of pods that the lab expects.
func (l *lab) resize(replicas int) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	pods := make([]labPod, replicas)
	copy(pods, l.pods)
	l.pods = pods
}

// restart is crash for containers: the pods keep their addresses.
func (l *lab) restart(ordinals ...int) { l.replace(ordinals, l.runContainer) }

func (l *lab) replace(ordinals []int, renew func(ordinal int)) {
	l.note("gateways %v exit", ordinals)
	for _, ordinal := range ordinals {
		l.kill(ordinal)
	}
	for _, ordinal := range ordinals {
		renew(ordinal)
	}
	l.startAll(ordinals...)
}

func (l *lab) startAll(ordinals ...int) {
	var booting sync.WaitGroup
	for _, ordinal := range ordinals {
		booting.Go(func() { l.start(ordinal) })
	}
	booting.Wait()
}

// terminate replaces a pod that the operator deleted.
func (l *lab) terminate(ordinal int) {
	if l.sleep(labPreStop) {
		isPrimaryWithData := l.member(ordinal).IsPrimary() && len(l.member(ordinal).Entries()) > 0
		assert.False(l, isPrimaryWithData, "gw-%d terminates as the primary", ordinal)
		l.crash(ordinal)
	}
}
