// SPDX-License-Identifier: Apache-2.0

// Package founder is the controller that decides which of the starting pods of a peering founds the group. The
// package peeringstart has the protocol and the decision.
//
// The controller needs neither REST management nor a DataPowerMonitor. It also works while a service is paused, because
// pods would otherwise start late and without its protection.
package founder

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/peeringstart"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/util/repeated"
)

const (
	controllerName = "peering-founder"
	workers        = 8
	// recheck is the time between two decisions while a pod waits.
	recheck = peeringstart.Renewal / 3
	// reconcileTime is far below the time after which a pod gives up waiting, so no write acts on a very old list.
	reconcileTime = 15 * time.Second
)

type reconciler struct {
	// client reads from the cache, and live from the API server.
	client client.Client
	live   client.Reader
}

// Add adds the controller to a manager. It runs on the leader only.
func Add(mgr ctrl.Manager) error {
	err := ctrl.NewControllerManagedBy(mgr).
		Named(controllerName).
		Watches(&corev1.Pod{}, handler.EnqueueRequestsFromMapFunc(serviceOf)).
		WithOptions(controller.Options{
			MaxConcurrentReconciles: workers, ReconciliationTimeout: reconcileTime, RateLimiter: repeated.RateLimiter(),
		}).
		Complete(&reconciler{client: mgr.GetClient(), live: mgr.GetAPIReader()})
	if err != nil {
		return fmt.Errorf("add controller %s: %w", controllerName, err)
	}
	return nil
}

func serviceOf(_ context.Context, pod client.Object) []ctrl.Request {
	key := types.NamespacedName{Namespace: pod.GetNamespace(), Name: pod.GetLabels()[datapower.ServiceLabel]}
	return []ctrl.Request{{NamespacedName: key}}
}

// Reconcile writes the signs of a service's pods. It sends no request unless the cache shows a queued pod.
func (r *reconciler) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	_, cached, err := list(ctx, r.client, request.NamespacedName)
	isQueued := func(pod peeringstart.Pod) bool { return pod.State(time.Now()) == peeringstart.Queued }
	if err != nil || !slices.ContainsFunc(cached, isQueued) {
		return ctrl.Result{}, err
	}
	// Without a StatefulSet, the plan is empty. Orphaned pods still need their signs.
	set := &appsv1.StatefulSet{}
	if err := r.client.Get(ctx, request.NamespacedName, set); client.IgnoreNotFound(err) != nil {
		return ctrl.Result{}, fmt.Errorf("read StatefulSet %s: %w", request.Name, err)
	}
	// The cache may mix older and newer pods while it lists them again, so the decision needs a list of the API server.
	objects, pods, err := list(ctx, r.live, request.NamespacedName)
	if err != nil {
		return ctrl.Result{}, err
	}
	for _, sign := range peeringstart.Decide(pods, rolloutstate.PlanOf(set), time.Now()) {
		if err := r.write(ctx, objects[sign.Pod], sign); err != nil {
			return ctrl.Result{}, err
		}
	}
	return ctrl.Result{RequeueAfter: recheck}, nil
}

// list returns the pods of a service by their UIDs, and their summaries.
func list(
	ctx context.Context, reader client.Reader, service types.NamespacedName,
) (map[types.UID]*corev1.Pod, []peeringstart.Pod, error) {
	all, err := gatewaypod.List(ctx, reader, service.Namespace, service.Name)
	objects := map[types.UID]*corev1.Pod{}
	var pods []peeringstart.Pod
	for _, pod := range all {
		if owner := metav1.GetControllerOf(pod); owner == nil || owner.Kind == "StatefulSet" {
			objects[pod.UID], pods = pod, append(pods, peeringstart.PodOf(pod))
		}
	}
	return objects, pods, err
}

// write annotates a pod, unless the pod has changed since the list. The event of that change causes a new decision.
func (r *reconciler) write(ctx context.Context, pod *corev1.Pod, sign peeringstart.Sign) error {
	patch, err := json.Marshal(map[string]any{"metadata": map[string]any{
		"resourceVersion": pod.ResourceVersion,
		"annotations":     map[string]string{datapower.PeeringStartAnnotation: sign.String()},
	}})
	if err == nil {
		owner := client.FieldOwner(datapower.SidecarPodFieldManager)
		err = r.client.Patch(ctx, pod, client.RawPatch(types.MergePatchType, patch), owner)
	}
	switch {
	case apierrors.IsConflict(err) || apierrors.IsNotFound(err):
	case err != nil:
		return fmt.Errorf("annotate pod %s: %w", pod.Name, err)
	case sign.Word == peeringstart.Found:
		ctrl.LoggerFrom(ctx).Info("Named the founder of a peering", "Pod.Name", pod.Name, "Pod.UID", pod.UID)
	}
	return nil
}
