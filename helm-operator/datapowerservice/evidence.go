// SPDX-License-Identifier: Apache-2.0

package datapowerservice

import (
	"context"
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/evidence"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// adoptEvidence gives the evidence of a rejection an owner again after a restore from a backup. The evidence is not
// redacted, so it must not outlive the service. adoptEvidence sends no request while the Secret is absent or owned.
func (r *operatorRun) adoptEvidence(ctx context.Context, exists kind.ExistenceCheck) error {
	key := client.ObjectKey{Namespace: r.cr.GetNamespace(), Name: evidence.SecretName(r.cr.GetName())}
	kind := metav1.TypeMeta{APIVersion: "v1", Kind: revision.Secret}
	secret := &metav1.PartialObjectMetadata{TypeMeta: kind}
	if err := r.kind.cached.Get(ctx, key, secret); err != nil {
		return client.IgnoreNotFound(err)
	}
	isOrphan := len(secret.OwnerReferences) == 0 && secret.Labels[datapower.ServiceLabel] == r.cr.GetName()
	if !isOrphan {
		return nil
	}
	found, err := evidence.Read(ctx, r.kind.live, client.ObjectKeyFromObject(r.cr))
	if errors.Is(err, evidence.ErrNone) || errors.Is(err, evidence.ErrForeign) {
		return nil
	}
	if err != nil && !errors.Is(err, evidence.ErrDamaged) {
		return err
	}
	owner, err := r.ownerOfEvidence(ctx, found.Revision)
	if err != nil {
		return err
	}
	if err := exists(); err != nil {
		return err
	}
	secret = secret.DeepCopy()
	secret.TypeMeta = kind // A cached object may lack its kind.
	patch := client.MergeFromWithOptions(secret.DeepCopy(), client.MergeFromWithOptimisticLock{})
	secret.OwnerReferences = []metav1.OwnerReference{owner}
	err = r.kind.writer.Patch(ctx, secret, patch, client.FieldOwner(apply.FieldManager))
	if client.IgnoreNotFound(err) != nil && !apply.Refused(err) {
		return fmt.Errorf("give Secret %s its owner back: %w", key.Name, err)
	}
	return nil
}

// ownerOfEvidence returns the rollout of the rejected revision if the history of the service has that rollout, and
// otherwise the service.
func (r *operatorRun) ownerOfEvidence(ctx context.Context, rejected string) (metav1.OwnerReference, error) {
	rollouts := &v1beta1.DataPowerRolloutList{}
	ofService := client.MatchingLabels{datapower.ServiceLabel: r.cr.GetName()}
	err := r.kind.live.List(ctx, rollouts, client.InNamespace(r.cr.GetNamespace()), ofService)
	if client.IgnoreNotFound(err) != nil && !meta.IsNoMatchError(err) {
		return metav1.OwnerReference{}, fmt.Errorf("list the rollouts: %w", err)
	}
	for _, rollout := range rollouts.Items {
		if rollout.Name == rejected && metav1.IsControlledBy(&rollout, r.cr) {
			owner := metav1.NewControllerRef(&rollout, rolloutKind)
			owner.BlockOwnerDeletion = nil // On OpenShift, that field would need a further permission.
			return *owner, nil
		}
	}
	return apply.OwnerOf(r.cr).Reference(), nil
}
