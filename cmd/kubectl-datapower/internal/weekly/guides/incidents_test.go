// SPDX-License-Identifier: Apache-2.0

//go:build slow

package guides

import (
	"cmp"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/datapower-operator/datapower-operator/test/lib/plugintest"
)

// incident is a cause, and what a person on call must learn about it.
type incident struct {
	name  string
	cause cause
	// gateways is the column GATEWAYS, and available is the reason of the condition Available.
	gateways, available string
	// problem is a part of SUMMARY and of the plugin's first problem. cure is a part of the plugin's first step. Both
	// are empty if nothing needs a person.
	problem, cure string
	// alerts has the names, without their prefix, and the severities of all alerts that fire if the incident lasts.
	alerts string
}

const (
	serves, outage, starts = "GatewaysReady", "Outage", "GatewaysStarting"

	down, stopped    = "ServiceDown critical", "RolloutStopped warning"
	notReady, failed = "ServiceNotReady warning", "ServiceError warning"
	refused, warns   = "ReleaseFailed warning", "ServiceWarning warning"
)

var rejection = held("Rejected", "RequestFailed", "request greeting failed: the status is 500")

var incidents = []incident{
	{"rejected change", rejection, "3/3", serves, "request greeting failed", "rollout undo", stopped},
	{"rejected change, then all pods unready", all(rejection, failProbe(3, 2*time.Minute)),
		"0/3", outage, "fails its readiness probe", "datapower logs", down + ", " + stopped},
	{"blocked change", held("Blocked", "LintFailed", "syntax error (ConfigMap shop, line 2)"),
		"3/3", serves, "syntax error", "rollout undo", stopped},
	{"missing Secret",
		release("Irreconcilable", "True", "ReferenceNotFound", `Secret "tls" does not exist`, "Irreconcilable"),
		"3/3", serves, `Secret "tls" does not exist`, "Create the Secret", refused},
	{"quota refuses change",
		release("ReleaseFailed", "True", "UpgradeError", "new pods would be refused: exceeded quota", "Failed"),
		"3/3", serves, "exceeded quota", "the limit", refused},
	{"quota refuses fourth pod", all(scale(4), refusePod), "3/4", serves, "exceeded quota", "the limit", failed},
	{"certificate expiring", expireIn(48 * time.Hour),
		"3/3", serves, "expires", "valid certificate", "GatewayCertificateExpiring warning"},
	{"certificate expired", expireIn(-time.Hour),
		"3/3", serves, "expired", "valid certificate", "GatewayCertificateExpired critical"},
	{"paused rollout", all(annotate("pause-rollout", "true"), held("Paused", "", "")),
		"3/3", serves, "rollout is paused", "rollout resume", notReady},
	{"paused reconciliation", annotate("pause", "true"), "3/3", serves, "is paused", "pause-", ""},
	{"stop", all(annotate("stop", "true"), scale(0)), "0/0", "Stopped", "stopped by annotation", "stop-", ""},
	{"hibernation", hibernate, "0/0", "Hibernated", "hibernates", "hibernate-", ""},
	{"lost primary", all(failProbe(1, time.Second), repairPeering), "2/3", serves, "", "", notReady},
	{"one gateway crashes", crash(1), "2/3", serves, "OOMKilled", "logs --previous", failed},
	{"all gateways crash", crash(3), "0/3", outage, "OOMKilled", "logs --previous", down},
	{"all gateways fail readiness", failProbe(3, 2*time.Minute),
		"0/3", outage, "fails its readiness probe", "datapower logs", down},
	{"password differs from its hash", held("Rejected", "ManagementLost", "the gateway refuses the password"),
		"3/3", serves, "refuses the password", "rollout undo", stopped},
	{"wrong password accepted", peering("CredentialsRefused", "the gateway refuses the password"),
		"3/3", serves, "the gateway refuses", "right plain password", "PeeringUnhealthy warning"},
	{"route without CRD", release("Deployed", "False", "KindNotServed", "HTTPRoute gw-web has no CRD", "Pending"),
		"3/3", serves, "has no CRD", "Follow the message", "ReleasePending warning"},
	{"ExposedAPI without Istio", series(
		`datapower_operator_release_state{kind="ExposedAPI",namespace="prod",name="api",state="Pending"} 1`,
		`datapower_operator_exposed_api_failing{kind="ExposedAPI",namespace="prod",name="api",condition="Routed"} 1`),
		"3/3", serves, "", "", "ExposedAPINotRouted warning"},
	{"split brain", peering("SplitBrain", "the peering has two groups"),
		"3/3", serves, "two groups", "all groups but one", "PeeringBroken critical"},
	{"objects go down later", takeObjectsDown, "3/3", serves, "CryptoKey shop/tls is down", "datapower logs",
		warns + ", GatewayObjectDown info, GatewayObjectDown info"},
	// The next two incidents change no object, because the operator sends test requests only during a rollout.
	{"wrong responses later", all(), "3/3", serves, "", "", ""},
	{"domain left quiesced", all(), "3/3", serves, "", "", ""},

	{"load balancer without an address", awaitAddress, "3/3", serves, "has no address", "spec.expose", warns},
	{"expired certificate is blocked", all(held("Blocked", "LintFailed", "a bad certificate"), expireIn(-time.Hour)),
		"3/3", serves, "a bad certificate", "rollout undo", stopped},
	{"forgotten pause", annotate("pause-rollout", "true"), "3/3", serves, "reaches no gateway", "rollout resume", ""},
	{"version without its licence", edit("spec: {version: 11.0.0.3}"),
		"3/3", serves, "is held back", "spec.license.license", stopped},
	{"channel moves to a new licence", func(w *world) { w.channel = "11.0.0.3" },
		"3/3", serves, "is held back", "spec.license.license", ""},
	{"only gateway is replaced", all(replaceOnlyGateway, failProbe(1, time.Second)), "0/1", starts, "", "", notReady},
	{"only gateway waits for a node", all(replaceOnlyGateway, unschedulable(time.Minute)),
		"0/1", starts, "cannot be scheduled", "Add a node", notReady},
	{"only gateway gets no node", all(replaceOnlyGateway, unschedulable(3*time.Minute)),
		"0/1", outage, "cannot be scheduled", "Add a node", down},
	{"only gateway is replaced beside a held version",
		all(replaceOnlyGateway, edit("spec: {version: 11.0.0.3}"), failProbe(1, time.Second)),
		"0/1", starts, "is held back", "spec.license.license", stopped},
	{"only gateway misses its readiness timeout", all(replaceOnlyGateway, missReadinessTimeout),
		"0/1", outage, "", "describe pods", down},
	{"only gateway is evicted", evictOnlyGateway, "0/1", outage, "", "describe pods", down},
	{"refused wake", refuseWake, "0/3", outage, "exceeded quota", "the limit", down + ", " + refused},
	{"start", all(startAgain, failProbe(3, time.Second)), "0/3", starts, "", "", notReady},
	{"overdue start", all(startAgain, failProbe(3, time.Hour)),
		"0/3", outage, "fails its readiness probe", "datapower logs", down},
}

// happen returns a service that was healthy before the incident.
func (i incident) happen(t *testing.T) *world {
	w := newWorld(t)
	i.cause(w)
	w.report()
	return w
}

// row returns the columns of kubectl get that an incident can change, except READY.
func (w *world) row() string {
	f := w.reported
	return fmt.Sprint(f["phase"], " | ", f["summary"], " | ", f["rolloutState"], " | ", cmp.Or(f["gateways"], "-"))
}

// The golden file makes each change of the output a visible decision.
func TestTheStatusOfEachIncidentIsRecorded(t *testing.T) {
	var out strings.Builder
	for _, incident := range incidents {
		w := incident.happen(t)
		fmt.Fprintf(&out, "%s\n  Row: %s\n  Warning events: %v\n", incident.name, w.row(), w.events)
		for _, c := range w.Conditions() {
			if (c.Status == "True" && c.Reason != "") || c.Type == "Ready" || c.Type == "Available" {
				fmt.Fprintf(&out, "  %s=%s %s: %s\n", c.Type, c.Status, c.Reason, c.Message)
			}
		}
	}
	plugintest.Golden(t, "status.golden", out.String())
}
