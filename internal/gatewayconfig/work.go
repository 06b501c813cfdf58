// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"context"
	"errors"

	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/archive"
	"github.com/datapower-operator/datapower-operator/internal/gatewayconfig/finding"
)

// ErrShareExceeded is returned for input that needs more than [Input.Share] allows. The input may still be valid.
var ErrShareExceeded = errors.New("the input needs a larger share of the limits")

// work counts what one call of Assemble has used of each limit. The assembly stops at the first exceeded limit, and
// when its context is cancelled.
type work struct {
	*finding.Report
	ctx    context.Context
	budget *archive.Budget
	// share divides all limits.
	share int
	used  map[*limit]int
	// overLimit is true after a limit other than those of the budget was exceeded.
	overLimit bool
}

func newWork(ctx context.Context, share int) *work {
	share = max(share, 1)
	return &work{
		Report: finding.NewReport(), ctx: ctx, share: share, used: map[*limit]int{},
		budget: &archive.Budget{Bytes: int64(archive.MaxBytes / share), Files: archive.MaxFiles / share},
	}
}

func (w *work) exceeded() bool { return w.overLimit || w.budget.Exhausted() }

// stopped reports whether the result is already decided. Every loop over input checks it.
func (w *work) stopped() bool { return w.exceeded() || w.ctx.Err() != nil }

// err returns why the findings are incomplete, or nil.
func (w *work) err() error {
	if w.share > 1 && w.exceeded() {
		return ErrShareExceeded
	}
	return w.ctx.Err()
}

// charge counts work before it is done. It returns false if the work must not be done.
func (w *work) charge(at finding.Place, l *limit, amount int) bool {
	if w.stopped() {
		return false
	}
	w.used[l] += amount
	if w.used[l] > l.max/w.share {
		w.overLimit = true
		w.Errorf(at, finding.Limit, "%v of %s for one service: %s", archive.ErrLimit, l, l.remedy)
	}
	return !w.overLimit
}

// chargeFile counts one file that is read or generated, and returns false if the budget has no room for the file.
func (w *work) chargeFile(at finding.Place, size int) bool {
	if w.stopped() {
		return false
	}
	if err := w.budget.Take(int64(size)); err != nil {
		w.refuse(at, err)
		return false
	}
	return true
}
