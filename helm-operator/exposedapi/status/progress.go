package status

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/oda"
)

// permanent are the reasons of Routed=False that only the user can resolve. Other reasons, such as a missing address,
// usually end while a Component is being installed.
var permanent = []string{
	oda.ReasonPathConflict, oda.ReasonPortMissing, oda.ReasonGatewayPortMissing, oda.ReasonHostNotServed,
	oda.ReasonHostTaken, oda.ReasonNamespaceNotAdmitted, oda.ReasonExternalName, oda.ReasonServiceNotExported,
	oda.ReasonNotEnforced,
}

// serviceGrace is how long an API waits for its Service before it is Stalled. A deployment tool may create the Service
// after the API. But a tool that waits for a misspelled Service applies no later commit, not even the correction.
const serviceGrace = 90 * time.Second

// Progress returns the condition Stalled or Reconciling for the conditions that [Compute] returned. The result is empty
// if the API is routed as its spec asks and has a ready endpoint.
func Progress(in Input, conditions []metav1.Condition) []metav1.Condition {
	if failure := in.failure(); failure != "" {
		return []metav1.Condition{
			condition(datapower.ConditionStalled, metav1.ConditionTrue, oda.ReasonNotDeployed, "%s", failure),
		}
	}
	unmet := slices.DeleteFunc(slices.Clone(conditions), func(c metav1.Condition) bool {
		isRequired := c.Type == oda.ConditionRouted || c.Type == oda.ConditionReady
		isIntended := c.Reason == oda.ReasonExternal || c.Reason == oda.ReasonInternal
		return !isRequired || isIntended || c.Status != metav1.ConditionFalse
	})
	if len(unmet) == 0 {
		return nil
	}
	progress := datapower.ConditionReconciling
	switch {
	case slices.Contains(permanent, unmet[0].Reason):
		progress = datapower.ConditionStalled
	case in.lacksService():
		in.ReadyEndpoint = false // An EndpointSlice can outlive its Service.
		unmet[0] = ready(in)     // Routed may name another problem first, such as a missing address.
		if UntilStalled(in) == 0 {
			progress = datapower.ConditionStalled
		}
	}
	return []metav1.Condition{condition(progress, metav1.ConditionTrue, unmet[0].Reason, "%s", unmet[0].Message)}
}

// UntilStalled returns how much longer an API waits for its missing Service. It is 0 if the API does not wait.
func UntilStalled(in Input) time.Duration {
	if !in.lacksService() {
		return 0
	}
	for _, before := range in.Conditions {
		switch {
		case before.Reason != oda.ReasonServiceMissing:
		case before.Type == datapower.ConditionStalled:
			return 0
		case before.Type == datapower.ConditionReconciling:
			return max(0, serviceGrace-in.Now.Sub(before.LastTransitionTime.Time))
		}
	}
	return serviceGrace
}

func (in Input) lacksService() bool { return in.Service == nil && !in.API.External() }
