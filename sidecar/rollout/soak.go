// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"time"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
	"github.com/datapower-operator/datapower-operator/sidecar/gate/verifier"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// SoakRest returns how long a soaking canary needs no check, unless an object changes. It is 0 without a soak.
func (r *Roller) SoakRest(
	g verifier.Gateways, current *v1beta1.DataPowerRollout, memory *verifier.Memory,
) time.Duration {
	return r.verifier().Rest(g, current, memory)
}

// isSoaking reports whether the canary serves clients, and has no verdict yet.
func (s State) isSoaking() bool {
	return s.Plan.IsSoaking(s.pods()) && s.soakStep.Reason != "" && s.ownVerdict == rolloutstate.Verdict{}
}

// soakStepOf returns the step of a rollout while its canary soaks. It is the zero value if no soak has begun.
func soakStepOf(service *v1beta3.DataPowerService, current *v1beta1.DataPowerRollout, plan rolloutstate.Plan) Step {
	soak := rolloutstate.SoakOf(current)
	if !soak.HasBegun() {
		return Step{}
	}
	reason, message := plan.DescribeSoak(soak, rolloutstate.Number(current), service)
	return Step{Ordinal: current.Spec.NextPartition, Reason: reason, Message: message}
}

// handOverFirst delays the step that discards a canary until that canary has given its primaries away.
func handOverFirst(state State, step Step) Step {
	step.Moves = pending(peering.MovesFrom(state.Gateways, step.Delete.UID), state.Overdue)
	if len(step.Moves) > 0 {
		step.Delete = nil
	}
	return step
}

// holdsUpgrade reports whether a rollout in progress keeps OLM from upgrading the operator. A soak does not, and the
// [holdTime] of the replacement counts from the end of the soak.
func holdsUpgrade(current *v1beta1.DataPowerRollout, step Step, now time.Time) bool {
	start := current.CreationTimestamp.Time
	if ended := rolloutstate.VerdictOf(current).SoakEnded; ended != 0 {
		start = time.Unix(ended, 0)
	}
	return !datapower.IsSoakReason(step.Reason) && now.Sub(start) < holdTime
}

// expirePromotion removes the user's promotion and abort of a rejected change, so that a retry soaks again.
func (r *Roller) expirePromotion(ctx context.Context, service *v1beta3.DataPowerService, plan rolloutstate.Plan) error {
	asked := operating.Of(service.Annotations)
	var expired []string
	if plan.State == rolloutstate.Rejected && asked.PromoteRevision != "" {
		expired = append(expired, datapower.PromoteRevisionAnnotation)
	}
	if plan.Verdict.IsAborted() && asked.AbortRevision != "" {
		expired = append(expired, datapower.AbortRevisionAnnotation)
	}
	return r.removeAnnotations(ctx, service, expired...)
}
