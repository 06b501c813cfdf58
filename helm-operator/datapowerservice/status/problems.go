package status

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// gracePeriod is how long something may be missing that usually appears by itself: a Secret that is applied after the
// service, a volume, a new node.
const gracePeriod = 2 * time.Minute

// severity says whether the user must act. The zero value is an error.
type severity int

const (
	severityError   severity = iota // The user must act, unless a running rollout replaces the pod.
	severityWaiting                 // The problem usually ends by itself, and becomes an error at waitUntil.
	severityStopped                 // The rollout cannot go on without the user.
	severityPaused                  // The user has paused the rollout.
	severityWarning                 // The service needs attention, but nothing waits.
)

// problem is one thing that is wrong with a service.
type problem struct {
	severity severity
	// kind is set for each problem that belongs into the condition Warning.
	kind string
	// state replaces Stalled in the column ROLLOUT if the rollout is stopped.
	state rolloutstate.State
	// reason is a condition reason in CamelCase.
	reason string
	// cause says what is wrong, place where, and remedy what the user can do. The last two may be empty. None of them
	// contains the content of a Secret.
	cause, place, remedy string
	// sitePart is set if the chart values may be the cause, which no edit of the service would correct.
	sitePart string
	// outdated is true if only pods of a previous revision have the problem.
	outdated bool
	// waitUntil is the time after which the problem counts as an error.
	waitUntil time.Time
	// mayPass is true if a good change can look the same until waitUntil. The problem is not reported before that time.
	mayPass bool
}

// text returns the complete message.
func (p problem) text() string {
	switch {
	case p.sitePart != "":
		sitePart := p.sitePart
		p.sitePart = ""
		return p.text() + "; " + sitePart
	case p.severity == severityStopped:
		return "the rollout is stopped: " + p.cause
	case p.kind != "": // The cause of a warning ends with its remedy.
		return strings.TrimPrefix(p.place+": ", ": ") + p.cause
	}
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
	if p.kind == datapower.WarningReconciliationPaused { // The cause has IBM's words, which lack the annotation.
		return "reconciliation is paused by annotation " + datapower.PauseAnnotation
	} else if p.kind != "" {
		return p.cause
	}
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

func (p problems) where(matches func(problem) bool) problems {
	return slices.DeleteFunc(slices.Clone(p), func(one problem) bool { return !matches(one) })
}

func (p problems) with(s severity) problems {
	return p.where(func(one problem) bool { return one.severity == s })
}

// warn returns a warning of a kind for each message that is not empty.
func warn(kind string, messages ...string) (found problems) {
	for _, message := range messages {
		if message != "" {
			found = append(found, problem{severity: severityWarning, kind: kind, cause: message})
		}
	}
	return found
}

// problemsOf runs all checks. This is the only ranking of problems, and the first problem appears in the column
// SUMMARY. Causes precede their effects, because a missing Secret explains missing pods. Warnings follow by their harm.
// The second result has the problems that are not reported yet.
func problemsOf(in Input, r rollout) (found, mayPass problems) {
	found = releaseProblems(in)
	if in.Refusal != "" {
		found = append(found, refusalProblem(in))
	}
	halts, held := haltsOf(in, r), heldVersion(in)
	found = slices.Concat(found, podProblems(in, r, len(found)), halts, held.with(severityStopped), cryptoErrors(in),
		moveWarnings(in, r), controlWarnings(in), objectWarnings(in), in.observed, certificateWarnings(in),
		sidecarWarnings(in, halts),
		warn(datapower.WarningCRD, slices.Concat(foreignDefinitions(in), missingKinds(in))...),
		held.with(severityWarning), pauseWarnings(in, halts), siteObstacleWarnings(in),
		warn(datapower.WarningRolloutStopped, waitingSecrets(in)...), soakProblems(in), outdatedGateways(in),
		warn(datapower.WarningInsecure, slices.Concat(advisories(in), peeringWarnings(in), cryptoWarnings(in))...),
		warn(datapower.WarningConfiguration,
			slices.Concat(firmwareWarnings(in), ignoredFields(in), surgeWarnings(in), versionWarnings(in),
				licenseWarnings(in), in.Warnings)...))
	found = withForeignGateways(in, found)
	isEarly := func(p problem) bool { return p.mayPass && in.Now.Before(p.waitUntil) }
	mayPass = found.where(isEarly)
	found = slices.DeleteFunc(found, isEarly)
	for i := range found {
		if in.Now.Before(found[i].waitUntil) {
			found[i].severity = severityWaiting
		}
	}
	if len(found) > 0 && found[0].severity <= severityStopped && !found[0].isCryptoError() {
		found[0].sitePart = sitePartOf(in)
	}
	return found, mayPass
}

// sitePartOf names the site's part of a running rollout. It is empty if the rollout has none.
func sitePartOf(in Input) string {
	switch {
	case in.Place == rolloutstate.PlaceHeld:
		return "this rollout is a site change, so first correct or revert the chart values"
	case in.Record.HasBegunChange() && in.Record.HasSitePart() && !in.Record.Rejection.IsKept:
		return "this rollout includes a change of the chart values or of the operator, which may be the cause"
	}
	return ""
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
