// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import "github.com/datapower-operator/datapower-operator/api/datapower"

const abortMessage = "a person has aborted the change"

// abort rejects the candidate that the user has named. An abort replaces a rejection of the gate, which ends sooner.
func abort(r Record, o Observation) Record {
	if asksForAbort(r, o) && !isAborted(r) {
		r.Rejection = r.Policy.Reject(datapower.ReasonAborted, abortMessage)
	}
	return r
}

// asksForAbort reports whether the service's annotation names a candidate of the rollout gate.
func asksForAbort(r Record, o Observation) bool {
	return r.hasGatedCandidate() && o.Aborted != "" && o.Aborted == r.Desired.Name
}

func isAborted(r Record) bool { return r.Rejection.Under(r.Policy).IsAborted() }

// keepAbort makes the abort of an edit outlast each change that is no further edit. before is the record without the
// change, and has an abort.
func keepAbort(r Record, before Record, o Observation) Record {
	isSameTemplate := r.Desired.Hash == before.Desired.Hash
	hasSameEdit := before.HasUnstableEdit() && !hasUserEdit(before.Desired, r.Desired)
	isKept := r.HasCandidate() && (isSameTemplate || hasSameEdit)
	if !isKept {
		return r
	}
	r = withoutOldRetry(r, before, o)
	r.Rejection = r.Policy.Reject(datapower.ReasonAborted, abortMessage)
	r.Rejection.IsKept = before.Rejection.IsKept || !isSameTemplate
	return r
}
