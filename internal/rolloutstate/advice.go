// SPDX-License-Identifier: Apache-2.0

package rolloutstate

import (
	"cmp"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// WayBack says how the user can take a change back.
type WayBack string

// The ways back.
const (
	// ByUndo is for an edit of the spec or of a ConfigMap. The plans of earlier releases have only this value.
	ByUndo WayBack = ""
	// BySecrets is for a renewal, and BySite is for a site change.
	BySecrets WayBack = "Secrets"
	BySite    WayBack = "Site"
	// BySecretsOrSite is for a change that is both, or of which the record does not say which of the two it is.
	BySecretsOrSite WayBack = "SecretsOrSite"
	// NoWayBack is for a first installation, a restart, and a change whose earlier spec is unknown.
	NoWayBack WayBack = "None"
)

// Remedy says what the user can do about a failed change that rollout undo cannot take back.
func (p Plan) Remedy() string {
	switch p.WayBack {
	case BySecrets:
		return "restore the earlier content of " + cmp.Or(CleanCause(p.Cause), "the changed Secrets")
	case BySite:
		return "revert the change of the chart values or of the operator"
	case BySecretsOrSite:
		return "restore the Secrets or the chart values that have changed"
	default:
		return "correct the cause"
	}
}

// Advice returns the message of a rejection, followed by what the user can do about it. If the advice has a command,
// that command comes last, so that it can be pasted.
func (p Plan) Advice(v Verdict, service metav1.Object) string {
	message := v.Message
	if v.LacksRoom {
		message += "; " + WithoutExtraPod
	}
	switch {
	case v.FirstInstallation:
		return message + ": correct or accept the configuration, or run " + Command("retry", service)
	case p.WayBack == ByUndo && v.MayPassLater():
		return message + ": correct, retry or accept the change, or run " + Command("undo", service)
	case p.WayBack == ByUndo:
		return message + ": correct or accept the change, or run " + Command("undo", service)
	case v.MayPassLater():
		return message + ": " + p.Remedy() + ", accept the change, or run " + Command("retry", service)
	}
	return message + ": " + p.Remedy() + ", or accept the change"
}
