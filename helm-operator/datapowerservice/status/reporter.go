package status

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/claims"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/crds"
	"github.com/datapower-operator/datapower-operator/helm-operator/internal/memory"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
	"github.com/datapower-operator/datapower-operator/internal/util/delay"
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
	Record func(metav1.Object) rolloutrecord.Record
	// Place, unless nil, returns the place of a service in a site change without a request.
	Place func(context.Context, metav1.Object) (rolloutstate.Place, error)
	// Warnings, unless nil, returns further warnings about a service without a request.
	Warnings func(*v1beta3.DataPowerService) []v1beta3.Warning

	definitions crds.Detector
	secretTypes secretTypes
	looks       memory.Map[look]

	clientServices memory.Map[clientService]
	announcedStops memory.Map[announcedStop]
}

// ConditionTypes are the types of the conditions that [Reporter.Report] computes.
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

// Report computes the part of the status that belongs to the kind.
func (r *Reporter) Report(ctx context.Context, cr *unstructured.Unstructured, objects kind.View) (kind.Report, error) {
	service, err := r.decode(cr)
	if err != nil {
		return kind.Report{}, nil // a condition reports this already
	}
	service.Status.Conditions = objects.Conditions()
	in, err := r.observe(ctx, service)
	if err != nil {
		return kind.Report{}, err
	}
	if in.Orphans, err = r.findOrphans(ctx, in); err != nil {
		return kind.Report{}, err
	}
	if in.ForeignDefinitions, err = r.ForeignCRDs(ctx); err != nil {
		return kind.Report{}, err
	}
	if _, served := objects.Listed(rolloutKind); served {
		if in.Rollouts, err = r.rollouts(ctx, service); err != nil {
			return kind.Report{}, err
		}
	}
	in.Outdated = in.StatefulSet != nil && objects.Outdated(appsv1.SchemeGroupVersion.WithKind("StatefulSet").GroupKind(), in.StatefulSet)
	var sizes claims.Sizes
	if r.Claims != nil && in.StatefulSet != nil && deployedAsIs(service) {
		if sizes, err = r.Claims.Compare(ctx, cr, desiredReplicas(in.StatefulSet)); err != nil {
			return kind.Report{}, err
		}
	}
	monitor, monitorErr := r.monitor(ctx, service, objects)
	ingress, ingressErr := r.ingressWarnings(ctx, service)
	ofRoutes, untilRoutesChange, routeErr := r.routeWarnings(ctx, service, objects)
	ofAddress, untilAddressChanges, addressErr := r.addressWarning(ctx, service)
	ofHeadless, headlessErr := r.headlessWarning(ctx, service)
	ofPulls, untilNextLook, pullErr := r.pullSecretWarnings(ctx, in)
	ofScaling, scalingErr := r.autoscalerWarnings(ctx, in, objects)
	ofOthers, untilOthersChange, foreignErr := r.foreignGateways(ctx, in, objects)
	err = errors.Join(monitorErr, ingressErr, routeErr, addressErr, headlessErr, pullErr, scalingErr, foreignErr)
	if err != nil {
		return kind.Report{}, err
	}
	in.Foreign = ofOthers
	in.MonitorError = MonitorError(monitor)
	in.Warnings = slices.Concat(ofPulls, sizes.Warnings, r.Config.IgnoredValues(service.Spec.License.Use))
	in.observed = slices.Concat(warn(datapower.WarningPeeringUnhealthy, PeeringFault(monitor)),
		warn(datapower.WarningNotExposed, slices.Concat(ofRoutes, ingress, []string{ofAddress, ofHeadless})...),
		r.furtherWarnings(in), ofScaling)
	in = withProblems(in, objects)
	computed := Compute(in)
	computed.RequeueAfter = delay.Soonest(computed.RequeueAfter, untilRoutesChange, untilAddressChanges, untilNextLook)
	fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&computed)
	if err != nil {
		return kind.Report{}, fmt.Errorf("encode the status: %w", err)
	}
	report := kind.Report{
		Fields: fields, Conditions: computed.Conditions,
		RequeueAfter: delay.Soonest(computed.RequeueAfter, sizes.RequeueAfter, untilOthersChange),
		Events:       transitions(service.Status.Conditions, computed.Conditions, lostPod(in)),
	}
	if len(in.ForeignDefinitions) == 0 { // A foreign CRD drops status.change, so the event would be repeated.
		report.Events = append(changeEvents(service.Status.Change, computed.Change), report.Events...)
	}
	report.Events = append(report.Events, r.announceStop(in)...)
	if sizes.RequeueAfter > 0 {
		report.AfterWrite = func(ctx context.Context) error { return r.Claims.Expand(ctx, sizes) }
	}
	return report, nil
}

// furtherWarnings returns the results of [Reporter.Warnings]. They describe the StatefulSet, and end with it.
func (r *Reporter) furtherWarnings(in Input) (found problems) {
	if r.Warnings == nil || in.StatefulSet == nil {
		return nil
	}
	for _, warning := range r.Warnings(in.Service) {
		found = append(found, warn(warning.Kind, warning.Message)...)
	}
	return found
}

// withProblems adds the warnings and the refused objects that the reconciler knows.
func withProblems(in Input, objects kind.View) Input {
	in.Warnings = append(in.Warnings, objects.Warnings()...)
	for _, ref := range objects.Refused() {
		in.RefusedObjects = append(in.RefusedObjects, v1beta3.RefusedObject{Kind: ref.Kind, Name: ref.Name})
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
	return !operating.Of(service.Annotations).Pause.Active() && deployedGeneration(service) == service.Generation
}

func (r *Reporter) observe(ctx context.Context, service *v1beta3.DataPowerService) (Input, error) {
	in := Input{Service: service, Catalogue: r.Catalogue, Now: r.Clock.Now(), Generated: sets.New[string]()}
	in.StartTimeout = r.Config.StartTimeout()
	if r.Record != nil {
		in.Record = r.Record(service)
	}
	if r.Place != nil {
		var err error
		if in.Place, err = r.Place(ctx, service); err != nil {
			return in, err
		}
	}
	for _, secret := range v1beta3.GeneratedSecrets(service) {
		exists, err := r.hasSecret(ctx, service.Namespace, secret.Name)
		if err != nil {
			return in, err
		}
		if exists {
			in.Generated.Insert(secret.Name)
		}
	}
	set := &appsv1.StatefulSet{}
	err := r.Cached.Get(ctx, client.ObjectKeyFromObject(service), set)
	if client.IgnoreNotFound(err) != nil {
		return in, fmt.Errorf("read the StatefulSet: %w", err)
	}
	relation := apply.RelationOf(set, service.UID)
	in.Orphaned = relation == apply.Orphan
	if relation != apply.Ours && !in.Orphaned {
		return in, nil // it does not exist, or another controller owns it
	}
	in.StatefulSet = set
	pods, err := gatewaypod.OfSet(ctx, r.Cached, set)
	if err != nil {
		return in, err
	}
	for _, pod := range pods {
		in.Pods = append(in.Pods, *pod)
	}
	in.StatefulSet = rolloutstate.TowardsDesired(set, rolloutstate.PodsOf(pods))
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

// refusal returns the reason why pods cannot be created: the newest FailedCreate event of the StatefulSet, unless a pod
// was created since. It sends a request only while pods are missing, because only events have the reason.
func (r *Reporter) refusal(ctx context.Context, set *appsv1.StatefulSet, pods []corev1.Pod) (string, error) {
	if !lacksPods(set) {
		return "", nil
	}
	list := &corev1.EventList{}
	err := r.Live.List(ctx, list, client.InNamespace(set.Namespace),
		client.MatchingFields{"involvedObject.uid": string(set.UID), "reason": datapower.ReasonFailedCreate})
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

// Watches lists the objects that the status depends on.
func (r *Reporter) Watches() []kind.Watch {
	return append([]kind.Watch{
		{Object: &appsv1.StatefulSet{}, Requests: ownedChanged},
		{Object: serviceMetadata(), Requests: ownedChanged},
		{Object: &corev1.Pod{}, Requests: podChanged},
		{Object: &v1beta1.DataPowerRollout{}, Requests: ownedChanged, Required: true},
		{Object: newAutoscaler(), Requests: autoscalerChanged},
	}, routeWatches()...)
}

// ownedChanged returns the service that controls an object.
func ownedChanged(before, after client.Object) []reconcile.Request {
	if after == nil {
		after = before
	}
	owner := metav1.GetControllerOf(after)
	if owner == nil || owner.Kind != "DataPowerService" {
		return nil
	}
	return []reconcile.Request{{NamespacedName: client.ObjectKey{Namespace: after.GetNamespace(), Name: owner.Name}}}
}
