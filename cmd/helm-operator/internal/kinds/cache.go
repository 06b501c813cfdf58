package kinds

import (
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/oda"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/status"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi"
	"github.com/datapower-operator/datapower-operator/helm-operator/exposedapi/pods"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/manager"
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
		{Kind: "ConfigMap"}, {Kind: "PersistentVolumeClaim"}, {Kind: "Pod"},
		{Group: datapower.Group, Kind: "DataPowerRollout"},
	}
	readForAPIs = []schema.GroupKind{
		{Kind: "Pod"}, {Kind: "Service"}, {Group: "discovery.k8s.io", Kind: "EndpointSlice"},
		{Group: "networking.istio.io", Kind: "Gateway"}, {Group: oda.Group, Kind: oda.KindComponent},
	}
)

// Cached returns the kinds that the manager's cache holds in each watched namespace, if the cluster serves them.
func Cached(configured *config.Config) []schema.GroupKind {
	cached := []schema.GroupKind{{Kind: "Secret"}}
	for _, w := range configured.Watches {
		cached = append(cached, w.GroupKind())
		for _, rendered := range w.Kinds {
			cached = append(cached, rendered.GroupKind())
		}
		switch {
		case w.Group == oda.Group:
			cached = append(cached, readForAPIs...)
		case w.Group == datapower.Group && w.Kind == "DataPowerService":
			cached = append(cached, readForServices...)
		}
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
