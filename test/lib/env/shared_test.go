// SPDX-License-Identifier: Apache-2.0

package env

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAPackageRunsOneClusterAtATime(t *testing.T) {
	t.Cleanup(current.stop)
	var events []string
	start := func(name string) func(testing.TB) *Env {
		return func(t testing.TB) *Env {
			reserveCluster(t)
			events = append(events, "start "+name)
			t.Cleanup(func() { events = append(events, "stop "+name) })
			return &Env{}
		}
	}
	shared := Share(start("shared"))
	usesShared := func(t testing.TB) { shared.With(t) }
	usesOwn := func(t testing.TB) { start("own")(t) }

	for _, test := range []func(testing.TB){usesShared, usesShared, usesOwn, usesShared} {
		assert.Empty(t, failuresOf(t, "TestA", test))
	}
	assert.Equal(t, []string{"start shared", "stop shared", "start own", "stop own", "start shared"}, events)

	for _, pair := range [][2]func(testing.TB){{usesShared, usesOwn}, {usesOwn, usesShared}, {usesOwn, usesOwn}} {
		assert.Empty(t, failuresOf(t, "TestA", func(first testing.TB) {
			pair[0](first)
			assert.Equal(t, []string{secondCluster}, failuresOf(t, "TestB", pair[1]))
		}))
	}
}
