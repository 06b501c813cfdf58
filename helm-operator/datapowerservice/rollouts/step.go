// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"context"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/datapowerservice/assembly"
	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// NextStep returns the next step, and the record that the step must save, or nil. The caller sets [kind.Step.Record].
// NextStep sends no request while the plan and the record stay the same.
func (s *Stager) NextStep(
	ctx context.Context, in kind.Staging,
) (step kind.Step, toSave *rolloutrecord.Record, err error) {
	set, err := setOf(ctx, s.Cached, in.Resource)
	if err != nil || !isSettled(set, in) {
		return step, nil, err // The next change of the StatefulSet starts another reconcile.
	}
	// A rollback must not wait for the assembly of large inputs, which precedes the repair of drift.
	if in.Deployed && !in.Busy && !in.Unedited(statefulSetKind, set) {
		return step, nil, nil // The next reconcile sees the drift, and repairs it.
	}
	// If a change was recorded but not written, only a deployment may write it. The user may have reverted the change.
	record := s.recordFor(in, set)
	written := rolloutstate.PlanOf(set)
	isUnwritten := record.Contradicts(in.DeployedInputs) && written.Hash != record.Desired.Hash
	if record.StatefulSet == nil || isUnwritten {
		return step, nil, kind.ErrNotStaged
	}
	record, observed, err := s.observe(ctx, in, set)
	if err != nil {
		return step, nil, err
	}
	record, plan, err := s.decide(ctx, in, record, observed, nil)
	if err != nil {
		return step, nil, err
	}
	changesStable := observed.RuleRemoval != nil
	step.NeedsRecord = changesStable || needsRecord(plan, written, record.Place, s.Record().Place)
	// The pods of a candidate were not checked if the service had no pods at that time. So they are checked again
	// before Kubernetes may create pods from the candidate.
	entersUseDesired := plan.Stage == rolloutstate.UseDesired && written.Stage != rolloutstate.UseDesired
	bringsTemplate := entersUseDesired || plan.Hash != written.Hash
	step.HasUncheckedPods = record.HasCandidate() && !plan.Stage.HasStableTemplate() && bringsTemplate
	isReleased, err := s.tryRelease(ctx, in, record, set)
	if err != nil {
		return step, &record, err
	}
	needsRepair := isReleased || (observed.Set.MaybeEdited && !in.Busy)
	if !needsRepair && equality.Semantic.DeepEqual(plan, written) {
		return step, &record, nil
	}
	if key, _ := assembly.SealKey(ctx, in.Resource, in.Cluster); step.NeedsRecord && key == "" {
		return step, &record, nil // The record cannot be saved without its key.
	}
	log.FromContext(ctx).V(1).Info("Advancing the rollout",
		"state", plan.State, "stage", plan.Stage, "stable", plan.Stable, "desired", plan.Desired)
	step.Workload, err = s.statefulSetFor(ctx, in, record, plan, set)
	return step, &record, err
}

// needsRecord reports whether a step must wait until the record is saved. Only a promotion and a new place need the
// record. Otherwise a quota could keep the pods from going back.
func needsRecord(plan, written rolloutstate.Plan, place, saved rolloutstate.Place) bool {
	isPromoted := plan.Stable != written.Stable && plan.Stage == rolloutstate.UseDesired
	return isPromoted || (place == rolloutstate.PlaceHeld && saved != place)
}

// isSettled reports whether a cached StatefulSet belongs to the service, and shows the effect of the last write.
func isSettled(set *appsv1.StatefulSet, in kind.Staging) bool {
	if set == nil || set.DeletionTimestamp != nil {
		return false
	}
	isOwn := apply.OwnerOf(in.Resource).MayWrite(set) == nil
	isObserved := set.Status.ObservedGeneration == set.Generation
	return isOwn && isObserved && !in.Objects.Outdated(statefulSetKind, set)
}
