// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"cmp"
	"context"
	"sync/atomic"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
)

// podEvents has the pod events that no work has processed yet.
type podEvents struct {
	// last is the time of the newest event, or nil. The event handler sets it while a reconcile runs.
	last atomic.Pointer[time.Time]
	// first is the time of the oldest event.
	first time.Time
	// isOverdue means that events have delayed the work for too long. The pods count as quiet until that work ends.
	isOverdue bool
}

// Events delay the work by at most maxPeriods of the debounce, or by minDelayLimit if that is longer.
const (
	maxPeriods    = 10
	minDelayLimit = time.Minute
)

func (e *podEvents) notify(at time.Time) { e.last.Store(&at) }

// newest returns the time of the newest event, and how long the pods must still be quiet. It also finds an event that
// another process has put into the status. [time.Time.Add] keeps the monotonic clock, so a clock that is set back
// delays nothing.
func (e *podEvents) newest(
	status v1beta2.DataPowerMonitorStatus, quiet time.Duration, now time.Time,
) (event time.Time, left time.Duration) {
	if status.WorkPending {
		var age time.Duration
		if recorded, err := time.Parse(time.RFC3339, status.LastEvent); err == nil {
			age = max(now.Sub(recorded), 0)
		}
		e.last.CompareAndSwap(nil, new(now.Add(-age)))
	}
	last := e.last.Load()
	if last == nil {
		return time.Time{}, 0
	}
	untilQuiet := quiet - now.Sub(*last)
	untilLimit := max(maxPeriods*quiet, minDelayLimit) - now.Sub(cmp.Or(e.first, *last))
	e.isOverdue = e.isOverdue || (untilQuiet > 0 && untilLimit <= 0)
	if e.isOverdue {
		return *last, 0
	}
	return *last, max(min(untilQuiet, untilLimit), 0)
}

// forget drops an event that a work has processed, unless a newer event has come meanwhile.
func (e *podEvents) forget(event time.Time) {
	if last := e.last.Load(); last != nil && last.Equal(event) {
		e.last.CompareAndSwap(last, nil)
	}
	e.first = time.Time{}
}

// showPodEvent writes workPending and lastEvent. It does so even if the debounce is over already, because a gateway
// that does not respond can hold up the previous reconcile for that long.
func (q *request) showPodEvent(ctx context.Context) outcome {
	q.events.first = cmp.Or(q.events.first, q.event)
	q.status.WorkPending, q.status.LastEvent = true, q.event.UTC().Format(time.RFC3339)
	q.describe(nil)
	return outcome{requeue: q.untilQuiet, err: q.writeStatus(ctx)}
}

// work counts the stale peers and the resets of the present work.
type work struct{ stale, resets int32 }

// beginWork writes workInProgress, and clears workPending and lastEvent. [request.report] ends the work.
func (q *request) beginWork(ctx context.Context) outcome {
	if !q.status.WorkInProgress {
		q.work, q.status.LastWork = work{}, &v1beta2.MonitorWork{Started: seconds(q.Clock.Now())}
	}
	q.status.WorkPending, q.status.LastEvent, q.status.WorkInProgress = false, "", true
	err := q.writeStatus(ctx)
	if err == nil && !q.events.first.IsZero() {
		q.Metrics.debounce.Observe(q.Clock.Since(q.events.first).Seconds())
		q.events.forget(q.event)
	}
	return outcome{err: err}
}

// endWork completes the report of a work. The CRD of another operator may have removed its beginning.
func (q *request) endWork(result string) {
	now := seconds(q.Clock.Now())
	q.status.WorkInProgress, q.status.LastWork = false, &v1beta2.MonitorWork{
		Started: ptr.Deref(q.status.LastWork, v1beta2.MonitorWork{Started: now}).Started, Completed: now,
		Result: result, StalePeersFound: q.work.stale, ResetsDone: q.work.resets,
	}
	q.Metrics.worked(q.status.LastWork)
	q.work = work{}
	q.events.isOverdue = false
}

func seconds(at time.Time) metav1.Time { return metav1.NewTime(at).Rfc3339Copy() }
