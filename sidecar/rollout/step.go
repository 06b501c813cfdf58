// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta1"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/rollout/successor"
	"github.com/datapower-operator/datapower-operator/internal/service/operating"
	"github.com/datapower-operator/datapower-operator/sidecar/gate/verifier"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/owned"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
)

// Advance observes, decides, reports and carries out the next step of a rollout. wait says why running gateways must be
// left alone, and is empty if they need not. soon means that more steps follow without a change of a pod.
func (r *Roller) Advance(
	ctx context.Context, service *v1beta3.DataPowerService, current *v1beta1.DataPowerRollout,
	set *appsv1.StatefulSet, found *inspection.Inspection, patience *peering.Patience, wait string,
) (soon bool, err error) {
	gateways := verifier.Gateways{Service: service, Set: set, Pods: found.Pods}
	current, err = r.verifier().RejectLostCanary(ctx, gateways, current)
	if err != nil {
		return false, err
	}
	state, err := r.observe(ctx, service, set, found, patience, wait)
	if err != nil {
		return false, err
	}
	state.ownVerdict = rolloutstate.VerdictOf(current).Under(state.Plan.Policy)
	state.soakStep = soakStepOf(service, current, state.Plan)
	step := Decide(state)
	patience.Start(step.Waits...)
	if err := r.checkSuccessor(ctx, set, step.Delete); errors.Is(err, successor.ErrRefused) {
		refusal := Step{
			Ordinal: step.Ordinal, Stopped: true, Reason: datapower.ReasonSuccessorRefused, Message: err.Error(),
		}
		return false, r.report(ctx, service, current, state, refusal)
	} else if err != nil {
		return false, err
	}
	// The event of a deleted pod causes the next report at once.
	if isRoutine := step.Delete != nil && !step.Stopped && current.Status.WorkInProgress; !isRoutine {
		if err := r.report(ctx, service, current, state, step); err != nil {
			return false, err
		}
	}
	if r.move(ctx, service, found, step.Moves, patience); step.Delete == nil {
		return len(step.Moves) > 0, nil
	}
	eventType := corev1.EventTypeNormal
	if step.Stopped || state.Unknown != "" {
		eventType = corev1.EventTypeWarning
	}
	isDeleted, err := r.deleter().Delete(ctx, set, found, deletion(service, step.Delete, eventType, step.Message))
	return !isDeleted && err == nil, err
}

// accessReasons are the failures of an inspection that another revision can mend.
var accessReasons = []peering.Reason{
	inspection.ReasonInterfaceOff, inspection.ReasonCredentialsMissing, inspection.ReasonPasswordHashed,
	inspection.ReasonCredentialsRefused, inspection.ReasonNotAuthorized, inspection.ReasonCertificateNotTrusted,
}

// observe returns everything that the next step is decided from.
func (r *Roller) observe(
	ctx context.Context, service *v1beta3.DataPowerService, set *appsv1.StatefulSet, found *inspection.Inspection,
	patience *peering.Patience, wait string,
) (state State, err error) {
	plan := rolloutstate.PlanOf(set)
	if plan.IsLegacy() && service.Spec.RolloutGate != nil {
		plan.State = rolloutstate.Paused // No canary can be promoted until the helm-operator has written a plan.
	}
	state = State{
		Set: set, Pods: found.Pods, Gateways: found.Gateways, Plan: plan, Verdict: plan.Verdict,
		Paused:   operating.Of(service.Annotations).PauseRollout,
		Accepted: rolloutstate.Accepted(service, set.Status.UpdateRevision),
		Overdue:  patience.Timers().Overdue, now: r.Clock.Now(),
	}
	lacksOnlyAccess := true
	for _, gw := range found.Gateways {
		problem := found.Problems[gw.UID]
		if !gw.Ready || gw.Terminating || problem.Reason == "" {
			continue
		}
		if lacksOnlyAccess { // Otherwise Unknown names the gateway that blocks the update already.
			state.Unknown = fmt.Sprintf("pod %s: %s", gw.Name, problem.Message)
			lacksOnlyAccess = gw.Outdated && slices.Contains(accessReasons, problem.Reason)
		}
		// Kubernetes needs almost a minute to notice that a node is lost.
		isSilent := problem.Passing || problem.Reason == inspection.ReasonUnreachable
		if isSilent && !patience.Overdue(peering.Long("answer", gw.UID)) {
			wait = cmp.Or(wait, "the gateway in pod "+gw.Name+" does not respond, and its node may be lost")
		}
	}
	if wait != "" {
		state.Reason = datapower.ReasonWaitingForPods
		state.Wait = wait
	}
	if state.Unknown != "" && lacksOnlyAccess {
		state.MayMendAccess, err = r.changesAccess(ctx, set, found)
	}
	if state.MayMendAccess {
		waiveInaccessible(found)
	}
	return state, err
}

// waiveInaccessible lets the rollout replace the outdated gateways that deny the operator access.
func waiveInaccessible(found *inspection.Inspection) {
	for _, gw := range found.Gateways {
		if gw.Outdated && slices.Contains(accessReasons, found.Problems[gw.UID].Reason) {
			gw.Waived = true
		}
	}
}

func (r *Roller) deleter() owned.Deleter {
	return owned.Deleter{Client: r.Client, Inspector: r.Inspector, Recorder: r.Recorder}
}

func deletion(service *v1beta3.DataPowerService, pod *corev1.Pod, eventType, why string) owned.Deletion {
	note := "deleted pod " + pod.Name + ": " + strings.ReplaceAll(why, "pod "+pod.Name+" ", "the pod ")
	return owned.Deletion{Pod: pod, Regarding: service, Type: eventType, Action: "Rollout", Note: note}
}
