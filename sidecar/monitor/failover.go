// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// Pauses between two attempts to give a peering a primary. After a promotion, the members may take 15 s to report it.
const (
	refusedPause  = 2 * time.Second
	promotedPause = 20 * time.Second
)

// failover is what the last inspection found out about the primaries. It only times inspections and promotions.
type failover struct {
	// primaries are the containers that were a primary. leaderless means that a peering had none.
	primaries  []string
	leaderless bool
	// promotions counts the attempts to give each peering a primary.
	promotions map[peering.Key]attempts
}

// observe remembers the result of an inspection.
func (f *failover) observe(found *inspection.Inspection, plan peering.Plan) {
	before := *f
	*f = failover{leaderless: plan.Leaderless, promotions: map[peering.Key]attempts{}}
	for _, uid := range plan.Primaries {
		f.primaries = append(f.primaries, gatewaypod.Run(podOf(found, uid)))
	}
	for _, promotion := range plan.Promote {
		f.promotions[promotion.Key] = before.promotions[promotion.Key]
	}
}

// lacksPrimary reports whether a peering may need a failover, without asking a gateway.
func (f *failover) lacksPrimary(found *inspection.Inspection) bool {
	running := map[string]bool{}
	for at, gw := range found.Gateways {
		running[gatewaypod.Run(found.Pods[at])] = !gw.Stopped
	}
	return f.leaderless || slices.ContainsFunc(f.primaries, func(run string) bool { return !running[run] })
}

// failOver promotes a survivor of each peering whose primary is certainly gone, another one at each attempt. It must
// not wait for quiet pods, because a gateway that returns at the primary's address first becomes an empty primary, and
// erases the replicas.
func (q *request) failOver(ctx context.Context) (done outcome) {
	for _, promotion := range q.plan.Promote {
		tried := q.failover.promotions[promotion.Key]
		if q.Clock.Now().Before(tried.next) {
			continue
		}
		pod := podOf(q.found, promotion.Candidates[tried.failed%len(promotion.Candidates)].UID)
		if err := q.markAsked(ctx, pod, promotion); err != nil {
			done.err = errors.Join(done.err, err)
			continue
		}
		pause := q.promote(ctx, pod, promotion, tried.failed)
		q.failover.promotions[promotion.Key] = attempts{tried.failed + 1, q.Clock.Now().Add(pause)}
	}
	return done
}

// markAsked records that a candidate may be a primary from now on. An empty candidate gets no mark, because a mark
// stands for data.
func (q *request) markAsked(ctx context.Context, pod *corev1.Pod, promotion peering.Promotion) error {
	facts := inspection.FactsOf(pod)
	mark := facts.Marks[promotion.Key.String()]
	if promotion.IsEmpty || mark.Role == gatewaypod.Asked {
		return nil
	}
	mark.Role = gatewaypod.Asked
	facts.Marks = facts.Marks.With(promotion.Key.String(), mark)
	return q.Inspector.Record(ctx, pod, facts)
}

// reportSuccession records the event for a change of a primary.
func (q *request) reportSuccession(change peering.Succession) {
	former := "the primary"
	if change.From != "" {
		former += " in pod " + change.From
	}
	reason := datapower.ReasonPrimaryChanged
	note := fmt.Sprintf("pod %s has replaced %s of peering %s", change.To.Name, former, change.Key)
	if change.IsPromotion {
		reason = datapower.ReasonPrimaryPromoted
		note = fmt.Sprintf("promoted pod %s in peering %s, because %s is gone and no election followed",
			change.To.Name, change.Key, former)
	}
	q.recordEvent(q.monitor, podOf(q.found, change.To.UID), corev1.EventTypeNormal, reason, "FailOver", note)
}

// promote asks a candidate. It returns how long to wait for the effect.
func (q *request) promote(
	ctx context.Context, pod *corev1.Pod, promotion peering.Promotion, attempt int,
) time.Duration {
	key := promotion.Key
	err := q.found.Client(pod.UID).SwitchPrimary(ctx, key.Domain, key.Name)
	q.logOf(q.monitor, pod).Info("Asked a gateway to become the primary",
		"Peering", key.String(), "error", errorText(err))
	if err == nil && promotion.IsEmpty { // Without marks, no inspection reports this change.
		q.reportSuccession(peering.Succession{Key: key, To: promotion.Candidates[0], IsPromotion: true})
	} else if err != nil && attempt < len(promotion.Candidates) {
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
