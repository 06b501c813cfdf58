// SPDX-License-Identifier: Apache-2.0

//go:build slow

package fleet_test

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	listers "k8s.io/client-go/listers/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/test/gateway"
	"github.com/datapower-operator/datapower-operator/test/lib/env"
)

// kubelet runs the pods of the cluster. Unlike kwok, it reports a container as ready only when its gateway has booted.
// Otherwise only the services with a gate would wait for their gateways.
type kubelet struct {
	*env.Env
	gateways *gateway.Fleet
	cache    listers.PodLister
	// deleted counts pods. addresses counts the attempts to start a pod, so no address is used twice.
	deleted, addresses atomic.Int64
	// terminating has the time at which the kubelet saw each pod's deletion.
	terminating sync.Map
	// handled has the last version of each pod that the kubelet has acted on, because the cache may lag.
	handled sync.Map
}

// startKubelet creates one node for each gateway of a service, and runs their pods until the benchmark ends.
func startKubelet(e *env.Env, gateways *gateway.Fleet) *kubelet {
	for i := range replicas {
		createNode(e, fmt.Sprint("node-", i))
	}
	clients, err := kubernetes.NewForConfig(e.Config)
	require.NoError(e, err)
	factory := informers.NewSharedInformerFactory(clients, 0)
	k := &kubelet{Env: e, gateways: gateways, cache: factory.Core().V1().Pods().Lister()}
	ctx := e.Context()
	factory.Start(ctx.Done())
	var running sync.WaitGroup
	e.Cleanup(func() { running.Wait(); factory.Shutdown() })
	running.Go(func() {
		for ; ctx.Err() == nil; time.Sleep(100 * time.Millisecond) {
			k.syncAll(ctx)
		}
	})
	return k
}

func createNode(e *env.Env, name string) {
	plenty := resource.MustParse("1P")
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{
		corev1.LabelArchStable: "amd64", corev1.LabelOSStable: "linux",
		corev1.LabelHostname: name, corev1.LabelTopologyZone: name,
	}}}
	node.Status.Conditions = []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}
	node.Status.Capacity = corev1.ResourceList{
		corev1.ResourceCPU: plenty, corev1.ResourceMemory: plenty, corev1.ResourceEphemeralStorage: plenty,
		corev1.ResourcePods: resource.MustParse("1M"),
	}
	require.NoError(e, e.Kube.Create(e.Context(), node))
	e.Patch("node/"+name, `{"spec": {"taints": null}}`) // The API server adds the taint not-ready.
}

func (k *kubelet) pods() []*corev1.Pod {
	pods, _ := k.cache.List(labels.Everything()) // A cache returns no error.
	return pods
}

// replaced returns the number of pods that have been deleted.
func (k *kubelet) replaced() int { return int(k.deleted.Load()) }

func (k *kubelet) syncAll(ctx context.Context) {
	var workers errgroup.Group
	workers.SetLimit(16)
	for _, pod := range k.pods() {
		if version, _ := k.handled.Load(pod.UID); version != pod.ResourceVersion && pod.Spec.NodeName != "" {
			workers.Go(func() error { return k.sync(ctx, pod) })
		}
	}
	if err := workers.Wait(); err != nil && ctx.Err() == nil {
		k.Errorf("run a pod: %v", err)
	}
}

// sync takes the next step in the life of a pod, if that step is due.
func (k *kubelet) sync(ctx context.Context, pod *corev1.Pod) error {
	instance := k.gateways.Instance(pod.Namespace, pod.Name)
	hasBooted := instance != nil && instance.Address() == pod.Status.PodIP
	areGatesOpen := !slices.ContainsFunc(pod.Spec.ReadinessGates, func(gate corev1.PodReadinessGate) bool {
		return !isTrue(pod, gate.ConditionType)
	})
	isReady := hasBooted && areGatesOpen
	var err error
	switch {
	case pod.DeletionTimestamp != nil && k.terminatesSince(pod.UID) >= *stopTime:
		err = k.Kube.Delete(ctx, pod, client.GracePeriodSeconds(0), client.Preconditions{UID: &pod.UID})
		if err == nil {
			k.deleted.Add(1)
		}
	case pod.DeletionTimestamp != nil:
		return nil
	case pod.Status.Phase == corev1.PodPending,
		hasBooted != isTrue(pod, corev1.ContainersReady), isReady != isTrue(pod, corev1.PodReady):
		err = k.Kube.Status().Update(ctx, k.withStatus(pod, hasBooted, isReady))
	default:
		return nil
	}
	k.handled.Store(pod.UID, pod.ResourceVersion)
	if apierrors.IsConflict(err) {
		return nil // The cache gets a newer version.
	}
	return client.IgnoreNotFound(err)
}

func (k *kubelet) terminatesSince(pod types.UID) time.Duration {
	since, _ := k.terminating.LoadOrStore(pod, time.Now())
	return time.Since(since.(time.Time))
}

// withStatus returns a copy of the pod that runs.
func (k *kubelet) withStatus(pod *corev1.Pod, hasBooted, isReady bool) *corev1.Pod {
	pod = pod.DeepCopy()
	status := &pod.Status
	if status.Phase == corev1.PodPending {
		n := k.addresses.Add(1)
		status.PodIP = fmt.Sprintf("10.%d.%d.%d", n>>16, n>>8&255, n&255)
		status.Phase, status.StartTime = corev1.PodRunning, new(metav1.Now())
	}
	status.ContainerStatuses = nil
	for _, container := range pod.Spec.Containers {
		status.ContainerStatuses = append(status.ContainerStatuses, corev1.ContainerStatus{
			Name: container.Name, Image: container.Image, Ready: hasBooted, Started: &hasBooted,
			State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: *status.StartTime}},
		})
	}
	setCondition(pod, corev1.ContainersReady, hasBooted)
	setCondition(pod, corev1.PodReady, isReady)
	return pod
}

func isTrue(pod *corev1.Pod, kind corev1.PodConditionType) bool {
	return gatewaypod.Condition(pod, kind).Status == corev1.ConditionTrue
}

func setCondition(pod *corev1.Pod, kind corev1.PodConditionType, value bool) {
	status := corev1.ConditionFalse
	if value {
		status = corev1.ConditionTrue
	}
	if gatewaypod.Condition(pod, kind).Status != status {
		others := slices.DeleteFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool { return c.Type == kind })
		pod.Status.Conditions = append(others,
			corev1.PodCondition{Type: kind, Status: status, LastTransitionTime: metav1.Now()})
	}
}
