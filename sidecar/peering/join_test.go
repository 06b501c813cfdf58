// SPDX-License-Identifier: Apache-2.0

package peering_test

import (
	"fmt"
	"math/rand/v2"
	"net/netip"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
	"github.com/datapower-operator/datapower-operator/sidecar/peering"
	backend "github.com/datapower-operator/datapower-operator/test/gateway/peering"
)

// simulatedPod is a pod whose gateway runs on the model of Redis Sentinel.
type simulatedPod struct {
	peering.Gateway
	// member is nil until the time boots.
	member *backend.Member
	boots  time.Time
	silent time.Time
}

// world joins the deciders to the model. Clients write through every ready pod.
type world struct {
	*testing.T
	random   *rand.Rand
	clock    *clocktesting.FakePassiveClock
	model    *backend.Model
	variant  backend.Variant
	patience *peering.Patience
	isGated  bool
	pods     []*simulatedPod
	made     int
	replaced int
	crashed  []netip.Addr
}

func newWorld(t *testing.T, seed uint64) *world {
	random, clock := rand.New(rand.NewPCG(seed, 0)), clocktesting.NewFakePassiveClock(time.Unix(1e9, 0))
	toss := func() bool { return random.IntN(2) == 0 }
	w := &world{
		T: t, random: random, clock: clock, model: &backend.Model{Period: 10 * time.Second, Clock: clock},
		variant:  backend.Variant{OwnAlways: toss(), LinkEager: toss(), JoinAlive: toss(), WaitShort: true},
		patience: peering.NewPatience(clock), isGated: random.IntN(4) > 0,
		pods: make([]*simulatedPod, 2+random.IntN(4)),
	}
	for ordinal := range w.pods {
		w.recreate(ordinal)
	}
	w.run(60)
	return w
}

func (w *world) recreate(ordinal int) {
	if old := w.pods[ordinal]; old != nil && old.member != nil {
		old.member.Close()
	}
	w.made++
	w.pods[ordinal] = &simulatedPod{
		boots: w.clock.Now().Add(time.Duration(2+w.random.IntN(25)) * time.Second),
		Gateway: peering.Gateway{
			Name: fmt.Sprint("gw-", ordinal), UID: types.UID(fmt.Sprint(w.made)), Address: address(byte(w.made)),
			Started: w.clock.Now(), Running: true, Alive: true, NeverReady: true,
		},
	}
}

func (w *world) boot(pod *simulatedPod) {
	options := backend.Options{Address: pod.Address.String(), Priority: 1, Variant: w.variant}
	for _, at := range w.random.Perm(len(w.pods)) {
		options.Peers = append(options.Peers, w.pods[at].Address.String())
	}
	pod.member = backend.New(w.model, options)
	require.NoError(w, pod.member.Enable())
}

// observe returns what the operator sees. The members name no peers, so that only a replacement repairs a newcomer.
func (w *world) observe() (all gateways) {
	for _, pod := range w.pods {
		gw := pod.Gateway
		gw.Booting, gw.Unanswered = pod.member == nil, pod.member == nil || w.clock.Now().Before(pod.silent)
		if all = append(all, &gw); gw.Unanswered {
			continue
		}
		var member peering.Member
		for _, row := range pod.member.Rows() {
			member.Rows = append(member.Rows, peering.Row{
				Address: netip.MustParseAddr(row.Address), Up: row.Up, Primary: row.Primary, Offset: int64(row.Offset),
			})
		}
		gw.Peerings = map[peering.Key]peering.Member{gwd: member}
	}
	return all
}

func (w *world) ordinalOf(uid types.UID) int {
	return slices.IndexFunc(w.pods, func(pod *simulatedPod) bool { return pod.UID == uid })
}

func (w *world) entries() sets.Set[string] {
	all := sets.New[string]()
	for _, pod := range w.pods {
		if pod.member != nil {
			all.Insert(pod.member.Entries()...)
		}
	}
	return all
}

func (w *world) run(seconds int) {
	for range seconds {
		w.clock.SetTime(w.clock.Now().Add(time.Second))
		for _, pod := range w.pods {
			if pod.member == nil && !w.clock.Now().Before(pod.boots) {
				w.boot(pod)
			}
			if pod.Ready && w.random.IntN(10) == 0 {
				_ = pod.member.Write(fmt.Sprint(pod.UID, "-", w.clock.Now().Unix())) // There may be no primary.
			}
		}
		w.admit()
		w.repair()
	}
}

func (w *world) admit() {
	for _, pod := range w.pods {
		if pod.member == nil || pod.Ready {
			continue
		}
		state := peering.MembershipOf(w.observe(), pod.UID).State
		isOverdue := state != peering.Outside && w.patience.Overdue(peering.Admission(pod.UID))
		if !w.isGated || state == peering.Joined || isOverdue {
			pod.Ready, pod.NeverReady = true, false
		}
	}
}

func (w *world) repair() {
	plan := peering.Decide(w.observe(), w.patience.Timers().Overdue)
	w.patience.Start(plan.Waits...)
	w.patience.Forget()
	for _, promotion := range plan.Promote {
		_ = w.pods[w.ordinalOf(promotion.Candidates[0].UID)].member.SwitchPrimary() // The next plan shows the effect.
	}
	if len(plan.Begin) > 0 {
		require.NoError(w, w.pods[w.ordinalOf(plan.Next)].member.Reset())
	}
	if len(plan.Replace) == 0 {
		return
	}
	before := w.entries()
	for _, gw := range plan.Replace {
		w.replaced++
		w.recreate(w.ordinalOf(gw.UID))
	}
	require.Empty(w, before.Difference(w.entries()), "a replacement has deleted the last copy of these entries")
}

func (w *world) setSlow(isSlow bool) {
	for _, pod := range w.pods {
		if pod.member != nil {
			pod.member.Slow(isSlow)
		}
	}
}

func (w *world) disturb() {
	switch ordinal := w.random.IntN(len(w.pods)); w.random.IntN(6) {
	case 0:
		w.setSlow(w.random.IntN(2) == 0)
	case 1:
		w.pods[ordinal].silent = w.clock.Now().Add(time.Duration(w.random.IntN(40)) * time.Second)
	case 2:
		w.patience = peering.NewPatience(w.clock)
	default:
		w.crashed = append(w.crashed, w.pods[ordinal].Address)
		w.recreate(ordinal)
	}
	w.run(w.random.IntN(30))
}

// mayHaveData reports whether a gateway that is not ready has shared data with a pod that crashed, or is as old as all
// ready gateways. The user decides about such a gateway.
func (w *world) mayHaveData(gw *peering.Gateway) bool {
	hasShared := slices.ContainsFunc(gw.Peerings[gwd].Rows, func(row peering.Row) bool {
		return row.Offset > 0 && slices.Contains(w.crashed, row.Address)
	})
	isYounger := slices.ContainsFunc(w.pods, func(pod *simulatedPod) bool {
		return pod.Ready && pod.Started.Before(gw.Started)
	})
	return !gw.Ready && (hasShared || !isYounger)
}

func TestNoReplacementLosesDataAndNoEmptyMemberStaysOutside(t *testing.T) {
	replaced := map[bool]int{}
	for seed := range uint64(60) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			w := newWorld(t, seed)
			for range 10 {
				w.disturb()
			}
			w.setSlow(false)
			w.run(200)
			replaced[w.isGated] += w.replaced
			if all := w.observe(); w.isGated && !slices.ContainsFunc(all, w.mayHaveData) {
				for _, gw := range all {
					assert.True(t, gw.Ready, "%s stays outside, and lists %v", gw.Name, gw.Peerings[gwd].Rows)
				}
			}
		})
	}
	t.Logf("replaced with the gate: %d, without: %d", replaced[true], replaced[false])
	assert.Positive(t, replaced[true]*replaced[false], "the histories must replace members with and without the gate")
}

func neverReady(gw *peering.Gateway, _ *peering.Member) { gw.Ready, gw.NeverReady = false, true }

func TestWhichMembersOutsideTheRunningGroupAreReplaced(t *testing.T) {
	oldest := func(gw *peering.Gateway, _ *peering.Member) { gw.Started = time.Unix(0, 0) }
	accepted := func(gw *peering.Gateway, _ *peering.Member) { gw.Accepted = true }
	for name, test := range map[string]struct {
		newcomers gateways
		replaced  []string
	}{
		"a founder without traffic":      {gateways{listing(3, "3*", neverReady)}, []string{"gw-2"}},
		"a founder with traffic":         {gateways{listing(3, "3*")}, nil},
		"a founder that is the oldest":   {gateways{listing(3, "3*", neverReady, oldest)}, nil},
		"the heir of another group":      {gateways{listing(3, "3* (9)", neverReady)}, nil},
		"a founder with a used replica":  {gateways{listing(3, "3*", neverReady), listing(4, "3*")}, nil},
		"a founder beside a silent pod":  {gateways{listing(3, "3*", neverReady), listing(4, "")}, nil},
		"a follower of a dead primary":   {gateways{listing(3, "(9*)", noPeers)}, []string{"gw-2"}},
		"the survivor of another group":  {gateways{listing(3, "(9*) (8) (3)", neverReady, noPeers)}, nil},
		"a founder that was not to join": {gateways{listing(3, "3*", neverReady, accepted)}, nil},
		"a larger group without traffic": {
			gateways{listing(3, "3* 4", neverReady), listing(4, "3* 4", neverReady)}, []string{"gw-2", "gw-3"},
		},
	} {
		host := listing(1, "1*")
		host.Outdated = true
		var replaced []string
		for _, gw := range peering.Decide(append(gateways{host}, test.newcomers...), always).Replace {
			replaced = append(replaced, gw.Name)
		}
		assert.Equal(t, test.replaced, replaced, name)
	}
}

func TestAFounderIsReplacedEvenIfTheGroupStillListsItsAddress(t *testing.T) {
	for _, rows := range []string{"1* 2", "1* (2)"} {
		assert.Len(t, peering.Decide(gateways{listing(1, rows), listing(2, "2*", neverReady)}, always).Replace, 1, rows)
	}
}

// The group makes a replica of the store at an address that it still lists. The founder then names itself as down.
func TestAFounderThatTheGroupHasMadeAReplicaIsReplaced(t *testing.T) {
	rightful := marked(gatewaypod.Primary, 1)
	for name, test := range map[string]struct {
		primary, founder *peering.Gateway
		replaced         int
	}{
		"a copy of the primary":        {listing(1, "1* 2", rightful), listing(2, "(2*)", neverReady), 1},
		"a founder with traffic":       {listing(1, "1* 2", rightful), listing(2, "(2*)"), 0},
		"a store that copies no store": {listing(1, "1* (2)", rightful), listing(2, "(2*)", neverReady), 0},
		"a primary without a mark":     {listing(1, "1* 2"), listing(2, "(2*)", neverReady), 0},
	} {
		assert.Len(t, peering.Decide(gateways{test.primary, test.founder}, always).Replace, test.replaced, name)
	}
}
