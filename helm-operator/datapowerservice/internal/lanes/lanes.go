// SPDX-License-Identifier: Apache-2.0

// Package lanes keeps services with large inputs from delaying other services, and bounds the memory for inputs.
//
// Most services are small, and any number of them are processed at once. Medium and large services have one lane each,
// in which one reconcile at a time reads, assembles and stores a revision. A reconcile never waits for a lane, because
// waiting reconciles would occupy all workers. It ends with [values.ErrBusy] and is repeated.
package lanes

import (
	"sync"
	"time"

	"github.com/datapower-operator/datapower-operator/internal/revision"

	"k8s.io/utils/clock"

	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/values"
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
}

// New returns free lanes.
func New(clock clock.PassiveClock) *Lanes { return &Lanes{clock: clock} }

// lane serves namespaces alternately, so that a tenant who keeps editing large inputs cannot starve the other tenants.
type lane struct {
	busy bool
	// namespace is that of the current or last user of the lane.
	namespace string
	// contested is when the lane last refused another namespace.
	contested time.Time
}

// reservation is how long a free lane is reserved for a refused namespace. Refused reconciles return sooner.
const reservation = 5 * time.Second

func (l *lane) tryEnter(namespace string, now time.Time) bool {
	isLastUser := namespace == l.namespace
	switch {
	case l.busy && !isLastUser:
		l.contested = now
		return false
	case l.busy, isLastUser && now.Sub(l.contested) < reservation:
		return false
	}
	*l = lane{busy: true, namespace: namespace}
	return true
}

// Ticket records which lane the reconciles of one service need. The zero value is ready for use.
type Ticket struct {
	// held is the lane that the current reconcile occupies. Small means none.
	held Class
	// Refused is the lane that was busy in the last attempt. Small means none. The next reconcile asks for that lane
	// first, and so repeats no work in vain.
	Refused Class
}

// Class returns the class that the ticket currently allows.
func (t *Ticket) Class() Class { return t.held }

// Enter makes a ticket allow at least the class. It returns [values.ErrBusy] if another service has the lane.
func (l *Lanes) Enter(ticket *Ticket, namespace string, class Class) error {
	if class <= ticket.held {
		return nil
	}
	l.Leave(ticket)
	l.mutex.Lock()
	defer l.mutex.Unlock()
	if !l.lanes[class].tryEnter(namespace, l.clock.Now()) {
		ticket.Refused = class
		return values.ErrBusy
	}
	*ticket = Ticket{held: class}
	return nil
}

// Leave frees the lane of a ticket, if the ticket has one.
func (l *Lanes) Leave(ticket *Ticket) {
	if ticket.held == Small {
		return
	}
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.lanes[ticket.held].busy, ticket.held = false, Small
}
