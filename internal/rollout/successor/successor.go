// Package successor finds out whether a namespace would admit the pods that replace those of a StatefulSet. Admission checks
// pods and not their template, so Kubernetes itself learns of a refusal only after it has deleted a running pod.
package successor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/internal/util/denial"
)

// ErrRefused means that the namespace does not admit the pods of a template.
var ErrRefused = errors.New("new pods would be refused")

// Check creates a pod of a StatefulSet as a dry run. live must read unstructured objects from the API server. previous is the
// template of the existing pods, as far as it is known. If previous is nil, only the next pod of an update must fit.
// Without the permission to create pods, Check finds nothing.
func Check(ctx context.Context, live client.Reader, writer client.Writer, set *appsv1.StatefulSet, previous *corev1.PodSpec) error {
	err := writer.Create(ctx, PodOf(set, 0), client.DryRunAll)
	var status apierrors.APIStatus
	switch {
	case err == nil, apierrors.IsAlreadyExists(err): // the API server checks the name after admission
		if ptr.Deref(set.Spec.Replicas, 1) <= 1 || previous == nil {
			return nil // The quotas have admitted one more pod, and no other pod matters.
		}
		return checkQuotas(ctx, live, set, previous, "")
	case apierrors.IsForbidden(err) && strings.Contains(err.Error(), exceededQuota): // the last admission plugin
		return checkQuotas(ctx, live, set, cmp.Or(previous, &set.Spec.Template.Spec), err.Error())
	case isInconclusive(err):
		return nil
	case errors.As(err, &status) && !apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause):
		switch status.Status().Code {
		case http.StatusBadRequest, http.StatusForbidden, http.StatusUnprocessableEntity:
			return refusal(err.Error())
		}
	}
	return fmt.Errorf("create a pod of StatefulSet %s as a dry run: %w", set.Name, err)
}

// isInconclusive reports whether an error is about the dry run itself, and so says nothing about the pod.
func isInconclusive(err error) bool {
	denied, _ := denial.Find(err.Error())
	mayNotCreate := denied.Verb == "create" && denied.Resource == "pods"
	return mayNotCreate || strings.Contains(err.Error(), "does not support dry run")
}

// Objection returns why the namespace forbids one more pod of a StatefulSet, or "" if a dry run shows no reason.
func Objection(ctx context.Context, writer client.Writer, set *appsv1.StatefulSet) string {
	err := writer.Create(ctx, PodOf(set, 0), client.DryRunAll)
	if !apierrors.IsForbidden(err) || isInconclusive(err) {
		return ""
	}
	return strings.TrimPrefix(err.Error(), fmt.Sprintf("pods %q is forbidden: ", set.Name+"-0"))
}

func refusal(cause string) error {
	return fmt.Errorf("%w: %s: the running pods are kept; correct the spec, or change the namespace's policy",
		ErrRefused, cause)
}

// NeedsAccount reports whether a refusal may end when the pod's ServiceAccount, or its RoleBinding for an SCC, exists.
func NeedsAccount(err error) bool {
	return errors.Is(err, ErrRefused) && (strings.Contains(err.Error(), "error looking up service account") ||
		strings.Contains(err.Error(), "security context constraint"))
}

// PodOf returns a pod as the StatefulSet controller makes it, because policies may read any of its fields.
func PodOf(set *appsv1.StatefulSet, ordinal int32) *corev1.Pod {
	template := set.Spec.Template.DeepCopy()
	pod := &corev1.Pod{ObjectMeta: template.ObjectMeta, Spec: template.Spec}
	pod.Namespace = set.Namespace
	pod.GenerateName = set.Name + "-"
	pod.Name = fmt.Sprint(pod.GenerateName, ordinal)
	pod.Spec.Hostname, pod.Spec.Subdomain = pod.Name, set.Spec.ServiceName
	pod.Labels = labels.Merge(pod.Labels, labels.Set{
		appsv1.StatefulSetPodNameLabel: pod.Name, appsv1.PodIndexLabel: fmt.Sprint(ordinal),
		appsv1.ControllerRevisionHashLabelKey: set.Status.UpdateRevision,
	})
	owner := metav1.NewControllerRef(set, appsv1.SchemeGroupVersion.WithKind("StatefulSet"))
	owner.BlockOwnerDeletion = nil // it needs a further permission on OpenShift
	pod.OwnerReferences = []metav1.OwnerReference{*owner}
	pod.Spec.Volumes = nil
	claimed := map[string]bool{}
	for _, claim := range set.Spec.VolumeClaimTemplates {
		claimed[claim.Name] = true
		pod.Spec.Volumes = append(pod.Spec.Volumes, corev1.Volume{Name: claim.Name, VolumeSource: corev1.VolumeSource{
			PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: claim.Name + "-" + pod.Name},
		}})
	}
	for _, volume := range template.Spec.Volumes {
		if !claimed[volume.Name] {
			pod.Spec.Volumes = append(pod.Spec.Volumes, volume)
		}
	}
	return pod
}

// PartitionOf returns the partition of a StatefulSet's rolling update, or 0. Only the pods from that ordinal on get a
// successor with the new template.
func PartitionOf(set *appsv1.StatefulSet) int32 {
	rolling := ptr.Deref(set.Spec.UpdateStrategy.RollingUpdate, appsv1.RollingUpdateStatefulSetStrategy{})
	return ptr.Deref(rolling.Partition, 0)
}
