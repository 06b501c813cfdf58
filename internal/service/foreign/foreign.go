// SPDX-License-Identifier: Apache-2.0

// Package foreign finds what another operator has left to a service, and says whether the service is new, is moving or
// is ours. The status reports the gateways of the other operator, `kubectl datapower plan` compares them with the spec,
// and `kubectl datapower migrate` hands them to our StatefulSet.
package foreign

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// `kubectl datapower migrate` writes these annotations.
const (
	// HandedOverAnnotation on a service has the service's UID once the move has passed its check. A copy of the service
	// has another UID.
	HandedOverAnnotation = "datapower.ibm.com/handed-over"
	// ImageAnnotation on an old pod keeps the result of [Gateways.ImageOf] beyond the old StatefulSet.
	ImageAnnotation = "datapower.ibm.com/template-image"
)

// maxPods bounds the requests of [Find].
const maxPods = 100

// Gateways are the objects of others that have the names of a service's StatefulSet and pods.
type Gateways struct {
	// Set is the StatefulSet of another operator, or nil.
	Set *appsv1.StatefulSet
	// Pods did not start from one of our revisions. They are ordered by their ordinal.
	Pods []corev1.Pod
	// HasOwnSet is true if our StatefulSet exists.
	HasOwnSet bool
}

// Find reads the objects by name, because they lack our labels and are in no cache. wanted is the number of gateways
// that the service asks for. A StatefulSet that runs no gateways is an ordinary conflict of names, and is left out.
func Find(ctx context.Context, live client.Reader, service client.ObjectKey, wanted int32) (found Gateways, _ error) {
	set := &appsv1.StatefulSet{}
	switch err := live.Get(ctx, service, set); {
	case apierrors.IsNotFound(err): // An interrupted move may have labelled a pod behind a gap.
		labelled, err := gatewaypod.List(ctx, live, service.Namespace, service.Name)
		if err != nil {
			return found, err
		}
		for _, pod := range labelled {
			wanted = max(wanted, gatewaypod.Ordinal(pod.Name))
		}
	case err != nil:
		return found, fmt.Errorf("read StatefulSet %s: %w", service, err)
	case IsOurs(set):
		found.HasOwnSet = true
	case !RunsGateway(set.Spec.Template.Spec):
		return found, nil
	default:
		found.Set = set
		wanted = max(wanted, ptr.Deref(set.Spec.Replicas, 1))
	}
	for ordinal := range int32(maxPods) {
		key := client.ObjectKey{Namespace: service.Namespace, Name: fmt.Sprintf("%s-%d", service.Name, ordinal)}
		var pod corev1.Pod
		switch err := live.Get(ctx, key, &pod); {
		case apierrors.IsNotFound(err) && ordinal >= wanted:
			return found, nil
		case apierrors.IsNotFound(err):
		case err != nil:
			return found, fmt.Errorf("read pod %s: %w", key, err)
		case !HasRevision(&pod, service.Name):
			found.Pods = append(found.Pods, pod)
		}
	}
	return found, nil
}

// IsOurs reports whether this operator has created a StatefulSet. No edit can change the selector.
func IsOurs(set *appsv1.StatefulSet) bool {
	return set.Spec.Selector != nil && set.Spec.Selector.MatchLabels[datapower.ServiceLabel] != ""
}

// HasRevision reports whether a pod has started from one of the service's revisions. The pod may be a cached one.
func HasRevision(pod *corev1.Pod, service string) bool {
	isOfRevision := func(ref revision.Ref) bool { return revision.IsName(service, ref.Name) }
	return slices.ContainsFunc(revision.NamedBy(pod.Annotations, &pod.Spec), isOfRevision)
}

// IsAdopted reports whether our StatefulSet has taken a pod over from another operator.
func IsAdopted(pod *corev1.Pod, set *appsv1.StatefulSet) bool {
	return pod.CreationTimestamp.Before(&set.CreationTimestamp) && !HasRevision(pod, set.Name)
}

// RunsGateway reports whether a pod has the container that both operators use for the gateway.
func RunsGateway(pod corev1.PodSpec) bool { return gatewaypod.ContainerSpec(pod).Name != "" }

// ImageOf returns the image that the other operator has asked for. A policy may have rewritten that of the pod.
func (g Gateways) ImageOf(pod *corev1.Pod) string {
	if g.Set != nil && gatewaypod.Revision(pod) == g.Set.Status.UpdateRevision {
		return gatewaypod.ContainerSpec(g.Set.Spec.Template.Spec).Image
	}
	return cmp.Or(pod.Annotations[ImageAnnotation], gatewaypod.ContainerSpec(pod.Spec).Image)
}

// Exist reports whether anything was found.
func (g Gateways) Exist() bool { return g.Set != nil || len(g.Pods) > 0 }

// AwaitMove reports whether gateways exist that our StatefulSet cannot adopt yet.
func (g Gateways) AwaitMove() bool {
	return g.Exist() && (!g.HasOwnSet || len(g.Unlabelled()) > 0)
}

// IsAdoptable reports whether nothing keeps our StatefulSet from being created, and from selecting all pods.
func (g Gateways) IsAdoptable() bool { return g.Set == nil && len(g.Unlabelled()) == 0 }

// Unlabelled returns the pods that our StatefulSet does not select.
func (g Gateways) Unlabelled() []corev1.Pod {
	return slices.DeleteFunc(slices.Clone(g.Pods), func(pod corev1.Pod) bool {
		return pod.Labels[datapower.ServiceLabel] != ""
	})
}

// Serving counts the ready gateways.
func (g Gateways) Serving() (count int32) {
	for i := range g.Pods {
		if RunsGateway(g.Pods[i].Spec) && gatewaypod.Serves(&g.Pods[i]) {
			count++
		}
	}
	return count
}

// Replicas returns the number of gateways that the other operator has asked for.
func (g Gateways) Replicas() int32 {
	if g.Set != nil {
		return ptr.Deref(g.Set.Spec.Replicas, 1)
	}
	return int32(len(g.Pods)) //nolint:gosec // Find reads at most maxPods pods.
}

// NeededReplicas returns the smallest number of replicas that scales no pod away.
func (g Gateways) NeededReplicas() int32 {
	if len(g.Pods) == 0 {
		return 0
	}
	return gatewaypod.Ordinal(g.Pods[len(g.Pods)-1].Name) + 1
}

// Names returns the names of the pods.
func (g Gateways) Names() []string {
	names := make([]string, len(g.Pods))
	for i := range g.Pods {
		names[i] = g.Pods[i].Name
	}
	return names
}
