// SPDX-License-Identifier: Apache-2.0

package lanes

import (
	"runtime"
	"runtime/debug"
)

// largeGCPercent is the garbage that the heap may have while the large lane is busy, in percent of the live heap. With
// Go's default of 100, a service at the limits would fill the container. A lower GOMEMLIMIT would prevent that too, but
// an operator with thousands of services would then collect all the time.
const largeGCPercent = 25

// collectSooner limits the garbage, and returns the previous setting. It keeps a lower GOGC, and GOGC=off.
func collectSooner() (previous int) {
	previous = debug.SetGCPercent(largeGCPercent)
	if previous < largeGCPercent {
		debug.SetGCPercent(previous)
	}
	return previous
}

// collectAsBefore collects first, because the size of the next heap follows from what was live at the last collection.
func collectAsBefore(previous int) {
	runtime.GC()
	debug.SetGCPercent(previous)
}
