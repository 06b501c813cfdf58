//go:build slow

package rollout_test

import (
	"flag"
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clocktesting "k8s.io/utils/clock/testing"
	"pgregory.net/rapid"

	"github.com/datapower-operator/datapower-operator/sidecar/peering"
	"github.com/datapower-operator/datapower-operator/sidecar/rollout"
	backend "github.com/datapower-operator/datapower-operator/test/gateway/peering"
)

// Sentinel's period, and how long pods take to start, to terminate and to count as quiet.
const (
	sentinelPeriod = 10 * time.Second
	startTime      = 25 * time.Second
	preStopTime    = 5 * time.Second
	quietTime      = 3 * time.Second
)

var keys = []peering.Key{{Domain: "apiconnect", Name: "gwd"}, {Domain: "apiconnect", Name: "tms"}}

type gateway struct {
	name          string
	uid           types.UID
	address       netip.Addr
	revision      int
	started, ends time.Time // ends is zero while the pod stays
	lies          bool      // the reset action has no effect
	silent        time.Time // until when it does not respond
	peers         []string
	members       map[peering.Key]*backend.Member // nil while it starts
	resets        []peering.Reset
}

// service joins the deciders to the model of Redis Sentinel, and replaces pods as Kubernetes does. Its clock moves by steps.
type service struct {
	*rapid.T
	clock    *clocktesting.FakePassiveClock
	model    *backend.Model
	variant  backend.Variant
	patience *peering.Patience
	gateways []*gateway
	revision int
	made     int
	// changed is when a pod changed last.
	changed time.Time
	plan    peering.Plan
}

func newService(t *rapid.T, size int, variant backend.Variant) *service {
	clock := clocktesting.NewFakePassiveClock(time.Date(2026, 1, 2, 12, 0, 0, 0, time.UTC))
	s := &service{T: t, clock: clock, model: &backend.Model{Period: sentinelPeriod, Clock: clock}, variant: variant, revision: 1}
	s.patience = peering.NewPatience(clock)
	for ordinal := range size {
		s.gateways = append(s.gateways, s.create(ordinal))
	}
	for range (startTime + 2*sentinelPeriod) / time.Second {
		s.tick()
	}
	for _, key := range keys {
		require.NoError(t, s.gateways[0].members[key].Write("data"))
	}
	return s
}

func (s *service) create(ordinal int) *gateway {
	s.made++
	s.changed = s.clock.Now()
	return &gateway{
		name: fmt.Sprintf("gw-%d", ordinal), uid: types.UID(fmt.Sprintf("uid-%d", s.made)), revision: s.revision,
		address: netip.AddrFrom4([4]byte{10, 0, byte(s.made >> 8), byte(s.made)}), started: s.clock.Now(),
	}
}

// tick does what Kubernetes and the gateways do by themselves.
func (s *service) tick() {
	s.clock.SetTime(s.clock.Now().Add(time.Second))
	for at, gw := range s.gateways {
		switch {
		case !gw.ends.IsZero() && !s.clock.Now().Before(gw.ends):
			for _, member := range gw.members {
				member.Close()
			}
			s.gateways[at] = s.create(at)
			s.log("exit", gw)
		case gw.members == nil && s.clock.Since(gw.started) >= startTime:
			s.boot(gw, at)
		}
	}
}

func (s *service) boot(gw *gateway, ordinal int) {
	for _, other := range s.gateways {
		gw.peers = append(gw.peers, other.address.String())
	}
	gw.members, s.changed = map[peering.Key]*backend.Member{}, s.clock.Now()
	for _, key := range keys {
		gw.members[key] = backend.New(s.model, backend.Options{
			Name: key.Name, Address: gw.address.String(), Priority: ordinal + 1, Peers: gw.peers, Variant: s.variant,
		})
		require.NoError(s, gw.members[key].Enable())
	}
	s.log("boot", gw)
}

func (s *service) log(what string, gw *gateway) {
	s.Logf("%s %s %s at %s", s.clock.Now().Format("04:05"), what, gw.name, gw.address)
}

func (s *service) byUID(uid types.UID) *gateway {
	return s.gateways[slices.IndexFunc(s.gateways, func(gw *gateway) bool { return gw.uid == uid })]
}

// observe returns what the operator sees.
func (s *service) observe() rollout.State {
	state := rollout.State{Set: &appsv1.StatefulSet{}, Overdue: s.patience.Timers().Overdue}
	state.Set.Spec.Replicas, state.Set.Status.UpdateRevision = new(int32(len(s.gateways))), fmt.Sprint(s.revision)
	for _, gw := range s.gateways {
		ready := gw.members != nil
		out := &peering.Gateway{
			Name: gw.name, UID: gw.uid, Address: gw.address, Started: gw.started, Ready: ready, Booting: !ready, Running: true, Alive: true,
			Terminating: !gw.ends.IsZero(), Outdated: gw.revision != s.revision, Resets: slices.Clone(gw.resets),
		}
		if out.Unanswered = !ready || s.clock.Now().Before(gw.silent); !out.Unanswered {
			out.Peerings = gw.report()
		} else if ready {
			state.Unknown = gw.name
		}
		state.Gateways = append(state.Gateways, out)
		state.Pods = append(state.Pods, &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
			Name: gw.name, UID: gw.uid, Labels: map[string]string{appsv1.ControllerRevisionHashLabelKey: fmt.Sprint(gw.revision)},
		}})
	}
	return state
}

func (gw *gateway) report() map[peering.Key]peering.Member {
	all := map[peering.Key]peering.Member{}
	for key, member := range gw.members {
		out := peering.Member{Disabled: !member.Enabled(), Peers: gw.peers}
		for _, row := range member.Rows() {
			out.Rows = append(out.Rows, peering.Row{
				Address: netip.MustParseAddr(row.Address), Up: row.Up, Primary: row.Primary, Offset: int64(row.Offset),
			})
		}
		all[key] = out
	}
	return all
}

// others counts the members beside a gateway that meet a condition.
func (s *service) others(gw *gateway, key peering.Key, meets func(*backend.Member) bool) (count int) {
	for _, other := range s.gateways {
		if other != gw && other.members != nil && meets(other.members[key]) {
			count++
		}
	}
	return count
}

func hasData(member *backend.Member) bool { return len(member.Entries()) > 0 }

// step is one reconcile of the operator, with the promises checked before it changes anything.
func (s *service) step() {
	s.tick()
	state := s.observe()
	s.plan = peering.Decide(state.Gateways, state.Overdue)
	quiet := s.clock.Since(s.changed) >= quietTime
	s.failOver()
	s.repair(quiet)
	if !quiet || s.plan.Busy {
		state.Reason = rollout.ReasonWaitingForPods
	} else {
		for at, gw := range state.Gateways {
			s.gateways[at].resets = gw.Unfinished()
		}
	}
	step := rollout.Decide(state)
	s.patience.Start(slices.Concat(s.plan.Waits, step.Waits)...)
	s.patience.Forget()
	for _, move := range step.Moves {
		s.log("switchover to", s.byUID(move.To.UID))
		_ = s.byUID(move.To.UID).members[move.Key].SwitchPrimary() // the next step shows the effect
	}
	if step.Delete != nil {
		s.replace(s.byUID(step.Delete.UID))
	}
}

func (s *service) failOver() {
	for _, promotion := range s.plan.Promote {
		key, gw := promotion.Key, s.byUID(promotion.Candidates[s.clock.Now().Second()%len(promotion.Candidates)].UID)
		if gw.members[key].SwitchPrimary() != nil {
			continue
		}
		s.log("promoted", gw)
		require.True(s, hasData(gw.members[key]) || s.others(gw, key, hasData) == 0, "an empty member is promoted")
		require.LessOrEqual(s, s.others(nil, key, func(m *backend.Member) bool { return m.IsPrimary() && hasData(m) }), 1)
	}
}

func (s *service) repair(quiet bool) {
	for _, gw := range s.gateways {
		for _, reset := range s.plan.Enable[gw.uid] {
			require.NoError(s, gw.members[reset.Key()].Enable())
		}
		gw.resets = slices.DeleteFunc(gw.resets, func(r peering.Reset) bool { return slices.Contains(s.plan.Ended[gw.uid], r) })
	}
	if !quiet {
		return
	}
	for _, target := range s.plan.Rejoin {
		s.reset(s.byUID(target.UID), peering.Reset{Domain: target.Key.Domain, Peering: target.Key.Name, Strategy: peering.StrategyAdminState})
	}
	for _, reset := range s.plan.Begin {
		s.reset(s.byUID(s.plan.Next), reset)
	}
}

// reset leaves a peering disabled, as if the operator were killed each time. The next step has to enable it.
func (s *service) reset(gw *gateway, reset peering.Reset) {
	s.log("reset by "+reset.Strategy, gw)
	key := reset.Key()
	require.Positive(s, s.others(nil, key, (*backend.Member).IsPrimary), "a reset without a primary")
	gw.resets = append(slices.DeleteFunc(gw.resets, func(r peering.Reset) bool { return r.Key() == key }), reset)
	switch {
	case reset.Strategy == peering.StrategyAdminState:
		s.mayErase(gw, key)
		gw.members[key].Disable()
	case !gw.lies:
		for _, other := range s.gateways {
			if other != gw && other.ends.IsZero() && slices.Contains(other.resets, reset) {
				require.Greater(s, len(other.members[key].Rows()), 1, "%s has not recovered from its reset", other.name)
			}
		}
		require.NoError(s, gw.members[key].Reset())
	}
}

func (s *service) mayErase(gw *gateway, key peering.Key) {
	if member := gw.members[key]; hasData(member) {
		require.Positive(s, s.others(gw, key, hasData), "%s has the last copy", gw.name)
		require.False(s, member.IsPrimary(), "%s is the primary", gw.name)
	}
}

func (s *service) replace(gw *gateway) {
	s.log("delete", gw)
	for _, key := range keys {
		if size := len(s.gateways); size > 1 && gw.members != nil {
			s.mayErase(gw, key)
			require.GreaterOrEqual(s, s.others(gw, key, (*backend.Member).Enabled), min(size-1, size/2+1), "no quorum stays")
		}
	}
	gw.ends, s.changed = s.clock.Now().Add(preStopTime), s.clock.Now()
}

func (s *service) healthy() bool {
	for at, gw := range s.gateways {
		if gw.revision != s.revision || gw.members == nil || !gw.ends.IsZero() {
			return false
		}
		for _, member := range gw.members {
			rows := member.Rows()
			down := slices.ContainsFunc(rows, func(row backend.Row) bool { return !row.Up })
			if down || len(rows) != len(s.gateways) || member.IsPrimary() != (at == 0) {
				return false
			}
		}
	}
	return true
}

// leftToTheUser reports whether the operator says that a peering has no primary, or several, and that it cannot mend this.
func (s *service) leftToTheUser() bool {
	for target, finding := range s.plan.Findings {
		reported := !finding.Passing && (finding.Reason == peering.ReasonQuorumLost || finding.Reason == peering.ReasonSplitBrain)
		if reported && s.others(nil, target.Key, (*backend.Member).IsPrimary) != 1 {
			return true
		}
	}
	return false
}

func TestTheOperatorKeepsQuorumAndDataWhateverHappens(t *testing.T) {
	if seed := flag.Lookup("rapid.seed").Value; seed.String() == "0" {
		require.NoError(t, seed.Set("1"))
	}
	rapid.Check(t, func(t *rapid.T) {
		s := newService(t, rapid.IntRange(1, 5).Draw(t, "gateways"), backend.Variant{
			OwnAlways: rapid.Bool().Draw(t, "own"), LinkEager: rapid.Bool().Draw(t, "eager"), JoinAlive: rapid.Bool().Draw(t, "alive"),
			Switch: backend.Switch(rapid.IntRange(0, 1).Draw(t, "switch")),
		})
		pick := func(t *rapid.T) *gateway { return s.gateways[rapid.IntRange(0, len(s.gateways)-1).Draw(t, "gateway")] }
		primaryCrashed := false
		t.Repeat(map[string]func(*rapid.T){
			"time passes": func(t *rapid.T) {
				for range rapid.IntRange(1, 60).Draw(t, "seconds") {
					s.step()
				}
			},
			"a new revision":            func(*rapid.T) { s.revision++ },
			"the operator is restarted": func(*rapid.T) { s.patience = peering.NewPatience(s.clock) },
			"a pod crashes": func(t *rapid.T) {
				gw := pick(t)
				gw.ends = s.clock.Now()
				primaryCrashed = primaryCrashed || slices.ContainsFunc(slices.Collect(maps.Values(gw.members)), (*backend.Member).IsPrimary)
			},
			"a gateway does not respond": func(t *rapid.T) { pick(t).silent = s.clock.Now().Add(8 * time.Second) },
			"a gateway ignores resets":   func(t *rapid.T) { gw := pick(t); gw.lies = !gw.lies },
		})
		for _, gw := range s.gateways {
			gw.lies = false
		}
		settled := 0
		for range 1200 {
			if s.step(); s.healthy() {
				return
			}
			if primaryCrashed && s.leftToTheUser() {
				if settled++; settled > 60 { // it does no harm afterwards either
					return
				}
			}
		}
		t.Fatalf("not healthy after twenty minutes of quiet: %+v", s.plan.Findings)
	})
}
