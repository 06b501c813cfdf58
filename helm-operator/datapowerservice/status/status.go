package status

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// maxRefusedObjects is the limit of status.refusedObjects in the CRD.
const maxRefusedObjects = 20

// conditionTypes are the conditions of this package.
var conditionTypes = []string{
	datapower.ConditionReady, datapower.ConditionPending, datapower.ConditionError, datapower.ConditionWarning,
	datapower.ConditionStalled, datapower.ConditionReconciling, datapower.ConditionAvailable,
}

// Status is this package's part of DataPowerService.status. Empty values are written too, so that they replace old
// ones.
type Status struct {
	// Phase is Pending, Running or Failed.
	Phase datapower.Phase `json:"phase"`
	// Summary is the text of the column SUMMARY.
	Summary string `json:"summary"`
	// RolloutState is the text of the column ROLLOUT.
	RolloutState string `json:"rolloutState"`
	// Change describes the newest change that replaces gateways.
	Change *v1beta3.Change `json:"change"`
	// Step is what a running rollout does, and Canary has the results of its gate.
	Step   *v1beta3.Step   `json:"step"`
	Canary *v1beta3.Canary `json:"canary"`
	// SiteChange is the place of the service in a site change.
	SiteChange string `json:"siteChange"`
	// Conditions are those of the package comment, as far as present, without transition times.
	Conditions []metav1.Condition `json:"-"`
	// Replicas is the number of pods that exist, for the scale subresource.
	Replicas int32 `json:"replicas"`
	// ReadyReplicas and DesiredReplicas count gateways, and Gateways has both numbers for the column GATEWAYS.
	ReadyReplicas   int32  `json:"readyReplicas"`
	DesiredReplicas int32  `json:"desiredReplicas"`
	Gateways        string `json:"gateways"`
	// Warnings has the first warning of each kind.
	Warnings []v1beta3.Warning `json:"warnings"`
	// RequestedVersion is the last value of spec.version that was not held back.
	RequestedVersion string `json:"requestedVersion"`
	// LabelSelector selects these pods, for the scale subresource.
	LabelSelector string `json:"labelSelector"`
	// Pods are the names of the StatefulSet's pods by ordinal.
	Pods []string `json:"pods"`
	// Versions are the exact version in use and the available ones; Available is never nil.
	Versions v1beta3.Versions `json:"versions"`
	// MgmtPorts are the management ports of every pod.
	MgmtPorts []v1beta3.MgmtPort `json:"mgmtPorts"`
	// Firmware groups the pods by what their gateways reported.
	Firmware []v1beta3.Firmware `json:"firmware"`
	// CustomImages is true when spec.image replaces the catalogue's image.
	CustomImages bool `json:"customImages"`
	// Generated are the Secrets that the operator created for spec fields with "generate: true".
	Generated []v1beta3.Generated `json:"generated"`
	// RolloutHistory names the DataPowerRollouts of the service.
	RolloutHistory *v1beta3.RolloutHistory `json:"rolloutHistory"`
	// RefusedObjects are the first objects that the API server has refused in the last deployment.
	RefusedObjects []v1beta3.RefusedObject `json:"refusedObjects"`
	// RequeueAfter is the time until the status must be computed again without an event; 0 when it need not.
	RequeueAfter time.Duration `json:"-"`
}
