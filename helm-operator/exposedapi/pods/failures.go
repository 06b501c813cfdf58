// SPDX-License-Identifier: Apache-2.0

package pods

import (
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/datapower-operator/datapower-operator/internal/util/repeated"
)

// failures has the pods whose last reconcile has failed. It is safe for concurrent use.
type failures struct {
	mutex sync.Mutex
	pods  map[types.NamespacedName]*failure
}

type failure struct {
	pod    *corev1.Pod
	errors repeated.Errors
}

// observe records the result of a pod's reconcile, and reports whether the error for the status has changed.
func (f *failures) observe(name types.NamespacedName, pod *corev1.Pod, err error, now time.Time) bool {
	f.mutex.Lock()
	defer f.mutex.Unlock()
	known := f.pods[name]
	if err == nil {
		delete(f.pods, name)
		return known != nil && known.errors.Message() != ""
	}
	if f.pods == nil {
		f.pods = map[types.NamespacedName]*failure{}
	}
	if known == nil {
		known = &failure{}
		f.pods[name] = known
	}
	before := known.errors.Message()
	known.pod = pod
	known.errors.Observe(err, now)
	return known.errors.Message() != before
}

// Failure returns the error that keeps a pod of a Service from being annotated, or "".
func (a *Annotator) Failure(service *corev1.Service) (message string) {
	a.failures.mutex.Lock()
	defer a.failures.mutex.Unlock()
	for name, known := range a.failures.pods {
		if name.Namespace == service.Namespace && selects(service, known.pod) {
			message = max(message, known.errors.Message()) // The order of the map must not change the status.
		}
	}
	return message
}
