// SPDX-License-Identifier: Apache-2.0

//go:build sentinel

package monitor

import (
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/stretchr/testify/assert"
	"k8s.io/apimachinery/pkg/util/sets"
)

// writer is a client that writes five entries a second through each gateway, and remembers the acknowledged entries.
type writer struct {
	*lab
	// writing is locked for reading during each write, so that a lock for writing pauses the client.
	writing sync.RWMutex
	// unrouted has the gateways that get no requests. The lock writing protects it.
	unrouted sets.Set[int]
	stopped  atomic.Bool
	clients  sync.WaitGroup

	records      sync.Mutex
	acknowledged []string
}

// startWriter returns when the first writes are acknowledged.
func (l *lab) startWriter() *writer {
	w := &writer{lab: l, unrouted: sets.New[int]()}
	for ordinal := range l.snapshot() {
		w.clients.Go(func() {
			for count := 0; l.sleep(200*time.Millisecond) && !w.stopped.Load(); count++ {
				w.write(ordinal, fmt.Sprint("new-", ordinal, "-", count))
			}
		})
	}
	l.tasks.Go(w.clients.Wait)
	w.awaitWrites()
	return w
}

func (w *writer) write(ordinal int, entry string) {
	w.writing.RLock()
	defer w.writing.RUnlock()
	if !w.unrouted.Has(ordinal) && w.member(ordinal).Write(entry) == nil {
		w.records.Lock()
		defer w.records.Unlock()
		w.acknowledged = append(w.acknowledged, entry)
	}
}

func (w *writer) entries() []string {
	w.records.Lock()
	defer w.records.Unlock()
	return slices.Clone(w.acknowledged)
}

// awaitWrites waits until ten more writes are acknowledged.
func (w *writer) awaitWrites() {
	w.Helper()
	before := len(w.entries())
	w.await(2*time.Minute, func() error {
		if len(w.entries()) < before+10 {
			return errors.New("the peering accepts no writes")
		}
		return nil
	})
}

// paused calls a function while no write is under way.
func (w *writer) paused(call func()) {
	w.writing.Lock()
	defer w.writing.Unlock()
	call()
}

// inject causes a fault at a moment when a replica has all acknowledged entries. Replication is asynchronous, so a
// fault at another moment may lose the latest entries, whatever the operator does.
func (w *writer) inject(fault func()) {
	w.paused(func() {
		w.await(time.Minute, func() error {
			for ordinal := range w.snapshot() {
				if !w.member(ordinal).IsPrimary() && len(w.missing(ordinal)) == 0 {
					return nil
				}
			}
			return errors.New("no replica has all acknowledged entries")
		})
		fault()
	})
}

// missing returns the acknowledged entries that a member lacks.
func (w *writer) missing(ordinal int) []string {
	return sets.List(sets.New(w.entries()...).Delete(w.member(ordinal).Entries()...))
}

// assertNothingLost stops the client, and checks that every member has every acknowledged entry.
func (w *writer) assertNothingLost() {
	w.Helper()
	w.awaitWrites()
	w.stopped.Store(true)
	w.clients.Wait()
	w.await(time.Minute, w.replicated)
	w.note("measured: %d writes acknowledged, %d lost", len(w.entries()), len(w.missing(0)))
	for ordinal := range w.snapshot() {
		assert.Empty(w, w.missing(ordinal), "gw-%d lacks acknowledged entries", ordinal)
	}
}
