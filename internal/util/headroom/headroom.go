// SPDX-License-Identifier: Apache-2.0

// Package headroom lowers Go's soft memory limit for a while, so that the process leaves room in its container. After
// the start of a program, only this package changes that limit.
package headroom

import (
	"runtime/debug"
	"sync"
)

var mutex sync.Mutex

// Limit returns the present soft memory limit.
func Limit() int64 { return debug.SetMemoryLimit(-1) }

// Reserve lowers the limit by a number of bytes, but at most by half. Several reservations add up.
func Reserve(bytes int64) (release func()) {
	mutex.Lock()
	defer mutex.Unlock()
	bytes = min(bytes, Limit()/2)
	debug.SetMemoryLimit(Limit() - bytes)
	return func() {
		mutex.Lock()
		defer mutex.Unlock()
		debug.SetMemoryLimit(Limit() + bytes)
	}
}
