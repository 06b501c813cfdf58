package status

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/datapower-operator/datapower-operator/internal/rolloutstate"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/selection"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/claims"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/internal/crds"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/internal/routes"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/gatewaypod"
)

// Reporter reads the inputs of [Compute].
type Reporter struct {
	// Cached reads from the manager's cache, which must have been made with [CacheOptions] and [Slim].
	Cached client.Reader
	// Live reads from the API server: the reason for missing pods, and changed CustomResourceDefinitions.
	Live      client.Reader
	Catalogue *config.Catalogue
	Clock     clock.PassiveClock
	// Config has the chart values. If it is nil, the stored spec is the effective spec.
	Config *config.Service
	// Claims, unless nil, compares the PVCs with the spec, and expands them after the status is written.
	Claims *claims.Reconciler
	// Record, unless nil, returns the rollout record of a service without a request.
	Record func(metav1.Object) rolloutstate.Record

	definitions crds.Detector
	secretTypes secretTypes
}

var (
	_ values.Reporter = (*Reporter)(nil)
	_ values.Watcher  = (*Reporter)(nil)
)

// ConditionTypes implements [values.Reporter].
func (r *Reporter) ConditionTypes() []string { return conditionTypes }

// ForeignCRDs returns the names of the CRDs that another installation has replaced.
func (r *Reporter) ForeignCRDs(ctx context.Context) ([]string, error) {
	return r.definitions.Foreign(ctx, r.Cached, r.Live)
}

// ForeignCRDLacks returns a function that reports whether the CRD of services lacks a field of the spec. The function
// is nil unless another installation has replaced that CRD.
func (r *Reporter) ForeignCRDLacks(ctx context.Context) (func(field string) bool, error) {
	_, err := r.ForeignCRDs(ctx)
	return r.definitions.Lacks(crds.Services), err
}

// Report implements [values.Reporter].
func (r *Reporter) Report(ctx context.Context, cr *unstructured.Unstructured, objects values.Objects) (values.Report, error) {
	service, err := r.decode(cr)
	if err != nil {
		return values.Report{}, nil // a condition reports this already
	}
	service.Status.Conditions = objects.Conditions()
	in, err := r.observe(ctx, service)
	if err != nil {
		return values.Report{}, err
	}
	if in.ForeignDefinitions, err = r.ForeignCRDs(ctx); err != nil {
		return values.Report{}, err
	}
	if _, served := objects.Listed(rolloutKind); served {
		if in.Rollouts, err = r.rollouts(ctx, service); err != nil {
			return values.Report{}, err
		}
	}
	if in.MonitorError, err = r.monitorError(ctx, service, objects); err != nil {
		return values.Report{}, err
	}
	in.Outdated = in.StatefulSet != nil && objects.Outdated(appsv1.SchemeGroupVersion.WithKind("StatefulSet").GroupKind(), in.StatefulSet)
	var sizes claims.Sizes
	if r.Claims != nil && in.StatefulSet != nil && deployedAsIs(service) {
		if sizes, err = r.Claims.Compare(ctx, cr, desiredReplicas(in.StatefulSet)); err != nil {
			return values.Report{}, err
		}
	}
	ingress, err := r.ingressWarnings(ctx, service)
	if err != nil {
		return values.Report{}, err
	}
	ofRoutes, untilRoutesChange, err := r.routeWarnings(ctx, service, objects)
	if err != nil {
		return values.Report{}, err
	}
	in.Warnings = slices.Concat(sizes.Warnings, ingress, ofRoutes)
	computed := Compute(withProblems(in, objects))
	computed.RequeueAfter = sooner(computed.RequeueAfter, untilRoutesChange)
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&computed)
	if err != nil {
		return values.Report{}, fmt.Errorf("encode the status: %w", err)
	}
	shareAvailable(fields)
	report := values.Report{
		Fields: fields, Conditions: computed.Conditions, RequeueAfter: sooner(computed.RequeueAfter, sizes.RequeueAfter),
		Events: transitions(service.Status.Conditions, computed.Conditions, lostPod(in)),
	}
	if sizes.RequeueAfter > 0 {
		report.AfterWrite = func(ctx context.Context) error { return r.Claims.Expand(ctx, sizes) }
	}
	return report, nil
}

// withProblems adds the warnings and the refused objects that the reconciler knows.
func withProblems(in Input, objects values.Objects) Input {
	if problems, ok := objects.(values.Problems); ok {
		in.Warnings = append(in.Warnings, problems.Warnings()...)
		for _, ref := range problems.Refused() {
			in.RefusedObjects = append(in.RefusedObjects, v1beta3.RefusedObject{Kind: ref.Kind, Name: ref.Name})
		}
	}
	return in
}

// decode returns the service with its effective spec. If overrideValues do not fit the spec, nothing is deployed, and
// the status must still show that error and the pods. So decode then falls back to the stored spec.
func (r *Reporter) decode(cr *unstructured.Unstructured) (*v1beta3.DataPowerService, error) {
	if service, err := r.Config.Decode(cr); err == nil {
		return service, nil
	}
	stored := &v1beta3.DataPowerService{}
	return stored, runtime.DefaultUnstructuredConverter.FromUnstructured(cr.Object, stored)
}

// deployedAsIs reports whether the present spec is deployed and not paused. An expansion cannot be undone, so it follows no
// spec that was refused.
func deployedAsIs(service *v1beta3.DataPowerService) bool {
	return !datapower.PauseOf(service.Annotations).Active() && deployedGeneration(service) == service.Generation
}

func (r *Reporter) observe(ctx context.Context, service *v1beta3.DataPowerService) (Input, error) {
	in := Input{Service: service, Catalogue: r.Catalogue, Now: r.Clock.Now(), Generated: sets.New[string]()}
	in.StartTimeout = r.Config.StartTimeout()
	if r.Record != nil {
		in.Record = r.Record(service)
	}
	for _, secret := range v1beta3.GeneratedSecrets(service) {
		metadata := &metav1.PartialObjectMetadata{}
		metadata.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind(v1beta3.KindSecret))
		err := r.Cached.Get(ctx, client.ObjectKey{Namespace: service.Namespace, Name: secret.Name}, metadata)
		if client.IgnoreNotFound(err) != nil {
			return in, fmt.Errorf("read Secret %s: %w", secret.Name, err)
		}
		if err == nil {
			in.Generated.Insert(secret.Name)
		}
	}
	set := &appsv1.StatefulSet{}
	err := r.Cached.Get(ctx, client.ObjectKeyFromObject(service), set)
	if client.IgnoreNotFound(err) != nil {
		return in, fmt.Errorf("read the StatefulSet: %w", err)
	}
	in.Orphaned = err == nil && isOrphan(set)
	if err != nil || (!ownedBy(set, service.UID) && !in.Orphaned) {
		return in, nil // it does not exist, or another controller owns it
	}
	in.StatefulSet = set
	list := &corev1.PodList{}
	err = r.Cached.List(ctx, list, client.InNamespace(service.Namespace), client.MatchingLabels{datapower.ServiceLabel: service.Name})
	if err != nil {
		return in, fmt.Errorf("list the pods: %w", err)
	}
	var summaries []rolloutstate.Pod
	for _, pod := range list.Items {
		if ownedBy(&pod, set.UID) {
			in.Pods, summaries = append(in.Pods, pod), append(summaries, rolloutstate.PodOf(&pod))
		}
	}
	in.StatefulSet = rolloutstate.TowardsDesired(set, summaries)
	if in.PodEvents, err = r.podEvents(ctx, in); err != nil {
		return in, err
	}
	in.Refusal, err = r.refusal(ctx, set, in.Pods)
	return in, err
}

var rolloutKind = v1beta1.GroupVersion.WithKind("DataPowerRollout").GroupKind()

// rollouts returns the DataPowerRollouts of a service. They are shared and must not be changed.
func (r *Reporter) rollouts(ctx context.Context, service *v1beta3.DataPowerService) ([]v1beta1.DataPowerRollout, error) {
	list := &v1beta1.DataPowerRolloutList{}
	if err := r.Cached.List(ctx, list, client.InNamespace(service.Namespace), client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("list the rollouts: %w", err)
	}
	return rolloutstate.History(service, list.Items), nil
}

// isOrphan reports whether the operator has created an object that has no controller any more.
func isOrphan(object metav1.Object) bool {
	return metav1.GetControllerOf(object) == nil && object.GetLabels()[apply.OwnerUIDLabel] != ""
}

func ownedBy(object metav1.Object, owner types.UID) bool {
	controller := metav1.GetControllerOf(object)
	return controller != nil && controller.UID == owner
}

// refusal returns the reason why pods cannot be created: the newest FailedCreate event of the StatefulSet, unless a pod
// was created since. It sends a request only while pods are missing, because only events have the reason.
func (r *Reporter) refusal(ctx context.Context, set *appsv1.StatefulSet, pods []corev1.Pod) (string, error) {
	if !lacksPods(set) {
		return "", nil
	}
	list := &corev1.EventList{}
	err := r.Live.List(ctx, list, client.InNamespace(set.Namespace),
		client.MatchingFields{"involvedObject.uid": string(set.UID), "reason": ReasonFailedCreate})
	if err != nil {
		return "", fmt.Errorf("list the events of the StatefulSet: %w", err)
	}
	return newestRefusal(list.Items, pods), nil
}

func newestRefusal(events []corev1.Event, pods []corev1.Pod) string {
	var newest time.Time
	for _, pod := range pods {
		if pod.CreationTimestamp.After(newest) {
			newest = pod.CreationTimestamp.Time
		}
	}
	message := ""
	for _, event := range events {
		at := event.LastTimestamp.Time
		if event.EventTime.After(at) {
			at = event.EventTime.Time
		}
		if at.After(newest) {
			newest, message = at, event.Message
		}
	}
	return message
}

// Watches implements [values.Watcher].
func (r *Reporter) Watches() []values.Watch {
	return append([]values.Watch{
		{Object: &appsv1.StatefulSet{}, Requests: requests("DataPowerService")},
		{Object: &corev1.Pod{}, Requests: requests("StatefulSet")}, // which has the name of its service
		{Object: &v1beta1.DataPowerRollout{}, Requests: requests("DataPowerService"), Required: true},
	}, routeWatches()...)
}

// requests returns an event handler for objects that are controlled by an object of the given kind with the service's
// name.
func requests(ownerKind string) func(before, after client.Object) []reconcile.Request {
	return func(before, after client.Object) []reconcile.Request {
		if after == nil {
			after = before
		}
		owner := metav1.GetControllerOf(after)
		if owner == nil || owner.Kind != ownerKind {
			return nil
		}
		return []reconcile.Request{{NamespacedName: client.ObjectKey{Namespace: after.GetNamespace(), Name: owner.Name}}}
	}
}

// CacheOptions limits the cache to the pods of services, by a label that users cannot override.
func CacheOptions() (map[client.Object]cache.ByObject, error) {
	ofService, err := labels.NewRequirement(datapower.ServiceLabel, selection.Exists, nil)
	if err != nil {
		return nil, fmt.Errorf("select the pods of services: %w", err)
	}
	return map[client.Object]cache.ByObject{&corev1.Pod{}: {Label: labels.NewSelector().Add(*ofService)}}, nil
}

// maxSelector is the length of the longest selector that is kept, in bytes. Longer ones would fill the memory, and select no
// gateways.
const maxSelector = 4 << 10

// maxEnforced is the length of the longest list of enforced fields that is kept, in bytes. The operator writes less.
const maxEnforced = 1 << 10

// maxVerdict is the length of the longest verdict that is kept, in bytes. The sidecar writes less.
const maxVerdict = 32 << 10

// slimBudget keeps what is compared with the pods of services. Those who create budgets need no rights on services.
func slimBudget(budget *unstructured.Unstructured) {
	delete(budget.Object, "status")
	if budget.GetLabels()[apply.OwnerUIDLabel] != "" {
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
// stays small.
func Slim(object any) (any, error) {
	switch o := object.(type) {
	case *appsv1.StatefulSet:
		enforced := o.Annotations[apply.EnforcedFieldsAnnotation]
		if o.Annotations = rolloutstate.PlanAnnotations(o); enforced != "" && len(enforced) <= maxEnforced {
			metav1.SetMetaDataAnnotation(&o.ObjectMeta, apply.EnforcedFieldsAnnotation, enforced)
		}
		o.Spec.Template = corev1.PodTemplateSpec{}
		o.Spec.VolumeClaimTemplates = nil
	case *corev1.Pod:
		o.Annotations = gatewaypod.Annotations(o)
		o.Spec = corev1.PodSpec{ReadinessGates: o.Spec.ReadinessGates, InitContainers: gatewaypod.InitContainers(o)}
	case *v1beta1.DataPowerRollout:
		o.Annotations = map[string]string{
			datapower.RevisionAnnotation: o.Annotations[datapower.RevisionAnnotation],
			datapower.VerdictAnnotation:  o.Annotations[datapower.VerdictAnnotation],
		}
		if len(o.Annotations[datapower.VerdictAnnotation]) > maxVerdict {
			delete(o.Annotations, datapower.VerdictAnnotation)
		}
		o.Status.Gateways = nil
	case *corev1.PersistentVolumeClaim:
		claims.Slim(o)
	case *unstructured.Unstructured:
		if routes.IsKind(o.GroupVersionKind()) {
			routes.Slim(o)
			return o, nil // The managed fields that remain have the time of the last change.
		}
		switch o.GetKind() {
		case "DataPowerService":
			status, _ := o.Object["status"].(map[string]any)
			shareAvailable(status)
		case "DataPowerMonitor":
			slimMonitor(o)
		case "PodDisruptionBudget":
			slimBudget(o)
		}
	}
	return cache.TransformStripManagedFields()(object)
}
