package status

import (
	"reflect"
	"sync"

	"github.com/datapower-operator/datapower-operator/internal/intern"
)

// maxShared allows for each license.use, with this catalogue and with the one before an upgrade. With the short list of
// versions, each running version has a list of its own, so fewer lists are shared.
const maxShared = 8

// shared has the latest distinct values of status.versions.available.
var shared struct {
	sync.Mutex
	values []any
}

// shareAvailable replaces versions.available of an unstructured status by an equal value that other services have too.
// By default it lists the whole catalogue, and would be most of a service's memory. The status must not be changed
// afterwards.
func shareAvailable(status map[string]any) {
	versions, _ := status["versions"].(map[string]any)
	if versions["available"] == nil {
		return
	}
	shared.Lock()
	defer shared.Unlock()
	for _, value := range shared.values {
		if reflect.DeepEqual(value, versions["available"]) {
			versions["available"] = value
			return
		}
	}
	shared.values = append([]any{versions["available"]}, shared.values[:min(len(shared.values), maxShared-1)]...)
}

// slimService shares what a cached service has in common with others.
func slimService(service map[string]any) {
	status, _ := service["status"].(map[string]any)
	versions, _ := status["versions"].(map[string]any)
	// An informer may transform an object twice, and then others read this list already.
	available, found := versions["available"]
	delete(versions, "available")
	intern.Fields(service)
	if found {
		versions["available"] = available
		shareAvailable(status)
	}
}
