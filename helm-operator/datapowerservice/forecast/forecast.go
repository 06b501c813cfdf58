// SPDX-License-Identifier: Apache-2.0

// Package forecast names the effect of a change, given what the operator's own steps have decided about that change.
package forecast

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/move"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/foreign"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
	"github.com/datapower-operator/datapower-operator/internal/util/denial"
)

// The effects of a change.
const (
	Nothing = "nothing" // No object changes.
	Update  = "update"  // Objects change, but no gateway restarts.
	Restart = "restart" // Gateways restart, and at least one serves meanwhile.
	Outage  = "outage"  // No gateway serves for some time, or clients lose a port or a host.
	Blocked = "blocked" // The operator records the change, but lets it reach no gateway.
	Refused = "refused" // The API server or the operator does not take the change.
	Unknown = "unknown" // Something could not be read or tried.
)

// Forecast is the predicted effect of a change on one service.
type Forecast struct {
	// Effect is nothing, update, restart, outage, blocked, refused or unknown.
	Effect string `json:"effect"`
	// Restarts is the number of gateways that restart, and Gateways is the number of gateways after the change.
	Restarts int32 `json:"restarts"`
	Gateways int32 `json:"gateways"`
	// Protection lists what guards the rollout: gate, soak, extra pod, peering or manual.
	Protection []string `json:"protection,omitempty"`
	Cause      string   `json:"cause,omitempty"`
	// WaitsFor lists what must come first: place, licence or pause.
	WaitsFor []string `json:"waitsFor,omitempty"`
	Notes    []string `json:"notes,omitempty"`
	// Findings are the mistakes and warnings in the files that new gateways start from.
	Findings []string `json:"findings,omitempty"`
	// Move is nil unless the service awaits its move from another operator. Notes has its notes and obstacles too.
	Move *move.Result `json:"-"`
	// Unchecked names what the user may not read.
	Unchecked []string `json:"-"`
	// MissingSecrets is [kind.BlockedError.MissingSecrets].
	MissingSecrets []string `json:"-"`
}

// OfError returns the forecast for a step that has failed. service is nil unless the API server takes the service.
func OfError(err error, service *v1beta3.DataPowerService) Forecast {
	out := Forecast{Effect: Unknown, Cause: err.Error()}
	blocked, isUnusable := errors.AsType[*kind.BlockedError](err)
	if isUnusable {
		out.MissingSecrets = blocked.MissingSecrets
	}
	isRefused := isUnusable || apply.Refused(err)
	_, lacksPermission := denial.Find(err.Error())
	if isRefused && !lacksPermission {
		out.Effect = Refused
	}
	if service != nil && !foreign.WantsGateways(service) { // The operator then deploys the stable revision.
		out.Notes = []string{"the service stops nevertheless"}
	}
	return out
}

// Of returns the forecast for a change that the operator can deploy.
func Of(f Facts) Forecast {
	out := Forecast{Gateways: f.gateways(), Restarts: f.restarts(), Protection: f.protection(), WaitsFor: f.waits()}
	out.Effect, out.Cause = f.effect()
	out.Unchecked = f.Unchecked
	if out.Restarts > 0 || out.Gateways > f.gatewaysBefore() {
		out.Findings = f.findings()
	}
	if out.Effect == Blocked {
		out.Restarts = 0
	}
	out.Notes = f.sideEffects()
	_, whyInterrupted := f.interruption()
	if out.Effect == Outage && out.Gateways > 0 && whyInterrupted != "" {
		out.Notes = append(out.Notes, whyInterrupted)
	}
	if soak := f.soak(); soak != "" {
		out.Notes = append(out.Notes, soak)
	}
	if kept := f.lastGateway(); kept != "" {
		out.Notes = append(out.Notes, kept+" is the only ready gateway, and restarts only after another one is ready")
	}
	if verdict := f.verdict(); out.Effect == Blocked && verdict.Rejected() && verdict.MayPassLater() {
		retry := rolloutstate.Command("retry", f.Service)
		out.Notes = append(out.Notes, "the gate found this earlier, so if the cause was temporary, run "+retry)
	}
	if advice := rolloutrecord.Decide(f.Staged.Record, f.Staged.Observation).ObstacleAdvice(f.Service); advice != "" {
		out.Notes = append(out.Notes, advice)
	}
	if f.Move != nil {
		out.Move = f.Move
		for _, obstacle := range f.Move.Obstacles {
			out.Notes = append(out.Notes, "cannot move yet: "+obstacle.Cause)
		}
		out.Notes = append(out.Notes, f.Move.Notes...)
	}
	if f.HeldVersion != "" && out.Cause != f.HeldVersion {
		out.Notes = append(out.Notes, f.HeldVersion)
	}
	return out
}

func (f Facts) effect() (effect, cause string) {
	verdict := f.verdict()
	hadGateways := f.gatewaysBefore() > 0
	isInterrupted, _ := f.interruption()
	switch {
	case hadGateways && f.gateways() == 0:
		return Outage, "the service stops"
	case f.IsVersionBlocked && f.restarts() == 0: // Another change goes on with the old version.
		return Blocked, f.HeldVersion
	case verdict.Rejected():
		return Blocked, strings.TrimPrefix(rolloutstate.CleanCause(f.Staged.Record.Cause)+": "+verdict.Message, ": ")
	case isInterrupted, hadGateways && len(f.withdrawn()) > 0:
		return Outage, f.cause()
	case f.restarts() > 0:
		return Restart, f.cause()
	case len(f.written()) > 0, len(f.deleted()) > 0:
		return Update, f.cause()
	}
	return Nothing, ""
}

// cause says why gateways restart, or else which objects are written.
func (f Facts) cause() string {
	switch {
	case f.isForeign():
		return "the move from another operator"
	case f.restarts() > 0:
		return rolloutstate.CleanCause(f.Staged.Record.Cause)
	case f.Staged.Set == nil && len(f.written()) > 0:
		return "creates the gateways"
	}
	return strings.Join(f.written(), ", ")
}

// sideEffects names what the number of restarts does not show.
func (f Facts) sideEffects() (notes []string) {
	if f.Staged.Set != nil && f.gatewaysBefore() != f.gateways() {
		notes = append(notes, fmt.Sprintf("%d to %d gateways", f.gatewaysBefore(), f.gateways()))
	}
	if withdrawn := f.withdrawn(); len(withdrawn) > 0 {
		notes = append(notes, "closes "+strings.Join(withdrawn, ", "))
	}
	if deleted := f.deleted(); len(deleted) > 0 {
		notes = append(notes, "deletes "+strings.Join(deleted, ", "))
	}
	return notes
}

func (f Facts) written() (names []string) {
	for _, d := range f.differences {
		if d.IsWritten {
			names = append(names, d.Ref.String())
		}
	}
	return names
}

func (f Facts) deleted() (names []string) {
	for _, d := range f.differences {
		if d.After == nil {
			names = append(names, d.Ref.String())
		}
	}
	return names
}

// findings returns all certain mistakes, and then the other warnings.
func (f Facts) findings() (all []string) {
	for _, mistake := range f.Staged.Record.Desired.Mistakes {
		all = append(all, mistake.Place+": "+mistake.Message)
	}
	for _, warning := range f.Warnings {
		if !slices.Contains(all, warning) {
			all = append(all, warning)
		}
	}
	return all
}

func (f Facts) protection() []string {
	policy := f.Staged.Record.Policy
	return holding(map[string]bool{
		"gate": policy.Gate != nil, "extra pod": policy.Surge, "manual": policy.Manual,
		"peering": policy.Operated && f.IsMonitored, "soak": f.soak() != "",
	})
}

// soak says how long the canary of the change serves clients. It is empty if the change does not soak.
func (f Facts) soak() string {
	plan := rolloutrecord.Decide(f.Staged.Record, f.Staged.Observation)
	if !plan.NeedsSoak() || plan.Verdict.Rejected() || f.restarts() == 0 {
		return ""
	}
	note := "the canary soaks for " + plan.Policy.SoakTime().String()
	if plan.Policy.NeedsPromotion() {
		note = "the canary soaks " + rolloutstate.UntilPromotion
	}
	if f.gateways() == 1 && !plan.Policy.Surge {
		note += "; as the only gateway it gets all traffic, and only a restart or a lack of readiness rejects it"
	}
	return note
}

func (f Facts) waits() []string {
	isPaused := operating.Of(f.Service.Annotations).Pause.Active()
	holdsRollout := rolloutstate.PauseRequested(f.Service) && f.restarts() > 0
	return holding(map[string]bool{
		"place":   f.Staged.Record.Place == rolloutstate.PlaceAwaited && !f.isForeign(),
		"licence": f.HeldVersion != "", "pause": isPaused || holdsRollout,
	})
}

// holding returns the sorted names whose condition is true.
func holding(conditions map[string]bool) []string {
	maps.DeleteFunc(conditions, func(_ string, holds bool) bool { return !holds })
	return slices.Sorted(maps.Keys(conditions))
}
