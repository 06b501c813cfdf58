// SPDX-License-Identifier: Apache-2.0

package claims

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
)

// admissionLifetime is how long the admission of a service counts. By then the cache has the service's rollout record,
// or the service has not been deployed, and must be admitted again.
const admissionLifetime = 10 * time.Minute

// waitForShared stops a new service that would use a claim of another service. The path /data/logs of "gw" and the path
// /data of "logs-gw" lead to the same claim. A service that has run before may have its data on that claim, so it only
// gets a warning from [Reconciler.Compare].
func (r *Reconciler) waitForShared(
	ctx context.Context, cr *unstructured.Unstructured, s service, d decision,
) error {
	if len(s.deletes) == 0 {
		return nil
	}
	if hasRun, err := r.hasRun(ctx, cr); err != nil || hasRun {
		return err
	}
	if len(d.shared) > 0 {
		return sharingError(s.describeShared(d.shared[0])) // The next message names the next claim.
	}
	return r.admit(ctx, cr, s, d.labelled)
}

func sharingError(message string) error {
	return &kind.BlockedError{Reason: datapower.ReasonClaimOfAnotherService, Waits: true, Message: message}
}

// admit lets a new service go on, unless another service would create the same claims, and has run or was admitted
// first. labelled are the templates whose claims the service has already.
//
// Neither the age nor the name of the services can decide, because the first service may be deployed before the
// operator sees the second one.
func (r *Reconciler) admit(ctx context.Context, cr *unstructured.Unstructured, s service, labelled []string) error {
	r.admission.Lock()
	defer r.admission.Unlock()
	for _, template := range slices.Sorted(maps.Keys(s.deletes)) {
		if slices.Contains(labelled, template) {
			continue
		}
		prefix := template + "-" + s.name
		holder, err := r.holderOf(ctx, cr, prefix)
		if err != nil {
			return err
		}
		if holder != "" {
			return sharingError(fmt.Sprintf("the service %s uses the same PVCs, such as %s-0. Create %s again with "+
				"another name, or with another path in spec.storage", holder, prefix, s.name))
		}
	}
	r.admitted.Set(s.uid, true, admissionLifetime)
	return nil
}

// holderOf returns another service that may use the claims <prefix>-<ordinal>, or "". The name of such a service is
// what follows one of the dashes in the prefix.
func (r *Reconciler) holderOf(ctx context.Context, cr *unstructured.Unstructured, prefix string) (string, error) {
	for at, character := range prefix {
		name := prefix[at+1:]
		if character != '-' || name == cr.GetName() {
			continue
		}
		other := &unstructured.Unstructured{}
		other.SetGroupVersionKind(cr.GroupVersionKind())
		err := r.cache.Get(ctx, client.ObjectKey{Namespace: cr.GetNamespace(), Name: name}, other)
		if apierrors.IsNotFound(err) {
			continue
		}
		if err != nil {
			return "", fmt.Errorf("read the service %s: %w", name, err)
		}
		if holds, err := r.holds(ctx, other, prefix[:at]); err != nil || holds {
			return name, err
		}
	}
	return "", nil
}

// holds reports whether a service has a claim template, and has run or was admitted.
func (r *Reconciler) holds(ctx context.Context, cr *unstructured.Unstructured, template string) (bool, error) {
	s, err := r.service(cr)
	if _, hasTemplate := s.deletes[template]; err != nil || !hasTemplate {
		return false, err
	}
	if _, isAdmitted := r.admitted.Get(s.uid); isAdmitted {
		return true, nil
	}
	return r.hasRun(ctx, cr)
}

// describeShared offers no deletion of the claim, because the claim has the data of the other service.
func (s service) describeShared(claim metav1.Object) string {
	name := claim.GetName()
	relabel := fmt.Sprintf("kubectl label --overwrite -n %s pvc/%s %s=%s",
		claim.GetNamespace(), name, datapower.ServiceLabel, s.name)
	return fmt.Sprintf("PVC %[1]s belongs to the service %[2]s. Create %[3]s again with another path in spec.storage, "+
		"as %[4]s shows. If the PVC has the data of %[3]s, run instead: %[5]s",
		name, s.otherService(claim), s.name, guide, relabel)
}

// hasRun reports whether the cache has a StatefulSet or a rollout record of the service. An orphaned or restored object
// counts, but an object of a deleted service of the same name does not.
func (r *Reconciler) hasRun(ctx context.Context, cr metav1.Object) (bool, error) {
	record := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "ConfigMap"}}
	traces := map[string]client.Object{
		cr.GetName(): &appsv1.StatefulSet{}, rolloutrecord.RecordName(cr.GetName()): record,
	}
	for name, object := range traces {
		err := r.cache.Get(ctx, client.ObjectKey{Namespace: cr.GetNamespace(), Name: name}, object)
		if client.IgnoreNotFound(err) != nil {
			return false, fmt.Errorf("find out whether the service has run: %w", err)
		}
		relation := apply.RelationOf(object, cr.GetUID())
		// A record lacks the label by which the package apply knows an orphan.
		isLabelled := object.GetLabels()[datapower.ServiceLabel] == cr.GetName()
		isOrphanedRecord := object == record && isLabelled && metav1.GetControllerOfNoCopy(record) == nil
		if relation == apply.Ours || relation == apply.Orphan || isOrphanedRecord {
			return true, nil
		}
	}
	return false, nil
}
