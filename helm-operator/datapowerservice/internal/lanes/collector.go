// SPDX-License-Identifier: Apache-2.0

package lanes

import (
	"runtime"
	"runtime/debug"
	"runtime/metrics"
)

const (
	// largeBytes is the live heap of the most expensive service that we know.
	largeBytes = 280 << 20
	// leastLimit adds room for the garbage of that service, and for the other lanes.
	leastLimit = 380 << 20
)

// limitFor returns Go's soft memory limit while the large lane is busy. Without that limit, the garbage of a large
// service would fill the container. The other services keep their usual room of twice their live heap, so an operator
// with many services keeps the configured limit.
func limitFor(configured, live int64) int64 {
	return min(configured, max(leastLimit, 2*live+largeBytes))
}

// lowerLimit sets the soft memory limit for the large lane, and returns the previous limit.
func lowerLimit() (previous int64) {
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	const unchanged = -1
	return debug.SetMemoryLimit(limitFor(debug.SetMemoryLimit(unchanged), int64(live[0].Value.Uint64())))
}

// restoreLimit collects first, because the heap may grow to twice the size that was live at the last collection.
func restoreLimit(previous int64) {
	runtime.GC()
	debug.SetMemoryLimit(previous)
}
