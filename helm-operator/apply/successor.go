package apply

import (
	"context"
	"fmt"
	"math"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/rollout/successor"
)

// checkSuccessors refuses a change of a StatefulSet that would replace pods by ones that the namespace does not admit.
// result is the response to the dry run of that change. live is nil for a new StatefulSet.
func (w Writer) checkSuccessors(ctx context.Context, live, result *unstructured.Unstructured) error {
	if result.GroupVersionKind() != appsv1.SchemeGroupVersion.WithKind("StatefulSet") {
		return nil
	}
	var before, after appsv1.StatefulSet
	decode := runtime.DefaultUnstructuredConverter.FromUnstructured
	if err := decode(result.Object, &after); err != nil {
		return fmt.Errorf("decode %s: %w", RefOf(result), err)
	}
	if live == nil { // The pods of a deleted StatefulSet may still count against a quota.
		return successor.Check(ctx, w.Client, w.Client, &after, &after.Spec.Template.Spec)
	}
	if err := decode(live.Object, &before); err != nil {
		return fmt.Errorf("decode %s: %w", RefOf(live), err)
	}
	if !w.HasFallback || equality.Semantic.DeepEqual(before.Spec.Template, after.Spec.Template) {
		if err := w.countNewPods(ctx, &before); err != nil || !replacesPods(&before, &after) {
			return err
		}
	}
	return successor.Check(ctx, w.Client, w.Client, &after, &before.Spec.Template.Spec)
}

// checkFirstPods checks the pods of a workload that does not exist yet. created is the response to the dry run.
func (w Writer) checkFirstPods(ctx context.Context, plan Plan, created client.Object) (Plan, error) {
	if !w.HasFallback {
		return plan, nil
	}
	result := plan.desired.DeepCopy()
	result.SetUID(created.GetUID())
	err := w.checkSuccessors(ctx, nil, result)
	if successor.NeedsAccount(err) {
		plan.unadmitted, err = result, nil
	}
	return plan, err
}

// countNewPods corrects a status without pods, because Kubernetes counts the pods that it has just created only later.
func (w Writer) countNewPods(ctx context.Context, set *appsv1.StatefulSet) error {
	if set.Status.Replicas > 0 || set.Status.ObservedGeneration == 0 || ptr.Deref(set.Spec.Replicas, 1) == 0 {
		return nil
	}
	pods := &unstructured.UnstructuredList{Object: map[string]any{"apiVersion": "v1", "kind": "PodList"}}
	err := w.Client.List(ctx, pods, client.InNamespace(set.Namespace), client.Limit(1),
		client.MatchingLabels(set.Spec.Selector.MatchLabels))
	if err != nil && !apierrors.IsForbidden(err) { // The permissions for pods are optional.
		return fmt.Errorf("list the pods of StatefulSet %s: %w", set.Name, err)
	}
	if len(pods.Items) > 0 {
		set.Status.Replicas = 1
	}
	return nil
}

// replacesPods reports whether a change brings a new template, or lowers the partition that kept pods from the present one.
func replacesPods(before, after *appsv1.StatefulSet) bool {
	if before.Status.Replicas == 0 || ptr.Deref(after.Spec.Replicas, 1) == 0 {
		return false
	}
	released := successor.PartitionOf(after) < successor.PartitionOf(before) &&
		before.Status.UpdatedReplicas < before.Status.Replicas
	return released || !equality.Semantic.DeepEqual(before.Spec.Template, after.Spec.Template)
}

// mayRefusePods reports whether a write is checked for pods that the namespace would refuse. See [Writer.Staging].
func (w Writer) mayRefusePods(desired *unstructured.Unstructured) bool {
	strategy, _, _ := unstructured.NestedString(desired.Object, "spec", "updateStrategy", "type")
	partition, _, _ := unstructured.NestedInt64(desired.Object, "spec", "updateStrategy", "rollingUpdate", "partition")
	updatesByItself := strategy != string(appsv1.OnDeleteStatefulSetStrategyType) && partition < math.MaxInt32
	return !w.Staging || updatesByItself
}
