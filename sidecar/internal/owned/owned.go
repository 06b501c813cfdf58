// SPDX-License-Identifier: Apache-2.0

// Package owned finds the StatefulSet and the pods that a DataPowerService owns. Only these pods are gateways. Any
// other pod with the service's label could be there to learn the password.
package owned

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/config"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
)

// Objects are a service and what it owns.
type Objects struct {
	// Service has the effective spec.
	Service *v1beta3.DataPowerService
	// Set is nil unless the service controls a StatefulSet. Its status is that of [rolloutstate.TowardsDesired].
	Set *appsv1.StatefulSet
	// Pods are the pods of Set, ordered by name.
	Pods []*corev1.Pod

	// setUID identifies the StatefulSet with the service's name, even if the service does not control it.
	setUID types.UID
}

// Read returns the objects of a service. The error is NotFound only if the service does not exist. After any other
// error, the result has the objects that were found. If values is nil, the stored spec is the effective spec.
func Read(ctx context.Context, cache client.Reader, values *config.Service, key client.ObjectKey) (Objects, error) {
	stored, set := &v1beta3.DataPowerService{}, &appsv1.StatefulSet{}
	if err := cache.Get(ctx, key, stored); err != nil {
		return Objects{}, fmt.Errorf("read the service: %w", err)
	}
	service, err := values.Effective(stored)
	if err != nil {
		return Objects{}, err
	}
	if err := cache.Get(ctx, key, set); client.IgnoreNotFound(err) != nil {
		return Objects{Service: service}, fmt.Errorf("read the StatefulSet: %w", err)
	}
	found := Objects{Service: service, setUID: set.UID}
	if metav1.IsControlledBy(set, service) {
		found.Pods, err = inspection.Pods(ctx, cache, set)
		found.Set = rolloutstate.TowardsDesired(set, rolloutstate.PodsOf(found.Pods))
	}
	return found, err
}

// HasGateway reports whether a pod is a gateway of the service.
func (o Objects) HasGateway(pod *corev1.Pod) bool {
	return o.Set != nil && metav1.IsControlledBy(pod, o.Set)
}

// HadGateway reports whether a pod has a revision of the service, and has outlived its StatefulSet. Hibernation leaves
// such pods for a short time.
func (o Objects) HadGateway(pod *corev1.Pod) bool {
	former := metav1.GetControllerOf(pod)
	return former != nil && former.Kind == "StatefulSet" && former.Name == o.Service.Name &&
		former.UID != o.setUID && pod.Annotations[revision.LoginAnnotation] != ""
}
