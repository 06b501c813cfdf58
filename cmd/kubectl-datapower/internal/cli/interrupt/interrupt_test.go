// SPDX-License-Identifier: Apache-2.0

package interrupt

import (
	"context"
	"os"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
)

// interruptAt runs a command that never returns, and sends a signal at each of the given times.
func interruptAt(t *testing.T, begin func(*Guard), times ...time.Duration) error {
	signals := make(chan os.Signal, len(times))
	for _, at := range times {
		time.AfterFunc(at, func() { signals <- os.Interrupt })
	}
	return Run(t.Context(), signals, func(ctx context.Context) error {
		begin(GuardOf(ctx))
		<-t.Context().Done()
		return nil
	})
}

func TestASignalFailsEachCommandThatDoesNotExpectIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		assert.ErrorIs(t, interruptAt(t, func(*Guard) {}, time.Second), ErrInterrupted)
		assert.NoError(t, interruptAt(t, (*Guard).Expect, time.Second))
	})
}

func TestOnlyADeliberateSecondSignalEndsTheCleanup(t *testing.T) {
	for delay, wantClean := range map[time.Duration]bool{time.Millisecond: true, 2 * repeatDelay: false} {
		synctest.Test(t, func(t *testing.T) {
			var isClean atomic.Bool
			cleanup := func() error {
				time.Sleep(time.Minute)
				isClean.Store(true)
				return nil
			}
			err := interruptAt(t, func(g *Guard) { g.OnSignal(cleanup) }, time.Second, time.Second+delay)
			assert.ErrorIs(t, err, ErrInterrupted)
			assert.Equal(t, wantClean, isClean.Load())
			time.Sleep(time.Minute)
		})
	}
}
