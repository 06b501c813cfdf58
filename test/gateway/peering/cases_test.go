// SPDX-License-Identifier: Apache-2.0

package peering

import (
	"errors"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

// group is a peering whose members are numbered by the last byte of their address.
type group struct {
	*testing.T
	backend Backend
	period  time.Duration
	subnet  string
	variant Variant
	members map[int]*Member
	// secret has the TLS files of the next member. It is nil without TLS.
	secret map[string]string
}

func (g *group) start(id int, peers ...int) *Member {
	member := g.add(id, peers...)
	require.NoError(g, member.Enable())
	return member
}

// add returns a disabled member.
func (g *group) add(id int, peers ...int) *Member {
	options := Options{
		Name: "sessions", Address: g.subnet + strconv.Itoa(id), Port: 16380, MonitorPort: 26380, Priority: id, Password: "a secret",
		Variant: g.variant,
		Key:     []byte(g.secret["tls.key"]), Certificate: []byte(g.secret["tls.crt"]), CA: []byte(g.secret["ca.crt"]),
	}
	for _, peer := range peers {
		options.Peers = append(options.Peers, g.subnet+strconv.Itoa(peer))
	}
	member := New(g.backend, options)
	g.Cleanup(member.Close)
	g.members[id] = member
	return member
}

// view writes a member's rows as "1* 2 (3)": 1 is the primary, and 3 is down.
func (g *group) view(id int) string {
	var words []string
	for _, row := range g.members[id].Rows() {
		word := strings.TrimPrefix(row.Address, g.subnet)
		if row.Primary {
			word += "*"
		}
		if !row.Up {
			word = "(" + word + ")"
		}
		words = append(words, word)
	}
	return strings.Join(words, " ")
}

func (g *group) await(what string, observe func() string) {
	g.Helper()
	observed := observe()
	for deadline := time.Now().Add(12 * g.period); observed != what && time.Now().Before(deadline); observed = observe() {
		time.Sleep(g.period / 40)
	}
	require.Equal(g, what, observed)
}

func (g *group) shows(view string, ids ...int) {
	g.Helper()
	for _, id := range ids {
		g.await(view, func() string { return g.view(id) })
	}
}

func (g *group) keepsShowing(view string, id int) {
	g.Helper()
	g.shows(view, id)
	time.Sleep(2 * g.period)
	require.Equal(g, view, g.view(id))
}

func (g *group) has(entries string, ids ...int) {
	g.Helper()
	for _, id := range ids {
		g.await(entries, func() string { return strings.Join(g.members[id].Entries(), " ") })
	}
}

func (g *group) kill(ids ...int) {
	for _, id := range ids {
		g.members[id].Close()
	}
}

// behaviour begins with the members 1 (the primary), 2 and 3, which have the entry "old".
type behaviour struct {
	name    string
	variant Variant
	check   func(*group)
}

func (b behaviour) run(t *testing.T, backend Backend, period time.Duration, subnet string) {
	g := &group{t, backend, period, subnet, b.variant, map[int]*Member{}, nil}
	require.NoError(t, g.start(1).Write("old"))
	g.start(2, 1)
	g.start(3, 9, 2) // a partial list, with a dead address
	g.shows("1* 2 3", 1, 2, 3)
	g.has("old", 2, 3)
	time.Sleep(period / 2) // the Sentinels discover each other
	b.check(g)
}

func switchover(g *group) {
	require.NoError(g, g.members[3].SwitchPrimary())
	g.shows("1 2 3*", 1, 2, 3)
	require.ErrorIs(g, g.members[3].SwitchPrimary(), ErrPrimary)
	require.NoError(g, g.members[1].Write("new"))
	g.has("old new", 1, 2, 3)
}

// restartDuringElection lets the member 2 return empty, with a given priority, just after the primary has died.
func restartDuringElection(g *group, priority int) {
	g.start(4, 1)
	g.shows("1* 2 3 4", 2, 3, 4)
	g.kill(2)
	g.shows("1* (2) 3 4", 3, 4)
	restarted := g.add(2, 3)
	restarted.options.Priority = priority
	g.kill(1)
	require.NoError(g, restarted.Enable())
}

var behaviours = []behaviour{
	{"a member without peers founds a group", Variant{}, func(g *group) {
		g.start(4)
		g.keepsShowing("4*", 4)
	}},
	{"a majority elects the lowest priority", Variant{}, func(g *group) {
		g.kill(1)
		require.ErrorIs(g, g.members[3].Write("new"), ErrNoPrimary)
		g.shows("(1) 2* 3", 2, 3)
		g.has("old", 2, 3)
	}},
	{"a dead member is up for a period, then stale until a reset", Variant{}, func(g *group) {
		g.kill(3)
		time.Sleep(g.period / 5)
		require.Equal(g, "1* 2 3", g.view(2))
		g.start(4, 2)
		g.shows("1* 2 (3) 4", 1, 2)
		require.NoError(g, g.members[2].Reset())
		require.NoError(g, g.members[2].Write("new"))
		g.has("old new", 2, 4)
		g.shows("1* 2 4", 2, 4)
		g.shows("1* 2 (3) 4", 1)
	}},
	{"link=eager shows it at once", Variant{LinkEager: true}, func(g *group) {
		g.kill(3)
		killed := time.Now()
		g.await("1* 2 (3)", func() string {
			// A busy machine can delay a response. So the limit is for the start of each request that shows 3 as up.
			elapsed := time.Since(killed)
			view := g.view(2)
			if strings.HasSuffix(view, "3") {
				require.Less(g, elapsed, g.period*8/10, "the dead member is still up")
			}
			return view
		})
	}},
	{"a minority elects nobody, but can be promoted", Variant{}, func(g *group) {
		g.kill(1, 2)
		g.keepsShowing("(1*) (2) (3)", 3)
		require.NoError(g, g.members[3].SwitchPrimary())
		g.shows("(1) (2) 3*", 3)
		g.has("old", 3)
	}},
	{"a reset without a primary prevents any promotion", Variant{}, func(g *group) {
		g.kill(1)
		require.NoError(g, errors.Join(g.members[2].Reset(), g.members[3].Reset()))
		g.keepsShowing("(1*)", 2)
		require.ErrorContains(g, g.members[2].SwitchPrimary(), "NOGOODSLAVE")
	}},
	{"a newcomer follows a dead primary until it is restarted", Variant{OwnAlways: true}, func(g *group) {
		g.kill(1)
		newcomer := g.start(4, 2)
		g.shows("(1) 2* 3", 2)
		g.keepsShowing("(1*) (4)", 4)
		newcomer.Disable()
		require.NoError(g, newcomer.Enable())
		g.has("old", 4)
	}},
	{"join=alive founds an empty group instead", Variant{JoinAlive: true}, func(g *group) {
		g.kill(1)
		g.start(4, 2)
		g.keepsShowing("4*", 4)
		g.has("", 4)
	}},
	{"a new member waits for a slow peer", Variant{}, func(g *group) {
		g.members[2].Slow(true)
		require.False(g, g.start(4, 2).IsPrimary(), "the new member founded a second group")
		g.has("old", 4)
	}},
	{"wait=short founds an empty group instead", Variant{WaitShort: true}, func(g *group) {
		g.members[2].Slow(true)
		g.start(4, 2)
		g.members[2].Slow(false)
		g.keepsShowing("4*", 4)
		g.shows("1* 2 3", 1)
	}},
	{"a founder at a listed address becomes a replica that names itself", Variant{WaitShort: true}, func(g *group) {
		g.kill(3)
		g.members[2].Slow(true)
		g.start(3, 2)
		g.members[2].Slow(false)
		g.has("old", 3)
		g.shows("(3*)", 3)
		g.keepsShowing("(3*)", 3)
		g.shows("1* 2 3", 1)
	}},
	{"a primary that returns at once erases the replicas", Variant{}, func(g *group) {
		g.kill(1)
		g.start(1, 2)
		g.has("", 2, 3)
		g.shows("1* 2 3", 1, 2, 3)
	}},
	{"an empty replica with the lowest priority is elected, and erases the others", Variant{}, func(g *group) {
		restartDuringElection(g, 2)
		g.has("", 3, 4)
	}},
	{"among equal priorities, a replica with the data is elected", Variant{}, func(g *group) {
		restartDuringElection(g, 3)
		g.has("old", 2, 3, 4)
	}},
	{"a primary that was cut off returns as a replica", Variant{}, func(g *group) {
		g.members[1].Isolate(true)
		g.shows("(1) 2* 3", 2, 3)
		g.members[1].Isolate(false)
		g.shows("1 2* 3", 1, 2, 3)
	}},
	{"switch=sentinel", Variant{}, switchover},
	{"switch=direct", Variant{Switch: SwitchDirect}, switchover},
	{"switch=pause", Variant{Switch: SwitchPause}, switchover},
}

func TestModel(t *testing.T) {
	for _, b := range behaviours {
		t.Run(b.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { b.run(t, &Model{}, time.Second, "10.0.0.") })
		})
	}
}

func TestParseVariant(t *testing.T) {
	variant, err := ParseVariant("own=always, link=eager,join=alive,switch=pause")
	require.NoError(t, err)
	require.Equal(t, Variant{OwnAlways: true, LinkEager: true, JoinAlive: true, Switch: SwitchPause}, variant)
	_, err = ParseVariant("switch=fast")
	require.ErrorContains(t, err, `"switch=fast"`)
}
