// SPDX-License-Identifier: Apache-2.0

package status

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// findOrphans returns [Input.Orphans]. A pod that still names a deleted StatefulSet is about to terminate, and does not
// count.
func (r *Reporter) findOrphans(ctx context.Context, in Input) (orphans []corev1.Pod, _ error) {
	set := in.StatefulSet
	setCountsItsPods := set != nil && set.DeletionTimestamp == nil && set.Status.ObservedGeneration > 0
	if setCountsItsPods {
		return nil, nil
	}
	pods, err := gatewaypod.List(ctx, r.Cached, in.Service.Namespace, in.Service.Name)
	for _, pod := range pods {
		stays := metav1.GetControllerOf(pod) == nil || (set != nil && metav1.IsControlledBy(pod, set))
		isGateway := pod.Name == fmt.Sprintf("%s-%d", in.Service.Name, gatewaypod.Ordinal(pod.Name))
		if isGateway && stays && gatewaypod.Serves(pod) {
			orphans = append(orphans, *pod)
		}
	}
	return orphans, err
}

func (in Input) orphanCount() int32 {
	return int32(len(in.Orphans)) //nolint:gosec // A cluster has fewer pods.
}

// podChanged finds the service of a pod by its label, because an orphan has no owner.
func podChanged(before, after client.Object) (changed []reconcile.Request) {
	for _, pod := range []client.Object{before, after} {
		if pod != nil && pod.GetLabels()[datapower.ServiceLabel] != "" {
			service := client.ObjectKey{Namespace: pod.GetNamespace(), Name: pod.GetLabels()[datapower.ServiceLabel]}
			changed = append(changed, reconcile.Request{NamespacedName: service})
		}
	}
	return slices.Compact(changed)
}
