// SPDX-License-Identifier: Apache-2.0

package status

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	. "github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

func screenOf(t *testing.T, objects ...client.Object) string {
	t.Helper()
	u := newTerminal(t, objects...)
	require.NoError(t, u.Run("status", "gw"))
	return u.Out.String()
}

func condition(conditionType, reason, message string) metav1.Condition {
	return metav1.Condition{Type: conditionType, Status: "True", Reason: reason, Message: message}
}

func serviceWith(conditions ...metav1.Condition) *v1beta3.DataPowerService {
	s := Service()
	s.Status.Conditions = conditions
	return s
}

func TestEachCauseIsPrintedExactlyOnce(t *testing.T) {
	const cause = "syntax error: correct the script (ConfigMap shop, line 2); no pod was changed: undo the change"
	const stop, lint = "the rollout is stopped: " + cause, "ConfigMap shop, line 2: syntax error: correct the script"
	const first, second = "Secret a: certificate one expired: renew it", "Secret b: certificate two expired: renew it"
	const down = ": objects are down, among them the handler shop/http"
	event := &corev1.Event{
		ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "e"}, Message: "ready: 2/2: " + stop,
		InvolvedObject: corev1.ObjectReference{Kind: "DataPowerService", Name: "gw"},
	}
	for name, warnings := range map[string][]v1beta3.Warning{
		"a CRD that prunes the warnings": nil,
		"this operator's CRD": {
			{Kind: "RolloutStopped", Message: stop}, {Kind: "ObjectsDown", Message: "Pod gw-0" + down},
			{Kind: "CertificateExpired", Message: first}, {Kind: "Configuration", Message: lint},
		},
	} {
		all := strings.Join([]string{stop, "Pod gw-0" + down, first, second, lint}, "; ")
		s := serviceWith(condition("Pending", "StatefulSetChanging", event.Message),
			condition("Stalled", "LintFailed", cause), condition("Warning", "ReconcileWarning", all))
		s.Status.Warnings = warnings
		screen := screenOf(t, s, event.DeepCopy())
		for _, once := range []string{cause, "syntax error", first, second, down, "rollout undo"} {
			assert.Equal(t, 1, strings.Count(screen, once), "%s: %q in\n%s", name, once, screen)
		}
	}
}

func TestAReasonIsNotRepeatedByItsMessage(t *testing.T) {
	s := serviceWith(condition("Error", "CrashLoopBackOff", "CrashLoopBackOff: last exit code 1"))
	assert.Contains(t, screenOf(t, s), "Problem   CrashLoopBackOff: last exit code 1\n")
}

func TestAPeeringUnderRepairIsOneProblem(t *testing.T) {
	const cause = "the peering has two groups"
	s := serviceWith(condition("Warning", "ReconcileWarning", "SplitBrain: gw-0: "+cause+"; gw-1: "+cause))
	s.Status.Warnings = []v1beta3.Warning{{Kind: "PeeringUnhealthy", Message: s.Status.Conditions[0].Message}}
	m := &v1beta2.DataPowerMonitor{ObjectMeta: OwnedByService("gw")}
	m.Status.LastWork = &v1beta2.MonitorWork{}
	m.Status.Gateways = []v1beta2.MonitoredGateway{{Name: "gw-0", Reason: "SplitBrain", Message: cause}}
	m.Status.Conditions = []metav1.Condition{
		{Type: "PeeringHealthy", Status: "False", Reason: "SplitBrain", Message: "gw-0: " + cause + "; gw-1: " + cause},
	}
	screen := screenOf(t, s, m)
	assert.Equal(t, 1, strings.Count(screen, cause), screen)
	assert.Equal(t, 1, strings.Count(screen, "Next step"), screen)
	assert.NotContains(t, screen, "Last work")
}

func TestEachKindOfWarningHasItsCommand(t *testing.T) {
	for command, kinds := range map[string][]string{
		"annotate dp gw -n prod datapower.ibm.com/pause-":     {"ReconciliationPaused"},
		"annotate dp gw -n prod datapower.ibm.com/stop-":      {"Stopped"},
		"annotate dp gw -n prod datapower.ibm.com/hibernate-": {"Hibernated"},

		"scale statefulset gw":        {"ScaledToZero"},
		"datapower rollout resume gw": {"RolloutPaused"},
		"datapower rollout undo gw":   {"RolloutStopped"},
		"datapower logs gw":           {"GateClosed", "ObjectsDown"},
		"datapower peering gw":        {"PeeringUnhealthy"},
		"edit dpm gw":                 {"ObjectsNotChecked"},
		"edit dp gw":                  {"NotExposed", "VersionHeldBack", "Insecure", "Configuration"},
		"describe dp gw":              {"CRD", "OfANewerOperator"},
	} {
		for _, kind := range kinds {
			s := serviceWith()
			s.Status.Warnings = []v1beta3.Warning{{Kind: kind, Message: "why"}}
			assert.Regexp(t, "Problem   Warning: why\nNext step .*kubectl "+command, screenOf(t, s), kind)
		}
	}
}

func TestStatusSaysWhyNoClientIsServed(t *testing.T) {
	s := serviceWith(metav1.Condition{Type: "Available", Status: "False", Reason: "Outage", Message: "none is ready"})
	assert.Regexp(t, `\nServing   no \(Outage\)\nProblem   Outage: .*\nNext step .*kubectl`, screenOf(t, s))

	s.Status.Conditions = append(s.Status.Conditions,
		condition("Stalled", "ObjectsDown", "a change is rejected"), condition("Pending", "PodNotReady", "probes fail"))
	assert.Regexp(t, `\)\nProblem   PodNotReady: .*\n.*logs gw.*\nProblem   ObjectsDown.*\n.*\nRollout`, screenOf(t, s))

	s = serviceWith(metav1.Condition{Type: "Available", Status: "False", Reason: "Hibernated"})
	s.Status.DesiredReplicas = new(int32)
	assert.Regexp(t, `0 of 0 gateways ready\nVersion .*\nServing   no \(Hibernated\)\n`, screenOf(t, s))
}

func TestARejectionIsToldOnce(t *testing.T) {
	const failure = "the status is 500 instead of 2xx"
	verdict := rolloutstate.Verdict{Reason: "RequestFailed", Message: "request greeting failed: " + failure}
	s := serviceWith(condition("Stalled", verdict.Reason, rolloutstate.Plan{}.Advice(verdict, Service())))
	s.Status.Canary = &v1beta3.Canary{Checks: []v1beta3.Check{
		{Name: "request greeting", Result: v1beta3.CheckFailed, Message: failure},
	}}
	screen := screenOf(t, s)
	assert.Equal(t, 1, strings.Count(screen, failure), screen)
	assert.Equal(t, 1, strings.Count(screen, "rollout undo"), screen)
	assert.Contains(t, screen, "request greeting  Failed\n")
}
