// SPDX-License-Identifier: Apache-2.0

package status

import (
	"context"
	"fmt"
	"time"

	autoscalingv2 "k8s.io/api/autoscaling/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

var autoscalerKind = autoscalingv2.SchemeGroupVersion.WithKind("HorizontalPodAutoscaler")

// scalingDisabled is Kubernetes' reason for an autoscaler whose target has no replicas.
const scalingDisabled = "ScalingDisabled"

// These are Kubernetes' reasons for an autoscaler that cannot measure the pods, or the gateway's container.
const (
	noPodMetric       = "FailedGetResourceMetric"
	noContainerMetric = "FailedGetContainerResourceMetric"
)

func newAutoscaler() *unstructured.Unstructured {
	autoscaler := &unstructured.Unstructured{}
	autoscaler.SetGroupVersionKind(autoscalerKind)
	return autoscaler
}

// scalingFault says why and since when an autoscaler cannot work. The zero value means that it works. Kubernetes'
// message is left out, because that message names pods, and each new pod would cause a write of the status.
type scalingFault struct{ reason, since string }

// scalingFaultOf reads the conditions of an autoscaler, which may be nil.
func scalingFaultOf(object client.Object) scalingFault {
	autoscaler, exists := object.(*unstructured.Unstructured)
	if !exists {
		return scalingFault{}
	}
	conditions, _, _ := unstructured.NestedSlice(autoscaler.Object, "status", "conditions")
	for _, item := range conditions {
		condition, _ := item.(map[string]any)
		conditionType, _ := condition["type"].(string)
		reason, _ := condition["reason"].(string)
		since, _ := condition["lastTransitionTime"].(string)
		isNeeded := conditionType == string(autoscalingv2.ScalingActive) ||
			conditionType == string(autoscalingv2.AbleToScale)
		if isNeeded && condition["status"] == string(metav1.ConditionFalse) && reason != scalingDisabled {
			return scalingFault{reason: text.Cut(reason, maxPlaceBytes), since: since}
		}
	}
	return scalingFault{}
}

// slimAutoscaler keeps only what [scalingFaultOf] needs.
func slimAutoscaler(autoscaler *unstructured.Unstructured) {
	fault := scalingFaultOf(autoscaler)
	autoscaler.SetAnnotations(nil)
	delete(autoscaler.Object, "spec")
	delete(autoscaler.Object, "status")
	if fault == (scalingFault{}) {
		return
	}
	autoscaler.Object["status"] = map[string]any{"conditions": []any{map[string]any{
		"type": string(autoscalingv2.ScalingActive), "status": string(metav1.ConditionFalse),
		"reason": fault.reason, "lastTransitionTime": fault.since,
	}}}
}

// autoscalerChanged ignores the updates in which Kubernetes only reports new measurements.
func autoscalerChanged(before, after client.Object) []reconcile.Request {
	if scalingFaultOf(before) == scalingFaultOf(after) {
		return nil
	}
	return ownedChanged(before, after)
}

// autoscalerWarnings reports an autoscaler that cannot work. It sends no request.
func (r *Reporter) autoscalerWarnings(ctx context.Context, in Input, objects kind.View) (problems, error) {
	scaling := in.Service.Spec.PodAutoScaling
	if scaling == nil || scaling.Method != "HPA" {
		return nil, nil
	}
	if _, isListed := objects.Listed(autoscalerKind.GroupKind()); !isListed {
		return nil, nil
	}
	autoscaler := newAutoscaler()
	err := r.Cached.Get(ctx, client.ObjectKeyFromObject(in.Service), autoscaler)
	if client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("read the autoscaler: %w", err)
	}
	return scalingProblems(in, scalingFaultOf(autoscaler)), nil
}

// scalingProblems gives a fault the grace period. Kubernetes has no metrics of gateways that are still starting, so
// the period begins again when the service becomes available.
func scalingProblems(in Input, fault scalingFault) problems {
	hasReplicas := in.StatefulSet != nil && desiredReplicas(in.StatefulSet) > 0
	available := find(in.Service.Status.Conditions, datapower.ConditionAvailable)
	if fault == (scalingFault{}) || !hasReplicas || available.Status != metav1.ConditionTrue {
		return nil
	}
	since, _ := time.Parse(time.RFC3339, fault.since) // The time is optional.
	if available.LastTransitionTime.After(since) {
		since = available.LastTransitionTime.Time
	}
	advice := fmt.Sprintf("see kubectl describe hpa %s -n %s", in.Service.Name, in.Service.Namespace)
	switch fault.reason {
	case noContainerMetric:
		advice = "it needs a metrics server; " + advice
	case noPodMetric:
		advice = "it needs a metrics server, and resource requests in each container of the pods; " +
			"give an injected container requests, or move it to spec.extraInitContainers; " + advice
	}
	cause := fmt.Sprintf("the autoscaler cannot scale the gateways (%s): %s", fault.reason, advice)
	return problems{{
		severity: severityWarning, kind: datapower.WarningConfiguration, cause: cause,
		mayPass: true, waitUntil: since.Add(gracePeriod),
	}}
}
