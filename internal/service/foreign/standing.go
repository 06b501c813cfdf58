// SPDX-License-Identifier: Apache-2.0

package foreign

import (
	"context"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// Standing says who has started the gateways of a service.
type Standing string

const (
	// New is the standing of a service that no operator has deployed.
	New Standing = "New"
	// Moving is the standing of a service that another operator has deployed, until its last old gateway is gone. Such
	// a service gets none of the refusals that only protect a new one.
	Moving Standing = "Moving"
	// Ours is the standing of all other services, also after a restore or the loss of the rollout record.
	Ours Standing = "Ours"
)

// Origin is what the cluster shows about the past of a service.
type Origin struct {
	// Gateways is the result of [Find]. [CachedOrigin] sets only its field HasOwnSet.
	Gateways
	// MayHaveGateways is true if the standing depends on the result of [Find].
	MayHaveGateways bool
	// IsHandedOver is true once the service has the [HandedOverAnnotation].
	IsHandedOver bool

	hasRecord bool
	// hasAdoptedPods is true if our StatefulSet controls a pod of another operator.
	hasAdoptedPods bool
	// hasForeignStatus is true if another operator has reported a deployment. Hibernation leaves no other trace.
	hasForeignStatus bool
}

// Standing is the only place that says whether a service is new, is moving or is ours.
func (o Origin) Standing() Standing {
	runsGateway := func(pod corev1.Pod) bool { return RunsGateway(pod.Spec) }
	switch {
	case o.Set != nil, o.hasAdoptedPods, slices.ContainsFunc(o.Pods, runsGateway):
		return Moving
	case o.HasOwnSet, o.hasRecord:
		return Ours
	case o.hasForeignStatus, o.IsHandedOver:
		return Moving
	}
	return New
}

// NeedsMigrate reports whether `kubectl datapower migrate` has yet to hand the service over.
func (o Origin) NeedsMigrate() bool {
	hasOnlyStatus := o.Standing() == Moving && !o.HasOwnSet && !o.Exist()
	return o.AwaitMove() || (hasOnlyStatus && !o.IsHandedOver)
}

// IsHandedOver reports whether a service has its own [HandedOverAnnotation].
func IsHandedOver(service metav1.Object) bool {
	return service.GetUID() != "" && service.GetAnnotations()[HandedOverAnnotation] == string(service.GetUID())
}

// OriginOf reads the origin of a service. It asks live only if cached leaves the standing open.
func OriginOf(ctx context.Context, cached, live client.Reader, service *v1beta3.DataPowerService) (Origin, error) {
	o, err := CachedOrigin(ctx, cached, service)
	if err == nil && o.MayHaveGateways {
		replicas := ptr.Deref(service.Spec.Replicas, v1beta3.DefaultReplicas)
		o.Gateways, err = Find(ctx, live, client.ObjectKeyFromObject(service), replicas)
	}
	return o, err
}

// CachedOrigin reads what the operator's cache can know. An orphaned or restored object counts as the service's, but
// an object of a deleted service of the same name does not.
func CachedOrigin(ctx context.Context, cached client.Reader, service *v1beta3.DataPowerService) (o Origin, err error) {
	o.IsHandedOver = IsHandedOver(service)
	record := &metav1.PartialObjectMetadata{APIVersion: "v1", Kind: revision.ConfigMap}
	if o.hasRecord, err = has(ctx, cached, service, revision.RecordName(service.Name), record); err != nil {
		return o, err
	}
	set := &appsv1.StatefulSet{}
	hasSet, err := has(ctx, cached, service, service.Name, set)
	if err != nil {
		return o, err
	}
	o.HasOwnSet = hasSet && IsOurs(set)
	if !o.HasOwnSet {
		o.MayHaveGateways = !o.hasRecord || WantsGateways(service)
		o.hasForeignStatus, err = hasForeignStatus(ctx, cached, service)
		return o, err
	}
	o.MayHaveGateways = mayBeBlocked(set, service)
	pods, err := gatewaypod.OfSet(ctx, cached, set)
	o.hasAdoptedPods = slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return IsAdopted(pod, set) })
	return o, err
}

// has reads an object, and reports whether the object exists and has no other controller than the service.
func has(
	ctx context.Context, from client.Reader, service metav1.Object, name string, into client.Object,
) (bool, error) {
	err := from.Get(ctx, client.ObjectKey{Namespace: service.GetNamespace(), Name: name}, into)
	if apierrors.IsNotFound(err) {
		return false, nil
	}
	if err != nil {
		return false, fmt.Errorf("find out whether the service has run: %w", err)
	}
	controller := metav1.GetControllerOfNoCopy(into)
	return controller == nil || controller.UID == service.GetUID(), nil
}

// WantsGateways is false for a service that is stopped, hibernates or has 0 replicas.
func WantsGateways(service *v1beta3.DataPowerService) bool {
	asked := operating.Of(service.Annotations)
	return ptr.Deref(service.Spec.Replicas, v1beta3.DefaultReplicas) > 0 && !asked.Stop && !asked.Hibernate
}

// GeneratedSecrets returns the generated Secrets whose values another operator may have chosen. IBM's operator has no
// spec.peering, so the Secrets of that field are always new.
func GeneratedSecrets(service *v1beta3.DataPowerService) []v1beta3.GeneratedSecret {
	withoutPeering := *service
	withoutPeering.Spec.Peering = nil
	return v1beta3.GeneratedSecrets(&withoutPeering)
}

// mayBeBlocked reports whether pods of others may have taken the names of all pods of our StatefulSet. During an
// ordinary installation, Kubernetes is only about to create the pods.
func mayBeBlocked(set *appsv1.StatefulSet, service *v1beta3.DataPowerService) bool {
	lacksAllPods := set.Status.Replicas == 0 && ptr.Deref(set.Spec.Replicas, 1) > 0
	hasTried := set.Status.ObservedGeneration >= set.Generation
	hasServed := meta.IsStatusConditionTrue(service.Status.Conditions, datapower.ConditionAvailable)
	return lacksAllPods && (hasTried || hasServed)
}

// hasForeignStatus reports whether the status lists a Secret that we would not generate, or has a version that we have
// not deployed. A service that a release without rollout records has hibernated has a version too, but also a hash key.
func hasForeignStatus(ctx context.Context, cached client.Reader, service *v1beta3.DataPowerService) (bool, error) {
	status := service.Status
	isForeign := func(g v1beta3.Generated) bool {
		isOfDomain := strings.HasPrefix(g.Context.Path, "spec.domains")
		return isOfDomain && g.Name != v1beta3.GeneratedSecretName(service.Name, g.Context.Domain, g.Context.Alias)
	}
	if slices.ContainsFunc(status.Generated, isForeign) {
		return true, nil
	}
	if hasVersion := status.Versions != nil && status.Versions.Reconciled != ""; !hasVersion {
		return false, nil
	}
	key := &metav1.PartialObjectMetadata{APIVersion: "v1", Kind: revision.Secret}
	hasKey, err := has(ctx, cached, service, revision.HashKeyName(service.Name), key)
	return !hasKey && status.DeployedRelease == nil, err
}
