package kinds

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/kubernetes/scheme"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/pods"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/program/manager"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// ConfigureCache limits the manager's cache to the objects and the fields that the kinds read.
func ConfigureCache(opts *manager.Options, configured *config.Config) (err error) {
	whole := append(slices.Clone(datapowerservice.ReferencedKinds),
		datapowerservice.MonitorKind, datapowerservice.BudgetKind)
	if len(configured.APIs) > 0 {
		whole = append(whole, exposedapi.CachedKinds...)
	}
	transform := slimWithAllPods // The pods of any Service may be annotated.
	if annotations(configured) == oda.MetricsServiceMonitor {
		transform = slim
		opts.Cache.ByObject, err = status.CacheOptions()
	}
	opts.NewCache = reconciler.NewCache(configured.Watches, transform, whole...)
	return err
}

// These are the kinds that our Go code reads from the cache, in addition to the kinds of watches.yaml.
var (
	readForServices = []schema.GroupKind{
		{Kind: "ConfigMap"}, {Kind: "PersistentVolumeClaim"}, {Group: datapower.Group, Kind: "DataPowerRollout"},
	}
	readForAPIs = []schema.GroupKind{{Kind: "Service"}, {Group: "discovery.k8s.io", Kind: "EndpointSlice"}}
)

// Cached returns the kinds that the manager's cache holds in each watched namespace. A watch caches nothing until the
// cluster serves the watch's own kind, so a site needs no permissions for a watch that it does not use.
// The kinds of other projects are left out, because a role may omit them. Only a resource that needs one then waits.
func Cached(configured *config.Config) []manager.CachedKinds {
	cached := []manager.CachedKinds{{Kinds: []schema.GroupKind{{Kind: "Secret"}, {Kind: "Pod"}}}}
	for _, w := range configured.Watches {
		kinds := []schema.GroupKind{w.GroupKind()}
		for _, rendered := range w.Kinds {
			kind := rendered.GroupKind()
			if kind.Group == datapower.Group || scheme.Scheme.IsGroupRegistered(kind.Group) {
				kinds = append(kinds, kind)
			}
		}
		switch {
		case w.Group == oda.Group:
			kinds = append(kinds, readForAPIs...)
		case w.Group == datapower.Group && w.Kind == "DataPowerService":
			kinds = append(kinds, readForServices...)
		}
		cached = append(cached, manager.CachedKinds{Kinds: kinds, OnlyWith: w.GroupKind()})
	}
	return cached
}

func slim(object any) (any, error) {
	exposedapi.Slim(object)
	return status.Slim(object)
}

func slimWithAllPods(object any) (any, error) {
	pod, ok := object.(*corev1.Pod)
	if !ok {
		return slim(object)
	}
	report, gates, inits := gatewaypod.Annotations(pod), pod.Spec.ReadinessGates, gatewaypod.InitContainers(pod)
	if pods.Slim(pod); pod.Labels[datapower.ServiceLabel] == "" {
		pod.Status = corev1.PodStatus{Phase: pod.Status.Phase}
	} else {
		maps.Copy(pod.Annotations, report)
		pod.Spec.ReadinessGates, pod.Spec.InitContainers = gates, inits
	}
	return pod, nil
}
