// SPDX-License-Identifier: Apache-2.0

package rollouts

import (
	"context"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutrecord"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

// decide runs the state machine, and reads what the state machine needs. change may be nil.
func (s *Stager) decide(
	ctx context.Context, in kind.Staging, record rolloutrecord.Record, o rolloutrecord.Observation,
	change *rolloutrecord.Change,
) (_ rolloutrecord.Record, plan rolloutstate.Plan, err error) {
	wanted := ptr.Deref(change, rolloutrecord.Change{Revision: record.Desired, Policy: record.Policy})
	o.SkipsQueue = s.skipsQueue(in, wanted.Policy)
	if len(wanted.Revision.Peerings) > 0 {
		o.Peerings, err = s.readPeerings(ctx, in, record)
		if err != nil {
			return record, plan, err
		}
	}

	record = rolloutrecord.Next(record, o, change)
	if err := rolloutrecord.CheckLimits(record); err != nil { // The next process would refuse such a record.
		return record, plan, err
	}
	answers, err := s.answer(ctx, in, record, o)
	if err != nil {
		return record, plan, err
	}
	record, plan = rolloutrecord.Conclude(record, o, answers)
	return record, plan, nil
}

// answer finds out what [rolloutrecord.Conclude] needs to know about the result of [rolloutrecord.Next].
func (s *Stager) answer(
	ctx context.Context, in kind.Staging, record rolloutrecord.Record, o rolloutrecord.Observation,
) (answers rolloutrecord.Answers, err error) {
	if o.Set == nil && record.HasCandidate() {
		answers.IsStableUnusable, err = s.isStableUnusable(ctx, record)
		if err != nil || answers.IsStableUnusable { // Without a stable revision, no change waits for a place.
			return answers, err
		}
	}
	// Only a candidate of the present inputs gets a place, because the administrator may have reverted the value that
	// caused an earlier candidate.
	if in.IsCurrent && rolloutrecord.MayTakePlace(record, o) {
		answers.IsPlaceGranted, err = s.Places.Grant(ctx, client.ObjectKeyFromObject(in.Resource))
	}
	return answers, err
}

// skipsQueue reports whether the site changes of a service need no place. An update strategy that is left to the user
// counts as the manual mode.
func (s *Stager) skipsQueue(in kind.Staging, policy rolloutstate.Policy) bool {
	hasOwnStrategy := !policy.Operated && in.Ignored.Covers(statefulSetKind.Kind, "/spec/updateStrategy")
	return hasOwnStrategy || s.Places.IsUnlimited()
}
