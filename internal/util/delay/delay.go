// SPDX-License-Identifier: Apache-2.0

// Package delay combines the delays after which a reconcile asks to be called again.
package delay

import (
	"cmp"
	"time"
)

// Soonest returns the shortest delay. As in controller-runtime's RequeueAfter, a delay of 0 means never.
func Soonest(delays ...time.Duration) (soonest time.Duration) {
	for _, one := range delays {
		soonest = min(cmp.Or(soonest, one), cmp.Or(one, soonest))
	}
	return soonest
}
