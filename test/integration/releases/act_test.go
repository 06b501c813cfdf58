// SPDX-License-Identifier: Apache-2.0

//go:build slow

package releases_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"sync"

	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/test/lib/env"
	"github.com/datapower-operator/datapower-operator/test/lib/guide"
)

// This file has what a team does. Each command is followed by [history.rest], which checks the properties that hold
// after any command.

const deployScript = "./deploy.sh"

// history is one team with its repository and its service.
type history struct {
	*env.Env
	mode   mode
	random *rand.Rand
	// drawn has the names of the events so far.
	drawn []string

	repository string
	project    guide.Project
	// templates has the files that a release edits, without those edits.
	templates map[string]string
	commits   []commit
	approvals []approval

	// now is the service as it was at its last rest.
	now observation
	// previous is the release before the stable one. A return to that release needs no approval if isWayBack is true.
	previous  release
	isWayBack bool
	// wasUndone is true from an undo until the next successful job.
	wasUndone bool
	// revisionOfSuccess is the name of the stable revision after the last recorded success.
	revisionOfSuccess string

	steps   []string
	last    result
	covered *sync.Map
}

// approval has the two commands that the plugin has printed for a soaking commit. A person may run them much later.
type approval struct {
	commit commit
	// checkout is the folder of the job that has printed byFolder.
	checkout           string
	byFolder, byNumber string
	number             int64
}

func (h *history) note(format string, args ...any) {
	h.steps = append(h.steps, fmt.Sprintf(format, args...))
}
func (h *history) cover(name string) { h.covered.Store(name, true) }
func (h *history) hasPrevious() bool { return h.previous != release{} }

// begin deploys the first commit, which needs no approval.
func (h *history) begin() {
	h.note("0. the first installation")
	h.createProject()
	h.Apply(env.Monitor("shop", "lifecycleDebounceMs: 1000"))
	first := h.commitRelease(release{script: goodScript(0), hasVariable: true, hasAnnotation: true, hasHelper: true})
	require.Equal(h, succeeded, h.run(first.checkout, deployScript).code)
	h.now = h.awaitRest()
	h.checkSuccess(first, h.now, true)
}

func (h *history) mergeGood() { h.deployNew(h.commitRelease(h.drawGoodRelease())) }
func (h *history) mergeBad()  { h.deployNew(h.commitRelease(h.drawRelease(badScript(len(h.commits))))) }

func (h *history) revert() {
	h.git("revert --no-edit HEAD")
	h.deployNew(h.addCommit(h.commits[len(h.commits)-2].release))
}

func (h *history) deployNew(c commit) { h.deploy(c, c.checkout) }
func (h *history) repeatNewestJob()   { h.deployNew(h.newestCommit()) }

// repeatOldJob uses either a clone that has the later commits, or the job's first clone, which lacks them.
func (h *history) repeatOldJob() {
	old := drawRecent(h, h.commits[:len(h.commits)-1])
	if h.random.IntN(2) == 0 {
		h.note("   commit %d runs in its first clone", old.number)
		h.deploy(old, old.checkout)
		return
	}
	h.note("   commit %d runs in a new clone", old.number)
	h.deploy(old, h.clone(old))
}

// deploy runs the job of a commit.
func (h *history) deploy(c commit, checkout string) {
	before := h.now
	verdict := h.verdictOn(c)
	done := h.run(checkout, deployScript)
	atExit := h.observe()
	h.rest(release{})
	h.checkJob(c, verdict, before, done.code)
	switch done.code {
	case succeeded:
		h.checkSuccess(c, atExit, verdict == admitted)
	case soaking:
		h.checkCommitShown(c, verdict == admitted)
		h.keepApproval(c, checkout, done.output)
	}
}

var (
	printedByFolder = regexp.MustCompile(`(?m)(\./deploy\.sh|kubectl datapower deploy) .*--promote.*$`)
	printedByNumber = regexp.MustCompile(`kubectl datapower rollout promote shop` +
		`(?: (?:-n|--namespace)[ =][\w-]+)? --revision=(\d+)(?: (?:-n|--namespace)[ =][\w-]+)?`)
)

// keepApproval keeps the command that a job has printed, and the command that rollout status prints.
func (h *history) keepApproval(c commit, checkout, output string) {
	byFolder := printedByFolder.FindString(output)
	require.NotEmpty(h, byFolder, "The exit code 3 prints deploy --promote.")
	status := h.run(checkout, h.rollout("status --timeout=5m"))
	require.Equal(h, soaking, status.code)
	byNumber := printedByNumber.FindStringSubmatch(status.output)
	require.NotNil(h, byNumber, "rollout status prints rollout promote with --revision.")
	number, err := strconv.ParseInt(byNumber[1], 10, 64)
	require.NoError(h, err)
	h.approvals = append(h.approvals, approval{
		commit: c, checkout: checkout, byFolder: byFolder, byNumber: byNumber[0], number: number,
	})
}

func (h *history) approveFolder() { h.runByFolder(drawRecent(h, h.approvals)) }
func (h *history) approveNumber() { h.runByNumber(drawRecent(h, h.approvals)) }

// mergeBeforeApproval lets the next commit replace the canary before the person runs either approval. The
// person then approves the newest canary by its number, which records no success, and repeats the last successful job.
func (h *history) mergeBeforeApproval() {
	late := h.approvals[len(h.approvals)-1]
	h.mergeGood()
	h.runByFolder(late)
	h.runByNumber(late)
	h.runByNumber(h.approvals[len(h.approvals)-1])
	lastSuccess := h.commits[h.numberOf(h.now.record[keySuccess])]
	h.note("   commit %d runs again", lastSuccess.number)
	h.deploy(lastSuccess, lastSuccess.checkout)
}

func (h *history) runByFolder(a approval) {
	h.cover(approvalByFolder)
	h.note("   the approval is for commit %d", a.commit.number)
	before := h.now
	verdict := h.verdictOn(a.commit)
	done := h.run(a.checkout, a.byFolder)
	atExit := h.observe()
	h.rest(a.commit.release)
	h.checkApprovalOfFolder(a.commit, verdict, before, done.code)
	if done.code == succeeded {
		h.checkSuccess(a.commit, atExit, verdict == admitted)
	}
}

func (h *history) runByNumber(a approval) {
	h.cover(approvalByNumber)
	h.note("   the approval is for commit %d", a.commit.number)
	before := h.now
	isOwnRevision := h.desiredRow().Revision == a.number
	done := h.run(a.checkout, a.byNumber)
	h.rest(a.commit.release)
	h.checkApprovalOfNumber(isOwnRevision, before, done.code)
}

func (h *history) undo()   { h.undoWith("") }
func (h *history) goBack() { h.undoWith(" --to-revision=previous") }

func (h *history) undoWith(flags string) {
	require.Equal(h, succeeded, h.run(h.repository, h.rollout("undo --yes"+flags)).code)
	h.wasUndone = true
	h.rest(release{})
}

// undoDuringJob takes a new commit back after its apply, and before its job has seen the result.
func (h *history) undoDuringJob() {
	c := h.commitRelease(h.drawRelease(goodScript(len(h.commits))))
	done := h.runInterrupted(c.checkout, deployScript, func() {
		h.rest(release{})
		if h.now.hasEditOnTrial() {
			h.undo()
		} else {
			h.goBack()
		}
	})
	h.rest(release{})
	h.checkWithdrawnJob(c, done.code)
}

func (h *history) renew() {
	h.Patch("secret/shop-user-admin", fmt.Sprintf(`{"stringData": {"password": "renewed-%d"}}`, len(h.drawn)))
	h.rest(release{})
}

// rest waits until the service is at rest, and checks what has reached the gateways. The argument is the release that
// the last command has approved, if any.
func (h *history) rest(approved release) {
	before := h.now
	h.now = h.awaitRest()
	h.note("   %s", h.now)
	if h.now.stable != before.stable {
		isReturn := h.isReturn(h.now.stable)
		h.checkPromotion(approved, isReturn)
		h.previous = before.stable
		h.isWayBack = !isReturn
	}
	h.checkRest()
}

func (h *history) isReturn(r release) bool { return h.isWayBack && r == h.previous }
