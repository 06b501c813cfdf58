// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"context"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// inspectionDue reports whether to ask the gateways now. A drain and a failover do not wait for the debounce.
func (s *subject) inspectionDue(found *inspection.Inspection, updating bool, now time.Time) bool {
	requested := s.inspected != requestOf(s.monitor, s.service.UID) || !now.Before(s.next) || s.passive && s.mayChangePeerings()
	urgent := len(s.draining(found)) > 0 || s.primaryMissing(found)
	return s.found != nil || requested || urgent || s.status.WorkInProgress || updating && s.debouncing == 0
}

// inspect reads the peerings of all gateways and plans what to do. It changes no gateway. All actions of a
// reconcile share one inspection, and the status shows it.
func (r *Reconciler) inspect(ctx context.Context, s *subject) (*inspection.Inspection, peering.Plan) {
	if s.found != nil {
		return s.found, s.plan
	}
	found := inspection.Of(s.set, s.pods)
	r.Inspector.Inspect(ctx, found, s.service, s.monitor, s.logins)
	plan := s.limitReplacements(peering.Decide(found.Gateways, s.patience.Timers().Overdue))
	if !s.mayChangePeerings() {
		plan = plan.Passive()
	}
	s.patience.Start(plan.Waits...)
	s.rememberPrimaries(found, plan)
	s.found, s.plan = found, plan
	return found, plan
}

// show puts an inspection into the status.
func (s *subject) show(found *inspection.Inspection, plan peering.Plan) {
	shown := *found
	shown.Problems = maps.Clone(found.Problems) // A missing peering must not delay the rollout that brings it.
	addMissing(&shown, plan, s.service)
	s.status.Gateways, s.result = gatewaysOf(&shown, plan), resultOf(&shown, plan)
}

// conclude reports the result of an inspection after which nothing more can be done, and plans the next one.
func (r *Reconciler) conclude(ctx context.Context, s *subject, found *inspection.Inspection, plan peering.Plan) (time.Duration, error) {
	now := r.Clock.Now()
	if err := r.dropFailedResets(ctx, found, plan); err != nil {
		return 0, err
	}
	before := ptr.Deref(s.concluded, s.monitor.Status)
	s.show(found, plan)
	word := s.result.word(s.work.resets) // before end forgets them
	if s.status.WorkInProgress {
		r.end(s, word)
	} else {
		r.Metrics.inspections.WithLabelValues(word).Inc()
	}
	s.describe(now)
	if err := r.write(ctx, s); err != nil {
		return 0, err
	}
	r.reportChanges(s, before)
	s.concluded = nil
	// After a reset, a connection that returns late can bring a stale peer back.
	if s.unhealthy++; word == resultClean && !plan.Outlived {
		s.unhealthy = 0
	}
	pause := wait.Jitter(r.Policy.pause(s.unhealthy), 0.2)
	s.inspected, s.next, s.passive = requestOf(s.monitor, s.service.UID), now.Add(pause), !s.mayChangePeerings()
	return pause, r.renewReplacements(ctx, s, found)
}

// addMissing gives a problem to each inspected gateway that lacks a peering of spec.peering. An outdated or
// starting gateway may still get the peering.
func addMissing(found *inspection.Inspection, plan peering.Plan, service *v1beta3.DataPowerService) {
	ready := meta.FindStatusCondition(service.Status.Conditions, datapower.ConditionReady)
	isDeployed := ready != nil && ready.ObservedGeneration == service.Generation
	for _, gw := range found.Gateways {
		for _, wanted := range service.Spec.Peering {
			key := peering.Key{Domain: wanted.Domain, Name: wanted.Name}
			if _, runs := plan.Findings[peering.Target{UID: gw.UID, Key: key}]; runs || gw.Terminating || found.Problems[gw.UID].Reason != "" {
				continue
			}
			found.Problems[gw.UID] = peering.Problem{
				Reason: datapower.ReasonPeeringMissing, Passing: gw.Outdated || !gw.Ready || !isDeployed,
				Message: "the gateway does not run the peering " + key.String() + " of spec.peering: " +
					"if the pod is up to date, read the gateway's log, and check that the domain's " +
					"configuration does not disable or delete the peering",
			}
		}
	}
}

// pause returns the time until the next regular inspection, after a number of inspections in a row that found something.
func (p Policy) pause(unhealthy int) time.Duration {
	if unhealthy == 0 {
		return p.Interval
	}
	return min(p.Interval, p.Retry<<min(unhealthy-1, 10))
}

// podOf returns an inspected pod, or nil.
func podOf(found *inspection.Inspection, uid types.UID) *corev1.Pod {
	if at := slices.IndexFunc(found.Pods, func(pod *corev1.Pod) bool { return pod.UID == uid }); at >= 0 {
		return found.Pods[at]
	}
	return nil
}
