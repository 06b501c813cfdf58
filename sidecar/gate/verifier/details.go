// SPDX-License-Identifier: Apache-2.0

package verifier

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/successor"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
	"github.com/datapower-operator/datapower-operator/sidecar/gate"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/objectstatus"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/owned"
)

// details returns the [gate.Observation.Details] of a rejection, or "".
func (v Verifier) details(ctx context.Context, g Gateways, rejection gate.Decision, found reading) (string, error) {
	switch {
	case rejection.IsCanaryMissing:
		set, err := owned.WithTemplate(ctx, v.Inspector.Live, g.Set)
		if err != nil {
			return "", err
		}
		return successor.Objection(ctx, v.Client, set), nil
	case rejection.Canary == nil:
		return "", nil
	case rejection.Reason == datapower.ReasonObjectsDown:
		return objectstatus.Describe(v.withReferences(ctx, g, rejection.Canary, found.down)), nil
	case rejection.Reason == datapower.ReasonGatewayFailed:
		return volumeFailure(ctx, v.Inspector.Live, rejection.Canary), nil
	}
	return "", nil
}

// withReferences adds the misspelt or missing names to findings that only say that a dependency was not found.
func (v Verifier) withReferences(
	ctx context.Context, g Gateways, pod *corev1.Pod, down []objectstatus.Finding,
) []objectstatus.Finding {
	if !slices.ContainsFunc(down, objectstatus.Finding.LacksDependency) {
		return down
	}
	inputs, err := v.inputs(ctx, pod)
	if err != nil {
		return down // The gateway's own texts are enough for a verdict.
	}
	return objectstatus.WithReferences(down, g.Service.Spec.Domains, inputs.ConfigMaps)
}

// volumeFailures are the reasons of Kubernetes' events about a volume that a pod does not get.
var volumeFailures = []string{"FailedMount", "FailedAttachVolume"}

// volumeFailure says why the node cannot provide a volume of a pod, or returns "". Only the pod's events name the
// volume, and the status can no longer read them after the pod is rejected.
func volumeFailure(ctx context.Context, live client.Reader, pod *corev1.Pod) string {
	if !gate.AwaitsNode(pod) {
		return ""
	}
	events := &corev1.EventList{}
	about := client.MatchingFields{"involvedObject.uid": string(pod.UID)}
	if live.List(ctx, events, client.InNamespace(pod.Namespace), about, client.Limit(100)) != nil {
		return "" // The verdict does not depend on the events.
	}
	for _, event := range slices.Backward(events.Items) { // The names of events sort by their first occurrence.
		if slices.Contains(volumeFailures, event.Reason) {
			return "the gateway cannot start: " + text.OneLine(event.Message, text.MaxNote)
		}
	}
	return ""
}
