package status

import (
	"cmp"
	"regexp"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/text"
)

// gracePeriod is how long something may be missing that usually appears by itself: a Secret that is applied after the
// service, a volume, a new node.
const gracePeriod = 2 * time.Minute

// problem is one reason why the service does not work.
type problem struct {
	// reason is a condition reason in CamelCase.
	reason string
	// cause says what is wrong, place where, and remedy what the user can do. The last two may be empty. None of them
	// contains the content of a Secret.
	cause, place, remedy string
	// outdated is true if only pods of a previous revision have the problem.
	outdated bool
	// waitUntil is the time after which the problem counts as an error.
	waitUntil time.Time
}

// text returns the complete message.
func (p problem) text() string {
	message := text.OneLine(p.cause, maxCauseBytes)
	if p.place != "" {
		message += " (" + p.place + ")"
	}
	return strings.TrimSuffix(message+": "+p.remedy, ": ")
}

// preamble matches the words that the API server and the scheduler put in front of the cause.
var preamble = regexp.MustCompile(
	`^.*?(" is forbidden|" is invalid|denied the request|denied request): |\d+/\d+ nodes are available: |` +
		`error looking up service account \S+ `)

// brief returns the cause, followed by the remedy if both fit into the column SUMMARY.
func (p problem) brief() string {
	cause := preamble.ReplaceAllString(p.cause, "")
	if both := cause + ": " + p.remedy; p.remedy != "" && len(both) <= maxSummary {
		return both
	}
	return cause
}

type problems []problem

func (p problems) texts() []string {
	all := make([]string, 0, len(p))
	for _, one := range p {
		all = append(all, one.text())
	}
	return all
}

// at separates the problems that may still resolve themselves from errors.
func (p problems) at(now time.Time) (waits, faults problems) {
	for _, one := range p {
		if now.Before(one.waitUntil) {
			waits = append(waits, one)
		} else {
			faults = append(faults, one)
		}
	}
	return waits, faults
}

// end returns the time until the first problem counts as an error; 0 when there is none.
func (p problems) end(now time.Time) time.Duration {
	var end time.Duration
	for _, one := range p {
		if left := one.waitUntil.Sub(now); end == 0 || left < end {
			end = left
		}
	}
	return end
}

// problemsOf lists all problems, causes before effects: a missing Secret explains missing pods. The order is stable.
func problemsOf(in Input) problems {
	found := releaseProblems(in)
	if in.Refusal != "" {
		found = append(found, problem{reason: ReasonFailedCreate, cause: in.Refusal})
	}
	return append(found, podProblems(in, len(found))...)
}

// releaseProblems lists the reasons why the service's objects do not match its spec.
func releaseProblems(in Input) problems {
	var found problems
	for _, conditionType := range []string{datapower.ConditionReleaseFailed, datapower.ConditionIrreconcilable} {
		condition := meta.FindStatusCondition(in.Service.Status.Conditions, conditionType)
		if condition == nil || condition.Status != metav1.ConditionTrue {
			continue
		}
		p := problem{reason: conditionType, cause: cmp.Or(condition.Message, condition.Reason)}
		switch condition.Reason {
		case datapower.ReasonReferenceNotFound:
			p.remedy = "create it"
		case datapower.ReasonGeneratedSecretLost:
			p.reason = condition.Reason
		}
		if condition.Reason == datapower.ReasonReferenceNotFound || condition.Reason == datapower.ReasonReferenceUnusable {
			p.reason, p.waitUntil = condition.Reason, condition.LastTransitionTime.Add(gracePeriod)
		}
		found = append(found, p)
	}
	deployed := find(in.Service.Status.Conditions, datapower.ConditionDeployed)
	if len(found) == 0 && deployed.Status == metav1.ConditionFalse && !endsByUser(deployed.Reason) {
		until := in.Now.Add(gracePeriod)
		found = append(found, problem{reason: deployed.Reason, cause: deployed.Message, waitUntil: until})
	}
	return found
}

// endsByUser reports whether the user caused this reason for Deployed=False, or must resolve it. Warnings list these
// reasons.
func endsByUser(reason string) bool {
	return reason == datapower.ReasonHibernated || reason == datapower.ReasonKindNotServed
}
