// SPDX-License-Identifier: Apache-2.0

package gate

import (
	"encoding/json"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// RequestsAnnotation on a DataPowerRollout has the [RequestCheck] of the canary as JSON. The package
// sidecar/gate/requestsender writes the annotation.
const RequestsAnnotation = datapower.Group + "/gate-requests"

// RequestState says how far the canary has come with spec.rolloutGate.requests.
type RequestState string

const (
	// RequestsPending means that no result is known for this run of the container.
	RequestsPending RequestState = "Pending"
	// RequestsPrevented means that an error of the API server keeps the requests from being sent.
	RequestsPrevented RequestState = "Prevented"
	// RequestsFailing means that a request has not passed, and is sent again.
	RequestsFailing RequestState = "Failing"
	// RequestsFailed means that a request has failed until the end of the gate's timeout, or too often.
	RequestsFailed RequestState = "Failed"
	// RequestsPassed means that every request has passed on this run of the container.
	RequestsPassed RequestState = "Passed"
)

// RequestCheck is the result of the requests on one canary.
type RequestCheck struct {
	// Subject identifies the canary's pod and the policy. So a retry or an edit of the gate begins a new check. A
	// soak keeps its check unless the requests change.
	Subject string `json:"subject"`
	// Run identifies the run of the container that the requests were sent to.
	Run   string       `json:"run"`
	State RequestState `json:"state"`
	// Since is the time of the first failure. Neither a later success nor a restart of the container changes it. But
	// during a soak, each failure after a success gets the whole timeout.
	Since time.Time `json:"since,omitzero"`
	// SharedSince is the time since which an old gateway has had all failures too. The timeout stands still meanwhile.
	SharedSince time.Time `json:"sharedSince,omitzero"`
	// HasPassed is true if the canary soaks, and has passed the present requests at least once.
	HasPassed bool `json:"hasPassed,omitempty"`
	// IsAfterSoak is true if the requests have passed in a round that began after the end of the soak.
	IsAfterSoak bool `json:"isAfterSoak,omitempty"`
	// Message names a request that has not passed, and Comparison says how an old gateway responds to that request.
	// In the state Prevented, Message is the error of the API server.
	Message    string `json:"message,omitempty"`
	Comparison string `json:"comparison,omitempty"`
	// Problems says for each request that has not passed what is wrong.
	Problems map[string]string `json:"problems,omitempty"`
	// Excused has the problems that do not count, because an old gateway fails the request in the same way.
	Excused map[string]string `json:"excused,omitempty"`
	// Tallies has the requests that the soaking canary has ever failed in its own way.
	Tallies map[string]Tally `json:"tallies,omitempty"`
}

// RequestCheckOf returns the check that the rollout has stored, as far as the check applies to the canary now. A gate
// without requests has passed.
func (o Observation) RequestCheckOf(canary *corev1.Pod) RequestCheck {
	if o.Plan.Policy.Requests == "" {
		return RequestCheck{State: RequestsPassed}
	}
	subject := string(canary.UID) + subjectSuffix(o.Plan.Policy)
	check := o.storedRequestCheck()
	isSoaking := o.SoakOf(canary).HasBegun()
	hasSamePod := strings.HasPrefix(check.Subject, string(canary.UID)+"/")
	hasSameRequests := strings.HasPrefix(check.Subject, string(canary.UID)+"/"+o.Plan.Policy.Requests+"/")
	switch {
	case check.Subject == subject:
	case isSoaking && hasSameRequests && check.State != RequestsFailed: // An edit that ends the soak hides no failure.
		check.Subject = subject
		check.IsAfterSoak = false
	case isSoaking && hasSamePod && check.State != RequestsFailed: // A further request clears no tally.
		check = RequestCheck{Subject: subject, Tallies: check.Tallies}
	default:
		check = RequestCheck{Subject: subject}
	}
	if check.State == RequestsPassed && isSoaking {
		check.Since = time.Time{}
		check.HasPassed = true
	}
	run := gatewaypod.Run(canary)
	if check.Run != run && check.State != RequestsFailed {
		return RequestCheck{
			Subject: subject, Run: run, State: RequestsPending, Since: check.Since, Tallies: check.Tallies,
		}
	}
	return check
}

// lastRequestCheck returns the check that the rollout has stored under the policy, whichever pod was the canary.
func (o Observation) lastRequestCheck() RequestCheck {
	check := o.storedRequestCheck()
	if !strings.HasSuffix(check.Subject, subjectSuffix(o.Plan.Policy)) {
		return RequestCheck{}
	}
	return check
}

func (o Observation) storedRequestCheck() RequestCheck {
	var check RequestCheck
	if json.Unmarshal([]byte(o.Rollout.Annotations[RequestsAnnotation]), &check) != nil {
		return RequestCheck{}
	}
	return check
}

// subjectSuffix returns the part of [RequestCheck.Subject] that identifies the policy.
func subjectSuffix(policy rolloutstate.Policy) string {
	settings, _ := json.Marshal(policy) //nolint:errchkjson // The policy was decoded from JSON.
	return "/" + policy.Requests + "/" + datapower.ShortHash(string(settings))
}

// IsDecided reports whether no further request is needed, unless the canary soaks.
func (c RequestCheck) IsDecided() bool { return c.State == RequestsPassed || c.State == RequestsFailed }

// Prevented returns the check after an error of the API server has kept the requests from being sent.
func (c RequestCheck) Prevented(err error) RequestCheck {
	c.State = RequestsPrevented
	c.Message = text.OneLine(err.Error(), text.MaxNote)
	c.IsAfterSoak = false
	if !c.HasPassed { // A soak must remember which requests have to pass again.
		c.Problems = nil
	}
	return c
}

// lacksPass reports whether a request of a soaking canary has never passed, or has not passed since its last failure.
func (c RequestCheck) lacksPass() bool {
	return c.State != RequestsPassed && (!c.HasPassed || !c.Since.IsZero())
}
