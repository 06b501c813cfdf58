// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// Pauses between two attempts to give a peering a primary. After a promotion, the members may take 15 s to report it.
const (
	refusedPause  = 2 * time.Second
	promotedPause = 20 * time.Second
)

// failOver promotes a survivor of each peering whose primary is certainly gone. It does not wait for the debounce: a gateway
// that returns at the primary's address first becomes an empty primary, and erases the replicas. A promotion leaves nothing to
// finish, so it is not recorded on the pod. It records the events PrimaryPromoted and PromotionFailed.
func (r *Reconciler) failOver(ctx context.Context, s *subject, found *inspection.Inspection, plan peering.Plan) error {
	before := s.promotions
	if len(plan.Promote) == 0 {
		s.promotions = nil
		return nil
	}
	if changed, err := r.Inspector.Changed(ctx, s.set, found); err != nil || changed {
		return err
	}
	s.promotions = map[peering.Key]attempts{}
	for _, promotion := range plan.Promote {
		tried := before[promotion.Key]
		if !r.Clock.Now().Before(tried.next) {
			pause := r.promote(ctx, s, found, promotion, tried.failed)
			tried = attempts{tried.failed + 1, r.Clock.Now().Add(pause)}
		}
		s.promotions[promotion.Key] = tried
	}
	return nil
}

// promote asks one candidate, another at each attempt. It returns how long to wait for the effect.
func (r *Reconciler) promote(
	ctx context.Context, s *subject, found *inspection.Inspection, promotion peering.Promotion, attempt int,
) time.Duration {
	gw, key := promotion.Candidates[attempt%len(promotion.Candidates)], promotion.Key
	err := found.Client(gw.UID).SwitchPrimary(ctx, key.Domain, key.Name)
	r.Log.Info("Asked a gateway to become the primary", "Monitor.Name", s.monitor.Name, "Pod.Name", gw.Name,
		"Pod.Namespace", s.monitor.Namespace, "Peering", key.String(), "error", errorText(err))
	if err == nil {
		r.event(s.monitor, podOf(found, gw.UID), corev1.EventTypeNormal, datapower.ReasonPrimaryPromoted, "FailOver",
			fmt.Sprintf("promoted pod %s in peering %s, because the primary is gone and no election followed",
				gw.Name, key))
	} else if attempt < len(promotion.Candidates) {
		r.event(s.monitor, podOf(found, gw.UID), corev1.EventTypeWarning, datapower.ReasonPromotionFailed, "FailOver",
			fmt.Sprintf("failed to promote pod %s in peering %s: %v", gw.Name, key, err))
	}
	if refused(err) {
		return refusedPause
	}
	return promotedPause
}

// rememberPrimaries keeps what [subject.primaryMissing] needs.
func (s *subject) rememberPrimaries(found *inspection.Inspection, plan peering.Plan) {
	s.primaries, s.leaderless = nil, plan.Leaderless
	for _, uid := range plan.Primaries {
		s.primaries = append(s.primaries, gatewaypod.Run(podOf(found, uid)))
	}
}

// primaryMissing reports whether a peering may need a failover, without asking a gateway.
func (s *subject) primaryMissing(found *inspection.Inspection) bool {
	running := map[string]bool{}
	for at, gw := range found.Gateways {
		running[gatewaypod.Run(found.Pods[at])] = !gw.Stopped
	}
	return s.leaderless || slices.ContainsFunc(s.primaries, func(run string) bool { return !running[run] })
}
