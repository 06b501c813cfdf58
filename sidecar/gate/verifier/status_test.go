// SPDX-License-Identifier: Apache-2.0

package verifier

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
	"github.com/datapower-operator/datapower-operator/sidecar/gate"
)

func (b *bench) shownCanary(key types.NamespacedName) *v1beta3.Canary {
	g, current := b.read(key)
	return gate.Status(b.verifier.Observe(g, current))
}

func TestTheShownDeadlineIsTheTimeOfTheRejection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBench(t, func(_, path string, _ int) int { return map[string]int{"/a": 200, "/b": 500}[path] })
		key := b.verifying("shop", "gw", get("/a"), get("/b"))
		var during *v1beta3.Canary
		b.decide(key, func() { during = b.shownCanary(key) })
		require.NotNil(t, during)
		assert.Equal(t, "gw-1", during.Pod)
		assert.WithinDuration(t, time.Now(), during.Deadline.Time, time.Second)
		want := []v1beta3.Check{
			{Name: "request a", Result: v1beta3.CheckPassed},
			{Name: "request b", Result: v1beta3.CheckRetrying, Message: "the status is 500 instead of 2xx"},
		}
		assert.Equal(t, want, during.Checks[1:])

		want[1].Result = v1beta3.CheckFailed
		after := b.shownCanary(key)
		assert.Nil(t, after.Deadline)
		assert.Equal(t, want, after.Checks[1:])
	})
}
