// SPDX-License-Identifier: Apache-2.0

package gate

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// ErrorsAnnotation on a DataPowerRollout has the [ErrorCheck] of the soak as JSON.
const ErrorsAnnotation = datapower.Group + "/gate-errors"

// The thresholds of the check errors. Gateways get unequal shares of the traffic, and a failed authentication looks
// like one bad client. So only a large and lasting excess of faults rejects a change.
const (
	// leastErrors is the smallest number of transactions that means anything.
	leastErrors = 10
	// rejectingRatio is the excess of faults that rejects a change after rejectingMinutes in a row.
	rejectingRatio   = 10
	rejectingMinutes = 3
	// doubtfulRatio is the excess of all errors, or of the faults, that keeps a soak from ending by itself.
	doubtfulRatio = 3
)

// Errors counts transactions with a logged error. The numbers have fractions if they come from an average.
type Errors struct {
	All    float64 `json:"all,omitempty"`
	Faults float64 `json:"faults,omitempty"`
}

func (e Errors) plus(other Errors) Errors { return Errors{e.All + other.All, e.Faults + other.Faults} }

func (e Errors) times(factor float64) Errors { return Errors{e.All * factor, e.Faults * factor} }

func (e Errors) orMore(other Errors) Errors {
	return Errors{max(e.All, other.All), max(e.Faults, other.Faults)}
}

// Totals are the errors of the canary and of the worst old gateway, during all times that were compared.
type Totals struct {
	IsCompared bool   `json:"isCompared,omitempty"`
	Canary     Errors `json:"canary,omitzero"`
	Old        Errors `json:"old,omitzero"`
	// Usual is what the average before the soak gives for those times.
	Usual Errors `json:"usual,omitzero"`
}

func (t Totals) plus(other Totals) Totals {
	return Totals{true, t.Canary.plus(other.Canary), t.Old.plus(other.Old), t.Usual.plus(other.Usual)}
}

// baseline returns what the canary is compared with.
func (t Totals) baseline() Errors { return t.Old.orMore(t.Usual) }

func (t Totals) describe() string {
	return fmt.Sprintf("canary %.0f (%.0f faults), old gateway %.0f (%.0f)",
		t.Canary.All, t.Canary.Faults, t.baseline().All, t.baseline().Faults)
}

func (t Totals) areDoubtful() bool {
	exceeds := func(canary, old float64) bool { return canary >= leastErrors && canary > doubtfulRatio*old }
	return exceeds(t.Canary.All, t.baseline().All) || exceeds(t.Canary.Faults, t.baseline().Faults)
}

// nextInSeries returns [ErrorCheck.Series] after a count. The span has several minutes if the operator was down.
func nextInSeries(series int, counted Totals, span time.Duration) int {
	least := leastErrors * float64(max(1, span/time.Minute))
	if counted.Canary.Faults >= least && counted.Canary.Faults > rejectingRatio*counted.baseline().Faults {
		return series + 1
	}
	return 0
}

// ErrorCheck compares the errors that clients get from a soaking canary with those of the old gateways. It has no text
// of a log.
type ErrorCheck struct {
	Totals

	// Subject is that of the [rolloutstate.Soak].
	Subject string `json:"subject"`
	// Until is the time at which the next count begins.
	Until time.Time `json:"until"`
	// Average has the errors of a minute before the soak. It is nil until the log of an old gateway is understood.
	Average *Errors `json:"average,omitempty"`
	// Series is the number of minutes in a row with a rejecting excess of faults.
	Series int `json:"series,omitempty"`
	// WhySkipped says why no time has been compared yet. It is empty until a count has failed.
	WhySkipped string `json:"whySkipped,omitempty"`
}

func (c ErrorCheck) skipped(why string) ErrorCheck {
	if !c.IsCompared {
		c.WhySkipped = why
	}
	return c
}

// errorCheck returns the check that the rollout has stored since the last retry, whichever pod was the canary.
func (o Observation) errorCheck() ErrorCheck {
	var check ErrorCheck
	isStored := json.Unmarshal([]byte(o.Rollout.Annotations[ErrorsAnnotation]), &check) == nil
	if !isStored || !strings.HasSuffix(check.Subject, "/"+o.Plan.Policy.Retry) {
		return ErrorCheck{}
	}
	return check
}

// isCounting reports whether the stored check belongs to the soak of the present canary.
func (t *trial) isCounting() bool { return t.soak.HasBegun() && t.errors.Subject == t.soak.Subject }

func (t *trial) hasLastingFaults() bool { return t.isCounting() && t.errors.Series >= rejectingMinutes }

func (t *trial) rejectForFaults() Decision {
	const format = "for %d minutes, the requests of clients have caused uncaught exceptions or reached no backend; " +
		"transactions with an error: %s"
	return t.reject(datapower.ReasonTransactionsFailed, fmt.Sprintf(format, rejectingMinutes, t.errors.describe()))
}

// untilErrorCount returns the time until the logs have to be compared again.
func (t *trial) untilErrorCount() time.Duration {
	if !t.isCounting() {
		return SoakPause
	}
	return t.errors.Until.Add(SoakPause).Sub(t.Now)
}

// raisesDoubt reports whether the totals keep a soak from ending that is otherwise over.
func (t *trial) raisesDoubt() bool {
	return t.IsSoakOver(t.soak) && t.errors.areDoubtful() && t.Plan.HeedsDoubt(t.Service)
}

// holdForDoubt stores the doubt in the soak, so that the doubt stays even if the totals draw level later.
func (t *trial) holdForDoubt() Decision {
	t.soak.Doubt = t.errors.describe()
	decision := t.passOrSoak()
	decision.NewSoak = t.soak
	return decision
}

// earlierDoubt returns the doubt that any canary of the change has raised since the last retry.
func (o Observation) earlierDoubt() string {
	if soak := rolloutstate.SoakOf(o.Rollout); soak.HasBegunUnder(o.Plan.Policy) {
		return cmp.Or(soak.Doubt, o.Plan.Doubt)
	}
	return o.Plan.Doubt
}

// errorsChecks returns the result of the check errors, or nil if no soak has begun.
func (o Observation) errorsChecks() []v1beta3.Check {
	stored := o.errorCheck()
	check := v1beta3.Check{Name: datapower.ErrorsCheck, Result: v1beta3.CheckPassed, Message: stored.describe()}
	switch {
	case stored.Subject == "":
		return nil
	case o.earlierDoubt() != "" && !stored.areDoubtful(): // The present totals would not explain the wait.
		check.Result = v1beta3.CheckRetrying
		check.Message = text.OneLine(o.earlierDoubt(), maxCheckMessage)
	case stored.WhySkipped != "":
		check.Result = v1beta3.CheckSkipped
		check.Message = text.OneLine(stored.WhySkipped, maxCheckMessage)
	case !stored.IsCompared:
		check.Result = v1beta3.CheckPending
		check.Message = ""
	case stored.areDoubtful(), stored.Series >= rejectingMinutes:
		check.Result = v1beta3.CheckRetrying
	}
	return []v1beta3.Check{check}
}
