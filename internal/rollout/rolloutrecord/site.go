// SPDX-License-Identifier: Apache-2.0

package rolloutrecord

import (
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// queue returns the record with the place of a new desired revision. before is the record without that revision.
//
// A site change normally waits, and a change of the user does not. These are the special cases:
//
//   - A service keeps a place that it holds. For example, a wrong nodeSelector in the chart values has stalled the
//     service's rollout. The corrected value then reaches that service at once. A stopped service cannot try the
//     correction, and gives its place up.
//   - A service does not wait if no gateway serves, or if its pods are being replaced anyway. A rejected site change
//     replaces no pod, so its correction waits.
//   - A user who writes a waiting value into the spec ends the wait, although the desired template stays the same.
//   - After an undo, only the site's part is left, and that part always waits.
//
// The places limit how many services a wrong value harms at the same time. A user who overrides the value completes
// the rollout, and so frees the place for the next service.
func queue(r Record, before Record, o Observation) Record {
	byUser := isUsersChange(before.Desired, r.Desired) || pinsWaitingValue(r, before) || takesPinBack(r, before)
	isChanged := byUser || r.Desired.Hash != before.Desired.Hash
	keepsPlace := before.Place == rolloutstate.PlaceHeld && (o.Replicas > 0 || byUser)
	if !isChanged || keepsPlace {
		return r
	}
	isUndone := byUser && isSiteOnly(r)
	isDown := o.Set != nil && o.Set.Replicas > 0 && rolloutstate.Count(o.Pods, rolloutstate.Pod.Serves) == 0
	hasFailedSiteChange := isSiteOnly(r) && before.Rejection.Rejected()
	replacesPods := isUnderWay(before, o) && !hasFailedSiteChange
	goesOn := byUser || isDown || replacesPods
	r.Place = rolloutstate.PlaceAwaited
	if goesOn && !isUndone {
		r.Place = rolloutstate.NoPlace
	}
	return r
}

// pinsWaitingValue reports whether the user has edited the spec of a waiting service so that the stable revision no
// longer fits the spec.
func pinsWaitingValue(r Record, before Record) bool {
	waited := before.Place == rolloutstate.PlaceAwaited && r.HasCandidate()
	return waited && editAffectsStable(*r.Stable, before.Desired, r.Desired)
}

// takesPinBack reports whether an edit of the spec has left only the site's part of a candidate.
func takesPinBack(r Record, before Record) bool {
	hadUsersPart := before.HasCandidate() && !isSiteOnly(before)
	return hadUsersPart && isSiteOnly(r) && editsSpec(before.Desired, r.Desired)
}

// forgetTrial makes a site change wait as if no pod had tried it. After the undo of a pinned value, the desired
// template stays the same. Its name and its verdict would otherwise stay too, and the service would stay rejected.
func forgetTrial(r Record, o Observation) Record {
	wasTried := r.Desired.Name != "" || r.Rejection.Rejected()
	isOver := wasTried && !o.anyServes(r.Desired.Name)
	waits := r.Place == rolloutstate.PlaceAwaited && needsPlace(r, o)
	if isOver && waits && isSiteOnly(r) {
		r.Desired.Name = ""
		r.Rejection = rolloutstate.Verdict{}
		r.Failure = rolloutstate.Verdict{}
	}
	return r
}

func needsPlace(r Record, o Observation) bool { return !r.Policy.Manual && !o.SkipsQueue }

// isUnderWay reports whether a rollout that needs no place is unfinished. The StatefulSet shows that if the record has
// no desired revision, as after an upgrade from a release without records.
func isUnderWay(r Record, o Observation) bool {
	if !r.HasDesired() {
		return o.Set != nil && o.Set.Update != "" && o.anyOutdated(o.Set.Update)
	}
	// The record does not know the revision of a StatefulSet that was edited during a pause, so its pods do not count.
	awaitsUpdate := func(pod rolloutstate.Pod) bool {
		isEarlier := pod.Revision != r.Desired.Name && earlierRevision(r, pod.Revision) != nil
		return isEarlier && !pod.Terminating && !pod.GateClosed
	}
	return r.Place == rolloutstate.NoPlace && (r.HasCandidate() || rolloutstate.Count(o.Pods, awaitsUpdate) > 0)
}

// takePlace begins a site change that has waited.
func takePlace(r Record, answers Answers) Record {
	if answers.IsPlaceGranted {
		r.Place = rolloutstate.PlaceHeld
	}
	return r
}

// awaitObstacle lets a site change wait again if it meets an obstacle before a pod has tried it. That frees its place.
func awaitObstacle(r Record, o Observation) Record {
	isSiteChange := isSiteOnly(r) && r.Desired.Hash != r.Stable.Hash // A restart keeps the hash.
	isUntried := isSiteChange && !r.Rejection.Rejected() && o.allServe(r.Stable.Name)
	if isUntried && obstacleOf(r, o).Rejected() {
		r.Place = rolloutstate.PlaceAwaited
	}
	return r
}

// leavePlace ends a wait that has lost its purpose, and frees the place of a finished rollout. A site change with an
// obstacle waits also if the places are unlimited. After a lost record, the obstacle may come from the user's change,
// so that change is blocked instead.
func leavePlace(r Record, o Observation) Record {
	var leaves bool
	switch r.Place {
	case rolloutstate.PlaceHeld:
		leaves = !r.HasCandidate() && o.allServe(r.Desired.Name)
	case rolloutstate.PlaceAwaited:
		hasObstacle := obstacleOf(r, o).Rejected()
		mayGoOn := !needsPlace(r, o) && !hasObstacle
		isBlocked := hasObstacle && len(r.Stable.Spec) == 0 // A recovered revision has no spec.
		stopsWaiting := mayGoOn || isBlocked
		leaves = !r.HasCandidate() || stopsWaiting || cannotStart(r, o)
	}
	if leaves {
		r.Place = rolloutstate.NoPlace
	}
	return r
}

// cannotStart reports whether all pods fail to start with the stable revision. A refusal to create any pod gets the
// same grace period as the search for a node, because a quota may still count a deleted pod.
func cannotStart(r Record, o Observation) bool {
	if len(o.Pods) == 0 {
		return !o.RefusedSince.IsZero() && o.Now.Sub(o.RefusedSince) >= gatewaypod.NodeGracePeriod
	}
	fails := func(pod rolloutstate.Pod) bool { return pod.Runs(r.Stable.Name) && o.failsToStart(pod) }
	return int(rolloutstate.Count(o.Pods, fails)) == len(o.Pods)
}

// withoutWaitingChange returns the record as the pods must follow it now. While a site change waits, pods of any other
// revision return to the stable revision, as after an undo or kubectl rollout restart.
func withoutWaitingChange(r Record, o Observation) Record {
	waits := r.Place == rolloutstate.PlaceAwaited && r.HasCandidate()
	if waits && r.Stable.Name != "" && o.anyOutdated(r.Stable.Name) {
		r.Desired = *r.Stable
	}
	return r
}

// MayTakePlace reports whether a waiting service would try its candidate at once if it got a place.
func MayTakePlace(r Record, o Observation) bool {
	isHalted := o.Paused || o.Replicas == 0
	if r.Place != rolloutstate.PlaceAwaited || isHalted || rolloutstate.IsRestoring(o.Pods) {
		return false
	}
	state, _ := stateOf(r, o)
	return state == rolloutstate.Waiting && !obstacleOf(r, o).Rejected()
}
