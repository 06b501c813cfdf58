package reconciler

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/inventory"
)

func digest(inputs, objects string) inventory.Digest {
	return inventory.Digest{Inputs: inputs, Objects: objects}
}

func TestEachFailureIsFollowedByALongerWait(t *testing.T) {
	var f failure
	assert.Zero(t, f.wait(digest("inputs", "state"), noon), "nothing failed yet")
	now := noon
	for _, seconds := range []time.Duration{10, 40, 160, 600, 600} {
		want := seconds * time.Second
		f.count(digest("inputs", "state"), now)
		assert.Equal(t, want, f.wait(digest("inputs", "state"), now))
		assert.Equal(t, want-time.Second, f.wait(digest("inputs", "state"), now.Add(time.Second)))
		now = now.Add(want)
		assert.Zero(t, f.wait(digest("inputs", "state"), now))
	}
	assert.Equal(t, 10*time.Minute, backoff(1000))
}

func TestAChangeEndsTheWaitAfterAFailure(t *testing.T) {
	var f failure
	f.count(digest("inputs", "state"), noon)
	f.count(digest("inputs", "state"), noon)
	assert.Zero(t, f.wait(digest("other inputs", "state"), noon), "the user changed the resource")
	assert.Zero(t, f.wait(digest("inputs", "other state"), noon),
		"the user deleted an object that could not be changed")
	f.count(digest("other inputs", "state"), noon)
	assert.Equal(t, 10*time.Second, f.wait(digest("other inputs", "state"), noon), "other inputs reset the count")
}

func TestAReconcileWaitsOnlyBrieflyForTheCacheToShowItsOwnStatus(t *testing.T) {
	k, now := &known{}, time.Now()
	wait := func(cached string, after time.Duration) time.Duration {
		return k.waitForOwnStatus(&metav1.ObjectMeta{ResourceVersion: cached}, now.Add(after))
	}
	assert.Zero(t, wait("99", 0), "no status was written")
	k.reported, k.reportedAt = "100", now
	assert.Equal(t, 4*time.Second, wait("99", time.Second))
	assert.Zero(t, wait("100", time.Second))
	assert.Zero(t, wait("101", time.Second))
	assert.Zero(t, wait("99", time.Minute), "a broken watch does not stop the work")
}
