package install

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// forbiddenRetry is the time between attempts at operations that RBAC forbids.
const forbiddenRetry = 10 * time.Minute

// removeOrphans deletes the conversion webhooks in other namespaces, which are unused because the CRD points to this
// one. It reports whether any is left.
func (c *Conversion) removeOrphans(ctx context.Context) (left bool) {
	var found appsv1.DeploymentList
	if err := c.client.ListNamed(ctx, ConversionName, &found); err != nil {
		log.FromContext(ctx).Error(err, "listing orphaned conversion webhooks")
		return true
	}
	for i := range found.Items {
		orphan := &found.Items[i]
		if orphan.Namespace == c.Namespace || orphan.DeletionTimestamp != nil {
			continue
		}
		if err := c.removeOrphan(ctx, orphan); err != nil {
			log.FromContext(ctx).Error(err, "removing an orphaned conversion webhook", "namespace", orphan.Namespace)
			left = true
			continue
		}
		log.FromContext(ctx).Info("removed an orphaned conversion webhook", "namespace", orphan.Namespace,
			"managedBy", orphan.Annotations[ManagedByAnnotation])
	}
	return left
}

// removeOrphan deletes a Deployment after its dependent objects, because its existence triggers a retry.
func (c *Conversion) removeOrphan(ctx context.Context, deployment *appsv1.Deployment) error {
	named := func(name string) metav1.ObjectMeta {
		return metav1.ObjectMeta{Namespace: deployment.Namespace, Name: name}
	}
	var problems []error
	for _, object := range []client.Object{
		&corev1.Secret{ObjectMeta: named(ConversionSecret)}, &corev1.Secret{ObjectMeta: named(ConversionCASecret)},
		&corev1.ServiceAccount{ObjectMeta: named(AccountName)}, &corev1.Service{ObjectMeta: named(ConversionName)}, deployment,
	} {
		err := client.IgnoreNotFound(c.client.Delete(ctx, object, client.PropagationPolicy(metav1.DeletePropagationBackground)))
		if c.reportForbidden(err, object) || err != nil {
			problems = append(problems, fmt.Errorf("deleting %s: %w", describe(object), err))
		}
	}
	return errors.Join(problems...)
}

// reportForbidden records an event with the command that an administrator can run instead. It returns false for other
// errors.
func (c *Conversion) reportForbidden(err error, object client.Object) bool {
	if !apierrors.IsForbidden(err) {
		return false
	}
	about := &corev1.ObjectReference{APIVersion: appsv1.SchemeGroupVersion.String(), Kind: "Deployment", Namespace: c.Namespace, Name: ConversionName}
	// Events that differ only in their note are merged; the related object makes them distinct.
	c.Recorder.Eventf(about, object, corev1.EventTypeWarning, datapower.ReasonForbidden, "Delete",
		"The operator in namespace %s may not replace %s, which belongs to another operator. Delete it: %s",
		c.Namespace, describe(object), deleteCommand(object))
	return true
}

// deleteCommand returns the kubectl command that deletes an object.
func deleteCommand(object client.Object) string {
	command := "kubectl delete "
	if object.GetNamespace() != "" {
		command += "-n " + object.GetNamespace() + " "
	}
	return command + resourceOf(object) + "/" + object.GetName()
}

// resourceOf returns kubectl's name for the kind of an object.
func resourceOf(object client.Object) string {
	return strings.ToLower(reflect.TypeOf(object).Elem().Name())
}
