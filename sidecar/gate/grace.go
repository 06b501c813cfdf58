// SPDX-License-Identifier: Apache-2.0

package gate

import (
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

// connectionGrace is how long REST management may fail to respond before the user gets a warning. No probe waits for
// REST management, so it may start after the gateway's container is ready.
const connectionGrace = 10 * time.Second

// Grace hides the first faults of a gateway that has just started. Each run of a container gets the grace period
// only once, so a fault that comes and goes is still reported.
type Grace struct {
	// run identifies the container, and since is the time of its first reading with a fault.
	run   string
	since time.Time
}

// Covers reports whether it is too early to report the fault of a reading. A failed connection is covered for
// [connectionGrace]. Objects and ports are covered until the next reading.
func (g *Grace) Covers(pod *corev1.Pod, found Reading, now time.Time) bool {
	var period time.Duration
	switch {
	case found.Failure != nil && found.Failure.MayBeStarting:
		period = connectionGrace
	case found.ObjectsDown != "", len(found.ClosedPorts) > 0:
		period = ReadingPause
	default:
		return false
	}
	run := gatewaypod.Run(pod)
	if g.run != run || g.since.IsZero() {
		*g = Grace{run: run, since: now}
	}
	return now.Sub(g.since) < period
}
