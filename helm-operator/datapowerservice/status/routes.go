// SPDX-License-Identifier: Apache-2.0

package status

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/routes"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/util/delay"
)

// routeWatches are not required, because no gateway must wait for Gateway API.
func routeWatches() (watches []kind.Watch) {
	for _, gvk := range routes.Kinds() {
		route := &unstructured.Unstructured{}
		route.SetGroupVersionKind(gvk)
		watches = append(watches, kind.Watch{Object: route, Requests: ownedChanged})
	}
	return watches
}

// routeWarnings names the routes that their parents refuse or ignore. It sends no request. The second result is the
// time until the warnings can change without an event, or 0.
func (r *Reporter) routeWarnings(
	ctx context.Context, service *v1beta3.DataPowerService, objects kind.View,
) (warnings []string, requeue time.Duration, _ error) {
	var found []routes.Problem
	for _, kind := range routes.Kinds() {
		watched, isListed := objects.Listed(kind.GroupKind())
		exists := func(name string) bool { return objects.UID(kind.GroupKind(), name) != "" }
		switch {
		case isListed:
			ofKind, err := r.routeProblems(ctx, service, watched)
			if err != nil {
				return nil, 0, err
			}
			found = append(found, ofKind...)
		case slices.ContainsFunc(routes.Names(service, kind), exists):
			found, requeue = append(found, unlisted(service, kind)), routes.Patience
		}
	}
	for _, problem := range found {
		if wait := problem.From.Sub(r.Clock.Now()); wait > 0 {
			requeue = delay.Soonest(requeue, wait)
		} else {
			warnings = append(warnings, problem.Text)
		}
	}
	return warnings, requeue, nil
}

// routeProblems reads the routes that exist. During a rollout or a refusal, these differ from the routes in the spec.
func (r *Reporter) routeProblems(
	ctx context.Context, service *v1beta3.DataPowerService, kind schema.GroupVersionKind,
) (found []routes.Problem, _ error) {
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
	err := r.Cached.List(ctx, list, client.InNamespace(service.Namespace),
		client.MatchingLabels{apply.OwnerUIDLabel: string(service.UID)}, client.UnsafeDisableDeepCopy)
	if err != nil {
		return nil, fmt.Errorf("list the %ss: %w", kind.Kind, err)
	}
	slices.SortFunc(list.Items, func(a, b unstructured.Unstructured) int {
		return strings.Compare(a.GetName(), b.GetName())
	})
	for _, route := range list.Items {
		if metav1.IsControlledBy(&route, service) {
			found = append(found, routes.Problems(&route)...)
		}
	}
	return found, nil
}

// unlisted is the problem of a kind that the cache lacks. That is normal just after the installation of the kind's CRD,
// which changes the condition Deployed.
func unlisted(service *v1beta3.DataPowerService, kind schema.GroupVersionKind) routes.Problem {
	return routes.Problem{
		From: find(service.Status.Conditions, datapower.ConditionDeployed).LastTransitionTime.Add(routes.Patience),
		Text: fmt.Sprintf("the operator cannot see whether the routes of spec.expose are accepted: "+
			"allow the operator to list and watch %s", kind.GroupKind()),
	}
}
