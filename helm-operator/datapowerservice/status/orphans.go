// SPDX-License-Identifier: Apache-2.0

package status

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// findOrphans returns [Input.Orphans]. A service that has not served yet has none, because the pods of a deleted
// service with the same name are about to terminate.
func (r *Reporter) findOrphans(ctx context.Context, in Input) (orphans []corev1.Pod, _ error) {
	set := in.StatefulSet
	countsItsPods := set != nil && set.DeletionTimestamp == nil && set.Status.ObservedGeneration > 0
	before := find(in.Service.Status.Conditions, datapower.ConditionAvailable).Reason
	mayHaveServed := before == datapower.ReasonGatewaysReady || before == datapower.ReasonOutage
	if countsItsPods || !mayHaveServed {
		return nil, nil
	}
	pods, err := gatewaypod.List(ctx, r.Cached, in.Service.Namespace, in.Service.Name)
	for _, pod := range pods {
		if gatewaypod.Serves(pod) {
			orphans = append(orphans, *pod)
		}
	}
	return orphans, err
}

func (in Input) orphans() int32 {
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
