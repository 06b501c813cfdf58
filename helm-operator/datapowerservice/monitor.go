package datapowerservice

import (
	"cmp"
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
	"github.com/datapower-operator/datapower-operator/internal/revision"
)

// MonitorKind must be cached whole, because users create DataPowerMonitors, too.
var MonitorKind = v1beta2.GroupVersion.WithKind("DataPowerMonitor")

// monitorOf returns what the chart depends on in the DataPowerMonitor with the name of the service: whether the user
// created it, so that the operator does not change it, and whether it monitors peering.
func (v Values) monitorOf(
	ctx context.Context, svc *v1beta3.DataPowerService, cluster values.Cluster,
) (map[string]any, error) {
	implied := len(svc.Spec.Peering) > 0
	monitor, err := cluster.Get(ctx, values.Reference{GroupVersionKind: MonitorKind, Name: svc.Name}, svc.Namespace)
	if err != nil || monitor == nil {
		return map[string]any{"external": false, "peering": implied || v.config.MonitorsPeering()}, err
	}
	uid := cmp.Or(svc.UID, "new") // In a preview, a new service has no UID.
	external := ownerOf(monitor, uid) != uid
	return map[string]any{"external": external, "peering": monitorsPeering(monitor) || implied && !external}, nil
}

// ownerOf returns the UID of the resource that owns a monitor, "" when a user created the monitor. A rendered monitor
// without an owner reference was orphaned or restored from a backup, and belongs to the service of its name.
func ownerOf(monitor client.Object, service types.UID) types.UID {
	if controller := metav1.GetControllerOf(monitor); controller != nil {
		return controller.UID
	}
	if monitor.GetLabels()[apply.OwnerUIDLabel] != "" {
		return service
	}
	return ""
}

func monitorsPeering(monitor client.Object) bool {
	u, ok := monitor.(*unstructured.Unstructured)
	if !ok {
		return false
	}
	peering, _, _ := unstructured.NestedBool(u.Object, "spec", "monitorGatewayPeering") // the API server accepts no other type
	return peering
}

// Watches implements [values.Watcher]. Nothing is rendered until all monitors are listed. Otherwise Kubernetes would
// replace outdated gateways after a restart of the operator, and nothing would move their primaries.
func (v Values) Watches() []values.Watch {
	monitor := &unstructured.Unstructured{}
	monitor.SetGroupVersionKind(MonitorKind)
	return []values.Watch{
		{Object: monitor, Requests: monitorChanged, Required: true}, watchBudgets(),
		watchReplacements(revision.Secret), v.watchConfigMaps(),
	}
}

// watchConfigMaps also wakes the services that wait for a place, because a kind can have only one watch.
func (v Values) watchConfigMaps() values.Watch {
	watch := watchReplacements(revision.ConfigMap)
	if replaced := watch.Requests; v.stager != nil {
		watch.Requests = func(before, after client.Object) []reconcile.Request {
			return append(replaced(before, after), v.stager.Places.Wake(before, after)...)
		}
	}
	return watch
}

// monitorChanged returns the service of a monitor if the result of monitorOf or a reported problem may have changed.
func monitorChanged(before, after client.Object) []reconcile.Request {
	const service = "of the same name"
	if before != nil && after != nil && ownerOf(before, service) == ownerOf(after, service) &&
		monitorsPeering(before) == monitorsPeering(after) &&
		status.MonitorError(before) == status.MonitorError(after) &&
		status.PeeringFault(before) == status.PeeringFault(after) {
		return nil
	}
	if after == nil {
		after = before
	}
	return []reconcile.Request{{NamespacedName: client.ObjectKeyFromObject(after)}}
}
