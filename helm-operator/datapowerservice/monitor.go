package datapowerservice

import (
	"context"
	"fmt"
	"maps"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/store"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	"github.com/datapower-operator/datapower-operator/internal/service/tracking"
)

// MonitorKind must be cached whole, because users create DataPowerMonitors, too.
var MonitorKind = v1beta2.GroupVersion.WithKind("DataPowerMonitor")

// getMonitor returns the DataPowerMonitor with the name of the service, or nil.
func (r *run) getMonitor(ctx context.Context) (*unstructured.Unstructured, error) {
	ref := kind.Reference{GroupVersionKind: MonitorKind, Name: r.service.Name}
	return r.cluster.Get(ctx, ref, r.service.Namespace)
}

// readMonitor returns the value operator.monitor.
func (r *operatorRun) readMonitor(ctx context.Context) (map[string]any, error) {
	monitor, err := r.getMonitor(ctx)
	if err == nil && monitor != nil && isClaimed(monitor, r.service.UID) {
		// The cache may not show yet that UpdateMetadata has given the monitor up. A deployment would take it back.
		err = r.kind.live.Get(ctx, client.ObjectKeyFromObject(monitor), monitor)
	}
	if err != nil {
		return nil, err
	}
	return r.monitorValues(monitor), nil
}

// monitorValues returns what the chart depends on in the service's monitor, which may be nil: whether the user created
// the monitor, so that the operator does not change it, and whether peering is monitored.
func (r *run) monitorValues(monitor *unstructured.Unstructured) map[string]any {
	external := false
	setting := r.source.config.MonitorsPeering()
	if monitor != nil {
		external = !isDefault(monitor, r.service.UID)
		setting = monitorsPeering(monitor)
	}
	return map[string]any{"external": external, "peering": config.IsPeeringMonitored(r.service, &setting)}
}

// isDefault reports whether the operator has created a monitor for the service. An orphan belongs to the service of
// its name.
func isDefault(monitor client.Object, service types.UID) bool {
	relation := apply.RelationOf(monitor, service)
	return relation == apply.Ours || relation == apply.Orphan
}

// isClaimed reports whether Argo CD or Helm has applied its own manifest to the default monitor of a service. These
// tools do not delete the monitor while it has our owner or keep mark, so its settings would outlive that manifest.
func isClaimed(monitor client.Object, service types.UID) bool {
	annotations := monitor.GetAnnotations()
	isTracked := annotations[tracking.ArgoCD] != "" || annotations[tracking.Helm] != ""
	return isTracked && isDefault(monitor, service)
}

// giveUpMonitor turns a claimed default monitor into the user's own monitor. The monitor keeps all its settings.
func (r *operatorRun) giveUpMonitor(ctx context.Context, objects kind.View) error {
	kind, isListed := objects.Listed(MonitorKind.GroupKind())
	if !isListed {
		return nil
	}
	monitor := &unstructured.Unstructured{}
	monitor.SetGroupVersionKind(kind)
	err := r.kind.cached.Get(ctx, client.ObjectKeyFromObject(r.cr), monitor)
	if err == nil && isClaimed(monitor, r.cr.GetUID()) {
		patch := client.MergeFromWithOptions(monitor.DeepCopy(), client.MergeFromWithOptimisticLock{})
		apply.OwnerOf(r.cr).Unlabel(monitor)
		err = r.kind.writer.Patch(ctx, monitor, patch, client.FieldOwner(apply.FieldManager))
	}
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("hand the default DataPowerMonitor over to the tool that deploys it: %w", err)
	}
	return nil
}

func monitorsPeering(monitor client.Object) bool {
	u, ok := monitor.(*unstructured.Unstructured)
	if !ok {
		return false
	}
	peering, _, _ := unstructured.NestedBool(u.Object, "spec", "monitorGatewayPeering") // the API server accepts no other type
	return peering
}

// watchValues watches what the values depend on. Nothing is rendered until all monitors are listed. Otherwise
// Kubernetes would replace outdated gateways after a restart of the operator, and nothing would move their primaries.
// wake returns the waiting services that may begin their site change after the change of a ConfigMap.
func watchValues(wake func(before, after client.Object) []reconcile.Request) []kind.Watch {
	monitor := &unstructured.Unstructured{}
	monitor.SetGroupVersionKind(MonitorKind)
	configMaps := store.WatchReplacements(revision.ConfigMap)
	replaced := configMaps.Requests
	configMaps.Requests = func(before, after client.Object) []reconcile.Request { // A kind can have only one watch.
		return append(replaced(before, after), wake(before, after)...)
	}
	return []kind.Watch{
		{Object: monitor, Requests: monitorChanged, Required: true}, watchBudgets(),
		store.WatchReplacements(revision.Secret), configMaps,
	}
}

// isSameMonitor reports whether two states of a monitor give each service the same values and the same problems.
func isSameMonitor(a, b client.Object) bool {
	hasSameController := equality.Semantic.DeepEqual(metav1.GetControllerOf(a), metav1.GetControllerOf(b))
	hasSameOwner := hasSameController && apply.IsRendered(a) == apply.IsRendered(b)
	hasSameSettings := maps.Equal(a.GetAnnotations(), b.GetAnnotations()) && monitorsPeering(a) == monitorsPeering(b)
	hasSameError := status.MonitorError(a) == status.MonitorError(b)
	hasSameProblems := hasSameError && status.PeeringFault(a) == status.PeeringFault(b)
	return hasSameOwner && hasSameSettings && hasSameProblems
}

// monitorChanged returns the service of a monitor if the value operator.monitor or a reported problem may have changed.
func monitorChanged(before, after client.Object) []reconcile.Request {
	if before != nil && after != nil && isSameMonitor(before, after) {
		return nil
	}
	if after == nil {
		after = before
	}
	return []reconcile.Request{{NamespacedName: client.ObjectKeyFromObject(after)}}
}
