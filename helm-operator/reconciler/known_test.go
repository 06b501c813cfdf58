package reconciler

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
)

func newKnown() *known {
	m := memory{all: map[types.NamespacedName]*known{}}
	return m.get(types.NamespacedName{Namespace: "prod", Name: "gw"}, "uid")
}

// configMap is the metadata of ConfigMap a with a label that stands for its content.
func configMap(uid types.UID, version, content string) *metav1.PartialObjectMetadata {
	return &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "ConfigMap"}, ObjectMeta: metav1.ObjectMeta{
		Namespace: "prod", Name: "a", UID: uid, ResourceVersion: version, Generation: 1, Labels: map[string]string{"content": content},
	}}
}

func TestTheStateOfAnObjectIsItsNewestOne(t *testing.T) {
	written := configMap("one", "100", "written")
	ref := apply.RefOf(written)
	tests := map[string]struct {
		cached   *metav1.PartialObjectMetadata // nil when the cache does not show the object
		observed bool                          // the cache showed it before
		after    time.Duration                 // since the write
		hidden   bool                          // the operator may not list the kind
		want     *metav1.PartialObjectMetadata // nil when the object does not exist
		lag      time.Duration
	}{
		"the cache is up to date":                       {cached: written, want: written},
		"the cache shows the state before the write":    {cached: configMap("one", "99", "before"), want: written},
		"another writer changed the object since":       {cached: configMap("one", "101", "edited"), want: configMap("one", "101", "edited")},
		"another object took its place":                 {cached: configMap("two", "102", "written"), want: configMap("two", "102", "written")},
		"the cache does not show a new object yet":      {after: time.Second, want: written, lag: cacheLag - time.Second},
		"a new object was deleted before it was cached": {after: cacheLag},
		"an object that was cached is deleted":          {observed: true, after: time.Millisecond},
		"an object of a kind that is not listed":        {hidden: true, after: time.Hour, want: written},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			k, listed := newKnown(), func(schema.GroupKind) bool { return !test.hidden }
			k.remember(ref, "digest", written)
			k.written = noon
			if test.observed {
				k.compare([]*metav1.PartialObjectMetadata{written}, listed, noon)
			}
			var cached []*metav1.PartialObjectMetadata
			if test.cached != nil {
				cached = append(cached, test.cached)
			}
			got := k.compare(cached, listed, noon.Add(test.after))
			want := map[apply.Ref]string{}
			if test.want != nil {
				want[ref] = apply.Fingerprint(test.want)
			}
			assert.Equal(t, want, got.fingerprints)
			assert.Equal(t, test.lag, got.lag)
			assert.Equal(t, test.cached, got.cached[ref])
			assert.Equal(t, got.digest() == k.digest(), test.want != nil && want[ref] == apply.Fingerprint(written),
				"the digest says whether the objects are as they were written")
		})
	}
}

func TestADeletedObjectThatTheCacheStillShowsDoesNotCount(t *testing.T) {
	k := newKnown()
	before, next := configMap("one", "100", "x"), configMap("two", "101", "x")
	k.remember(apply.RefOf(before), "", before)
	k.prune(apply.RefOf(before), before)
	for range 2 {
		got := k.compare([]*metav1.PartialObjectMetadata{before}, allListed, noon)
		assert.Empty(t, got.cached)
		assert.Equal(t, k.digest(), got.digest())
	}
	got := k.compare([]*metav1.PartialObjectMetadata{next}, allListed, noon)
	assert.Contains(t, got.cached, apply.RefOf(next), "another object of its name does count")
	assert.Empty(t, k.pruned, "it is forgotten when the cache shows it no longer")
}

func TestEachFailureIsFollowedByALongerWait(t *testing.T) {
	var f failure
	assert.Zero(t, f.wait("inputs", "state", noon), "nothing failed yet")
	now := noon
	for _, want := range []time.Duration{10 * time.Second, 40 * time.Second, 160 * time.Second, 10 * time.Minute, 10 * time.Minute} {
		f.count("inputs", "state", now)
		assert.Equal(t, want, f.wait("inputs", "state", now))
		assert.Equal(t, want-time.Second, f.wait("inputs", "state", now.Add(time.Second)))
		now = now.Add(want)
		assert.Zero(t, f.wait("inputs", "state", now))
	}
	assert.Equal(t, 10*time.Minute, backoff(1000))
}

func TestAChangeEndsTheWaitAfterAFailure(t *testing.T) {
	var f failure
	f.count("inputs", "state", noon)
	f.count("inputs", "state", noon)
	assert.Zero(t, f.wait("other inputs", "state", noon), "the user changed the resource")
	assert.Zero(t, f.wait("inputs", "other state", noon), "the user deleted an object that could not be changed")
	f.count("other inputs", "state", noon)
	assert.Equal(t, 10*time.Second, f.wait("other inputs", "state", noon), "other inputs reset the count")
}

func allListed(schema.GroupKind) bool { return true }

func TestAReconcileWaitsOnlyBrieflyForTheCacheToShowItsOwnStatus(t *testing.T) {
	k, now := newKnown(), time.Now()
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
