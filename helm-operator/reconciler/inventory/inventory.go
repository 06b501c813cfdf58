// Package inventory remembers the objects of a custom resource as the operator wrote them. It distinguishes drift from
// a cache that lags behind those writes.
package inventory

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/resourceversion"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
)

// Digest identifies a deployment. The status stores it as deployedRelease.inventoryDigest.
type Digest struct {
	// Inputs covers everything that the chart was rendered from, and Objects covers the state of the objects.
	Inputs, Objects string
}

// ParseDigest is the inverse of [Digest.String].
func ParseDigest(text string) Digest {
	inputs, objects, _ := strings.Cut(text, "-")
	return Digest{Inputs: inputs, Objects: objects}
}

// String returns the form that the status stores.
func (d Digest) String() string { return d.Inputs + "-" + d.Objects }

// Inventory has the objects of one custom resource as the operator wrote or checked them last.
type Inventory struct {
	Objects map[apply.Ref]Object
	// pruned are deleted objects that the cache may still show.
	pruned map[types.UID]bool
	// written is the time of the last write to an object.
	written time.Time
}

// New returns an empty inventory.
func New() *Inventory {
	return &Inventory{Objects: map[apply.Ref]Object{}, pruned: map[types.UID]bool{}}
}

// Object is an object as the last write or check left it.
type Object struct {
	UID types.UID
	// Rendered is the digest of the object as the chart rendered it, "" when it is unknown.
	Rendered        string
	Fingerprint     string
	Generation      int64
	resourceVersion string
	// observed is true once the cache has shown the object. An observed object that is missing now was deleted.
	observed bool
}

// Wrote remembers the response to a write.
func (k *Inventory) Wrote(ref apply.Ref, rendered string, m *metav1.PartialObjectMetadata, now time.Time) {
	k.remember(ref, rendered, m)
	k.written = now
}

// Adopt remembers a cached object that an earlier process has written.
func (k *Inventory) Adopt(ref apply.Ref, c Current) {
	if k.HasDrifted(ref, c) {
		k.remember(ref, "", c.Cached[ref])
	}
}

func (k *Inventory) remember(ref apply.Ref, rendered string, m *metav1.PartialObjectMetadata) {
	k.Objects[ref] = Object{
		UID: m.UID, Rendered: rendered, Fingerprint: apply.Fingerprint(m),
		resourceVersion: m.ResourceVersion, Generation: m.Generation,
	}
}

// Deleted remembers that an object is gone.
func (k *Inventory) Deleted(ref apply.Ref, uid types.UID) {
	k.pruned[uid] = true
	delete(k.Objects, ref)
}

// Newer reports whether the object was written after the state that the cache shows.
func (o Object) Newer(m metav1.Object) bool {
	return IsNewer(o.resourceVersion, m.GetResourceVersion())
}

// IsNewer compares two resourceVersions of one object. An invalid version is not newer.
func IsNewer(version, than string) bool {
	order, err := resourceversion.CompareResourceVersion(version, than)
	return err == nil && order > 0
}

// cacheLag is how long the cache may take to show a new object. An object that is still missing after this time does
// not exist.
const cacheLag = 1500 * time.Millisecond

// Current is the state of a custom resource's objects.
type Current struct {
	// Cached are the objects that the cache shows.
	Cached map[apply.Ref]*metav1.PartialObjectMetadata
	// Fingerprints of all objects. Where the cache is older than the last write, the fingerprint is that of the write.
	Fingerprints map[apply.Ref]string
	// Lag is how long the cache may still lack an object; 0 when it lacks none.
	Lag time.Duration
}

// Compare merges the cached objects with the last writes. The cache shows nothing of kinds that are not listed.
func (k *Inventory) Compare(
	cached []*metav1.PartialObjectMetadata, listed func(schema.GroupKind) bool, now time.Time,
) Current {
	c := Current{Cached: map[apply.Ref]*metav1.PartialObjectMetadata{}, Fingerprints: map[apply.Ref]string{}}
	pruned := map[types.UID]bool{}
	for _, m := range cached {
		if k.pruned[m.UID] {
			pruned[m.UID] = true
			continue
		}
		ref := apply.RefOf(m)
		c.Cached[ref], c.Fingerprints[ref] = m, apply.Fingerprint(m)
		if o, ok := k.Objects[ref]; ok && o.Newer(m) {
			c.Fingerprints[ref] = o.Fingerprint
		} else if ok && !o.observed {
			o.observed = true
			k.Objects[ref] = o
		}
	}
	k.pruned = pruned
	lag := cacheLag - now.Sub(k.written)
	for ref, o := range k.Objects {
		switch {
		case c.Cached[ref] != nil || o.observed:
		case !listed(ref.GroupKind):
			c.Fingerprints[ref] = o.Fingerprint
		case lag > 0:
			c.Fingerprints[ref], c.Lag = o.Fingerprint, lag
		}
	}
	return c
}

// HasDrifted reports whether an object is unknown, or has changed or vanished since it was written or checked.
func (k *Inventory) HasDrifted(ref apply.Ref, c Current) bool {
	before := k.Objects[ref].Fingerprint
	return before == "" || c.Fingerprints[ref] != before
}

// Digest returns the digest of the current state of all objects.
func (c Current) Digest() string { return stateDigest(c.Fingerprints) }

// Digest returns the digest of the state that the last writes left.
func (k *Inventory) Digest() string {
	fingerprints := map[apply.Ref]string{}
	for ref, o := range k.Objects {
		fingerprints[ref] = o.Fingerprint
	}
	return stateDigest(fingerprints)
}

// stateDigest returns 16 hexadecimal characters.
func stateDigest(fingerprints map[apply.Ref]string) string {
	lines := make([]string, 0, len(fingerprints))
	for ref, fingerprint := range fingerprints {
		lines = append(lines, fmt.Sprintf("%q %q %q", ref.GroupKind.String(), ref.Name, fingerprint))
	}
	slices.Sort(lines)
	sum := sha256.Sum256(fmt.Append(nil, lines))
	return hex.EncodeToString(sum[:8])
}
