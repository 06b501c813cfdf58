package monitor

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/quiesce"
)

// CacheOptions keep the manager's cache small: of StatefulSets and pods it holds only those of a DataPowerService, which carry a label
// that users cannot override, without their specs.
func CacheOptions() (map[client.Object]cache.ByObject, error) {
	selected, err := labels.Parse(datapower.ServiceLabel)
	return map[client.Object]cache.ByObject{
		&v1beta3.DataPowerService{}: {Transform: slim},
		&v1beta2.DataPowerMonitor{}: {Transform: cache.TransformStripManagedFields()},
		&v1beta1.DataPowerRollout{}: {Transform: cache.TransformStripManagedFields()},
		&appsv1.StatefulSet{}:       {Label: selected, Transform: slim},
		&corev1.Pod{}:               {Label: selected, Transform: slim},
	}, err
}

func slim(object any) (any, error) {
	switch o := object.(type) {
	case *v1beta3.DataPowerService:
		o.ManagedFields = nil
		if o.Status.Versions != nil {
			o.Status.Versions.Available = nil // the whole catalogue, and most of a service's memory
		}
	case *appsv1.StatefulSet:
		o.ManagedFields, o.Annotations = nil, rolloutstate.PlanAnnotations(o)
		o.Spec.Template = corev1.PodTemplateSpec{}
		o.Spec.VolumeClaimTemplates = nil
	case *corev1.Pod:
		o.ManagedFields, o.Annotations = nil, gatewaypod.Annotations(o)
		o.Spec = corev1.PodSpec{
			ReadinessGates: o.Spec.ReadinessGates, Containers: quiesce.Containers(o),
			InitContainers: gatewaypod.InitContainers(o),
		}
	}
	return object, nil
}
