// SPDX-License-Identifier: Apache-2.0

// Package peering is gateway peering for the simulator. Public records suggest that a gateway runs Redis with Sentinel, so the
// backend [Redis] does. [Model] imitates that in memory, for fleets. One table of cases tests both.
// [Redis] needs the build tag sentinel, because its client library is slow to compile.
package peering

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
)

// Errors of a member's commands.
var (
	ErrPrimary   = errors.New("this member is the primary already")
	ErrDisabled  = errors.New("the peering is disabled")
	ErrPriority  = errors.New("a member with priority 0 cannot become the primary")
	ErrNoPrimary = errors.New("the peering has no primary that this member reaches")
	ErrEntry     = errors.New("an entry has 1 to 64 letters, digits, dots, colons, hyphens or underscores")
)

var entryForm = regexp.MustCompile(`^[\w.:-]{1,64}$`)

// Options are the configuration of a member.
type Options struct {
	Name, Address string
	// Port and MonitorPort are the same for all members.
	Port, MonitorPort int
	Priority          int
	// Peers are the addresses that it asks for the primary when it starts. If none responds, it founds a group.
	Peers    []string
	Password string
	// Key, Certificate and CA are PEM. Certificate may be a chain. Without a key there is no TLS.
	Key, Certificate, CA []byte
	Variant              Variant
}

// Row is what a member's Sentinel knows of one member.
type Row struct {
	Address, Name               string
	Pending, Offset             int
	Up, Primary                 bool
	Port, MonitorPort, Priority int
	// RoleUnknown means that the gateway reports the role "unknown" instead of Primary.
	RoleUnknown bool
}

// Backend runs members: a [Model] or [Redis].
type Backend interface {
	start(Options) (node, error)
}

// node is a running store with its Sentinel.
type node interface {
	// rows is the Sentinel's view, own that of the store itself.
	rows() []Row
	own() Row
	reset() error
	switchPrimary() error
	write(entry string) error
	entries() []string
	isolate(bool)
	slow(bool)
	stop()
}

// Member is one peering object of one gateway. It is safe for concurrent use.
type Member struct {
	backend Backend
	options Options
	resets  atomic.Int32

	mutex  sync.Mutex
	node   node // nil while disabled
	closed bool
}

// New returns a disabled member.
func New(backend Backend, options Options) *Member {
	return &Member{backend: backend, options: options}
}

// Enable starts the member without data.
func (m *Member) Enable() (err error) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	if m.node == nil && !m.closed {
		m.node, err = m.backend.start(m.options)
	}
	return err
}

// Disable kills the member. Its data is lost.
func (m *Member) Disable() { m.stop(false) }

// Close disables the member for good.
func (m *Member) Close() { m.stop(true) }

func (m *Member) stop(forGood bool) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	if m.node != nil {
		m.node.stop()
	}
	m.node, m.closed = nil, m.closed || forGood
}

func (m *Member) running() node {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	return m.node
}

// Enabled reports whether the member runs.
func (m *Member) Enabled() bool { return m.running() != nil }

// IsPrimary reports whether the member's store accepts writes.
func (m *Member) IsPrimary() bool {
	n := m.running()
	return n != nil && n.own().Primary
}

// Rows returns GatewayPeeringStatus, ordered by address.
func (m *Member) Rows() []Row {
	n := m.running()
	if n == nil {
		return nil
	}
	rows := n.rows()
	if m.options.Variant.OwnAlways && !slices.ContainsFunc(rows, func(row Row) bool { return row.Address == m.options.Address }) {
		own := n.own()
		own.Primary = false
		rows = append(rows, own)
	}
	for at, row := range rows {
		isOtherReplica := !row.Primary && row.Address != m.options.Address
		isHidden := m.options.Variant.UnknownAll || (m.options.Variant.UnknownPeers && isOtherReplica)
		rows[at].RoleUnknown = isHidden && !row.Up
		rows[at].Name, rows[at].Port, rows[at].MonitorPort = m.options.Name, m.options.Port, m.options.MonitorPort
	}
	slices.SortFunc(rows, func(a, b Row) int { return strings.Compare(a.Address, b.Address) })
	return rows
}

// Reset is SENTINEL RESET: the member forgets all but its primary, and replication goes on.
func (m *Member) Reset() error {
	n := m.running()
	if n == nil {
		return ErrDisabled
	}
	m.resets.Add(1)
	return n.reset()
}

// Resets counts the calls of Reset while the member was enabled.
func (m *Member) Resets() int { return int(m.resets.Load()) }

// SwitchPrimary forces a promotion, with or without a quorum.
func (m *Member) SwitchPrimary() error {
	switch n := m.running(); {
	case n == nil:
		return ErrDisabled
	case n.own().Primary:
		return ErrPrimary
	case m.options.Priority == 0:
		return ErrPriority
	default:
		return n.switchPrimary()
	}
}

// Write adds an entry on the primary that the member's Sentinel names.
func (m *Member) Write(entry string) error {
	switch n := m.running(); {
	case !entryForm.MatchString(entry):
		return ErrEntry
	case n == nil:
		return ErrDisabled
	default:
		return n.write(entry)
	}
}

// Entries returns what the member's own store has.
func (m *Member) Entries() []string {
	if n := m.running(); n != nil {
		return n.entries()
	}
	return nil
}

// Isolate silences the member as a lost node does, or ends that.
func (m *Member) Isolate(isolated bool) {
	if n := m.running(); n != nil {
		n.isolate(isolated)
	}
}

// Slow makes the member respond late to new members, as on an overloaded node, or ends that. Its group does not take
// it for dead. With [Redis], the effect ends by itself after three quarters of Sentinel's down period.
func (m *Member) Slow(isSlow bool) {
	if n := m.running(); n != nil {
		n.slow(isSlow)
	}
}
