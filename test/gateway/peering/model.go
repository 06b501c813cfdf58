// SPDX-License-Identifier: Apache-2.0

package peering

import (
	"cmp"
	"errors"
	"slices"
	"sync"
	"time"

	"k8s.io/utils/clock"
)

const (
	// quorum is how many Sentinels must agree that the primary is down.
	quorum = 2
	// The model advances in ticks, and is at rest some periods after a change.
	ticksPerPeriod  = 10
	periodsToSettle = 6
	// modelOffset is the first offset of a store that is, or once reached, a primary.
	modelOffset = 1000
)

var errNoReplica = errors.New("NOGOODSLAVE No suitable replica to promote")

// Model imitates Redis with Sentinel in memory. It has no goroutines: each call first catches up with the clock. It replicates
// at once and never splits a vote, so only [Redis] shows lost writes and slow elections.
type Model struct {
	// Period is Sentinel's time to detect a failure and to discover replicas. 0 means one second.
	Period time.Duration
	// Clock is nil for the real one.
	Clock clock.PassiveClock

	mutex        sync.Mutex
	nodes        []*modelNode
	now, settled time.Time
	epoch        int
}

type modelNode struct {
	*Model
	options           Options
	isolated, stopped bool
	isSlow            bool
	// connected are the nodes whose settings and certificates fitted when the later one of the two started.
	connected map[*modelNode]bool

	// The store: source is what it replicates, its own address on a primary.
	source string
	data   []string
	offset int
	// founded is when the first store of this history started. Offsets grow with time, because a primary sends pings.
	founded time.Time

	// The Sentinel: known has the primary and the replicas.
	primary      string
	primaryEpoch int
	known        map[string]sighting
	voters       map[string]bool
	nextRefresh  time.Time
	// demoted is since when the primary has reported the role of a replica, or zero.
	demoted time.Time
}

// sighting is the last response of a store.
type sighting struct {
	Row
	at time.Time
}

func (m *Model) period() time.Duration { return cmp.Or(m.Period, time.Second) }

// enter locks the model and catches up with the clock.
func (m *Model) enter() (leave func()) {
	m.mutex.Lock()
	now, tick := cmp.Or[clock.PassiveClock](m.Clock, clock.RealClock{}).Now(), m.period()/ticksPerPeriod
	for m.now.Before(m.settled) && m.now.Add(tick).Before(now) {
		m.tick(m.now.Add(tick))
	}
	m.tick(now)
	return m.mutex.Unlock
}

// change is enter for a call that has consequences.
func (m *Model) change() (leave func()) {
	leave = m.enter()
	m.settled = m.now.Add(periodsToSettle * m.period())
	return leave
}

func (m *Model) tick(now time.Time) {
	m.now = now
	for _, step := range []func(*modelNode){(*modelNode).replicate, (*modelNode).gossip, (*modelNode).ping, (*modelNode).elect} {
		for _, n := range m.nodes {
			step(n)
		}
	}
}

func (m *Model) start(options Options) (node, error) {
	defer m.change()()
	n := &modelNode{Model: m, options: options, primary: options.Address, connected: map[*modelNode]bool{}}
	for _, other := range m.nodes {
		if fits(&options, &other.options, m.now) {
			n.connected[other], other.connected[n] = true, true
		}
	}
	for _, address := range options.Peers {
		peer := n.reach(address)
		if peer == nil || (peer.isSlow && options.Variant.WaitShort) {
			continue
		}
		if !options.Variant.JoinAlive || n.reach(peer.primary) != nil {
			n.primary = peer.primary
			break
		}
	}
	n.source = n.primary
	n.founded = m.now
	n.forget()
	m.nodes = append(m.nodes, n)
	return n, nil
}

func fits(a, b *Options, now time.Time) bool {
	hasSamePorts := a.Port == b.Port && a.MonitorPort == b.MonitorPort
	return hasSamePorts && a.Name == b.Name && a.Password == b.Password && shakeHands(a, b, now)
}

func (n *modelNode) reaches(other *modelNode) bool {
	return n == other || (n.connected[other] && !n.isolated && !other.isolated && !n.stopped)
}

// reach returns the member at an address, nil if it does not respond.
func (n *modelNode) reach(address string) *modelNode {
	for _, other := range n.nodes {
		if other.options.Address == address && n.reaches(other) {
			return other
		}
	}
	return nil
}

func (n *modelNode) writable() bool { return n.source == n.options.Address }

// down reports whether a store has not responded for a period. Sentinel also takes its primary for down once that store
// has been a replica for three periods.
func (n *modelNode) down(address string) bool {
	isDemoted := address == n.primary && !n.demoted.IsZero() && n.now.Sub(n.demoted) >= 3*n.period()
	return isDemoted || n.now.Sub(n.known[address].at) >= n.period()
}

func (n *modelNode) learn(address string) {
	if _, known := n.known[address]; !known {
		n.known[address] = sighting{Row{Address: address}, n.now}
	}
}

func (n *modelNode) forget() {
	n.known, n.voters = map[string]sighting{}, map[string]bool{}
	n.learn(n.primary)
}

func (n *modelNode) follow(primary string, epoch int) {
	n.primary, n.primaryEpoch, n.demoted = primary, epoch, time.Time{}
	n.learn(primary)
}

// replicate copies the store of a primary, or of one of its connected replicas, as Redis does.
func (n *modelNode) replicate() {
	source := n.reach(n.source)
	if source != nil && !source.writable() {
		source = source.reach(source.source)
	}
	if source != nil && source.writable() {
		n.data, n.founded = slices.Clip(source.data), source.founded
		n.offset = modelOffset + len(n.data) + int(n.now.Sub(n.founded)*ticksPerPeriod/n.period())
	}
}

// gossip hears the Sentinels that know this one, or monitor a live store that it monitors too.
func (n *modelNode) gossip() {
	for _, other := range n.nodes {
		if other == n || !n.reaches(other) {
			continue
		}
		heard := other.voters[n.options.Address]
		for address := range n.known {
			_, shared := other.known[address]
			heard = heard || shared && n.reach(address) != nil
		}
		if !heard {
			continue
		}
		if n.voters[other.options.Address] = true; other.primaryEpoch > n.primaryEpoch {
			n.follow(other.primary, other.primaryEpoch)
		}
	}
}

// ping observes the known stores. Once a period it asks the primary for replicas, and corrects those that follow another.
func (n *modelNode) ping() {
	if primary := n.reach(n.primary); primary != nil && primary.writable() && !n.now.Before(n.nextRefresh) {
		n.nextRefresh = n.now.Add(n.period())
		for _, other := range n.nodes {
			if _, known := n.known[other.options.Address]; n.reaches(other) && (known || other.source == n.primary) {
				other.source = n.primary
				n.learn(other.options.Address)
			}
		}
	}
	for address := range n.known {
		if other := n.reach(address); other != nil {
			n.known[address] = sighting{other.state(), n.now}
		}
	}
	if primary := n.reach(n.primary); primary == nil || primary.writable() {
		n.demoted = time.Time{}
	} else if n.demoted.IsZero() {
		n.demoted = n.now
	}
}

// elect fails over with a quorum and a majority of all known Sentinels, dead ones included. A voter begins no
// election of its own: Redis's manual of Sentinel says that it waits twice the failover timeout.
func (n *modelNode) elect() {
	if !n.down(n.primary) {
		return
	}
	voters := []*modelNode{n}
	for address := range n.voters {
		if other := n.reach(address); other != nil && other.primary == n.primary && other.down(n.primary) {
			voters = append(voters, other)
		}
	}
	if best := n.bestReplica(); best != nil && len(voters) >= max(quorum, (len(n.voters)+1)/2+1) {
		n.promote(best)
		for _, voter := range voters {
			voter.follow(n.primary, n.primaryEpoch)
		}
	}
}

// bestReplica prefers the lowest priority, and then the highest offset. So an empty replica can win.
func (n *modelNode) bestReplica() (best *modelNode) {
	precedes := func(a, b *modelNode) bool {
		return cmp.Or(a.options.Priority-b.options.Priority, b.offset-a.offset) < 0
	}
	for _, other := range n.nodes {
		_, known := n.known[other.options.Address]
		eligible := known && n.reaches(other) && !other.writable() && other.options.Priority > 0
		if eligible && (best == nil || precedes(other, best)) {
			best = other
		}
	}
	return best
}

func (n *modelNode) promote(next *modelNode) {
	n.epoch++
	n.follow(next.options.Address, n.epoch)
	for address := range n.known {
		if other := n.reach(address); other != nil {
			other.source = n.primary
		}
	}
}

func (n *modelNode) state() Row {
	return Row{
		Address: n.options.Address, Primary: n.writable(), Up: n.reach(n.source) != nil, Offset: n.offset, Priority: n.options.Priority,
	}
}

func (n *modelNode) own() Row {
	defer n.enter()()
	return n.state()
}

func (n *modelNode) rows() (rows []Row) {
	defer n.enter()()
	for address, seen := range n.known {
		row, linked := seen.Row, seen.Up && !seen.Primary
		row.Primary = address == n.primary
		row.Up = (row.Primary || linked) && !n.down(address) && (!n.options.Variant.LinkEager || n.reach(address) != nil)
		rows = append(rows, row)
	}
	return rows
}

func (n *modelNode) reset() error {
	defer n.change()()
	n.forget()
	n.nextRefresh = n.now.Add(n.period() / 2)
	return nil
}

func (n *modelNode) switchPrimary() error {
	defer n.change()()
	next := n
	if _, known := n.known[n.options.Address]; !known && n.options.Variant.Switch == SwitchSentinel {
		if next = n.bestReplica(); next == nil {
			return errNoReplica
		}
	}
	n.promote(next)
	return nil
}

func (n *modelNode) write(entry string) error {
	defer n.enter()()
	primary := n.reach(n.primary)
	if primary == nil || !primary.writable() {
		return ErrNoPrimary
	}
	primary.data = append(primary.data, entry)
	return nil
}

func (n *modelNode) entries() []string {
	defer n.enter()()
	return slices.Clone(n.data)
}

func (n *modelNode) isolate(isolated bool) {
	defer n.change()()
	n.isolated = isolated
}

func (n *modelNode) slow(isSlow bool) {
	defer n.enter()()
	n.isSlow = isSlow
}

func (n *modelNode) stop() {
	defer n.change()()
	n.stopped = true
	for other := range n.connected {
		delete(other.connected, n)
	}
	n.nodes = slices.DeleteFunc(n.nodes, func(other *modelNode) bool { return other == n })
}
