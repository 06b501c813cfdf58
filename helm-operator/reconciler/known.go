package reconciler

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"math"
	"slices"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/resourceversion"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/references"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/status"
)

// known is the result of earlier reconciles of a custom resource. A new process starts without it, and checks the
// objects again unless the status says that they are up to date.
type known struct {
	uid types.UID
	// inputs is the digest of the inputs that the objects were rendered from.
	inputs string
	// values are these inputs as JSON, nil when they are unknown.
	values []byte
	// release is the deployed release as the status reports it.
	release *status.DeployedRelease
	objects map[apply.Ref]knownObject
	// references has the content of the objects that the custom resource refers to.
	references *references.Reader
	// pruned are deleted objects that the cache may still show.
	pruned map[types.UID]bool
	// written is the time of the last write to an object.
	written time.Time
	failure failure
	// errors counts the reconciles in a row that ended with an error.
	errors int
	warned map[string]bool
	// status is the newest status, nil before the first reconcile.
	status *status.Status
	// reported is the resourceVersion of the custom resource with this status, "" when the status is not written yet.
	reported string
	// reportedAt is the time at which reported was set.
	reportedAt time.Time
}

// maxStatusLag is how long reconciles wait for the cache to show the last status write. The limit keeps a broken watch
// from stopping all work.
const maxStatusLag = 5 * time.Second

// waitForOwnStatus returns how long to wait if the cached resource is older than the last status write, and otherwise
// 0. A status patch for that older version would always conflict.
func (k *known) waitForOwnStatus(cached metav1.Object, now time.Time) time.Duration {
	if !isNewer(k.reported, cached.GetResourceVersion()) {
		return 0
	}
	return max(0, maxStatusLag-now.Sub(k.reportedAt))
}

// knownObject is an object as the last write or check left it.
type knownObject struct {
	uid types.UID
	// rendered is the digest of the object as the chart rendered it, "" when it is unknown.
	rendered        string
	fingerprint     string
	resourceVersion string
	generation      int64
	// observed is true once the cache has shown the object. An observed object that is missing now was deleted.
	observed bool
}

func (k *known) remember(ref apply.Ref, rendered string, m *metav1.PartialObjectMetadata) {
	k.objects[ref] = knownObject{
		uid: m.UID, rendered: rendered, fingerprint: apply.Fingerprint(m),
		resourceVersion: m.ResourceVersion, generation: m.Generation,
	}
}

// prune records that an object was deleted.
func (k *known) prune(ref apply.Ref, m *metav1.PartialObjectMetadata) {
	k.pruned[m.UID] = true
	delete(k.objects, ref)
}

// newer reports whether the object was written after the state that the cache shows.
func (o knownObject) newer(m metav1.Object) bool {
	return isNewer(o.resourceVersion, m.GetResourceVersion())
}

// isNewer compares two resourceVersions of one object. An invalid version is not newer.
func isNewer(version, than string) bool {
	order, err := resourceversion.CompareResourceVersion(version, than)
	return err == nil && order > 0
}

// cacheLag is how long the cache may take to show a new object. An object that is still missing after this time does
// not exist.
const cacheLag = 1500 * time.Millisecond

// current is the state of a custom resource's objects.
type current struct {
	// cached are the objects that the cache shows.
	cached map[apply.Ref]*metav1.PartialObjectMetadata
	// fingerprints of all objects. Where the cache is older than the last write, the fingerprint is that of the write.
	fingerprints map[apply.Ref]string
	// lag is how long the cache may still lack an object; 0 when it lacks none.
	lag time.Duration
}

// compare merges the cached objects with the last writes. The cache shows nothing of kinds that are not listed.
func (k *known) compare(cached []*metav1.PartialObjectMetadata, listed func(schema.GroupKind) bool, now time.Time) current {
	c := current{cached: map[apply.Ref]*metav1.PartialObjectMetadata{}, fingerprints: map[apply.Ref]string{}}
	pruned := map[types.UID]bool{}
	for _, m := range cached {
		if k.pruned[m.UID] {
			pruned[m.UID] = true
			continue
		}
		ref := apply.RefOf(m)
		c.cached[ref], c.fingerprints[ref] = m, apply.Fingerprint(m)
		if o, ok := k.objects[ref]; ok && o.newer(m) {
			c.fingerprints[ref] = o.fingerprint
		} else if ok && !o.observed {
			o.observed = true
			k.objects[ref] = o
		}
	}
	k.pruned = pruned
	lag := cacheLag - now.Sub(k.written)
	for ref, o := range k.objects {
		switch {
		case c.cached[ref] != nil || o.observed:
		case !listed(ref.GroupKind):
			c.fingerprints[ref] = o.fingerprint
		case lag > 0:
			c.fingerprints[ref], c.lag = o.fingerprint, lag
		}
	}
	return c
}

// digest of the current state of all objects.
func (c current) digest() string { return stateDigest(c.fingerprints) }

// digest of the state that the last writes left.
func (k *known) digest() string {
	fingerprints := map[apply.Ref]string{}
	for ref, o := range k.objects {
		fingerprints[ref] = o.fingerprint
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

// failure counts failed attempts with the same inputs.
type failure struct {
	inputs   string
	state    string // digest of the objects' state after the last attempt
	attempts int
	last     time.Time
}

func (f *failure) count(inputs, state string, now time.Time) {
	if f.inputs != inputs {
		f.attempts = 0
	}
	f.inputs, f.state, f.last = inputs, state, now
	f.attempts++
}

// wait returns the time until the next attempt. It is 0 as soon as the inputs or the objects change, because the user
// may have deleted the object that could not be changed.
func (f *failure) wait(inputs, state string, now time.Time) time.Duration {
	if f.attempts == 0 || f.inputs != inputs || f.state != state {
		return 0
	}
	return max(0, backoff(f.attempts)-now.Sub(f.last))
}

// backoff returns the time to wait after the n-th failure: 10 s, 40 s, 160 s, then ten minutes.
func backoff(n int) time.Duration {
	return time.Duration(min(float64(10*time.Second)*math.Pow(4, float64(n-1)), float64(10*time.Minute)))
}

// memory holds the known state of all custom resources of a kind. It is safe for concurrent use. Each entry is used by
// one reconcile at a time, because a controller never reconciles one resource twice at once.
type memory struct {
	mu  sync.Mutex
	all map[types.NamespacedName]*known
}

func (m *memory) get(name types.NamespacedName, uid types.UID) *known {
	m.mu.Lock()
	defer m.mu.Unlock()
	if found, ok := m.all[name]; ok && found.uid == uid {
		return found
	}
	fresh := &known{uid: uid, objects: map[apply.Ref]knownObject{}, pruned: map[types.UID]bool{}, warned: map[string]bool{}}
	m.all[name] = fresh
	return fresh
}

func (m *memory) forget(name types.NamespacedName) {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.all, name)
}
