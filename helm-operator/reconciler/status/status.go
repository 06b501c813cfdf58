// Package status reads and writes the status of custom resources. It preserves the conditions of other writers.
package status

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/internal/util/text"
)

// types are the conditions that every custom resource has.
var types = []string{
	datapower.ConditionInitialized, datapower.ConditionDeployed, datapower.ConditionReleaseFailed,
	datapower.ConditionIrreconcilable,
}

// ProgressTypes are the conditions that kstatus reads. A resource has at most one of them.
var ProgressTypes = []string{datapower.ConditionStalled, datapower.ConditionReconciling}

// DeployedRelease is the revision that is deployed.
type DeployedRelease struct {
	Name     string `json:"name"`
	Revision int64  `json:"revision"`
	// Chart is <name>-<version>.
	Chart string `json:"chart"`
	// InventoryDigest covers the inputs of the release and the state of its objects. A new process that finds it unchanged
	// has nothing to check.
	InventoryDigest string `json:"inventoryDigest,omitempty"`
}

// Status is the part of a status that this program owns.
type Status struct {
	ObservedGeneration int64              `json:"observedGeneration,omitempty"`
	DeployedRelease    *DeployedRelease   `json:"deployedRelease,omitempty"`
	Conditions         []metav1.Condition `json:"conditions,omitempty"`
	// Fields are the fields that the kind adds, as JSON. They are written and never read. A nil value removes a field.
	// Other resources may share the map and its values.
	Fields map[string]any `json:"-"`
}

// ReadRelease returns the deployed release from the status of a custom resource, nil when there is none.
func ReadRelease(cr *unstructured.Unstructured) *DeployedRelease {
	all, _ := cr.Object["status"].(map[string]any)
	release, _ := decode[DeployedRelease](all["deployedRelease"])
	return release
}

// decode returns nil and false when value does not have the form of T.
func decode[T any](value any) (*T, bool) {
	fields, ok := value.(map[string]any)
	if !ok {
		return nil, false
	}
	out := new(T)
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(fields, out); err != nil {
		return nil, false
	}
	return out, true
}

// Set sets a condition at the given generation. Its transition time changes only with its status.
func (s *Status) Set(generation int64, conditionType string, status metav1.ConditionStatus, reason, message string) {
	meta.SetStatusCondition(&s.Conditions, metav1.Condition{
		Type: conditionType, Status: status, Reason: reason, Message: text.Cut(message, maxMessage), ObservedGeneration: generation,
	})
}

// maxMessage is the limit of metav1.Condition's message.
const maxMessage = 32768

// Copy returns a deep copy of the conditions and the release. Fields are shared.
func (s Status) Copy() Status {
	c := s
	c.Conditions = append([]metav1.Condition(nil), s.Conditions...)
	if s.DeployedRelease != nil {
		d := *s.DeployedRelease
		c.DeployedRelease = &d
	}
	return c
}

func (s Status) withoutGenerations() Status {
	s = s.Copy()
	s.ObservedGeneration = 0
	for i := range s.Conditions {
		s.Conditions[i].ObservedGeneration = 0
	}
	return s
}
