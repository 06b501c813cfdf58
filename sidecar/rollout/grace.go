// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/datapower-operator/datapower-operator/internal/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
)

// connectionGrace is how long REST management may fail to respond before the user gets a warning. No probe waits for
// REST management, so it may start after the gateway's container is ready.
const connectionGrace = 10 * time.Second

// startGrace hides the first faults of a gateway that has just started. Each run of a container gets the grace period
// only once, so a fault that comes and goes is still reported.
type startGrace struct {
	// run identifies the container, and since is the time of its first reading with a fault.
	run   string
	since time.Time
}

// covers reports whether it is too early to report the fault of a reading. A failed connection is covered for
// [connectionGrace]. Objects and ports are covered until the next reading.
func (g *startGrace) covers(pod *corev1.Pod, found reading, now time.Time) bool {
	var period time.Duration
	switch {
	case inspection.MayRespond(found.problem.Reason):
		period = connectionGrace
	case len(found.down) > 0, len(found.closedPorts) > 0:
		period = readingPause
	default:
		return false
	}
	if run := gatewaypod.Run(pod); g.run != run || g.since.IsZero() {
		g.run, g.since = run, now
	}
	return now.Sub(g.since) < period
}
