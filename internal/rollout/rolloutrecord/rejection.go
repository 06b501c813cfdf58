// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"k8s.io/apimachinery/pkg/api/equality"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// keepRejection makes the rejection of a user's change outlast a site change. That includes a site change of the gate
// itself. The function marks such a rejection with [rolloutstate.Verdict.IsKept]. before is the record without the
// change.
//
// A rejected change that had taken a site change with it is the exception. The site's part may have caused the
// rejection, so the next site change tries the user's change again, as long as there is a gate.
// [Record.UnderRecheck] has the rejection meanwhile.
func keepRejection(r Record, before Record, o Observation) Record {
	if isAborted(before) {
		return keepAbort(r, before, o)
	}
	hasSameUsersChange := r.HasCandidate() && !SameUsersPart(*r.Stable, r.Desired) &&
		!isUsersChange(before.Desired, r.Desired)
	if !hasSameUsersChange {
		r.UnderRecheck = rolloutstate.Verdict{}
		return r
	}
	verdict := rejectionToKeep(before, r.Policy, o)
	stillApplies := verdict.Under(r.Policy).Rejected()
	wouldRollOutUnchecked := r.Policy.Gate == nil && !r.Policy.Manual
	isEndedByUser := !stillApplies && !wouldRollOutUnchecked && editsChecks(before.Desired, r.Desired)
	mayBeCorrected := r.Policy.Gate != nil && before.HasSitePart() && !verdict.IsKept
	switch {
	case !verdict.Rejected(), isEndedByUser:
		return r
	case mayBeCorrected:
		r.UnderRecheck = verdict
		r.Rejection.LacksRoom = r.Rejection.LacksRoom && r.Policy.Surge // The loss of the extra pod is no correction.
		return r
	}
	r = withoutOldRetry(r, before, o)
	if !stillApplies { // A verdict holds only under the settings that it names, so it gets the new ones.
		verdict = r.Policy.Reject(verdict.Reason, verdict.Message)
	}
	verdict.IsKept = true
	r.Rejection = verdict
	return r
}

// withoutOldRetry keeps an old annotation from counting as a new retry when the gate returns.
func withoutOldRetry(r Record, before Record, o Observation) Record {
	if r.Policy.Gate != nil && before.Policy.Gate == nil {
		r.Policy.Retry = o.Retry
	}
	return r
}

// rejectionToKeep returns the rejection of the candidate, if there is one. If the next policy removes the gate, a lint
// error and an unfinished second check count as rejections too, so that no policy of the site lets the change go on.
func rejectionToKeep(r Record, next rolloutstate.Policy, o Observation) rolloutstate.Verdict {
	verdict := r.Rejection.Under(r.Policy)
	losesGate := r.Policy.Gate != nil && next.Gate == nil
	if verdict.Rejected() || !losesGate {
		return verdict
	}
	_, obstacle := stateOf(r, o)
	if obstacle.Reason == datapower.ReasonLintFailed {
		return obstacle
	}
	return r.UnderRecheck
}

// editsChecks reports whether the user has edited a field of the spec that a verdict depends on.
func editsChecks(before, after Revision) bool {
	a := ownSpec(before)
	b := ownSpec(after)
	return !equality.Semantic.DeepEqual(
		[]any{a.RolloutGate, a.UpdateStrategy, a.Expose}, []any{b.RolloutGate, b.UpdateStrategy, b.Expose})
}
