// SPDX-License-Identifier: Apache-2.0

package datapowerservice

import (
	"context"
	"fmt"
	"slices"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/claims"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/store"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/service/foreign"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/service/observed"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
)

// checkStart returns a *kind.BlockedError if the operator must create nothing for a service yet. It only reads. The
// operator and [Plan] both call it, and then share the refusals of the assembly, the chart and the dry runs.
func (r *run) checkStart(ctx context.Context, volumes *claims.Reconciler) error {
	if err := volumes.Check(ctx, r.cr, r.standing(ctx)); err != nil {
		return err
	}
	svc := r.undeployedService()
	if svc == nil || len(claims.PersistentPaths(&svc.Spec)) == 0 {
		return nil
	}
	missing, err := r.missingSecrets(ctx, svc)
	if err != nil || len(missing) == 0 {
		return err
	}
	if standing, err := r.standing(ctx)(); err != nil || standing == foreign.Moving {
		return err
	}
	stored := &store.Store{
		Cached: r.stager.Cached, Live: r.stager.Live, Cache: &r.cache.store,
		FormerPassphrases: volumes.FormerPassphrases,
	}
	return stored.CheckPassphrases(ctx, store.Service{Resource: r.cr}, missing)
}

// awaitMove keeps the operator from deploying a moving service that `kubectl datapower migrate` has not checked. The
// steps of that command end this wait, so [Plan] leaves it out.
func (r *run) awaitMove(ctx context.Context) error {
	svc := r.undeployedService()
	if svc == nil {
		return nil
	}
	missing, err := r.missingSecrets(ctx, svc)
	if err != nil {
		return err
	}
	cached, err := foreign.CachedOrigin(ctx, r.stager.Cached, svc)
	mayLose := len(missing) > 0 || len(claims.PersistentPaths(&svc.Spec)) > 0 || svc.Spec.PodAutoScaling != nil
	if err != nil || (cached.Standing() != foreign.Moving && !mayLose) { // Most new services cost no request.
		return err
	}
	origin, err := r.readOrigin(ctx)
	if err != nil || origin.Standing() != foreign.Moving || origin.HasOwnSet {
		return err
	}
	// A new StatefulSet keeps the number of the pods that the cache has.
	cachedPods, err := gatewaypod.List(ctx, r.stager.Cached, svc.Namespace, svc.Name)
	arePodsKnown := origin.IsAdoptable() && len(cachedPods) >= len(origin.Pods)
	mayStart := origin.IsHandedOver && arePodsKnown && len(missing) == 0
	if err != nil || mayStart {
		return err
	}
	return &kind.BlockedError{Reason: datapower.ReasonForeignGateways, Waits: true, Message: fmt.Sprintf(
		"another operator has deployed the service, and only a move keeps its firmware, passwords and volumes: "+
			"run kubectl datapower migrate %s -n %s", svc.Name, svc.Namespace)}
}

// undeployedService returns the service with its effective spec. It returns nil if the operator has recorded a
// deployment, or if the spec cannot be read, which a later step reports.
func (r *run) undeployedService() *v1beta3.DataPowerService {
	if r.stager.Record().HasDesired() {
		return nil
	}
	svc, err := r.source.decode(r.cr)
	if err != nil {
		return nil
	}
	return svc
}

// missingSecrets returns the missing generated Secrets of the domains, unless the user has asked for new content.
func (r *run) missingSecrets(ctx context.Context, svc *v1beta3.DataPowerService) (missing []string, _ error) {
	regenerated := operating.SecretsToRegenerate(svc.Annotations)
	for _, secret := range foreign.GeneratedSecrets(svc) {
		input := observed.Input{Kind: v1beta3.KindSecret, Name: secret.Name}
		version, err := input.Version(ctx, r.stager.Cached, svc.Namespace)
		if err != nil {
			return nil, err
		}
		if version == "" && !slices.Contains(regenerated, secret.Name) {
			missing = append(missing, secret.Name)
		}
	}
	return missing, nil
}

// standing returns a function that reads whether the service is new, is moving or is ours.
func (r *run) standing(ctx context.Context) func() (foreign.Standing, error) {
	return func() (foreign.Standing, error) {
		origin, err := r.readOrigin(ctx)
		return origin.Standing(), err
	}
}

// readOrigin reads the origin of the service at most once.
func (r *run) readOrigin(ctx context.Context) (foreign.Origin, error) {
	if r.origin != nil {
		return *r.origin, nil
	}
	svc, err := r.source.decode(r.cr)
	if err != nil {
		return foreign.Origin{}, err
	}
	origin, err := foreign.OriginOf(ctx, r.stager.Cached, r.stager.Live, svc)
	if err != nil {
		return origin, err
	}
	r.origin = &origin
	return origin, nil
}
