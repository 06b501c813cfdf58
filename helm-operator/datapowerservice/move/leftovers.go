// SPDX-License-Identifier: Apache-2.0

package move

import (
	"context"
	"fmt"
	"slices"
	"strings"

	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// targetFields has the field of the spec in which each kind of autoscaler names its workload.
var targetFields = map[string]string{"HorizontalPodAutoscaler": "scaleTargetRef", "VerticalPodAutoscaler": "targetRef"}

// secondAutoscalers reports the autoscalers that would stand beside a rendered one. Kubernetes stops two
// HorizontalPodAutoscalers with the same pods. The operator takes over an autoscaler that has the rendered name.
func (c comparison) secondAutoscalers(ctx context.Context) (found []Obstacle, _ error) {
	for _, ours := range c.Rendered {
		kind := ours.GetKind()
		if targetFields[kind] == "" {
			continue
		}
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(ours.GroupVersionKind().GroupVersion().WithKind(kind + "List"))
		if err := c.cluster.List(ctx, list, client.InNamespace(c.service.Namespace)); err != nil {
			return nil, fmt.Errorf("list %s: %w", kind, err)
		}
		for _, other := range list.Items {
			if other.GetName() != ours.GetName() && c.isScaledBy(other, targetFields[kind]) {
				found = append(found, Obstacle{
					Cause: fmt.Sprintf("%s %s would scale the gateways beside the one of spec.podAutoScaling",
						kind, other.GetName()),
					Remedy: fmt.Sprintf("Run: kubectl delete %s %s -n %s",
						strings.ToLower(kind), other.GetName(), c.service.Namespace),
				})
			}
		}
	}
	return found, nil
}

func (c comparison) isScaledBy(autoscaler unstructured.Unstructured, field string) bool {
	target, _, _ := unstructured.NestedStringMap(autoscaler.Object, "spec", field)
	isWorkload := target["kind"] == "StatefulSet" || target["kind"] == "DataPowerService"
	return isWorkload && target["name"] == c.service.Name
}

// policyNotes names the NetworkPolicies that the service controls. It advises no deletion, because such a policy may
// be all that admits traffic.
func (c comparison) policyNotes(ctx context.Context) (notes []string, _ error) {
	list := &networkingv1.NetworkPolicyList{}
	if err := c.cluster.List(ctx, list, client.InNamespace(c.service.Namespace)); err != nil {
		return nil, fmt.Errorf("list the NetworkPolicies: %w", err)
	}
	for _, policy := range list.Items {
		isSame := func(u *unstructured.Unstructured) bool {
			return u.GetKind() == "NetworkPolicy" && u.GetName() == policy.Name
		}
		switch {
		case !metav1.IsControlledBy(&policy, c.service):
		case slices.ContainsFunc(c.Rendered, isSame):
			notes = append(notes, "NetworkPolicy "+policy.Name+" gets the rules of the chart value networkPolicy")
		default:
			const stays = " stays, and admits its traffic whatever other policies say"
			notes = append(notes, "NetworkPolicy "+policy.Name+stays)
		}
	}
	return notes, nil
}
