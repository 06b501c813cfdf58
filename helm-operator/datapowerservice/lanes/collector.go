// SPDX-License-Identifier: Apache-2.0

package lanes

import (
	"runtime"
	"runtime/metrics"

	"github.com/datapower-operator/datapower-operator/internal/util/headroom"
)

const (
	// largeBytes is the live heap of the most expensive service that we know.
	largeBytes = 280 << 20
	// reserveBytes keeps the process away from the container's limit while a large service makes much garbage.
	reserveBytes = 80 << 20
)

// limitFor returns Go's soft memory limit while the large lane is busy. That is the configured limit less a reserve.
// The reserve shrinks if the large service would not fit beside twice the present live heap, because an operator with
// many services would otherwise collect garbage all the time.
func limitFor(configured, live int64) int64 {
	return min(configured, max(configured-reserveBytes, 2*live+largeBytes))
}

// lowerLimit sets the soft memory limit for the large lane, and returns the function that restores it. That function
// collects first, because the heap may grow to twice the size that was live at the last collection.
func lowerLimit() (restore func()) {
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	present := headroom.Limit()
	release := headroom.Reserve(present - limitFor(present, int64(live[0].Value.Uint64())))
	return func() {
		runtime.GC()
		release()
	}
}
