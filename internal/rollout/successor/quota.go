package successor

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	quotav1 "k8s.io/apiserver/pkg/quota/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// exceededQuota precedes the name of the quota in the API server's refusal.
const exceededQuota = "exceeded quota: "

// checkQuotas refuses a template that exceeds a quota at any step of the update. A dry run misses that: it counts one new pod
// on top of all old ones. exceeded is its refusal, if any.
func checkQuotas(ctx context.Context, live client.Reader, set *appsv1.StatefulSet, previous *corev1.PodSpec, exceeded string) error {
	quotas, err := list[corev1.ResourceQuota](ctx, live, "ResourceQuota", set.Namespace, nil)
	if err != nil || len(quotas) == 0 {
		return err
	}
	pods, err := list[corev1.Pod](ctx, live, "Pod", set.Namespace, set.Spec.Selector.MatchLabels)
	if err != nil {
		return err
	}
	for _, quota := range quotas {
		scoped := len(quota.Spec.Scopes) > 0 || quota.Spec.ScopeSelector != nil
		if scoped && !strings.Contains(exceeded, exceededQuota+quota.Name+",") {
			continue // it may not apply to these pods
		}
		growth := growthOf(set, previous, pods, &quota)
		total := quotav1.Mask(quotav1.Add(quota.Status.Used, growth), quotav1.ResourceNames(growth))
		if fits, excess := quotav1.LessThanOrEqual(total, quota.Status.Hard); !fits {
			name := slices.Min(excess)
			hard, needed := quota.Status.Hard[name], total[name]
			return refusal(fmt.Sprintf("%s%s allows %s=%s, and the update needs %s",
				exceededQuota, quota.Name, name, &hard, &needed))
		}
	}
	return nil
}

// usage has amounts by the names that quotas use.
type usage = corev1.ResourceList

// times returns a multiple of a usage.
func times(factor int, used usage) usage {
	product := used.DeepCopy()
	for name, amount := range product {
		amount.Mul(int64(factor))
		product[name] = amount
	}
	return product
}

// freedBy returns the room that the deletion of an old pod makes in a quota that counts the new pods.
func freedBy(pod *corev1.PodSpec, quota *corev1.ResourceQuota) usage {
	scopes := slices.Clone(ptr.Deref(quota.Spec.ScopeSelector, corev1.ScopeSelector{}).MatchExpressions)
	for _, name := range quota.Spec.Scopes {
		scopes = append(scopes, scope{ScopeName: name, Operator: corev1.ScopeSelectorOpExists})
	}
	if slices.ContainsFunc(scopes, func(s scope) bool { return !inScope(pod, s) }) {
		return nil
	}
	return usageOfPod(containersOf(pod))
}

type scope = corev1.ScopedResourceSelectorRequirement

// inScope reports whether a scope that matches the new pods also matches an old pod.
func inScope(pod *corev1.PodSpec, s scope) bool {
	switch {
	case s.ScopeName != corev1.ResourceQuotaScopePriorityClass:
		return true // The other scopes are assumed to match both pods.
	case s.Operator == corev1.ScopeSelectorOpIn:
		return slices.Contains(s.Values, pod.PriorityClassName)
	case s.Operator == corev1.ScopeSelectorOpNotIn:
		return !slices.Contains(s.Values, pod.PriorityClassName)
	case s.Operator == corev1.ScopeSelectorOpExists:
		return pod.PriorityClassName != ""
	}
	return pod.PriorityClassName == ""
}

// growthOf returns the most that the pods use more than now, at the moments when one is created. Surplus pods go first, then
// missing ones come, and then the others are replaced, the highest first.
func growthOf(set *appsv1.StatefulSet, previous *corev1.PodSpec, pods []corev1.Pod, quota *corev1.ResourceQuota) usage {
	partition, replicas := int(PartitionOf(set)), int(ptr.Deref(set.Spec.Replicas, 1))
	if partition >= replicas { // it only postpones the update
		partition = 0
	}
	growth, peak, staying := usage{}, usage{}, map[int]*corev1.PodSpec{}
	for _, pod := range pods {
		switch ordinal, _ := strconv.Atoi(strings.TrimPrefix(pod.Name, set.Name+"-")); {
		case !metav1.IsControlledBy(&pod, set):
		case ordinal < replicas:
			staying[ordinal] = &pod.Spec
		default:
			growth = quotav1.Subtract(growth, freedBy(&pod.Spec, quota))
		}
	}
	if missing := replicas - len(staying); missing > 0 {
		growth = quotav1.Add(growth, times(missing, usageOfPod(containersOf(&set.Spec.Template.Spec))))
		peak = quotav1.Max(peak, growth)
	}
	for _, ordinal := range slices.Backward(slices.Sorted(maps.Keys(staying))) {
		if ordinal >= partition {
			growth = quotav1.Subtract(growth, freedBy(staying[ordinal], quota))
			growth = quotav1.Add(growth, usageOfPod(successorOf(staying[ordinal], previous, &set.Spec.Template.Spec)))
			peak = quotav1.Max(peak, growth)
		}
	}
	return peak
}

// list reads objects of the core group, none without the permission. It asks for unstructured ones, which bypass the cache.
func list[T any](ctx context.Context, live client.Reader, kind, namespace string, labels client.MatchingLabels) ([]T, error) {
	found := &unstructured.UnstructuredList{}
	found.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind(kind + "List"))
	if err := live.List(ctx, found, client.InNamespace(namespace), labels); err != nil && !apierrors.IsForbidden(err) {
		return nil, fmt.Errorf("list the %ss: %w", kind, err)
	}
	items := make([]T, len(found.Items))
	for at, item := range found.Items {
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(item.Object, &items[at]); err != nil {
			return nil, fmt.Errorf("decode %s %s: %w", kind, item.GetName(), err)
		}
	}
	return items, nil
}
