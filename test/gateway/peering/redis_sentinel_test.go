// SPDX-License-Identifier: Apache-2.0

//go:build sentinel

package peering

import (
	"fmt"
	"sync"
	"testing"
	"time"
)

// The cases sleep through Sentinel's real periods, so all run at once, whatever -parallel says.
func TestRedis(t *testing.T) {
	var cases sync.WaitGroup
	for at, b := range behaviours {
		cases.Go(func() {
			t.Run(b.name, func(t *testing.T) { b.run(t, Redis{}, downAfter*time.Millisecond, fmt.Sprintf("127.81.%d.", at)) })
		})
	}
	for at, m := range meetings() {
		cases.Go(func() {
			subnet := fmt.Sprintf("127.81.%d.", len(behaviours)+at)
			t.Run("TLS "+m.name, func(t *testing.T) { m.run(t, Redis{}, downAfter*time.Millisecond, subnet) })
		})
	}
	cases.Wait()
}
