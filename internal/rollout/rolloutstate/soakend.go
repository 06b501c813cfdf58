// SPDX-License-Identifier: Apache-2.0

package rolloutstate

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
)

// UntilPromotion is in the message of a soak that only a promotion ends. Only the commands follow it.
const UntilPromotion = "until you promote the change"

// Ending says what a soak waits for. An abort, an undo or a rejection ends any soak.
type Ending string

// The endings.
const (
	// EndsNow means that the user has promoted the change.
	EndsNow Ending = "Now"
	// EndsByTime means that the soak lasts for spec.rolloutGate.soakSeconds.
	EndsByTime Ending = "Time"
	// EndsByPromotion means that the spec asks for a person, or that the present spec or inputs are refused.
	EndsByPromotion Ending = "Promotion"
	// EndsByAcceptance means that the plan has an obstacle, which no promotion overrides.
	EndsByAcceptance Ending = "Acceptance"
	// EndsAfterDoubt means that a person has to judge the canary's errors. See [Plan.HeedsDoubt].
	EndsAfterDoubt Ending = "Doubt"
	// EndsAfterRolloutPause means that the rollout is paused. A promotion still ends the soak.
	EndsAfterRolloutPause Ending = "RolloutPause"
	// EndsAfterReconciliationPause means that reconciliation is paused. The helm-operator would not act on a verdict,
	// so the checks have to go on.
	EndsAfterReconciliationPause Ending = "ReconciliationPause"
)

// SoakEnding returns what the soak of the desired revision waits for.
func (p Plan) SoakEnding(soak Soak, service metav1.Object) Ending {
	asked := operating.Of(service.GetAnnotations())
	switch {
	case asked.Pause.Active():
		return EndsAfterReconciliationPause
	case p.Obstacle.Rejected():
		return EndsByAcceptance
	case p.IsInDoubt(soak, service):
		return EndsAfterDoubt
	case asked.PromoteRevision != "" && asked.PromoteRevision == p.Desired:
		return EndsNow
	case p.Policy.NeedsPromotion(), p.IsSpecRefused:
		return EndsByPromotion
	case asked.PauseRollout:
		return EndsAfterRolloutPause
	}
	return EndsByTime
}

// SoakEnd returns when a soak ends. isKnown is false while the soak waits for a person. If a promotion or an edit of
// the gate has ended the soak, the end equals the start.
func (p Plan) SoakEnd(soak Soak, service metav1.Object) (end time.Time, isKnown bool) {
	switch p.SoakEnding(soak, service) {
	case EndsNow:
		return soak.Since, true
	case EndsByTime:
		return soak.Since.Add(p.Policy.SoakTime()), true
	default:
		return time.Time{}, false
	}
}

// Overrules reports whether the helm-operator has not followed a verdict that has ended a soak, because an obstacle or
// a refusal has come first. The soak then goes on.
func (p Plan) Overrules(verdict Verdict, service metav1.Object) bool {
	isHeld := p.Obstacle.Rejected() || p.IsSpecRefused
	return verdict.SoakEnded != 0 && isHeld && p.SoakEnding(Soak{}, service) != EndsNow
}

// DescribeSoak returns the reason and the message of the rollout's step during a soak. The message has the end and not
// the remaining time, so that an idle soak writes nothing. number is the [Number] of the rollout.
func (p Plan) DescribeSoak(soak Soak, number int64, service metav1.Object) (reason, message string) {
	end, isKnown := p.SoakEnd(soak, service)
	switch {
	case !isKnown:
		return datapower.ReasonAwaitingPromotion, p.describeWait(soak, number, service)
	case end.Equal(soak.Since):
		return datapower.ReasonSoaking, "checking " + soak.Pod + " before the promotion"
	}
	return datapower.ReasonSoaking, soak.describe() + " until " + end.UTC().Format(time.RFC3339)
}

func (s Soak) describe() string {
	return "soaking " + s.Pod + " since " + s.Since.UTC().Format(time.RFC3339)
}

// describeWait returns the message of a soak that waits for a person.
func (p Plan) describeWait(soak Soak, number int64, service metav1.Object) string {
	const paused = " at least until the pause ends: "
	soaking := soak.describe()
	switch p.SoakEnding(soak, service) {
	case EndsAfterDoubt:
		return soak.describeHold(number, service)
	case EndsAfterReconciliationPause:
		return soaking + paused + "remove the annotation " + datapower.PauseAnnotation
	case EndsAfterRolloutPause:
		return soaking + paused + "run " + Command("resume", service)
	case EndsByAcceptance:
		return soaking + ", and " + p.WhyNoPromotion(service)
	default:
	}
	message := soaking + " " + UntilPromotion + ": run " + PromoteCommand(number, service)
	if p.IsSpecRefused {
		message = "the present spec or inputs are refused; " + message
	}
	if undo := p.UndoCommand(service); undo != "" {
		message += ", or take the change back with " + undo
	}
	return message
}

// WhyNoPromotion names the obstacle of a soak with the ending [EndsByAcceptance], and the commands that end that soak.
func (p Plan) WhyNoPromotion(service metav1.Object) string {
	return "the change cannot be promoted: " + p.Obstacle.Message + "; correct that, or reject the change with " +
		Command("abort", service) + " ; to override this check, run " + Command("accept", service)
}
