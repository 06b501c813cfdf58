// SPDX-License-Identifier: Apache-2.0

package gatewaypod

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// List returns the pods that have the label of a service, ordered by name. Any user can set that label, so check a
// pod's owner before you trust the pod.
func List(ctx context.Context, reader client.Reader, namespace, service string) ([]*corev1.Pod, error) {
	list, ofService := &corev1.PodList{}, client.MatchingLabels{datapower.ServiceLabel: service}
	if err := reader.List(ctx, list, client.InNamespace(namespace), ofService); err != nil {
		return nil, fmt.Errorf("list the pods of service %s: %w", service, err)
	}
	pods := make([]*corev1.Pod, len(list.Items))
	for at := range list.Items {
		pods[at] = &list.Items[at]
	}
	slices.SortFunc(pods, func(a, b *corev1.Pod) int { return cmp.Compare(a.Name, b.Name) })
	return pods, nil
}

// OfSet returns the pods that a service's StatefulSet controls, ordered by name.
func OfSet(ctx context.Context, reader client.Reader, set *appsv1.StatefulSet) ([]*corev1.Pod, error) {
	pods, err := List(ctx, reader, set.Namespace, set.Name)
	return slices.DeleteFunc(pods, func(pod *corev1.Pod) bool { return !metav1.IsControlledBy(pod, set) }), err
}

// ErrGone is returned for a pod that no longer exists, or that has another owner now.
var ErrGone = errors.New("the pod was deleted")

// Reread returns the present state of a cached pod, or [ErrGone]. The operator may list pods, but may not get them.
func Reread(ctx context.Context, live client.Reader, cached *corev1.Pod) (*corev1.Pod, error) {
	pods, err := List(ctx, live, cached.Namespace, cached.Labels[datapower.ServiceLabel])
	isSame := func(pod *corev1.Pod) bool {
		return pod.UID == cached.UID && reflect.DeepEqual(metav1.GetControllerOf(pod), metav1.GetControllerOf(cached))
	}
	if at := slices.IndexFunc(pods, isSame); at >= 0 {
		return pods[at], nil
	}
	return nil, cmp.Or(err, ErrGone)
}
