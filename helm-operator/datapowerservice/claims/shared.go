// SPDX-License-Identifier: Apache-2.0

package claims

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rolloutrecord"
)

// waitForShared stops a new service that would use a claim of another service. The path /data/logs of "gw" and the path
// /data of "logs-gw" lead to the same claim. A service that has run before may have its data on that claim, so it only
// gets a warning from [Reconciler.Compare].
func (r *Reconciler) waitForShared(
	ctx context.Context, cr metav1.Object, s service, shared []*metav1.PartialObjectMetadata,
) error {
	if len(shared) == 0 {
		return nil
	}
	if hasRun, err := r.hasRun(ctx, cr); err != nil || hasRun {
		return err
	}
	message := s.describeShared(shared[0]) // The next message names the next claim.
	return &kind.BlockedError{Reason: datapower.ReasonClaimOfAnotherService, Waits: true, Message: message}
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
		isLabelled := object.GetLabels()[datapower.ServiceLabel] == cr.GetName() && !apply.IsCopy(object)
		isOrphan := isLabelled && metav1.GetControllerOfNoCopy(object) == nil
		if isOrphan || metav1.IsControlledBy(object, cr) {
			return true, nil
		}
	}
	return false, nil
}
