// SPDX-License-Identifier: Apache-2.0

package claims

import (
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/validation"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
)

var (
	secretGVK = corev1.SchemeGroupVersion.WithKind("Secret")
	// claimName matches <template>-<service>-<ordinal> for any default template. Its group lacks the ordinal.
	claimName = regexp.MustCompile(`^(storage-.+-.+)-(?:0|[1-9][0-9]*)$`)
	// secretSuffix matches what follows "<service>-" in the names of [v1beta3.GeneratedSecrets]. The hash key is not
	// among these Secrets, because no data on a claim depend on it.
	secretSuffix = regexp.MustCompile(`^(.+-(passphrase|password)(-[0-9a-f]{8})?|peering-(tls|auth))$`)
)

// secretsOutlive reports whether the generated Secrets must stay after the deletion of the service.
func (s service) secretsOutlive(claims []metav1.PartialObjectMetadata) bool {
	keepsVolume := slices.Contains(slices.Collect(maps.Values(s.deletes)), false)
	return keepsVolume || slices.ContainsFunc(claims, func(claim metav1.PartialObjectMetadata) bool {
		return s.mayHaveDataOn(&claim) && s.leaves(&claim)
	})
}

// mayHaveDataOn is [service.uses], but also finds a claim without a label whose entry has left the spec.
func (s service) mayHaveDataOn(claim metav1.Object) bool {
	if s.uses(claim) {
		return true
	}
	match := claimName.FindStringSubmatch(claim.GetName())
	return match != nil && strings.HasSuffix(match[1], "-"+s.name) && s.otherService(claim) == ""
}

// leaves reports whether a claim stays after the deletion of the service, once the changes of [decide] are written.
func (s service) leaves(claim *metav1.PartialObjectMetadata) bool {
	if !claim.DeletionTimestamp.IsZero() {
		return false
	}
	o := s.ownersOf(claim)
	isOwned := o.service && s.asksToDelete(claim)
	return o.others || !isOwned && !s.adopts(claim, o)
}

// hasGeneratedName reports whether the service could have generated a Secret of this name, for any spec.
func (s service) hasGeneratedName(name string) bool {
	suffix, hasPrefix := strings.CutPrefix(name, s.name+"-")
	isCut := len(name) == validation.DNS1123SubdomainMaxLength
	return hasPrefix && (isCut || secretSuffix.MatchString(suffix))
}

// generated has the Secrets that a service may have generated, and what its spec says about them.
type generated struct {
	secrets []metav1.PartialObjectMetadata
	// reference is the owner reference that deletes a Secret with the service.
	reference metav1.OwnerReference
	// isDecoded is false if the spec cannot be read. Otherwise named are the Secrets that the spec generates, and
	// inputs are those that the spec names as the user's own.
	isDecoded     bool
	named, inputs sets.Set[string]
}

// isKept reports whether the spec generates a Secret that no controller deletes.
func (g generated) isKept(secret metav1.PartialObjectMetadata) bool {
	return g.named.Has(secret.Name) && metav1.GetControllerOfNoCopy(&secret) == nil
}

// decideSecrets returns the changes after which the generated Secrets live exactly as long as the claims.
//
// A kept Secret has no owner reference, so its label says which service has used it last. A Secret that has left the
// spec gets the reference back only from that service. What an earlier service of the same name has left, and this
// service has never named, stays.
func decideSecrets(s service, g generated, claims []metav1.PartialObjectMetadata) []change {
	outlives := s.secretsOutlive(claims)
	mayAdd := g.isDecoded && !s.deleted && !s.inactive
	mark := map[string]string{apply.OwnerUIDLabel: string(s.uid)}
	var changes []change
	for i := range g.secrets {
		secret := &g.secrets[i]
		controller := metav1.GetControllerOfNoCopy(secret)
		isOwned := controller != nil && controller.UID == s.uid
		isMarked := secret.Labels[apply.OwnerUIDLabel] == string(s.uid)
		isNamed := g.named.Has(secret.Name)
		wasNamed := isMarked && !g.inputs.Has(secret.Name)
		switch {
		case outlives && isOwned:
			changes = append(changes, change{object: secret, remove: []types.UID{s.uid}, labels: mark})
		case controller != nil || !mayAdd || apply.IsCopy(secret):
		case outlives && isNamed && !isMarked:
			changes = append(changes, change{object: secret, labels: mark})
		case !outlives && (isNamed || wasNamed):
			changes = append(changes, change{object: secret, add: []metav1.OwnerReference{g.reference}})
		}
	}
	return changes
}

// Outlives reports whether the generated Secrets of the service must be kept after the service is deleted: the spec
// keeps a volume, or one of the service's claims will stay. It sends no request.
func (r *Reconciler) Outlives(cr *unstructured.Unstructured) (bool, error) {
	ctx := context.Background() // The reads do not wait, because BeforeApply has read from the same cache.
	s, err := r.service(ctx, cr)
	if err != nil || r.cache == nil {
		return s.secretsOutlive(nil), err
	}
	if !r.isListed(ctx, cr.GetNamespace()) {
		// An unknown claim may need the Secrets that are already kept.
		g, err := r.secrets(ctx, cr, s)
		return s.secretsOutlive(nil) || slices.ContainsFunc(g.secrets, g.isKept), err
	}
	claims, err := r.cached(ctx, cr.GetNamespace())
	if err != nil {
		return false, err
	}
	s.taken, err = r.mayBeTaken(ctx, cr)
	return s.secretsOutlive(claims), err
}

// mayBeTaken is [service.taken] without a request. The cache lacks the StatefulSets of other controllers, so only the
// service's own StatefulSet proves that a claim is about to get its owner.
func (r *Reconciler) mayBeTaken(ctx context.Context, cr *unstructured.Unstructured) (bool, error) {
	set := &appsv1.StatefulSet{}
	err := r.cache.Get(ctx, client.ObjectKeyFromObject(cr), set, client.UnsafeDisableDeepCopy)
	if client.IgnoreNotFound(err) != nil {
		return false, fmt.Errorf("read StatefulSet %s: %w", cr.GetName(), err)
	}
	return !metav1.IsControlledBy(set, cr), nil
}

// releaseSecretsBefore removes the service from its Secrets if one of the pending changes removes it from a claim.
// The Secrets come first, because a user may delete the service as soon as the claim has no owner.
func (r *Reconciler) releaseSecretsBefore(
	ctx context.Context, cr *unstructured.Unstructured, s service,
	claims []metav1.PartialObjectMetadata, pending []change,
) error {
	releasesClaim := func(c change) bool { return slices.Contains(c.remove, s.uid) }
	if !slices.ContainsFunc(pending, releasesClaim) {
		return nil
	}
	g, err := r.secrets(ctx, cr, s)
	if err != nil {
		return err
	}
	canWait := func(c change) bool { return !c.removesOwner() }
	return r.write(ctx, secretGVK, slices.DeleteFunc(decideSecrets(s, g, claims), canWait))
}

// updateUnnamedSecrets corrects the owners of the Secrets that have left the spec. The engine corrects the owners of
// the other Secrets next, by [Reconciler.Outlives].
func (r *Reconciler) updateUnnamedSecrets(
	ctx context.Context, cr *unstructured.Unstructured, s service, claims []metav1.PartialObjectMetadata,
) error {
	g, err := r.secrets(ctx, cr, s)
	if err != nil || len(g.secrets) == 0 {
		return err
	}
	if s.taken, err = r.mayBeTaken(ctx, cr); err != nil {
		return err
	}
	isLeftToEngine := func(c change) bool { return c.changesOwners() && g.named.Has(c.object.Name) }
	return r.writeSecrets(ctx, cr, slices.DeleteFunc(decideSecrets(s, g, claims), isLeftToEngine))
}

// writeSecrets adds no owner reference for a service that is being deleted. A failure to label or to adopt a Secret
// only leaves that Secret behind, so it does not stop the service. The next reconcile tries again.
func (r *Reconciler) writeSecrets(ctx context.Context, cr *unstructured.Unstructured, changes []change) error {
	if slices.ContainsFunc(changes, func(c change) bool { return len(c.add) > 0 }) {
		if isDeleted, err := r.isDeleted(ctx, cr); err != nil || isDeleted {
			return err
		}
	}
	err := r.write(ctx, secretGVK, changes)
	if err != nil && !slices.ContainsFunc(changes, change.removesOwner) {
		log.FromContext(ctx).Error(err, "Failed to mark a generated Secret for deletion with its service")
		return nil
	}
	return err
}

// secrets reads the generated Secrets of a service from the cache. They are shared and must not be changed.
func (r *Reconciler) secrets(ctx context.Context, cr *unstructured.Unstructured, s service) (generated, error) {
	found := &metav1.PartialObjectMetadataList{}
	found.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("SecretList"))
	err := r.cache.List(ctx, found, client.InNamespace(cr.GetNamespace()), client.HasLabels{apply.OwnerUIDLabel},
		client.UnsafeDisableDeepCopy)
	if err != nil {
		return generated{}, fmt.Errorf("list Secrets: %w", err)
	}
	isOther := func(secret metav1.PartialObjectMetadata) bool { return !s.hasGeneratedName(secret.Name) }
	g := generated{secrets: slices.DeleteFunc(found.Items, isOther), reference: apply.OwnerOf(cr).Reference()}
	if len(g.secrets) == 0 {
		return g, nil
	}
	if svc, err := r.config.Decode(cr); err == nil { // The validation of the spec reports the error.
		g.isDecoded = true
		g.named, g.inputs = secretsOf(svc)
	}
	return g, nil
}

// secretsOf returns the Secrets that a spec generates, and those that the spec names as inputs.
func secretsOf(svc *v1beta3.DataPowerService) (named, inputs sets.Set[string]) {
	named = sets.New[string]()
	for _, secret := range v1beta3.GeneratedSecrets(svc) {
		named.Insert(secret.Name)
	}
	inputs = sets.New[string]()
	for _, ref := range v1beta3.References(svc) {
		if ref.Kind == secretGVK.Kind {
			inputs.Insert(ref.Name)
		}
	}
	return named, inputs
}
