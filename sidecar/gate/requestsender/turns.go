// SPDX-License-Identifier: Apache-2.0

package requestsender

import (
	"maps"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
)

const (
	// MaxRounds is the number of services whose requests are sent at the same time.
	MaxRounds = 128
	// MaxRoundsOfNamespace is the share of one namespace. So 31 tenants whose gateways hang leave workers free.
	MaxRoundsOfNamespace = 4
	// RoundPause is the least time between two rounds of a service.
	RoundPause = 2 * time.Second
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
		t.running = map[string]int{}
		t.next = map[types.NamespacedName]time.Time{}
	}
	next := t.next[service]
	if next.After(now) {
		return next.Sub(now)
	}
	if t.running[service.Namespace] >= MaxRoundsOfNamespace {
		return RoundPause / 4 // A waiting service asks again before the service that has just had its turn.
	}
	t.running[service.Namespace]++
	return 0
}

// end ends the round of a service.
func (t *turns) end(service types.NamespacedName, now time.Time) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	t.running[service.Namespace]--
	if t.running[service.Namespace] == 0 {
		delete(t.running, service.Namespace)
	}
	maps.DeleteFunc(t.next, func(_ types.NamespacedName, next time.Time) bool { return !next.After(now) })
	t.next[service] = now.Add(RoundPause)
}
