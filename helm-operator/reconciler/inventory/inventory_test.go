package inventory

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
)

var noon = time.Date(2026, 1, 2, 12, 0, 0, 0, time.UTC)

// configMap is the metadata of ConfigMap a with a label that stands for its content.
func configMap(uid types.UID, version, content string) *metav1.PartialObjectMetadata {
	return &metav1.PartialObjectMetadata{
		TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "ConfigMap"},
		ObjectMeta: metav1.ObjectMeta{
			Namespace: "prod", Name: "a", UID: uid, ResourceVersion: version, Generation: 1,
			Labels: map[string]string{"content": content},
		},
	}
}

func TestTheStateOfAnObjectIsItsNewestOne(t *testing.T) {
	written := configMap("one", "100", "written")
	edited, other := configMap("one", "101", "edited"), configMap("two", "102", "written")
	ref := apply.RefOf(written)
	tests := map[string]struct {
		cached   *metav1.PartialObjectMetadata // nil when the cache does not show the object
		observed bool                          // the cache showed it before
		after    time.Duration                 // since the write
		hidden   bool                          // the operator may not list the kind
		want     *metav1.PartialObjectMetadata // nil when the object does not exist
		lag      time.Duration
	}{
		"the cache is up to date":                    {cached: written, want: written},
		"the cache shows the state before the write": {cached: configMap("one", "99", "before"), want: written},
		"another writer changed the object since":    {cached: edited, want: edited},
		"another object took its place":              {cached: other, want: other},
		"the cache does not show a new object yet": {
			after: time.Second, want: written, lag: cacheLag - time.Second,
		},
		"a new object was deleted before it was cached": {after: cacheLag},
		"an object that was cached is deleted":          {observed: true, after: time.Millisecond},
		"an object of a kind that is not listed":        {hidden: true, after: time.Hour, want: written},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			k, listed := New(), func(schema.GroupKind) bool { return !test.hidden }
			k.Wrote(ref, "digest", written, noon)
			if test.observed {
				k.Compare([]*metav1.PartialObjectMetadata{written}, listed, noon)
			}
			var cached []*metav1.PartialObjectMetadata
			if test.cached != nil {
				cached = append(cached, test.cached)
			}
			got := k.Compare(cached, listed, noon.Add(test.after))
			want := map[apply.Ref]string{}
			if test.want != nil {
				want[ref] = apply.Fingerprint(test.want)
			}
			assert.Equal(t, want, got.Fingerprints)
			assert.Equal(t, test.lag, got.Lag)
			assert.Equal(t, test.cached, got.Cached[ref])
			assert.Equal(t, got.Digest() == k.Digest(), test.want != nil && want[ref] == apply.Fingerprint(written),
				"the digest says whether the objects are as they were written")
		})
	}
}

func TestADeletedObjectThatTheCacheStillShowsDoesNotCount(t *testing.T) {
	k := New()
	before, next := configMap("one", "100", "x"), configMap("two", "101", "x")
	k.remember(apply.RefOf(before), "", before)
	k.Deleted(apply.RefOf(before), before.UID)
	for range 2 {
		got := k.Compare([]*metav1.PartialObjectMetadata{before}, allListed, noon)
		assert.Empty(t, got.Cached)
		assert.Equal(t, k.Digest(), got.Digest())
	}
	got := k.Compare([]*metav1.PartialObjectMetadata{next}, allListed, noon)
	assert.Contains(t, got.Cached, apply.RefOf(next), "another object of its name does count")
	assert.Empty(t, k.pruned, "it is forgotten when the cache shows it no longer")
}

func allListed(schema.GroupKind) bool { return true }

func TestTheDigestThatEarlierVersionsStoredIsRead(t *testing.T) {
	const stored = "0123456789abcdef0123456789abcdef-fedcba9876543210"
	digest := ParseDigest(stored)
	assert.Equal(t, Digest{Inputs: "0123456789abcdef0123456789abcdef", Objects: "fedcba9876543210"}, digest)
	assert.Equal(t, stored, digest.String())
	assert.Zero(t, ParseDigest(""))
}
