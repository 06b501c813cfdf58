// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"maps"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
)

const (
	// maxRounds is the number of services whose requests are sent at the same time.
	maxRounds = 128
	// maxRoundsOfNamespace is the share of one namespace. So 31 tenants whose gateways hang leave workers free.
	maxRoundsOfNamespace = 4
	// roundPause is the least time between two rounds of a service.
	roundPause = 2 * time.Second
)

// turns limits the rate of each service's requests, and the number of workers that a namespace can occupy.
type turns struct {
	mutex sync.Mutex
	// running counts the rounds in progress by namespace.
	running map[string]int
	// next has the earliest time of a service's next round. Past times are removed.
	next map[types.NamespacedName]time.Time
}

// begin returns how long a service has to wait. If that is 0, the round begins, and the caller must call end.
func (t *turns) begin(service types.NamespacedName, now time.Time) time.Duration {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if t.running == nil {
		t.running, t.next = map[string]int{}, map[types.NamespacedName]time.Time{}
	}
	if next := t.next[service]; next.After(now) {
		return next.Sub(now)
	}
	if t.running[service.Namespace] >= maxRoundsOfNamespace {
		return roundPause / 4 // A waiting service asks again before the service that has just had its turn.
	}
	t.running[service.Namespace]++
	return 0
}

// end ends the round of a service.
func (t *turns) end(service types.NamespacedName, now time.Time) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if t.running[service.Namespace]--; t.running[service.Namespace] == 0 {
		delete(t.running, service.Namespace)
	}
	maps.DeleteFunc(t.next, func(_ types.NamespacedName, next time.Time) bool { return !next.After(now) })
	t.next[service] = now.Add(roundPause)
}
