// SPDX-License-Identifier: Apache-2.0

//go:build slow

package histories_test

import (
	"fmt"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// keepTerminating keeps the simulated node from confirming the deletion of a pod.
	keepTerminating = "example.test/keep-terminating"
	// statefulSetController is the user of Kubernetes' rolling update in the audit log.
	statefulSetController = "system:serviceaccount:kube-system:statefulset-controller"
)

// loseNode does to pod 0 what the loss of its node would do. The node itself also has the pods of other histories.
func (r *run) loseNode() {
	r.patchFirstPod(`"true"`, corev1.ConditionFalse)
}

func (r *run) returnNode() {
	if pod := r.Get("pod/gw-0"); pod != nil && pod.GetAnnotations()[keepTerminating] != "" {
		r.patchFirstPod("null", corev1.ConditionTrue)
	}
}

// patchFirstPod sets the readiness of pod 0, and then the JSON value of its annotation [keepTerminating].
func (r *run) patchFirstPod(keeps string, ready corev1.ConditionStatus) {
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: r.Namespace, Name: "gw-0"}}
	patch := func(format string, args ...any) client.Patch {
		return client.RawPatch(types.StrategicMergePatchType, fmt.Appendf(nil, format, args...))
	}
	readiness := patch(`{"status":{"conditions":[{"type":"Ready","status":%q}]}}`, ready)
	require.NoError(r, client.IgnoreNotFound(r.Kube.Status().Patch(r.Context(), pod, readiness)))
	annotation := patch(`{"metadata":{"annotations":{%q:%s}}}`, keepTerminating, keeps)
	require.NoError(r, client.IgnoreNotFound(r.Kube.Patch(r.Context(), pod, annotation)))
}
