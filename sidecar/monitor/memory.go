package monitor

import (
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/resourceversion"
	"k8s.io/utils/clock"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/internal/repeated"
	"github.com/datapower-operator/datapower-operator/sidecar/inspection"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
	"github.com/datapower-operator/datapower-operator/sidecar/rollout"
)

// memory is what this process remembers about a monitor. A new process manages without it: what has to survive is in the
// monitor's status and on the pods.
type memory struct {
	// latest is the newest state of the monitor. After a write it is newer than the cache.
	latest *v1beta2.DataPowerMonitor
	// patience measures what the work waits for.
	patience *peering.Patience
	// logins has the credentials that the running gateways accepted.
	logins inspection.Logins
	// unanswered counts the attempts to identify a gateway, by container and settings.
	unanswered map[string]attempts
	// identified has the resource versions of pods just after their gateways were identified.
	identified map[types.UID]string
	// readiness measures how long gateways have not been ready.
	readiness rollout.Readiness
	// inspected identifies the last complete inspection, and next is when the next one is due.
	inspected request
	next      time.Time
	// concluded is the status from before the interim results since the last complete inspection. It is nil if there
	// were none.
	concluded *v1beta2.DataPowerMonitorStatus
	// passive means that no change was allowed at that inspection, as during a pause.
	passive bool
	// unhealthy counts the inspections in a row that found something.
	unhealthy int
	// work counts what the present work has done.
	work work
	// gate measures how long the rollout gate has compared gateways.
	gate rollout.GateMemory
	// primaries are the containers that were a primary at the last inspection; leaderless means that a peering had none.
	primaries  []string
	leaderless bool
	// promotions counts the attempts to give each peering a primary.
	promotions map[peering.Key]attempts
	// drained are the terminating pods that need nothing more.
	drained []types.UID
	// pendingSince is the first pod event that no work has answered.
	pendingSince time.Time
	// conflicts counts the reconciles in a row that failed because of an outdated cache.
	conflicts int
	// errors has the results of the last reconciles.
	errors repeated.Errors

	mutex sync.Mutex
	// event is the time of the last pod event that no work has answered.
	event time.Time
}

// request changes when an inspection is due at once.
type request struct {
	generation int64
	service    types.UID
	annotation string
}

// work counts resets.
type work struct{ stale, resets int32 }

// memories has a memory for each monitor.
type memories struct {
	mutex sync.Mutex
	all   map[types.NamespacedName]*memory
}

// of returns the memory of a monitor.
func (m *memories) of(key types.NamespacedName, c clock.PassiveClock) *memory {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	if m.all == nil {
		m.all = map[types.NamespacedName]*memory{}
	}
	if m.all[key] == nil {
		m.all[key] = &memory{patience: peering.NewPatience(c), logins: inspection.Logins{}}
	}
	return m.all[key]
}

// forget drops the memory of a deleted monitor.
func (m *memories) forget(key types.NamespacedName) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	delete(m.all, key)
}

// newest returns the monitor as it was written last, unless the cache has a newer state or another monitor of the name.
func (m *memory) newest(cached *v1beta2.DataPowerMonitor) *v1beta2.DataPowerMonitor {
	if m.latest != nil && m.latest.UID == cached.UID {
		if order, err := resourceversion.CompareResourceVersion(m.latest.ResourceVersion, cached.ResourceVersion); err == nil && order > 0 {
			return m.latest
		}
	}
	m.latest = cached
	return cached
}

// notify records a pod event.
func (m *memory) notify(at time.Time) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	m.event = at
}

// answer forgets the pod event, unless another one came meanwhile.
func (m *memory) answer(event time.Time) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	if m.event.Equal(event) {
		m.event = time.Time{}
	}
}

// lastEvent returns the last unanswered pod event. It also finds one that another process recorded. Its time counts only
// once: Add keeps the monotonic clock, so a clock that is set back later delays nothing.
func (m *memory) lastEvent(status v1beta2.DataPowerMonitorStatus, now time.Time) time.Time {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	if m.event.IsZero() && status.WorkPending {
		m.event = now
		if recorded, err := time.Parse(time.RFC3339, status.LastEvent); err == nil && recorded.Before(now) {
			m.event = now.Add(-now.Sub(recorded))
		}
	}
	return m.event
}

// requestOf returns what asks for an inspection.
func requestOf(monitor *v1beta2.DataPowerMonitor, service types.UID) request {
	return request{monitor.Generation, service, monitor.Annotations[datapower.InspectAnnotation]}
}
