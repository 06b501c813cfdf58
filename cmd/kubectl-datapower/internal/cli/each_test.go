// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func numbers(count int) (all []int) {
	for i := range count {
		all = append(all, i)
	}
	return all
}

func TestReadEachIsBoundedAndKeepsTheOrder(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		begin := time.Now()
		items := numbers(10 * MaxParallelReads)
		results, err := ReadEach(items, func(item int) (int, error) {
			time.Sleep(time.Second)
			return item, nil
		})
		require.NoError(t, err)
		assert.Equal(t, items, results)
		assert.Equal(t, 10*time.Second, time.Since(begin))
	})
}

func TestReadEachEndsWithTheErrorOfTheFirstItem(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var calls atomic.Int32
		_, err := ReadEach(numbers(1000), func(item int) (int, error) {
			calls.Add(1)
			time.Sleep(time.Minute - time.Duration(item)*time.Second) // Later items fail sooner.
			return 0, fmt.Errorf("item %d", item)
		})
		require.EqualError(t, err, "item 0")
		assert.LessOrEqual(t, int(calls.Load()), MaxParallelReads+1)
	})
}
