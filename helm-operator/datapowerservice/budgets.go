package datapowerservice

import (
	"context"
	"maps"
	"reflect"
	"slices"

	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
)

// BudgetKind must be cached whole, because users and other operators create PodDisruptionBudgets, too.
var BudgetKind = policyv1.SchemeGroupVersion.WithKind("PodDisruptionBudget")

// budgeted reports whether a PodDisruptionBudget that no chart rendered selects the pods of a service. Kubernetes evicts no
// pod that two budgets select, so that a node could not be drained.
func budgeted(ctx context.Context, svc *v1beta3.DataPowerService, cluster kind.Cluster) (bool, error) {
	budgets, err := cluster.List(ctx, BudgetKind, svc.Namespace)
	if err != nil {
		return false, err
	}
	pods := podLabels(svc)
	return slices.ContainsFunc(budgets, func(budget unstructured.Unstructured) bool {
		fields, isObject := foreignSelector(&budget).(map[string]any)
		selector := &metav1.LabelSelector{}
		if !isObject || runtime.DefaultUnstructuredConverter.FromUnstructured(fields, selector) != nil {
			return false
		}
		selects, err := metav1.LabelSelectorAsSelector(selector)
		return err == nil && selects.Matches(pods)
	}), nil
}

// podLabels returns the labels that the chart gives to the pods, except the version.
func podLabels(svc *v1beta3.DataPowerService) labels.Set {
	pods := labels.Set(datapower.Labels(svc.Namespace, svc.Name))
	maps.Copy(pods, svc.Spec.Labels)
	pods[datapower.ServiceLabel] = svc.Name
	return pods
}

// foreignSelector returns the selector of a PodDisruptionBudget. It is nil when a chart rendered the object, also for a
// deleted service: the service of the same name takes the object over.
func foreignSelector(budget client.Object) any {
	u, isObject := budget.(*unstructured.Unstructured)
	if !isObject || apply.IsRendered(u) {
		return nil
	}
	selector, _, _ := unstructured.NestedFieldNoCopy(u.Object, "spec", "selector")
	return selector
}

func watchBudgets() kind.Watch {
	budget := &unstructured.Unstructured{}
	budget.SetGroupVersionKind(BudgetKind)
	return kind.Watch{Object: budget, Requests: budgetChanged, Required: true}
}

// budgetChanged returns all services of the namespace if the result of budgeted may have changed.
func budgetChanged(before, after client.Object) []reconcile.Request {
	if reflect.DeepEqual(foreignSelector(before), foreignSelector(after)) {
		return nil
	}
	if after == nil {
		after = before
	}
	return []reconcile.Request{{NamespacedName: types.NamespacedName{Namespace: after.GetNamespace()}}}
}
