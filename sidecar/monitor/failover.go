// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"context"
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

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

// failover is what the last inspection found out about the primaries.
type failover struct {
	// primaries are the containers that were a primary. leaderless means that a peering had none.
	primaries  []string
	leaderless bool
	// promotions counts the attempts to give each peering a primary.
	promotions map[peering.Key]attempts
	// leaders has the gateway that last reported itself as the primary of each peering.
	leaders map[peering.Key]leader
	// veterans has the containers that may have run a member while the peering was seen with a primary.
	veterans map[peering.Key]sets.Set[string]
}

// leader identifies the container of a primary.
type leader struct {
	address netip.Addr
	started time.Time
}

// recall sets LastPrimary and Newcomer of each gateway.
func (f *failover) recall(found *inspection.Inspection) {
	for at, gw := range found.Gateways {
		gw.Newcomer = map[peering.Key]bool{}
		for key, veterans := range f.veterans {
			gw.Newcomer[key] = !veterans.Has(gatewaypod.Run(found.Pods[at]))
		}
		gw.LastPrimary = map[peering.Key]time.Time{}
		for key, last := range f.leaders {
			if last.address == gw.Address {
				gw.LastPrimary[key] = last.started
			}
		}
	}
}

// observe remembers the result of an inspection. Call [failover.recall] before the plan is made.
func (f *failover) observe(found *inspection.Inspection, plan peering.Plan) {
	before := *f
	*f = failover{leaderless: plan.Leaderless, promotions: map[peering.Key]attempts{}}
	f.veterans = veteransOf(found, plan, before.veterans)
	f.leaders = map[peering.Key]leader{}
	for key, last := range before.leaders {
		isAtAddress := func(gw *peering.Gateway) bool { return gw.Address == last.address }
		// The survivors still follow the address of a lost primary, and a new pod can get that address.
		if slices.ContainsFunc(found.Gateways, isAtAddress) || slices.Contains(plan.WithoutPrimary, key) {
			f.leaders[key] = last
		}
	}
	for _, gw := range found.Gateways {
		for key := range gw.Peerings {
			if plan.Findings[peering.Target{UID: gw.UID, Key: key}].Primary && !gw.GivenUp[key] {
				f.leaders[key] = leader{gw.Address, gw.Started}
			}
		}
	}
	for _, uid := range plan.Primaries {
		f.primaries = append(f.primaries, gatewaypod.Run(podOf(found, uid)))
	}
	for _, promotion := range plan.Promote {
		f.promotions[promotion.Key] = before.promotions[promotion.Key]
	}
}

// veteransOf updates [failover.veterans] for each peering that has a primary now.
func veteransOf(
	found *inspection.Inspection, plan peering.Plan, before map[peering.Key]sets.Set[string],
) map[peering.Key]sets.Set[string] {
	veterans := map[peering.Key]sets.Set[string]{}
	maps.Copy(veterans, before)
	withPrimary := sets.New[peering.Key]()
	for target := range plan.Findings {
		withPrimary.Insert(target.Key)
	}
	for key := range withPrimary.Delete(plan.WithoutPrimary...) {
		veterans[key] = sets.New[string]()
		for at, gw := range found.Gateways {
			run := gatewaypod.Run(found.Pods[at])
			_, isMember := gw.Peerings[key]
			mayRun := gw.Running && !gw.Stopped && !gw.Booting
			mayHideMember := mayRun && (gw.Peerings == nil || gw.Partial)
			if isMember || mayHideMember || before[key].Has(run) {
				veterans[key].Insert(run)
			}
		}
	}
	return veterans
}

// lacksPrimary reports whether a peering may need a failover, without asking a gateway.
func (f *failover) lacksPrimary(found *inspection.Inspection) bool {
	running := map[string]bool{}
	for at, gw := range found.Gateways {
		running[gatewaypod.Run(found.Pods[at])] = !gw.Stopped
	}
	return f.leaderless || slices.ContainsFunc(f.primaries, func(run string) bool { return !running[run] })
}

// failOver promotes a survivor of each peering whose primary is certainly gone. It must not wait for quiet pods,
// because a gateway that returns at the primary's address first becomes an empty primary, and erases the replicas.
// A promotion leaves nothing to finish, so it is not recorded on the pod.
func (q *request) failOver(ctx context.Context) outcome {
	for _, promotion := range q.plan.Promote {
		if tried := q.failover.promotions[promotion.Key]; !q.Clock.Now().Before(tried.next) {
			pause := q.promote(ctx, promotion, tried.failed)
			q.failover.promotions[promotion.Key] = attempts{tried.failed + 1, q.Clock.Now().Add(pause)}
		}
	}
	return outcome{}
}

// promote asks one candidate, another at each attempt. It returns how long to wait for the effect.
func (q *request) promote(ctx context.Context, promotion peering.Promotion, attempt int) time.Duration {
	pod, key := podOf(q.found, promotion.Candidates[attempt%len(promotion.Candidates)].UID), promotion.Key
	err := q.found.Client(pod.UID).SwitchPrimary(ctx, key.Domain, key.Name)
	q.logOf(q.monitor, pod).Info("Asked a gateway to become the primary",
		"Peering", key.String(), "error", errorText(err))
	if err == nil {
		q.recordEvent(q.monitor, pod, corev1.EventTypeNormal, datapower.ReasonPrimaryPromoted, "FailOver", fmt.Sprintf(
			"promoted pod %s in peering %s, because the primary is gone and no election followed", pod.Name, key))
	} else if attempt < len(promotion.Candidates) {
		q.recordEvent(q.monitor, pod, corev1.EventTypeWarning, datapower.ReasonPromotionFailed, "FailOver",
			fmt.Sprintf("failed to promote pod %s in peering %s: %v", pod.Name, key, err))
	}
	if refused(err) {
		return refusedPause
	}
	return promotedPause
}

// drain switches the primaries of terminating pods over during their pre-stop wait. The quiescing waits for that,
// but at most for [rollout.HandOverTime].
func (q *request) drain(ctx context.Context) (done outcome) {
	q.drained = slices.DeleteFunc(q.drained, func(uid types.UID) bool { return podOf(q.found, uid) == nil })
	for _, gw := range q.draining {
		if q.Rollout.HandOver(ctx, q.service, gw, q.found, q.patience) {
			q.drained = append(q.drained, gw.UID)
			q.quiescer.HandedOver(gw.UID)
		} else {
			done = outcome{requeue: urgentPause, isUnfinished: true}
		}
	}
	return done
}
