// SPDX-License-Identifier: Apache-2.0

package status

import (
	"cmp"
	"context"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// countOrphans returns [Input.Orphans]. Orphans only keep a service available. The pods of a deleted service with the
// same name are about to terminate, so they must not make a new service available.
func (r *Reporter) countOrphans(ctx context.Context, in Input) (count int32, _ error) {
	set := in.StatefulSet
	countsItsPods := set != nil && set.DeletionTimestamp == nil && set.Status.ObservedGeneration > 0
	if countsItsPods || !meta.IsStatusConditionTrue(in.Service.Status.Conditions, datapower.ConditionAvailable) {
		return 0, nil
	}
	pods, err := gatewaypod.List(ctx, r.Cached, in.Service.Namespace, in.Service.Name)
	for _, pod := range pods {
		if gatewaypod.Serves(pod) {
			count++
		}
	}
	return count, err
}

// podChanged finds the service of a pod by its label, because an orphan has no owner.
func podChanged(before, after client.Object) []reconcile.Request {
	pod := cmp.Or(after, before)
	service := client.ObjectKey{Namespace: pod.GetNamespace(), Name: pod.GetLabels()[datapower.ServiceLabel]}
	return []reconcile.Request{{NamespacedName: service}}
}
