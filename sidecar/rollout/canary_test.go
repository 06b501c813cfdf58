// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

func (b *bench) shownCanary(key types.NamespacedName) *v1beta3.Canary {
	g, current := b.read(key)
	return b.sender.canaryOf(g, current)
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

func TestObjectsThatWereNotReadHaveNotPassed(t *testing.T) {
	for want, check := range map[v1beta3.CheckResult]v1beta3.Check{
		v1beta3.CheckPassed:  objectsCheck("", "", true),
		v1beta3.CheckSkipped: objectsCheck("", "", false),
		v1beta3.CheckFailed:  objectsCheck(datapower.ReasonPeeringNotJoined, "alone", true),
	} {
		assert.Equal(t, want, concluded([]v1beta3.Check{check})[0].Result)
	}
}
