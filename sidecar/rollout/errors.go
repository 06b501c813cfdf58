// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"time"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/sidecar/internal/progress"
)

// ReportError shows an error that repeats on the unfinished rollout of a service, and removes the error from all
// rollouts when it has ended. It returns the time until the next reconcile, or 0 if none is needed.
func (r *Roller) ReportError(
	ctx context.Context, service *v1beta3.DataPowerService, w progress.ErrorWriter,
) (next time.Duration, err error) {
	history, err := r.history(ctx, service)
	for at := 0; at < len(history) && err == nil; at++ {
		rollout := &history[at]
		if isUnfinished := at == 0 && !hasEnded(rollout); isUnfinished || w.Errors.Ended() {
			var wait time.Duration
			wait, err = w.Write(ctx, rollout, &rollout.Status.Conditions)
			next = max(next, wait)
		}
	}
	return next, err
}
