// SPDX-License-Identifier: Apache-2.0

package rolloutstate

import "k8s.io/utils/ptr"

// Admits reports whether the pods of a revision may get traffic. next is the revision that Kubernetes creates pods
// from.
func (p Plan) Admits(revision, next string) bool {
	switch {
	case p.Policy.Manual: // The user decides which pods run which revision.
		return true
	case p.FirstInstallation:
		return p.Policy.Requests == "" && p.State != Rejected && revision == next
	}
	return revision != "" && revision == p.Stable
}

// admits is [Plan.Admits] for the plan that follows from the record.
func (r Record) admits(revision string) bool {
	plan := Plan{Policy: r.Policy, FirstInstallation: r.Stable == nil, Stable: ptr.Deref(r.Stable, Revision{}).Name}
	return plan.Admits(revision, revision)
}

// AwaitsVerdict reports whether the rollout gate checks the desired revision. It checks a first installation only if
// there are requests, because there is no old gateway to compare objects with.
func (p Plan) AwaitsVerdict() bool {
	if p.FirstInstallation {
		return p.Policy.Requests != "" && !p.Verdict.Rejected()
	}
	return p.State == Verifying
}

// ShownState returns the state that users see. It is Verifying also while a first installation waits for its requests.
func (p Plan) ShownState() State {
	if p.AwaitsVerdict() {
		return Verifying
	}
	return p.State
}
