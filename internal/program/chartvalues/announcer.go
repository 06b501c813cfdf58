package chartvalues

import (
	"context"
	"strings"
	"sync"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/events"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// maxProblem leaves room for the rest of an event's note.
const maxProblem = 900

// announcer records the events on the ConfigMap. It records none until it is started, and a manager starts it only on
// the leader.
type announcer struct {
	recorder events.EventRecorder

	mutex   sync.Mutex
	started bool
	// problem says why the values in configMap are invalid. It is nil while they are valid.
	problem   error
	configMap *corev1.ConfigMap
	// warnings are about the values in force.
	warnings []string
}

// Start reports a problem that was found before this replica became the leader.
func (a *announcer) Start(context.Context) error {
	a.mutex.Lock()
	defer a.mutex.Unlock()
	a.started = true
	a.warn()
	return nil
}

func (a *announcer) accepted(configMap *corev1.ConfigMap) {
	a.mutex.Lock()
	defer a.mutex.Unlock()
	if a.started {
		a.recorder.Eventf(configMap, nil, corev1.EventTypeNormal, datapower.ReasonChartValuesAccepted, "Load",
			"The chart values are in force")
	}
}

// setProblems reports invalid or harmful values. A nil problem means that the values are valid.
func (a *announcer) setProblems(configMap *corev1.ConfigMap, problem error, warnings []string) {
	a.mutex.Lock()
	defer a.mutex.Unlock()
	a.configMap, a.problem = configMap, problem
	a.warnings = warnings
	a.warn()
}

func (a *announcer) warn() {
	switch {
	case !a.started:
	case a.problem != nil:
		a.recorder.Eventf(a.configMap, nil, corev1.EventTypeWarning, datapower.ReasonChartValuesRejected, "Load",
			"The previous values stay in force until this is corrected: %s", text.Cut(a.problem.Error(), maxProblem))
	case len(a.warnings) > 0:
		a.recorder.Eventf(a.configMap, nil, corev1.EventTypeWarning, datapower.ReasonChartValuesAccepted, "Check",
			"The chart values are in force, but can harm services: %s",
			text.Cut(strings.Join(a.warnings, "; "), maxProblem))
	}
}
