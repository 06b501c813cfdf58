// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"sync/atomic"

	"golang.org/x/sync/errgroup"
)

// MaxParallelReads is how many inputs of one service a command reads at the same time.
const MaxParallelReads = 8

// ReadEach calls read for several items at the same time, and returns the results in the order of the items. After a
// failure, it soon begins no further item. The error is that of the first item that has failed, as in a plain loop.
func ReadEach[Item, Result any](items []Item, read func(Item) (Result, error)) ([]Result, error) {
	results := make([]Result, len(items))
	failures := make([]error, len(items))
	var hasFailed atomic.Bool
	var readers errgroup.Group
	readers.SetLimit(MaxParallelReads)
	for i, item := range items {
		if hasFailed.Load() {
			break
		}
		readers.Go(func() error {
			results[i], failures[i] = read(item)
			if failures[i] != nil {
				hasFailed.Store(true)
			}
			return nil
		})
	}
	_ = readers.Wait() // The errors are in failures.
	return results, cmp.Or(failures...)
}
