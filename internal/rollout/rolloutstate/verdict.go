package rolloutstate

import (
	"encoding/json"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// Verdict is the result of the rollout gate for one revision. The zero value means that there is no result yet.
type Verdict struct {
	Passed bool `json:"passed,omitempty"`
	// ObjectsUp is true if the last reading of the canary's objects succeeded, and found nothing.
	ObjectsUp bool `json:"objectsUp,omitempty"`
	// SoakEnded is the Unix time at which the revision has passed after a soak. It is 0 without a soak.
	SoakEnded int64 `json:"soakEnded,omitempty"`
	// Reason and Message explain a rejection.
	Reason  string `json:"reason,omitempty"`
	Message string `json:"message,omitempty"`
	// Port is an exposed port that the revision has closed, if that is the reason.
	Port int32 `json:"port,omitempty"`
	// Ports identifies all exposed ports if the reason is a closed port whose number is unknown.
	Ports string `json:"ports,omitempty"`
	// Settings identifies the settings of the gate that rejected the revision. It is empty for a rejection that has
	// outlasted the gate.
	Settings string `json:"settings,omitempty"`
	// Retry is the [Policy.Retry] under which the revision was rejected.
	Retry string `json:"retry,omitempty"`
	// Requests is the [Policy.Requests] under which the revision passed or was rejected.
	Requests string `json:"requests,omitempty"`
	// LacksRoom is true if the canary was the extra pod, and could not be created or scheduled.
	LacksRoom bool `json:"lacksRoom,omitempty"`
	// IsKept is true once [rolloutrecord.keepRejection] has found that only the user may end the rejection.
	IsKept bool `json:"isKept,omitempty"`
	// FirstInstallation is true if the rejected revision has no earlier revision to go back to.
	FirstInstallation bool `json:"firstInstallation,omitempty"`
}

// Rejected reports whether the revision must get no traffic.
func (v Verdict) Rejected() bool { return !v.Passed && v.Reason != "" }

// IsAborted reports whether a person has rejected the revision.
func (v Verdict) IsAborted() bool { return v.Rejected() && v.Reason == datapower.ReasonAborted }

// MayPassLater reports whether a retry could give another result.
func (v Verdict) MayPassLater() bool {
	hasNoGate := v.IsKept && v.Settings == ""
	isForPeering := v.Reason == datapower.ReasonPeeringIncompatible || v.Reason == datapower.ReasonPeeringUnprotected
	isBlocked := v.Reason == datapower.ReasonLintFailed || v.Reason == datapower.ReasonOnlyGateway || isForPeering
	return !hasNoGate && !isBlocked
}

// Command returns a rollout command of the plugin that users can paste.
func Command(verb string, service metav1.Object) string {
	return fmt.Sprintf("kubectl datapower rollout %s %s -n %s", verb, service.GetName(), service.GetNamespace())
}

// Reject returns a verdict against a revision.
func Reject(gate *v1beta3.RolloutGate, reason, message string) Verdict {
	return Verdict{Reason: reason, Message: message, Settings: settingsOf(gate)}
}

// Reject returns the verdict of a trial that has failed under the policy.
func (p Policy) Reject(reason, message string) Verdict {
	verdict := Reject(p.Gate, reason, message)
	verdict.Retry, verdict.Requests = p.Retry, p.Requests
	return verdict
}

// Under returns the verdict as it applies under a policy. A rejection ends with a retry, when the settings of the gate
// change, when the closed port is no longer exposed, or when an extra pod without room is no longer needed. The
// revision is then verified again. A verdict holds only for the requests that it was made with, even if the revision
// has passed. An abort depends on no check, so only a retry ends it here.
func (v Verdict) Under(policy Policy) Verdict {
	switch {
	case v.IsAborted() && !v.IsRetried(policy):
		return v
	case policy.Gate == nil && !v.IsKept, v.Requests != policy.Requests:
		return Verdict{}
	case v.Passed:
		return v
	case v.IsRetried(policy), v.LacksRoom && !policy.Surge, v.Ports != "" && v.Ports != fmt.Sprint(policy.Ports):
		return Verdict{}
	case v.Settings != settingsOf(policy.Gate), v.Port != 0 && !slices.Contains(policy.Ports, v.Port):
		return Verdict{}
	}
	return v
}

func settingsOf(gate *v1beta3.RolloutGate) string {
	if gate == nil {
		return ""
	}
	return datapower.ShortHash(fmt.Sprintf("%d %q", ptr.Deref(gate.TimeoutSeconds, 0), gate.Ignore))
}

// VerdictOf returns the verdict that the sidecar has stored on a rollout. The rollout may be nil.
func VerdictOf(rollout *v1beta1.DataPowerRollout) Verdict {
	var verdict Verdict
	if rollout == nil || json.Unmarshal([]byte(rollout.Annotations[datapower.VerdictAnnotation]), &verdict) != nil {
		return Verdict{}
	}
	return verdict
}

// RejectLost returns the verdict that applies if a canary disappears while it fails a check.
func (p Policy) RejectLost(canary Pod) Verdict {
	message := canary.GateMessage + "; the rollout gate found this in pod " + canary.Name + ", which was then deleted"
	verdict := p.Reject(canary.GateReason, message)
	if verdict.Reason == datapower.ReasonPortClosed {
		verdict.Ports = fmt.Sprint(p.Ports)
	}
	return verdict
}
