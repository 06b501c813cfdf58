// SPDX-License-Identifier: Apache-2.0

package gatewayconfig

import (
	"context"
	"errors"
	"io"
)

// ErrShareExceeded is returned for input that needs more than [Input.Share] allows. The input may still be valid.
var ErrShareExceeded = errors.New("the input needs a larger share of the limits")

// work counts what one call of Assemble has used of each limit. The assembly stops at the first exceeded limit, and
// when its context is cancelled.
type work struct {
	*report
	ctx    context.Context
	budget *Budget
	// share divides all limits.
	share int
	used  map[*limit]int
	// overLimit is true after a limit other than those of the budget was exceeded.
	overLimit bool
}

func newWork(ctx context.Context, share int) *work {
	share = max(share, 1)
	return &work{
		report: newReport(), ctx: ctx, share: share, used: map[*limit]int{},
		budget: &Budget{Bytes: int64(maxBytes / share), Files: maxFiles / share},
	}
}

func (w *work) exceeded() bool { return w.overLimit || w.budget.exhausted() }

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
func (w *work) charge(at origin, l *limit, amount int) bool {
	if w.stopped() {
		return false
	}
	w.used[l] += amount
	if w.used[l] > l.max/w.share {
		w.overLimit = true
		w.errorf(at, RuleLimit, "%v of %s for one service: %s", ErrLimit, l, l.remedy)
	}
	return !w.overLimit
}

// chargeFile counts one file that is read or generated, and returns false if the budget has no room for the file.
func (w *work) chargeFile(at origin, size int) bool {
	if w.stopped() {
		return false
	}
	if err := w.budget.take(int64(size)); err != nil {
		w.refuse(at, err)
		return false
	}
	return true
}

// cancellable is the data of an archive. Reads fail once the context is cancelled.
type cancellable struct {
	ctx  context.Context
	data io.ReaderAt
}

func (c cancellable) ReadAt(buffer []byte, offset int64) (int, error) {
	if err := c.ctx.Err(); err != nil {
		return 0, err
	}
	return c.data.ReadAt(buffer, offset)
}
