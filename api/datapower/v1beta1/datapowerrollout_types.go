// SPDX-License-Identifier: Apache-2.0

package v1beta1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// DataPowerRollout is the rollout of one revision of a DataPowerService.
// The operator replaces the pods one by one, and does a switchover before it deletes a primary.
// The operator creates a rollout for each revision while peering is monitored or spec.rolloutGate is set.
// spec.updateStrategy.rolloutHistoryLimit of the service limits their number.
//
// +kubebuilder:object:root=true
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:resource:path=datapowerrollouts,singular=datapowerrollout,shortName=dpr,scope=Namespaced,categories={all,apic,integration,cp4i}
// +kubebuilder:metadata:labels={"app.kubernetes.io/instance=datapower-operator","app.kubernetes.io/managed-by=datapower-operator","app.kubernetes.io/name=datapowerrollouts.datapower.ibm.com"}
// +kubebuilder:metadata:annotations="datapower.ibm.com/operator-version=0.9.0"
// +kubebuilder:printcolumn:name="Next Partition",type=integer,JSONPath=`.spec.nextPartition`,description="Ordinal of the gateway that is replaced next"
// +kubebuilder:printcolumn:name="Ready Partition",type=integer,JSONPath=`.status.readyPartition`,description="Gateways from this ordinal on may restart"
// +kubebuilder:printcolumn:name="Work In-Progress",type=boolean,JSONPath=`.status.workInProgress`,description="Whether gateways are being replaced"
// +kubebuilder:printcolumn:name="Work Complete",type=boolean,JSONPath=`.status.workComplete`,description="Whether all gateways have the revision and the lowest is the primary"
// +kubebuilder:printcolumn:name=Age,type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name=Reason,type=string,JSONPath=`.status.conditions[?(@.type=="Progressing")].reason`,description="What the rollout waits for",priority=1
type DataPowerRollout struct {
	metav1.TypeMeta `json:",inline"`
	// +optional
	metav1.ObjectMeta `json:"metadata,omitzero"`

	// Spec is what the operator does next.
	// +required
	Spec DataPowerRolloutSpec `json:"spec"`

	// Status is the observed state.
	// Only the operator writes it.
	// +optional
	// +kubebuilder:default={observedGeneration:-1}
	Status DataPowerRolloutStatus `json:"status,omitzero"`
}

// DataPowerRolloutList is a list of DataPowerRollout.
//
// +kubebuilder:object:root=true
type DataPowerRolloutList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitzero"`

	// Items are the rollouts.
	Items []DataPowerRollout `json:"items"`
}

// DataPowerRolloutSpec is what a rollout does next.
type DataPowerRolloutSpec struct {
	// NextPartition is the ordinal of the gateway that is replaced next.
	// +required
	// +kubebuilder:validation:Minimum=0
	NextPartition int32 `json:"nextPartition"`
}

// DataPowerRolloutStatus is the observed state of a rollout.
type DataPowerRolloutStatus struct {
	// ObservedGeneration is the generation of the spec that the status describes.
	// It is -1 until the operator has seen the resource.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// ReadyPartition is the lowest ordinal of the gateways that may restart.
	// +optional
	// +kubebuilder:validation:Minimum=0
	ReadyPartition int32 `json:"readyPartition"`

	// WorkInProgress is true while gateways are being replaced.
	// +optional
	WorkInProgress bool `json:"workInProgress"`

	// WorkComplete is true once all gateways have the revision and the lowest one is the primary of all peerings.
	// +optional
	WorkComplete bool `json:"workComplete"`

	// CreationTimestamp is when the rollout began (RFC 3339).
	// +optional
	CreationTimestamp string `json:"creationTimestamp,omitempty"`

	// CompletionTimestamp is when the rollout was complete (RFC 3339).
	// +optional
	CompletionTimestamp string `json:"completionTimestamp,omitempty"`

	// Conditions include Progressing, which is False when the rollout is complete, paused or stopped.
	// Its reason and message say what the rollout waits for.
	// Reconciling is present while the rollout goes on, and Stalled while it needs your action.
	// +optional
	// +listType=map
	// +listMapKey=type
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// Gateways are the service's gateways in the order of their ordinals.
	// +optional
	// +listType=map
	// +listMapKey=name
	Gateways []RolloutGateway `json:"gateways,omitempty"`

	// Canary has the results of the rollout gate. It is absent if the rollout gate has not checked the revision.
	// +optional
	Canary *v1beta3.Canary `json:"canary,omitempty"`
}

// RolloutGateway is the progress of one gateway.
type RolloutGateway struct {
	// Name of the pod.
	// +required
	Name string `json:"name"`

	// State is Waiting (has the previous revision), Leaving (switches its primaries over, or terminates), Starting (has the new revision and is not
	// ready), or Updated.
	// +optional
	State string `json:"state,omitempty"`
}
