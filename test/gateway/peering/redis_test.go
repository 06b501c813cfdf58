// SPDX-License-Identifier: Apache-2.0

//go:build slow

package peering

import (
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The cases sleep through Sentinel's real periods, so all run at once, whatever -parallel says.
func TestRedis(t *testing.T) {
	var cases sync.WaitGroup
	for at, b := range behaviours {
		cases.Go(func() {
			t.Run(b.name, func(t *testing.T) { b.run(t, Redis{}, downAfter*time.Millisecond, fmt.Sprintf("127.81.%d.", at)) })
		})
	}
	cases.Wait()
}

// On an overloaded node, a member can take seconds to respond although it is not down.
func TestANewMemberWaitsForASlowPeer(t *testing.T) {
	t.Parallel()
	g := &group{t, Redis{}, downAfter * time.Millisecond, "127.81.200.", Variant{}, map[int]*Member{}}
	first := g.start(1)
	first.Isolate(true)
	time.AfterFunc(g.period*3/4, func() { first.Isolate(false) })
	require.False(t, g.start(2, 1).IsPrimary(), "the new member founded a second group")
	g.shows("1* 2", 1, 2)
}
