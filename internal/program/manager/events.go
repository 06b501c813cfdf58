// SPDX-License-Identifier: Apache-2.0

package manager

import (
	"fmt"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/reference"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/recorder"
)

// eventLogging is a manager whose recorders also log each event, because events expire after an hour.
type eventLogging struct{ manager.Manager }

// GetEventRecorder implements [manager.Manager].
func (m eventLogging) GetEventRecorder(name string) recorder.EventRecorder {
	return loggingRecorder{m.Manager.GetEventRecorder(name), m.GetScheme(), m.GetLogger().WithName("events")}
}

type loggingRecorder struct {
	recorder.EventRecorder
	scheme *runtime.Scheme
	log    logr.Logger
}

// Eventf implements [recorder.EventRecorder].
func (r loggingRecorder) Eventf(about, related runtime.Object, eventType, reason, action, note string, args ...any) {
	r.EventRecorder.Eventf(about, related, eventType, reason, action, note, args...)
	if object, err := reference.GetReference(r.scheme, about); err == nil { // The recorder has logged the error.
		r.log.Info("Event", "kind", object.Kind, "namespace", object.Namespace, "name", object.Name,
			"type", eventType, "reason", reason, "note", fmt.Sprintf(note, args...))
	}
}
