// SPDX-License-Identifier: Apache-2.0

package peeringstart_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/datapower-operator/datapower-operator/internal/rollout/peeringstart"
	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
)

const histories = 10_000

var (
	unpeered = &template{name: "unpeered"}
	peered   = &template{name: "peered", peerings: []string{"shop/a"}}
	updated  = &template{name: "updated", peerings: []string{"shop/a"}}
	doubled  = &template{name: "doubled", peerings: []string{"shop/a", "shop/b"}}
	rekeyed  = &template{name: "rekeyed", peerings: []string{"shop/a"}, password: "other"}
	released = &template{name: "released", peerings: []string{"shop/a"}, legacy: true}

	scenarios = []scenario{
		{name: "a cold start", after: peered},
		{name: "a cold start with two peerings", after: doubled},
		{name: "more replicas", before: peered, after: peered},
		{name: "an update", before: peered, after: updated},
		{name: "a first peering", before: unpeered, after: peered},
		{name: "a second peering", before: peered, after: doubled},
		{name: "a rejected second peering", before: peered, after: doubled, rejected: true},
		{name: "another password", before: peered, after: rekeyed},
		{name: "an upgrade", before: released, after: peered},
		{name: "a rollback of the upgrade", before: peered, after: released},
	}
	protocol = rules{decide: peeringstart.Decide}
)

func historyOf(seed uint64, r rules) (*history, string) {
	s := scenarios[seed%uint64(len(scenarios))]
	return newHistory(seed, r, s), s.name
}

// mustFormOneGroup runs a history. If the history fails, it is repeated with a trace.
func mustFormOneGroup(t *testing.T, seed uint64, create func() (*history, string)) {
	if h, _ := create(); h.run() == "" {
		return
	}
	h, name := create()
	h.trace = t.Log
	require.Empty(t, h.run(), "seed %d, %s", seed, name)
}

func TestThereAreNeverTwoFoundersAndThereIsOneGroupInTheEnd(t *testing.T) {
	t.Parallel()
	for seed := range uint64(histories) {
		mustFormOneGroup(t, seed, func() (*history, string) { return historyOf(seed, protocol) })
	}
}

func TestAServiceStartsAlthoughTheSidecarNeverReturns(t *testing.T) {
	t.Parallel()
	for seed := range uint64(histories / 20) {
		mustFormOneGroup(t, seed, func() (*history, string) {
			h, decisions := newHistory(seed, protocol, scenarios[0]), seed%12
			h.rules.decide = func(pods []peeringstart.Pod, plan rolloutstate.Plan, now time.Time) []peeringstart.Sign {
				if decisions == 0 {
					return nil
				}
				decisions--
				return peeringstart.Decide(pods, plan, now)
			}
			return h, "the sidecar dies for good"
		})
	}
}

// misled returns rules whose decision sees other pods than there are.
func misled(change func(peeringstart.Pod) []peeringstart.Pod) rules {
	return rules{decide: func(pods []peeringstart.Pod, plan rolloutstate.Plan, now time.Time) []peeringstart.Sign {
		var changed []peeringstart.Pod
		for _, pod := range pods {
			changed = append(changed, change(pod)...)
		}
		return peeringstart.Decide(changed, plan, now)
	}}
}

func turnWithoutClaim(pods []peeringstart.Pod, plan rolloutstate.Plan, now time.Time) []peeringstart.Sign {
	signs := peeringstart.Decide(pods, plan, now)
	for i := range signs {
		if signs[i].Claimed {
			signs[i].Word, signs[i].Claimed = peeringstart.Found, false
		}
	}
	return signs
}

func TestTheHistoriesFindEachWeakenedRule(t *testing.T) {
	t.Parallel()
	type pods = []peeringstart.Pod
	for name, weakened := range map[string]rules{
		"a turn needs no claim":         {decide: turnWithoutClaim},
		"a write ignores later changes": {decide: peeringstart.Decide, writesAreUnconditional: true},
		"a sign outlives its container": {decide: peeringstart.Decide, signsOutliveContainers: true},
		"one member is enough to join": misled(func(p peeringstart.Pod) pods {
			if p.State(at(0)) == peeringstart.Member {
				return pods{p, p}
			}
			return pods{p}
		}),
		"members of any revision count": misled(func(p peeringstart.Pod) pods { p.Revision = ""; return pods{p} }),
		"pod 0 never gives up waiting":  misled(func(p peeringstart.Pod) pods { p.Ordinal++; return pods{p} }),
		"old pods found no group":       misled(func(p peeringstart.Pod) pods { p.Legacy = false; return pods{p} }),
		"a terminating pod has ended": misled(func(p peeringstart.Pod) pods {
			return slices.DeleteFunc(pods{p}, func(p peeringstart.Pod) bool { return !p.Deadline.IsZero() })
		}),
	} {
		failure := ""
		for seed := uint64(0); seed < histories && failure == ""; seed++ {
			h, _ := historyOf(seed, weakened)
			if failure = h.run(); failure != "" {
				t.Logf("%s: seed %d", name, seed)
			}
		}
		assert.Contains(t, failure, "second group", name)
	}
}
