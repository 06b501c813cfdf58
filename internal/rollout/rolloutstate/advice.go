// SPDX-License-Identifier: Apache-2.0

package rolloutstate

import (
	"cmp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// WayBack says how the user can take a change back.
type WayBack string

// The ways back.
const (
	// ByUndo is for an edit of the spec or of a ConfigMap that is not stable yet.
	ByUndo WayBack = ""
	// ByPrevious is for an edit that has become stable.
	ByPrevious WayBack = "Previous"
	// BySecrets is for a renewal, and BySite is for a site change.
	BySecrets WayBack = "Secrets"
	BySite    WayBack = "Site"
	// BySecretsOrSite is for a change that is both, or of which the record does not say which of the two it is.
	BySecretsOrSite WayBack = "SecretsOrSite"
	// AfterReturn is for a return, both before and after that return has become stable. No undo is advised, because an
	// undo would restore the release that the user has left. A return that has left no gateway serving has the way
	// back of an edit.
	AfterReturn WayBack = "AfterReturn"
	// NoWayBack is for a first installation, a restart, and a change whose earlier spec is unknown.
	NoWayBack WayBack = "None"
)

// ToPrevious is the flag with which rollout undo takes back an edit that has become stable.
const ToPrevious = "--to-revision=previous"

// UndoCommand returns the command that takes the change back. It is empty if no undo can or should do that.
func (p Plan) UndoCommand(service metav1.Object) string {
	switch p.WayBack {
	case ByUndo:
		return Command("undo", service)
	case ByPrevious:
		return Command("undo", service) + " " + ToPrevious
	default:
		return ""
	}
}

// ObstacleAdvice says why a site change cannot begin, and how the user can override that. It is empty unless a
// site change waits for a [Plan.Obstacle].
func (p Plan) ObstacleAdvice(service metav1.Object) string {
	if p.State != Waiting || !p.Obstacle.Rejected() {
		return ""
	}
	advice := "a site change cannot begin: " + p.Obstacle.Message
	if p.Obstacle.hasOwnCommands() {
		return advice
	}
	return advice + "; to override this check, run " + Command("accept", service)
}

// hasOwnCommands reports whether the message says how to accept the change, and ends with a command.
func (v Verdict) hasOwnCommands() bool { return v.Reason == datapower.ReasonPeeringUnprotected }

// RestoreCommand returns the command after which the operator restores the [Plan.BlockingSecrets], or "".
func (p Plan) RestoreCommand(service metav1.Object) string {
	tls, password := v1beta3.Peering{}.Secrets(service.GetName())
	isFine := func(name string) bool { return !slices.Contains(p.BlockingSecrets, name) }
	names := slices.DeleteFunc([]string{password, tls}, isFine) // Users can edit the plan, so it only selects names.
	if len(names) == 0 {
		return ""
	}
	return "kubectl delete secret " + strings.Join(names, " ") + " -n " + service.GetNamespace()
}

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
	undo := p.UndoCommand(service)
	restore := p.RestoreCommand(service)
	switch {
	case v.hasOwnCommands() && undo != "":
		return message + " ; to take the change back: " + undo
	case v.hasOwnCommands():
		return message
	case restore != "":
		return message + ": accept the change, or let the operator restore the earlier content with " + restore
	case v.FirstInstallation:
		return message + ": correct or accept the configuration, or run " + Command("retry", service)
	case undo != "" && v.MayPassLater():
		return message + ": correct, retry or accept the change, or run " + undo
	case undo != "":
		return message + ": correct or accept the change, or run " + undo
	case v.MayPassLater():
		return message + ": " + p.Remedy() + ", accept the change, or run " + Command("retry", service)
	}
	return message + ": " + p.Remedy() + ", or accept the change"
}
