// SPDX-License-Identifier: Apache-2.0

package gate

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// maxCheckMessage is the CRD's limit of the message of a check.
const maxCheckMessage = 300

// objectsCheckName is the name of the check that reads the objects of the canary.
const objectsCheckName = "objects"

// Status returns the results of the gate for the status of the observed rollout. It is nil unless the gate checks a
// pod, or has given its verdict.
func Status(o Observation) *v1beta3.Canary {
	t := newTrial(o, Memory{})
	verdict := o.verdict()
	switch {
	case o.Plan.Policy.Gate == nil:
		return nil
	case verdict != rolloutstate.Verdict{}: // The canary of a rejected revision is gone.
		var requests RequestCheck // It stays empty without requests.
		_ = json.Unmarshal([]byte(o.Rollout.Annotations[RequestsAnnotation]), &requests)
		objects := objectsCheck(verdict.Reason, verdict.Message, verdict.ObjectsUp)
		return &v1beta3.Canary{Checks: concluded(o.checksOf(objects, requests))}
	case t.canary == nil || !o.Plan.AwaitsVerdict():
		return nil
	}
	// The gate shows RequestFailed and Soaking only after a reading without a fault.
	wasClean := t.shown.Reason == datapower.ReasonRequestFailed || t.shown.Reason == datapower.ReasonSoaking
	areUp := wasClean && o.wasManageable()
	objects := objectsCheck(t.shown.Reason, t.shown.Message, areUp)
	return &v1beta3.Canary{Pod: t.canary.Name, Deadline: t.deadline(), Checks: o.checksOf(objects, t.requests)}
}

// deadline returns when the canary is rejected if nothing changes, or nil.
func (t *trial) deadline() *metav1.Time {
	var ends []time.Time
	reason := t.shown.Reason
	isClean := reason == datapower.ReasonGatewayStarting && t.isStarted
	hasOwnTimeout := !slices.Contains([]string{
		datapower.ReasonWaitingForRestore, datapower.ReasonRequestFailed, datapower.ReasonClusterError,
		datapower.ReasonNodeLost,
	}, reason)
	if t.shown.Status == corev1.ConditionFalse && hasOwnTimeout && !isClean {
		ends = append(ends, t.shown.LastTransitionTime.Add(t.limit(reason)))
	}
	if t.requests.State == RequestsFailing && t.requests.SharedSince.IsZero() {
		ends = append(ends, t.requests.Since.Add(t.timeout()))
	}
	if len(ends) == 0 {
		return nil
	}
	return new(metav1.NewTime(slices.MinFunc(ends, time.Time.Compare).Truncate(time.Second)))
}

// objectsCheck returns the result of the check of the objects, given the gate's last reason.
func objectsCheck(reason, message string, areUp bool) v1beta3.Check {
	check := v1beta3.Check{Name: objectsCheckName, Result: v1beta3.CheckPending}
	switch {
	case slices.Contains(readingFaults, reason):
		check.Result = v1beta3.CheckRetrying
		check.Message = text.OneLine(message, maxCheckMessage)
	case reason == datapower.ReasonClusterError:
		check.Message = text.OneLine(message, maxCheckMessage)
	case areUp:
		check.Result = v1beta3.CheckPassed
	}
	return check
}

// checksOf returns the checks that the plan has. A first installation has no check of the objects.
func (o Observation) checksOf(objects v1beta3.Check, requests RequestCheck) (checks []v1beta3.Check) {
	if !o.Plan.FirstInstallation {
		checks = append([]v1beta3.Check{objects}, o.errorsChecks()...)
	}
	specs := ptr.Deref(o.Service.Spec.RolloutGate, v1beta3.RolloutGate{}).Requests
	if rolloutstate.RequestsDigest(specs) != o.Plan.Policy.Requests {
		return checks // The spec is not deployed.
	}
	for _, spec := range specs {
		checks = append(checks, requests.checkOf(spec.Name))
	}
	return checks
}

// checkOf returns the result of one request.
func (c RequestCheck) checkOf(name string) v1beta3.Check {
	check := v1beta3.Check{Name: "request " + name, Result: v1beta3.CheckPending}
	var remarks []string
	switch {
	case c.Problems[name] != "":
		check.Result = v1beta3.CheckRetrying
		remarks = append(remarks, c.Problems[name])
	case c.Excused[name] != "":
		check.Result = v1beta3.CheckSkipped
		remarks = append(remarks, "an old gateway fails in the same way: "+c.Excused[name])
	case c.State == RequestsPassed, len(c.Problems) > 0:
		check.Result = v1beta3.CheckPassed
	}
	if rounds := c.Tallies[name].Rounds; rounds > 0 {
		const format = "the canary's own failures: %d, and %d reject the change"
		remarks = append(remarks, fmt.Sprintf(format, rounds, maxFailedRounds))
	}
	check.Message = text.OneLine(strings.Join(remarks, "; "), maxCheckMessage)
	return check
}

// concluded returns the checks after the verdict, when no check is open any more.
func concluded(checks []v1beta3.Check) []v1beta3.Check {
	finalResults := map[v1beta3.CheckResult]v1beta3.CheckResult{
		v1beta3.CheckPending: v1beta3.CheckSkipped, v1beta3.CheckRetrying: v1beta3.CheckFailed,
	}
	for i := range checks {
		checks[i].Result = cmp.Or(finalResults[checks[i].Result], checks[i].Result)
	}
	return checks
}
