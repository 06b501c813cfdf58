// SPDX-License-Identifier: Apache-2.0

package rolloutstate

// Change is the result of rendering the chart.
type Change struct {
	Revision Revision
	Policy   Policy
	// PreviousReplicas is [Observation.Replicas] without the change.
	PreviousReplicas int32
}

// Next returns the record after an observation and a change, which may be nil. It owns the order of all transitions.
//
// The observation comes first, because a promotion or a rejection belongs to the revision that was desired until now.
// The observation is applied again after the change, because the pods may already run the new revision. A retry comes
// last, so that it ends the newest rejection.
//
// Before the call, use [Record.NeedsRecovery] to complete a lost record. Afterwards, use [Record.MayTakePlace] to ask
// for a place, and [Decide] to get the plan.
func (r Record) Next(o Observation, change *Change) Record {
	if change != nil {
		earlier := o
		earlier.Replicas = change.PreviousReplicas
		before := r.observe(earlier).keepSupport(r, o.Pods)
		r = before.desire(change.Revision, change.Policy).updateStable(before).explain(before)
		r = r.keepRejection(before, o).queue(before, o).keepSupport(before, o.Pods)
	}
	return r.observe(o).keepSupport(r, o.Pods).retry(o)
}
