package rolloutrecord

import "github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"

// noteRendering stores what a change was rendered from, and the rest of its StatefulSet.
func noteRendering(r Record, change Change) Record {
	r.Namespace = change.Namespace
	r.Inputs = change.Inputs
	r.StatefulSet = change.StatefulSet
	r.IsMonitored = change.IsMonitored
	return r
}

// desire returns the record after the chart has rendered a revision. A rejection ends when the template changes, unless
// [keepRejection] keeps it.
func desire(r Record, rendered Revision, policy rolloutstate.Policy) Record {
	if rendered.Hash != r.Desired.Hash {
		r.Rejection = rolloutstate.Verdict{}
		r.Failure = rolloutstate.Verdict{}
	}
	for _, known := range []*Revision{r.Previous, r.Replaced, r.Stable, &r.Desired} {
		if known != nil && known.Hash == rendered.Hash {
			rendered.Name = known.Name
		}
	}
	if r.Stable != nil && r.Stable.Support == nil { // The first guess must outlast later changes.
		r.Stable = new(*r.Stable)
		r.Stable.Support = rendered.Support
	}
	rendered.Mistakes = markAdded(r, rendered)
	if policy.Gate != nil {
		policy.Retry = r.Policy.Retry
	}
	r.Desired = rendered
	r.Policy = policy
	return refreshStable(r)
}

// promote stores a rejection, or makes the desired revision stable once it has passed, was accepted or has worked.
func promote(r Record, o Observation) Record {
	isStable := r.Stable != nil && !r.HasCandidate()
	isChecked := r.Policy.Gate != nil || r.Rejection.Under(r.Policy).Rejected() || mistakeObstacle(r, o) != ""
	accepted := isChecked && isAccepted(r, o)
	if isStable || (r.Desired.Name == "" && !accepted) {
		return r
	}
	var verdict rolloutstate.Verdict
	if o.VerdictFor == r.Desired.Name {
		verdict = o.Verdict.Under(r.Policy)
	}
	if verdict.Rejected() && !r.Rejection.Under(r.Policy).Rejected() {
		r.Rejection = verdict
	}
	isHeld := verdict.SoakEnded != 0 && holdsSoak(r, o)
	isProven := (verdict.Passed && !isHeld) || hasWorked(r, o)
	if accepted || (isProven && !isAborted(r)) {
		r = retireStable(r)
		r.Stable = new(r.Desired)
		r.Rejection = rolloutstate.Verdict{}
	}
	return r
}

// isAccepted reports whether the user has accepted the desired revision by its name, or by
// [rolloutstate.Plan.Withheld].
func isAccepted(r Record, o Observation) bool {
	return o.Accepted != "" && (o.Accepted == r.Desired.Name || o.Accepted == r.Desired.Hash)
}

// learnNames notes the name that Kubernetes has given to the template in the StatefulSet.
func learnNames(r Record, set *Set) Record {
	isReliable := set != nil && set.InSync && !set.MaybeEdited
	if !isReliable || set.Update == "" {
		return r
	}
	if set.Plan.IsLegacy() { // Nothing says which template this is, and an empty revision must not get its name.
		return r
	}
	switch written := set.Plan; {
	case !written.Stage.HasStableTemplate() && written.Hash == r.Desired.Hash:
		r.Desired.Name = set.Update
	case r.Stable != nil && written.Hash == r.Stable.Hash:
		if !r.HasCandidate() {
			r.Desired.Name = set.Update
		}
		r.Stable = new(*r.Stable)
		r.Stable.Name = set.Update
	}
	return r
}

// refreshStable gives the stable revision the newest spec that went with its template.
func refreshStable(r Record) Record {
	if r.Stable != nil && !r.HasCandidate() {
		r.Stable = new(r.Desired)
		r.Rejection = rolloutstate.Verdict{}
	}
	return r
}

// hasWorked reports whether the pods show, without a verdict, that the desired revision works.
func hasWorked(r Record, o Observation) bool {
	name := r.Desired.Name
	switch {
	case !o.anyServes(name):
		return false
	case r.Stable == nil: // There is nothing to go back to on the first installation.
		return true
	case r.Policy.Gate != nil: // The user has undone a rollout that had not reached all pods yet.
		return wasStable(r, name) && !needsSoak(r)
	}
	// Kubernetes advances its current revision when all pods are ready, and a pod may have failed since.
	isCurrent := o.Set != nil && o.Set.Current == name
	return o.allServe(name) || (o.allRun(name) && isCurrent)
}
