// SPDX-License-Identifier: Apache-2.0

//go:build slow

package histories_test

import (
	"strconv"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/histories"
)

const quotaName = "room"

// evict asks the eviction API to delete a pod. A refusal by the PodDisruptionBudget changes nothing.
func (r *run) evict(name string) {
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: r.Namespace, Name: name}}
	r.waitFor(r.budgetIsObserved) // Otherwise client-go repeats the eviction after ten seconds, unseen by the checker.
	r.checker.Disturb()
	err := r.Kube.SubResource("eviction").Create(r.Context(), pod, &policyv1.Eviction{})
	if apierrors.IsTooManyRequests(err) {
		r.note("the eviction is refused")
		return
	}
	require.NoError(r, client.IgnoreNotFound(err))
}

// budgetIsObserved reports whether Kubernetes has counted the pods for the newest PodDisruptionBudget, if one exists.
func (r *run) budgetIsObserved() bool {
	budget := r.Get("poddisruptionbudget/gw")
	return budget == nil || env.Field(budget, ".status.observedGeneration") == env.Field(budget, ".metadata.generation")
}

// fitQuota keeps a quota that has room for the wanted pods, but not for an extra pod.
func (r *run) fitQuota() {
	pods := max(r.wishes.replicas, r.room, 1)
	if r.wishes.leftToOthers { // Such a service gets no extra pod.
		pods = histories.MaxReplicas
	}
	if !r.lacksRoom || pods == r.room {
		return
	}
	quota := &corev1.ResourceQuota{ObjectMeta: metav1.ObjectMeta{Namespace: r.Namespace, Name: quotaName}}
	quota.Spec.Hard = corev1.ResourceList{corev1.ResourcePods: *resource.NewQuantity(int64(pods), resource.DecimalSI)}
	if r.room == 0 {
		require.NoError(r, r.Kube.Create(r.Context(), quota))
	} else {
		require.NoError(r, r.Kube.Patch(r.Context(), quota, client.Merge))
	}
	r.room = pods
	r.Becomes("resourcequota/"+quotaName, ".status.hard.pods", strconv.Itoa(pods))
	r.endBackoff()
}

func (r *run) makeRoom() {
	r.lacksRoom, r.room = false, 0
	r.remove(&corev1.ResourceQuota{}, quotaName)
	r.endBackoff()
}

// endBackoff makes Kubernetes try again at once to create a pod that the quota has refused. Its own backoff can exceed
// the test's patience. A write of the status is no drift.
func (r *run) endBackoff() {
	r.pass(betweenEdits)
	if set := r.Get("statefulset/gw"); set != nil {
		patch := client.RawPatch(client.Merge.Type(), []byte(`{"status": {"conditions": `+
			`[{"type": "Room", "status": "True", "message": "`+r.world.now().String()+`"}]}}`))
		require.NoError(r, client.IgnoreNotFound(r.Kube.Status().Patch(r.Context(), set, patch)))
	}
}
