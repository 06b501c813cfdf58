// SPDX-License-Identifier: Apache-2.0

// Package repeated decides when the errors of a resource's reconciles belong in its status. A single error says nothing
// about the resource, because the API server may be restarting or a cache may be behind.
package repeated

import (
	"context"
	"errors"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

const (
	// minErrors is the least number of errors that are reported.
	minErrors = 3
	// Delay is how long errors must follow each other before they are reported.
	Delay = 10 * time.Second
	// intermittentDelay is the same for errors with successes between them.
	intermittentDelay = 40 * time.Second
	// maxPause is the longest time between two errors that belong together although there was a success between them.
	maxPause = time.Minute
	// The wait after a failed reconcile doubles from the first to the last. Nothing announces the end of an error.
	firstRetry, lastRetry = 5 * time.Millisecond, 30 * time.Second
)

// RateLimiter returns the backoff of a controller that reports its errors.
func RateLimiter() workqueue.TypedRateLimiter[reconcile.Request] {
	return workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](firstRetry, lastRetry)
}

// Errors follows the results of one resource's reconciles. The zero value has seen none.
type Errors struct {
	// row has the errors since the last success.
	row series
	// recent also has earlier errors, because a reconcile can succeed by leaving out the action that fails. pause is
	// the longest time between two of them that had a success between them, and interrupted is true after a success.
	recent      series
	pause       time.Duration
	interrupted bool
	// now is the time of the last result.
	now time.Time
}

// series is a number of errors.
type series struct {
	count       int
	first, last time.Time
	message     string
}

func (s *series) add(err error, now time.Time) {
	if s.count++; s.count == 1 {
		s.first = now
	}
	s.last, s.message = now, text.OneLine(err.Error(), text.MaxNote)
}

func (s *series) spans(d time.Duration) bool { return s.count >= minErrors && s.last.Sub(s.first) >= d }

// Observe records the result of a reconcile. err is nil for a success, and must not contain a secret value.
func (e *Errors) Observe(err error, now time.Time) {
	if errors.Is(err, context.Canceled) {
		return // The operator stops.
	}
	if e.now = now; e.interrupted && now.Sub(e.recent.last) > maxPause {
		e.recent, e.pause, e.interrupted = series{}, 0, false
	}
	if err == nil {
		e.row, e.interrupted = series{}, e.recent.count > 0
		return
	}
	if e.row.add(err, now); isRace(err) {
		return
	}
	if e.interrupted {
		e.pause, e.interrupted = max(e.pause, now.Sub(e.recent.last)), false
	}
	e.recent.add(err, now)
}

// isRace reports whether an outdated cache explains an error. Busy resources have such errors between their successes.
func isRace(err error) bool {
	return apierrors.IsConflict(err) || apierrors.IsNotFound(err) || apierrors.IsAlreadyExists(err)
}

// Message returns the error that the status must show, or "" if there is none.
func (e *Errors) Message() string {
	switch {
	case e.row.spans(Delay):
		return e.row.message
	case e.Remaining() > 0:
		return e.recent.message
	}
	return ""
}

// Remaining returns how long an error with successes in between is still reported, or 0. Such an error has ended when
// it stays away for twice as long as it did before. The caller must reconcile again at that time.
func (e *Errors) Remaining() time.Duration {
	if !e.recent.spans(intermittentDelay) {
		return 0
	}
	return max(0, min(2*e.pause, maxPause)-e.now.Sub(e.recent.last))
}

// Ended reports whether an error must be removed from the status. That needs a success, so a new process keeps the
// error that its predecessor has reported.
func (e *Errors) Ended() bool { return !e.now.IsZero() && e.row.count == 0 && e.Remaining() == 0 }
