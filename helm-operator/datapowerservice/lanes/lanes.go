// SPDX-License-Identifier: Apache-2.0

// Package lanes keeps services with large inputs from delaying other services, and bounds the memory for inputs.
//
// Most services are small, and any number of them are processed at once. Medium and large services have one lane each,
// in which one reconcile at a time reads, assembles and stores a revision. A reconcile never waits for a lane, because
// waiting reconciles would occupy all workers. It ends with [kind.ErrBusy] and is repeated.
package lanes

import (
	"slices"
	"sync"
	"time"

	"k8s.io/utils/clock"

	"github.com/datapower-operator/datapower-operator/helm-operator/kind"
	"github.com/datapower-operator/datapower-operator/internal/service/revision"
)

// Class is the size of a service's inputs.
type Class int

// The classes, in the order in which an assembly tries them.
const (
	Small Class = iota
	Medium
	Large
)

// Share returns the divisor of the limits for an assembly of the class. The lanes and eight workers with small services
// together use less than 1.3 times the memory of one service at the limits.
func (c Class) Share() int { return [...]int{Small: 64, Medium: 6, Large: 1}[c] }

// ClassOf returns the class for reading Secrets and ConfigMaps.
func ClassOf(size revision.InputSize) Class {
	const bytesPerKey = 100 // in memory
	switch memory := size.Bytes + bytesPerKey*size.Keys; {
	case memory > 10<<20, size.Objects > 500:
		return Large
	case memory > 1<<20, size.Objects > 100:
		return Medium
	}
	return Small
}

// Lanes is shared by all services. It is safe for concurrent use.
type Lanes struct {
	clock clock.PassiveClock
	mutex sync.Mutex
	lanes [Large + 1]lane
	// restoreLimit restores the soft memory limit from before the large lane was entered.
	restoreLimit func()
}

// New returns free lanes.
func New(clock clock.PassiveClock) *Lanes { return &Lanes{clock: clock} }

// lane serves namespaces in the order in which they ask, so that tenants with many large services cannot starve others.
type lane struct {
	busy    bool
	waiting []waiter
}

type waiter struct {
	namespace string
	// asked is the time of the namespace's last attempt.
	asked time.Time
}

// reservation is how long a namespace keeps its place without another attempt. Refused reconciles return sooner.
const reservation = 5 * time.Second

func (l *lane) tryEnter(namespace string, now time.Time) bool {
	place := slices.IndexFunc(l.waiting, func(w waiter) bool { return w.namespace == namespace })
	if place < 0 {
		l.waiting = append(l.waiting, waiter{namespace, now})
	} else {
		l.waiting[place].asked = now
	}
	l.waiting = slices.DeleteFunc(l.waiting, func(w waiter) bool { return now.Sub(w.asked) >= reservation })
	if l.busy || l.waiting[0].namespace != namespace {
		return false
	}
	l.busy, l.waiting = true, l.waiting[1:]
	return true
}

// Ticket records which lane the current reconcile of a service occupies. The zero value occupies none.
type Ticket struct{ held Class }

// Class returns the class that the ticket currently allows.
func (t *Ticket) Class() Class { return t.held }

// Enter makes a ticket allow at least the class. It returns [kind.ErrBusy] if another service has the lane.
func (l *Lanes) Enter(ticket *Ticket, namespace string, class Class) error {
	if class <= ticket.held {
		return nil
	}
	l.Leave(ticket)
	l.mutex.Lock()
	defer l.mutex.Unlock()
	if !l.lanes[class].tryEnter(namespace, l.clock.Now()) {
		return kind.ErrBusy
	}
	ticket.held = class
	if class == Large {
		l.restoreLimit = lowerLimit()
	}
	return nil
}

// Leave frees the lane of a ticket, if the ticket has one.
func (l *Lanes) Leave(ticket *Ticket) {
	if ticket.held == Small {
		return
	}
	if ticket.held == Large {
		l.restoreLimit()
	}
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.lanes[ticket.held].busy, ticket.held = false, Small
}
