package reconciler

import (
	"crypto/sha256"
	"math"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/helm-operator/apply"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/inventory"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/references"
	"github.com/datapower-operator/datapower-operator/helm-operator/reconciler/status"
)

// known is the reconciler's cache for one custom resource. A new process starts from the resource's status.
type known struct {
	inventory *inventory.Inventory
	// references has the content of the objects that the custom resource refers to.
	references *references.Reader
	// validated is the digest of the last spec and annotations that were valid.
	validated [sha256.Size]byte
	// values are the deployed chart values as JSON, or nil if this process has not seen them.
	values []byte
	// mustDeploy forces the next deployment: see [observation].
	mustDeploy bool
	failure    failure
	// refused are the objects that the API server has refused in the last deployment.
	refused []apply.Ref
	// refusedFallbacks has the fallbacks that could not be deployed, by the digest of their inputs.
	refusedFallbacks map[string]refusedFallback
	// errors has the results of the last reconciles.
	errors results
	warned map[string]bool
	fights fights
	// status is the newest status. reported is the resourceVersion of the custom resource with this status, and is
	// empty until the status is written. reportedAt is the time of that write.
	status     status.Status
	reported   string
	reportedAt time.Time
}

// maxStatusLag is how long reconciles wait for the cache to show the last status write. The limit keeps a broken watch
// from stopping all work.
const maxStatusLag = 5 * time.Second

// waitForOwnStatus returns how long to wait if the cached resource is older than the last status write, and otherwise
// 0. A status patch for that older version would always conflict.
func (k *known) waitForOwnStatus(cached metav1.Object, now time.Time) time.Duration {
	if !inventory.IsNewer(k.reported, cached.GetResourceVersion()) {
		return 0
	}
	return max(0, maxStatusLag-now.Sub(k.reportedAt))
}

// failure counts refused attempts with the same inputs.
type failure struct {
	// after has the inputs of the last attempt, and the state in which that attempt left the objects.
	after    inventory.Digest
	attempts int
	last     time.Time
}

func (f *failure) count(after inventory.Digest, now time.Time) {
	if f.after.Inputs != after.Inputs {
		f.attempts = 0
	}
	f.after, f.last = after, now
	f.attempts++
}

// wait returns the time until the next attempt. It is 0 as soon as the inputs or the objects change, because the user
// may have deleted the object that could not be changed.
func (f *failure) wait(present inventory.Digest, now time.Time) time.Duration {
	if f.attempts == 0 || f.after != present {
		return 0
	}
	return max(0, backoff(f.attempts)-now.Sub(f.last))
}

// backoff returns the time to wait after the n-th failure: 10 s, 40 s, 160 s, then ten minutes.
func backoff(n int) time.Duration {
	return time.Duration(min(float64(10*time.Second)*math.Pow(4, float64(n-1)), float64(10*time.Minute)))
}
