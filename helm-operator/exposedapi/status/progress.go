package status

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/oda"
)

// permanent are the reasons of Routed=False that only the user can resolve. Other reasons, such as a missing Service or
// address, usually end while a Component is being installed.
var permanent = []string{
	ReasonPathConflict, ReasonPortMissing, ReasonGatewayPortMissing, ReasonHostNotServed, ReasonHostTaken,
	ReasonNamespaceNotAdmitted, oda.ReasonExternalName, oda.ReasonServiceNotExported,
}

// Progress returns the condition Stalled or Reconciling for the conditions that [Compute] returned. The result is empty
// if the API is routed as its spec asks and has a ready endpoint.
func Progress(in Input, conditions []metav1.Condition) []metav1.Condition {
	if failure := in.failure(); failure != "" {
		return []metav1.Condition{
			condition(datapower.ConditionStalled, metav1.ConditionTrue, ReasonNotDeployed, "%s", failure),
		}
	}
	for _, c := range conditions {
		isRequired := c.Type == oda.ConditionRouted || c.Type == oda.ConditionReady
		isIntended := c.Reason == ReasonExternal || c.Reason == ReasonInternal
		if !isRequired || isIntended || c.Status != metav1.ConditionFalse {
			continue
		}
		c.Type, c.Status = datapower.ConditionReconciling, metav1.ConditionTrue
		if slices.Contains(permanent, c.Reason) {
			c.Type = datapower.ConditionStalled
		}
		return []metav1.Condition{c}
	}
	return nil
}
