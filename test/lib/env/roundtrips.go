// SPDX-License-Identifier: Apache-2.0

package env

import (
	"net/http"
	"sync"
	"time"
)

// SlowNetwork delays requests, and counts the round trips of one client.
type SlowNetwork struct {
	// Delay must exceed the time that the client needs to send requests in parallel.
	Delay time.Duration

	mutex    sync.Mutex
	requests []string
	// roundTrips is the longest chain of requests in which each one has begun after the delay of the one before it.
	roundTrips int
}

// Before returns a handler that passes each request on.
func (n *SlowNetwork) Before(server http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		n.mutex.Lock()
		n.requests = append(n.requests, r.Method+" "+r.URL.RequestURI())
		place := n.roundTrips + 1
		n.mutex.Unlock()
		time.Sleep(n.Delay)
		n.mutex.Lock()
		n.roundTrips = max(n.roundTrips, place)
		n.mutex.Unlock()
		server.ServeHTTP(w, r)
	})
}

// Counts returns the method and the URI of each request, and the number of sequential round trips.
func (n *SlowNetwork) Counts() (requests []string, roundTrips int) {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	return n.requests, n.roundTrips
}
