// SPDX-License-Identifier: Apache-2.0

package rolloutstate

// Admits reports whether the pods of a revision may get traffic. next is the revision that Kubernetes creates pods
// from.
func (p Plan) Admits(revision, next string) bool {
	switch {
	case p.Policy.Manual && p.State != Rejected: // The user decides which pods run which revision.
		return true
	case p.FirstInstallation:
		return p.Policy.Requests == "" && p.State != Rejected && revision == next
	}
	return revision != "" && revision == p.Stable
}

// AdmitsEdits reports whether pods may get traffic if a user edits their template while reconciliation is paused. That
// requires that the user edits the stable template, and that the client Service selects pods of any revision.
func (p Plan) AdmitsEdits() bool {
	hasStableTemplate := !p.FirstInstallation && (p.Desired == p.Stable || p.State == Waiting)
	return hasStableTemplate && !p.IsNarrowed && p.Selected == ""
}

// Withholds reports whether a revision that the plan does not know gets no traffic while reconciliation is paused.
func (p Plan) Withholds(revision string) bool {
	return revision != p.Desired && !p.Admits(revision, revision) && !p.AdmitsEdits()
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
