package status

import (
	"encoding/json"
	"maps"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/claims"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/routes"
	"github.com/datapower-operator/datapower-operator/helm-operator/internal/shared"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// CacheOptions limits the cache to the pods of services, by a label that users cannot override.
func CacheOptions() (map[client.Object]cache.ByObject, error) {
	ofService, err := labels.Parse(datapower.ServiceLabel)
	return map[client.Object]cache.ByObject{&corev1.Pod{}: {Label: ofService}}, err
}

// maxSelector is the length of the longest selector that is kept, in bytes. Longer ones would fill the memory, and
// select no gateways.
const maxSelector = 4 << 10

// maxEnforced is the length of the longest list of enforced fields that is kept, in bytes. The operator writes less.
const maxEnforced = 1 << 10

// maxVerdict is the length of the longest verdict that is kept, in bytes. The sidecar writes less.
const maxVerdict = 32 << 10

// slimBudget keeps what is compared with the pods of services. Those who create budgets need no rights on services.
func slimBudget(budget *unstructured.Unstructured) {
	delete(budget.Object, "status")
	if apply.IsRendered(budget) {
		return // rendered by a chart, and compared as a whole
	}
	budget.SetAnnotations(nil)
	budget.SetLabels(nil)
	selector, _, _ := unstructured.NestedFieldNoCopy(budget.Object, "spec", "selector")
	if text, err := json.Marshal(selector); err != nil || len(text) > maxSelector {
		selector = nil
	}
	budget.Object["spec"] = map[string]any{"selector": selector}
}

// Slim removes unused fields from StatefulSets, pods, PVCs, monitors, budgets, routes and rollouts, so that the cache
// stays small. It also interns values, so a cached object must not be modified.
func Slim(object any) (any, error) {
	switch o := object.(type) {
	case *appsv1.StatefulSet:
		enforced := o.Annotations[apply.EnforcedFieldsAnnotation]
		if o.Annotations = rolloutstate.PlanAnnotations(o); enforced != "" && len(enforced) <= maxEnforced {
			metav1.SetMetaDataAnnotation(&o.ObjectMeta, apply.EnforcedFieldsAnnotation, enforced)
		}
		o.Spec.Template = corev1.PodTemplateSpec{}
		o.Spec.VolumeClaimTemplates = nil
		shared.Metadata(&o.ObjectMeta)
	case *corev1.Pod:
		o.Annotations = gatewaypod.Annotations(o)
		o.Spec = corev1.PodSpec{ReadinessGates: o.Spec.ReadinessGates, InitContainers: gatewaypod.InitContainers(o)}
	case *v1beta1.DataPowerRollout:
		o.Annotations = map[string]string{
			datapower.RevisionAnnotation: o.Annotations[datapower.RevisionAnnotation],
			datapower.VerdictAnnotation:  o.Annotations[datapower.VerdictAnnotation],
			datapower.SoakAnnotation:     o.Annotations[datapower.SoakAnnotation],
		}
		maps.DeleteFunc(o.Annotations, func(_, value string) bool { return len(value) > maxVerdict })
		o.Status.Gateways = nil
	case *corev1.PersistentVolumeClaim:
		claims.Slim(o)
	case *unstructured.Unstructured:
		if routes.IsKind(o.GroupVersionKind()) {
			routes.Slim(o)
			return o, nil // The managed fields that remain have the time of the last change.
		}
		o.SetManagedFields(nil)
		switch o.GetKind() {
		case "DataPowerService": // The reconciler reads all fields.
		case "DataPowerMonitor":
			slimMonitor(o)
		case "PodDisruptionBudget":
			slimBudget(o)
		case autoscalerKind.Kind:
			slimAutoscaler(o)
			return o, nil
		default:
			return o, nil
		}
		// An informer may transform an object twice. So the cases above change only the top level and the metadata.
		shared.Object(o)
		return o, nil
	}
	return cache.TransformStripManagedFields()(object)
}
