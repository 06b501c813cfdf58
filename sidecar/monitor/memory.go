// SPDX-License-Identifier: Apache-2.0

package monitor

import (
	"sync"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/resourceversion"
	"k8s.io/utils/clock"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/internal/util/repeated"
	"github.com/datapower-operator/datapower-operator/sidecar/gate/verifier"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
	"github.com/datapower-operator/datapower-operator/sidecar/rollout"
)

// memory is what this process remembers about a monitor. A new process manages without it, because everything that has
// to survive is in the monitor's status and on the pods. Each part belongs to the file that its comment names.
type memory struct {
	// monitor is the newest known state of the monitor. After a write it is newer than the cache.
	monitor *v1beta2.DataPowerMonitor
	// patience has the running timeouts, and logins has the credentials that the running gateways accepted.
	patience *peering.Patience
	logins   inspection.Logins

	events     podEvents         // debounce.go
	work       work              // debounce.go
	completed  completedResets   // repair.go
	schedule   schedule          // conclude.go
	failover   failover          // failover.go
	drained    []types.UID       // failover.go
	identities identities        // identify.go
	readiness  rollout.Readiness // rollout.go
	gate       verifier.Memory   // gate.go
	conflicts  int               // reconcile.go
	errors     repeated.Errors   // report.go

	// concluded is the status from before the interim results since the last concluded inspection, or nil.
	concluded *v1beta2.DataPowerMonitorStatus
}

// memories has a *memory for the name of each monitor.
type memories struct{ sync.Map }

func (m *memories) of(key types.NamespacedName, c clock.PassiveClock) *memory {
	empty := &memory{patience: peering.NewPatience(c), logins: inspection.Logins{}, completed: completedResets{}}
	stored, _ := m.LoadOrStore(key, empty)
	return stored.(*memory) // The map has nothing else.
}

// update takes the monitor from the cache, unless this process has written a newer state of the same monitor.
func (m *memory) update(cached *v1beta2.DataPowerMonitor) {
	if m.monitor == nil || m.monitor.UID != cached.UID || !isOlder(cached.ResourceVersion, m.monitor.ResourceVersion) {
		m.monitor = cached
	}
}

// isOlder compares two resource versions of one object. It is false if a version is unknown.
func isOlder(version, other string) bool {
	order, err := resourceversion.CompareResourceVersion(version, other)
	return err == nil && order < 0
}
