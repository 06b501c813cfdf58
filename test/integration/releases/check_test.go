// SPDX-License-Identifier: Apache-2.0

//go:build slow

package releases_test

import (
	"slices"

	"github.com/stretchr/testify/assert"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// This file has the properties. The message of each assertion states one property.

// A property could hold only because no history gets near it. So the default histories must meet these situations.
const (
	rejection          = "the rollout gate rejects a commit"
	refusedOldJob      = "an old job is refused"
	repeatedSuccess    = "the last success passes after a later commit"
	overtakenSuccess   = "the last success is refused after a later commit has become stable"
	promotedFolder     = "deploy --promote promotes its commit"
	promotedNumber     = "rollout promote promotes its revision"
	lateFolderApproval = "deploy --promote meets the soak of another commit"
	lateNumberApproval = "rollout promote meets the soak of another revision"
	fastReturn         = "a return needs no approval"
	removalPlain       = "a plain apply removes a field or key after an undo"
	removalServerSide  = "an apply on the server removes a field or key after an undo"
)

func situations() []string {
	return []string{
		rejection, refusedOldJob, repeatedSuccess, overtakenSuccess, promotedFolder, promotedNumber,
		lateFolderApproval, lateNumberApproval, fastReturn, removalPlain, removalServerSide,
	}
}

// These keys of the deploy record name the newest applied commit and the last success.
const (
	keyApplied = "appliedCommit"
	keySuccess = "commit"
)

// verdict is what the guard against old jobs must do with a commit.
type verdict int

const (
	admitted verdict = iota
	// watching is for an old commit that passes only because it changes no object. Its job records nothing.
	watching
	refused
	// either is for the last success if the stable revision is another one, but is not the release of a later commit.
	// A renewal or an undo leads there.
	either
)

// verdictOn judges a commit before its job runs. The checks of earlier jobs have verified the deploy record.
func (h *history) verdictOn(c commit) verdict {
	newest := h.numberOf(h.now.record[keyApplied])
	isLastSuccess := c.id == h.now.record[keySuccess]
	isStable := func(later commit) bool { return later.release == h.now.stable }
	isOvertaken := !isStable(c) && slices.ContainsFunc(h.commits[c.number+1:], isStable)
	switch {
	case c.number >= newest:
		return admitted
	case isLastSuccess && h.now.plan.Stable == h.revisionOfSuccess:
		return admitted
	case isLastSuccess && !isOvertaken:
		return either
	case h.now.objects.equals(c.objects):
		return watching
	}
	return refused
}

// checkJob checks a run of deploy that nobody has interrupted.
func (h *history) checkJob(c commit, v verdict, before observation, code int) {
	wasRefused := code == failed && h.now.objects.equals(before.objects) && !before.objects.equals(c.objects)
	switch {
	case v == refused || (v == either && wasRefused):
		h.cover(refusedOldJob)
		if v == refused && c.id == before.record[keySuccess] {
			h.cover(overtakenSuccess)
		}
		assert.Equal(h, failed, code, "An old job is refused.")
		assert.Equal(h, before.objects, h.now.objects, "An old job changes no object.")
		assert.Equal(h, before.record, h.now.record, "An old job records nothing.")
		return
	case c.release.isBad():
		h.cover(rejection)
		assert.Equal(h, failed, code, "The job of a bad commit fails.")
	case h.now.isSoaking():
		assert.Equal(h, soaking, code, "A job whose commit waits for an approval exits with 3.")
	default:
		assert.Equal(h, succeeded, code, "The job of a good commit succeeds.")
	}
	isRepeatedRejection := c.release.isBad() && before.objects.release() == c.release // The plan stops such a job.
	if !isRepeatedRejection {
		h.checkApplied(c, v, before)
	}
}

func (h *history) checkApplied(c commit, v verdict, before observation) {
	assert.Equal(h, c.objects, h.now.objects, "A job that passes applies its folder, and leaves no other field or key.")
	switch v {
	case admitted:
		assert.Equal(h, c.id, h.now.record[keyApplied], "A job that passes records its commit.")
	case watching:
		assert.Equal(h, before.record, h.now.record, "An old job that changes no object records nothing.")
	}
	if v == admitted && c.number < h.numberOf(before.record[keyApplied]) {
		h.cover(repeatedSuccess)
	}
	if h.wasUndone && h.removesPart(before.objects.release(), c.release) {
		h.cover(map[bool]string{false: removalPlain, true: removalServerSide}[h.mode.isServerSide])
	}
	h.wasUndone = false
}

// removesPart reports whether an apply must remove a field or a key. With hashed names, a new ConfigMap lacks the key.
func (h *history) removesPart(from, to release) bool {
	removesKey := from.hasHelper && !to.hasHelper && !h.mode.hasHashedNames
	return removesKey || (from.hasVariable && !to.hasVariable) || (from.hasAnnotation && !to.hasAnnotation)
}

// checkSuccess checks the exit code 0 of deploy, with or without --promote. atExit is a reading from just after the
// exit, and isAdmitted is true if the job must have recorded its success.
func (h *history) checkSuccess(c commit, atExit observation, isAdmitted bool) {
	assert.Equal(h, c.objects, atExit.objects, "After a success, the spec and the ConfigMaps equal the folder.")
	assert.Equal(h, []release{c.release}, h.now.running, "After a success, the gateways run the folder.")
	for _, pod := range atExit.pods {
		isReplaced := gatewaypod.Revision(pod) == h.now.plan.Stable || pod.DeletionTimestamp != nil
		assert.True(h, isReplaced, "A job succeeds only after the rollout, but %s had another revision.", pod.Name)
	}
	assert.Empty(h, atExit.unused, "A success deletes the old ConfigMaps.")
	if isAdmitted {
		assert.Equal(h, c.id, h.now.record[keySuccess], "A success is recorded.")
	}
	if h.now.record[keySuccess] == c.id && h.now.record[keyApplied] == c.id {
		h.revisionOfSuccess = h.now.plan.Stable
	}
	h.checkCommitShown(c, isAdmitted)
}

// checkCommitShown checks the row of a job's revision. A later commit may have the same revision, after a revert.
func (h *history) checkCommitShown(c commit, isAdmitted bool) {
	id := h.desiredRow().Commit
	if id == "" && !isAdmitted {
		return
	}
	shown := h.numberOf(id)
	isSameRelease := shown >= 0 && h.commits[shown].release == c.release
	isTooOld := isAdmitted && shown < c.number
	assert.True(h, isSameRelease && !isTooOld,
		"rollout history shows the commit of a job's revision. The job has commit %d, but the row has %d (%q).",
		c.number, shown, id)
}

func (h *history) checkWithdrawnJob(c commit, code int) {
	if assert.NotEqual(h, c.release, h.now.objects.release(), "The undo takes the commit back.") {
		assert.Equal(h, failed, code, "A job fails if its change is taken back.")
		assert.NotEqual(h, c.id, h.now.record[keySuccess], "A job whose change is taken back records no success.")
	}
}

func (h *history) checkApprovalOfFolder(c commit, v verdict, before observation, code int) {
	assert.Equal(h, before.objects, h.now.objects, "deploy --promote applies nothing.")
	hasFolder := before.objects.equals(c.objects)
	if !hasFolder || v == watching {
		assert.Equal(h, before.record, h.now.record, "An approval of a replaced or old commit records nothing.")
	}
	if hasFolder {
		assert.Equal(h, succeeded, code, "deploy --promote succeeds if the cluster has its folder.")
	} else {
		assert.Equal(h, failed, code, "deploy --promote fails if the cluster differs from its folder.")
		assert.Equal(h, before.stable, h.now.stable, "An approval that fails promotes nothing.")
	}
	if before.isSoaking() {
		h.cover(map[bool]string{true: promotedFolder, false: lateFolderApproval}[hasFolder])
	}
}

func (h *history) checkApprovalOfNumber(isOwnRevision bool, before observation, code int) {
	switch {
	case before.isSoaking() && isOwnRevision:
		h.cover(promotedNumber)
		assert.Equal(h, succeeded, code, "rollout promote succeeds for the revision that soaks.")
		assert.Equal(h, before.objects.release(), h.now.stable, "A promoted revision reaches all gateways.")
	case before.isSoaking():
		h.cover(lateNumberApproval)
		assert.Equal(h, failed, code, "rollout promote fails if another revision soaks.")
		assert.Equal(h, before.stable, h.now.stable, "An approval that fails promotes nothing.")
	case !isOwnRevision:
		assert.Equal(h, failed, code, "rollout promote fails if its revision was replaced.")
	}
}

// checkPromotion checks a release that has just reached all gateways.
func (h *history) checkPromotion(approved release, isReturn bool) {
	assert.False(h, h.now.stable.isBad(), "No bad release reaches all gateways.")
	switch {
	case !h.mode.needsApproval:
	case isReturn:
		h.cover(fastReturn)
	default:
		assert.Equal(h, approved, h.now.stable, "Only a return reaches all gateways without its own approval.")
	}
}

// checkRest checks that the service has a reason to rest where it does.
func (h *history) checkRest() {
	desired := h.now.objects.release()
	switch {
	case h.now.isSoaking():
		assert.True(h, h.mode.needsApproval && h.now.hasEditOnTrial(), "Only an edit waits for an approval.")
		assert.False(h, h.isReturn(desired), "A return to the previous release does not soak.")
		assert.Equal(h, desired, h.now.running[1], "The canary runs what the cluster has.")
	case h.now.is(rolloutstate.Rejected):
		assert.True(h, desired.isBad(), "Only a bad release is rejected.")
	default:
		assert.Equal(h, desired, h.now.stable, "The gateways of a stable service run what the cluster has.")
	}
}
