// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"time"
)

// budget is a timeout that can be suspended.
type budget struct {
	timer *time.Timer
	// left is the remaining time at since.
	left  time.Duration
	since time.Time
}

// withBudget returns a context whose cause is [context.DeadlineExceeded] once the budget is spent.
func withBudget(ctx context.Context, total time.Duration) (context.Context, *budget, context.CancelFunc) {
	limited, cancel := context.WithCancelCause(ctx)
	b := &budget{left: total, since: time.Now()}
	b.timer = time.AfterFunc(total, func() { cancel(context.DeadlineExceeded) })
	return limited, b, func() {
		b.timer.Stop()
		cancel(nil)
	}
}

// suspend says whether the time until the next call is free. It does nothing for a nil budget.
func (b *budget) suspend(isFree bool) {
	if b == nil {
		return
	}
	if wasRunning := b.timer.Stop(); wasRunning {
		b.left -= time.Since(b.since)
	}
	if !isFree {
		b.since = time.Now()
		b.timer.Reset(b.left)
	}
}
