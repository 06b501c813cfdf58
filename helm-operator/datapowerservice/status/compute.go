package status

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/util/delay"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// The only management interface that status.mgmtPorts lists: the REST
// management interface and its default port (IBM DataPower documentation,
// "REST management interface").
const (
	restMgmtName       = "rest-mgmt"
	restMgmtPort int32 = 5554
)

// maxSummary is the width of the column SUMMARY. With a name of 20 characters, a row of kubectl get then has at most
// 171 characters.
const maxSummary = 82

// Compute computes the status. It is pure and deterministic, and computing again from its own result changes nothing.
func Compute(in Input) Status {
	r := rolloutOf(in)
	found, mayPass := problemsOf(in, r)
	stop := found.with(severityStopped)
	r.complete = r.complete && len(stop) == 0
	if len(haltsOf(in, r)) == 0 { // A held version stops no other change.
		r.step = stepOf(in, r)
	}
	r.complete = r.complete && !slices.ContainsFunc(found, problem.isCryptoError)
	ready, pending := readiness(r, found)
	situation, why := assess(in, r, found, pending)
	shown := appearances[situation]
	state := cmp.Or(shown.rollout, plannedState(in, r, found))
	if state == stateStalled {
		state = cmp.Or(stop.first().state, state)
	}
	available, faults := availability(in, r, found), found.with(severityError)
	warnings := found.where(func(p problem) bool { return p.kind != "" })

	status := factsOf(in)
	status.Phase, status.RolloutState, status.Step = shown.phase, string(state), r.step
	status.RequeueAfter = requeueAfter(in, slices.Concat(found.with(severityWaiting), mayPass))
	status.Summary = text.OneLine(headlineOf(r, found), maxSummary)
	status.Warnings = firstOfEachKind(warnings)
	add := func(conditionType string, holds bool, e explanation) {
		c := metav1.Condition{Type: conditionType, Status: metav1.ConditionFalse, Reason: e.reason, Message: e.message}
		if c.ObservedGeneration = in.Service.Generation; holds {
			c.Status = metav1.ConditionTrue
		}
		if e.reason != "" { // Otherwise the condition is absent.
			status.Conditions = append(status.Conditions, c)
		}
	}
	warning := explanation{reason: datapower.ReasonNoWarning}
	if len(warnings) > 0 {
		warning = explanation{datapower.ReasonReconcileWarning, join(warnings.texts())}
	}
	add(datapower.ConditionReady, r.complete, ready)
	status.Conditions[0].ObservedGeneration = deployedGeneration(in.Service)
	add(datapower.ConditionPending, true, pending)
	add(datapower.ConditionError, len(faults) > 0,
		cmp.Or(faults.explain(), explanation{reason: datapower.ReasonNoError}))
	add(datapower.ConditionWarning, len(warnings) > 0, warning)
	add(shown.progress, true, why)
	add(datapower.ConditionAvailable, available.reason == datapower.ReasonGatewaysReady, available)
	return status
}

// factsOf returns the fields of the status that need no judgement.
func factsOf(in Input) Status {
	ready, desired := gatewaysOf(in)
	return Status{
		Replicas:         existingReplicas(in),
		ReadyReplicas:    ready,
		DesiredReplicas:  desired,
		Gateways:         fmt.Sprintf("%d/%d", ready, desired),
		LabelSelector:    labelSelector(in),
		Pods:             podNames(in.Pods),
		Versions:         versionsOf(in),
		RequestedVersion: requestedVersion(in),
		MgmtPorts:        []v1beta3.MgmtPort{{Name: restMgmtName, Port: restMgmtPort}},
		Firmware:         firmwareOf(in.Pods),
		CustomImages:     in.Service.Spec.Image != "",
		Change:           changeOf(in),
		Canary:           canaryOf(in),
		SiteChange:       string(in.Place),
		Generated:        generated(in),
		RolloutHistory:   historyOf(in),
		RefusedObjects:   in.RefusedObjects[:min(len(in.RefusedObjects), maxRefusedObjects)],
	}
}

// deviations are the kinds of warnings which say that the gateways do not match the spec.
var deviations = []string{
	datapower.WarningHibernated, datapower.WarningScaledToZero, datapower.WarningGateClosed,
	datapower.WarningObjectsDown, datapower.WarningObjectsNotChecked, datapower.WarningVersionHeldBack,
	datapower.WarningFilesHeldBack, datapower.WarningImageHeldBack,
}

// deviates reports whether a problem means that the gateways do not match the spec.
func (p problem) deviates() bool {
	return p.severity != severityWarning || slices.Contains(deviations, p.kind)
}

// headlineOf returns the first problem. The step of a rollout comes before a warning that has nothing to do with it.
func headlineOf(r rollout, found problems) string {
	if r.step != nil && !slices.ContainsFunc(found, problem.deviates) {
		return r.step.Message
	}
	return cmp.Or(found.first().brief(), r.message)
}

// readiness explains the conditions Ready and Pending. pending is the zero value if nothing is pending.
func readiness(r rollout, found problems) (ready, pending explanation) {
	ready = explanation{datapower.ReasonStatefulSetNotReady, r.message}
	if at := slices.IndexFunc(found, problem.deviates); at >= 0 {
		ready.message += ": " + text.OneLine(found[at].text(), maxTextBytes)
	}
	switch pending = ready; {
	case r.complete:
		ready.reason, pending = datapower.ReasonStatefulSetReady, explanation{}
	case r.changing:
		pending.reason = datapower.ReasonStatefulSetChanging
	}
	return ready, cmp.Or(found.with(severityWaiting).explain(), pending)
}

func firstOfEachKind(warnings problems) (first []v1beta3.Warning) {
	for _, p := range warnings {
		if !slices.ContainsFunc(first, func(w v1beta3.Warning) bool { return w.Kind == p.kind }) {
			first = append(first, v1beta3.Warning{Kind: p.kind, Message: text.OneLine(p.text(), maxTextBytes)})
		}
	}
	return first
}

// requeueAfter returns the time until the status changes without an event, or 0.
func requeueAfter(in Input, waiting problems) time.Duration {
	next := delay.Soonest(stuckRequeue(in), certificateRequeue(in))
	for _, p := range waiting {
		next = delay.Soonest(next, p.waitUntil.Sub(in.Now))
	}
	if in.Record.Place == rolloutstate.PlaceAwaited {
		next = delay.Soonest(next, placeDelay)
	}
	if lacksPods(in.StatefulSet) {
		return delay.Soonest(next, missingPodsDelay)
	}
	return next
}

// deployedGeneration returns the newest generation of the service that the helm-operator has deployed. If the last
// attempt failed, it returns the generation in the condition Ready, so that Ready does not report the old pods for the
// new spec.
func deployedGeneration(service *v1beta3.DataPowerService) int64 {
	conditions := service.Status.Conditions
	deployed := meta.FindStatusCondition(conditions, datapower.ConditionDeployed)
	failed := meta.IsStatusConditionTrue(conditions, datapower.ConditionReleaseFailed) ||
		meta.IsStatusConditionTrue(conditions, datapower.ConditionIrreconcilable)
	if deployed != nil && (deployed.Status == metav1.ConditionTrue || deployed.Reason == datapower.ReasonKindNotServed) && !failed {
		return deployed.ObservedGeneration
	}
	if ready := meta.FindStatusCondition(conditions, datapower.ConditionReady); ready != nil {
		return ready.ObservedGeneration
	}
	return 0
}

// placeDelay is the longest time until a waiting service asks for a place again. Not every free place causes an event.
const placeDelay = time.Minute

// missingPodsDelay is the delay until the next reconcile while pods are missing: only events have the reason, and they
// are not watched.
const missingPodsDelay = 5 * time.Second

// lacksPods reports whether the StatefulSet controller still has to create pods.
func lacksPods(set *appsv1.StatefulSet) bool {
	return set != nil && set.Status.ObservedGeneration >= set.Generation &&
		set.Status.Replicas < ptr.Deref(set.Spec.Replicas, 1)
}

func existingReplicas(in Input) int32 {
	if in.StatefulSet == nil {
		return 0
	}
	return rolloutstate.GatewaysAmong(in.StatefulSet, in.StatefulSet.Status.Replicas)
}

func labelSelector(in Input) string {
	if in.StatefulSet == nil || in.StatefulSet.Spec.Selector == nil {
		return ""
	}
	selector, err := metav1.LabelSelectorAsSelector(in.StatefulSet.Spec.Selector)
	if err != nil {
		return "" // the API server accepts no such StatefulSet
	}
	return selector.String()
}

func podNames(pods []corev1.Pod) []string {
	names := make([]string, 0, len(pods))
	for _, pod := range byOrdinal(pods) {
		names = append(names, pod.Name)
	}
	return names
}

// generated lists the generated Secrets that exist. The list of another operator stays until the move, because nothing
// else names its Secrets.
func generated(in Input) []v1beta3.Generated {
	found := []v1beta3.Generated{}
	if in.Foreign.needsMigrate() {
		return append(found, in.Service.Status.Generated...)
	}
	for _, secret := range v1beta3.GeneratedSecrets(in.Service) {
		if in.Generated.Has(secret.Name) {
			found = append(found, v1beta3.Generated{Kind: v1beta3.KindSecret, Name: secret.Name, Context: secret.Context})
		}
	}
	return found
}
