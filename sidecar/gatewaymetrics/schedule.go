package gatewaymetrics

import (
	"hash/fnv"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
)

// maxPause is the longest pause between two attempts to read a gateway that does not answer.
const maxPause = 10 * time.Minute

// untilTurn returns when the next turn of a gateway comes. Each has its own time within the interval, so that they are not all
// asked at once, also after a start of the operator.
func untilTurn(now time.Time, pod types.UID, interval time.Duration) time.Duration {
	hash := fnv.New32a()
	_, _ = hash.Write([]byte(pod)) // never fails
	turn := time.Duration(hash.Sum32()) * time.Millisecond % interval
	return interval - (time.Duration(now.UnixNano())-turn)%interval
}

// pause returns how much longer than to the next turn a gateway is left alone after so many failures in a row.
func pause(interval time.Duration, failures int) time.Duration {
	wait := interval
	for ; failures > 1 && wait < maxPause; failures-- {
		wait *= 2
	}
	return min(wait, max(maxPause, interval)) - interval
}

// reads counts the running reads of each namespace. The zero value is ready.
type reads struct {
	mutex   sync.Mutex
	running map[string]int
}

// begin reports whether a namespace may have another worker. If so, the caller must call end.
func (r *reads) begin(namespace string) bool {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	if r.running[namespace] >= workersOfNamespace {
		return false
	}
	if r.running == nil {
		r.running = map[string]int{}
	}
	r.running[namespace]++
	return true
}

func (r *reads) end(namespace string) {
	r.mutex.Lock()
	defer r.mutex.Unlock()
	r.running[namespace]--
	if r.running[namespace] == 0 {
		delete(r.running, namespace)
	}
}
