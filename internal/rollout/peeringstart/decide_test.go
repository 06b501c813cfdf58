// SPDX-License-Identifier: Apache-2.0

package peeringstart

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/internal/rollout/rolloutstate"
	"github.com/datapower-operator/datapower-operator/internal/service/gatewaypod"
)

var epoch = time.Unix(1_700_000_000, 0)

// podsOf returns a pod for each list of traits. Without a trait, the pod's container has just started.
func podsOf(traits ...string) []Pod {
	var pods []Pod
	for ordinal, list := range traits {
		p := Pod{
			UID: types.UID(fmt.Sprint(ordinal)), Ordinal: ordinal, Revision: "new", Peerings: []string{"a", "b"},
			Container: epoch.Unix(), Name: fmt.Sprint("gw-", ordinal),
		}
		changes := map[string]func(){
			"member":      func() { p.Started, p.Sign.Word = true, Next },
			"primary":     func() { p.Marks = gatewaypod.Marks{"b": {Role: gatewaypod.Primary}} },
			"replica":     func() { p.Marks = gatewaypod.Marks{"b": {Role: gatewaypod.Replica}} },
			"behind":      func() { p.Marks = gatewaypod.Marks{"b": {Role: gatewaypod.Replica, Primary: "10.0.0.9"}} },
			"restarted":   func() { p.Restarted, p.WasMarked = true, true },
			"inspected":   func() { p.WasMarked = false },
			"joining":     func() { p.Sign.Word = Join },
			"turn":        func() { p.Sign.Word = Found },
			"probed":      func() { p.Started = true },
			"pending":     func() { p.Container = 0 },
			"lost":        func() { p.Lost = true },
			"terminating": func() { p.Deadline = epoch.Add(time.Second) },
			"overdue":     func() { p.Deadline = epoch },
			"failed":      func() { p.Sign.LastTurn = epoch.Unix() - 1 },
			"silent":      func() { p.Container -= int64(Timeout.Seconds()) },
			"old":         func() { p.Revision = "old" },
			"rekeyed":     func() { p.Revision = "rekeyed" },
			"one-peering": func() { p.Revision, p.Peerings = "one", []string{"a"} },
			"unpeered":    func() { p.Revision, p.Peerings = "none", nil },
			"legacy":      func() { p.Revision, p.Peerings, p.Legacy = "legacy", nil, true },
		}
		for trait := range strings.FieldsSeq(list) {
			changes[trait]()
		}
		pods = append(pods, p)
	}
	return pods
}

// decideAll writes signs until there is none left, and returns the last word that each pod got, or "-".
func decideAll(pods []Pod, now time.Time) string {
	plan := rolloutstate.Plan{Splits: []rolloutstate.Split{{Peering: "b", Older: "rekeyed", Newer: "new"}}}
	words := strings.Fields(strings.Repeat("- ", len(pods)))
	for signs := Decide(pods, plan, now); len(signs) > 0; signs = Decide(pods, plan, now) {
		for _, sign := range signs {
			at := int(sign.Pod[0] - '0')
			pods[at].Sign, words[at] = Parse(sign.String()), string(sign.Word)
		}
	}
	return strings.Join(words, " ")
}

func TestWhichPodStarts(t *testing.T) {
	for name, c := range map[string]struct {
		pods  []string
		words string
	}{
		"a cold start":                    {[]string{"", "", ""}, "found wait wait"},
		"pod 0 has no node":               {[]string{"pending", "", ""}, "- found wait"},
		"pod 0 comes later":               {[]string{"", "turn"}, "wait -"},
		"pod 0 has had its turn":          {[]string{"failed", ""}, "wait found"},
		"pod 0 has given up waiting":      {[]string{"failed silent", "silent"}, "found wait"},
		"one member":                      {[]string{"member", "", ""}, "- next wait"},
		"two members":                     {[]string{"member", "member", "", ""}, "- - next join"},
		"all have started":                {[]string{"member", "member"}, "- -"},
		"an update":                       {[]string{"member old", "member old", "", ""}, "- - next wait"},
		"a first peering":                 {[]string{"probed unpeered", "", ""}, "- found wait"},
		"a second peering":                {[]string{"member one-peering", "", ""}, "- found wait"},
		"another password":                {[]string{"member rekeyed", "", ""}, "- found wait"},
		"an upgrade":                      {[]string{"probed legacy", ""}, "- next"},
		"a pod of a release starts":       {[]string{"", "legacy"}, "wait -"},
		"the members are leaving":         {[]string{"member lost", "member terminating", ""}, "- - found"},
		"a waiting pod terminates":        {[]string{"terminating", ""}, "wait found"},
		"the founder terminates":          {[]string{"turn terminating", ""}, "- wait"},
		"the founder's node is lost":      {[]string{"turn overdue", ""}, "- found"},
		"probes pass before the gateways": {[]string{"probed", "probed", "probed"}, "found next join"},
		"the group has a primary":         {[]string{"member primary", ""}, "- next"},
		"the group has no primary": {[]string{"member replica", "member replica", "", "probed"},
			"- - wait wait"},
		"the primary terminates":         {[]string{"member primary terminating", ""}, "- wait"},
		"the primary's node is lost":     {[]string{"member primary lost", "member replica", ""}, "- - wait"},
		"the last copy is gone":          {[]string{"member replica overdue", ""}, "- found"},
		"another group has no primary":   {[]string{"member replica rekeyed", ""}, "- found"},
		"a pod already joins":            {[]string{"member replica", "turn", "joining"}, "- - join"},
		"no inspection since a restart":  {[]string{"member primary", "restarted"}, "- wait"},
		"a member missed the failover":   {[]string{"", "member primary", "member behind"}, "wait - -"},
		"the only gateway has restarted": {[]string{"restarted"}, "found"},
	} {
		assert.Equal(t, c.words, decideAll(podsOf(c.pods...), epoch), name)
	}
}

func TestOnlyTheSignsOfWaitingPodsAreRenewed(t *testing.T) {
	pods := podsOf("member", "", "")
	decideAll(pods, epoch)
	assert.Equal(t, "- - -", decideAll(pods, epoch.Add(Renewal-time.Second)))
	assert.Equal(t, "- - wait", decideAll(pods, epoch.Add(Renewal)))
}

func TestTheHoldOfAFirstContainerEnds(t *testing.T) {
	pods := podsOf("member replica", "")
	assert.Equal(t, "- wait", decideAll(pods, epoch.Add(HoldTime-time.Second)))
	assert.Nil(t, NextReplacement(pods, rolloutstate.Plan{}, epoch.Add(HoldTime)))
	assert.Equal(t, "- next", decideAll(pods, epoch.Add(HoldTime)))
}

func TestOnlyAPrimaryReleasesARestartedContainer(t *testing.T) {
	pods := podsOf("restarted inspected", "member replica")
	for waited := time.Duration(0); waited < time.Hour; waited += Renewal {
		assert.Equal(t, "wait -", decideAll(pods, epoch.Add(waited)), waited)
	}
	pods[1].Marks = gatewaypod.Marks{"b": {Role: gatewaypod.Primary}}
	assert.Nil(t, NextReplacement(pods, rolloutstate.Plan{}, epoch.Add(time.Hour)))
	assert.Equal(t, "next -", decideAll(pods, epoch.Add(time.Hour)))
}

func TestWhichPodIsReplacedForWhichMember(t *testing.T) {
	for name, c := range map[string]struct {
		pods   []string
		member string
	}{
		"no primary":                   {[]string{"restarted inspected", "member replica"}, "gw-1"},
		"the primary's node is lost":   {[]string{"restarted", "member primary lost", "member replica"}, "gw-2"},
		"a member missed the failover": {[]string{"restarted", "member primary", "member behind"}, "gw-2"},
		"the group has a primary":      {[]string{"restarted inspected", "member primary"}, ""},
		"no member has the data":       {[]string{"restarted", "turn"}, ""},
		"a first container":            {[]string{"", "member replica"}, ""},
		"the pod terminates already":   {[]string{"restarted terminating", "member replica"}, ""},
		"the pod's node is lost":       {[]string{"restarted lost", "member replica"}, ""},
		"the gateway may have started": {[]string{"restarted joining", "member replica"}, ""},
	} {
		pods := podsOf(c.pods...)
		decideAll(pods, epoch)
		var want *Replacement
		if c.member != "" {
			want = &Replacement{Peering: "b", Member: c.member, Pod: "0", Due: epoch.Add(HoldTime)}
		}
		assert.Equal(t, want, NextReplacement(pods, rolloutstate.Plan{}, epoch), name)
	}
}
