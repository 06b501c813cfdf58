// SPDX-License-Identifier: Apache-2.0

package v1beta1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// DataPowerMustGatherManager creates a DataPowerMustGather when a DataPowerService has a problem.
// It creates one for each event, but at most one in 10 minutes, and keeps at most 10.
//
// +kubebuilder:object:root=true
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:resource:path=datapowermustgathermanagers,singular=datapowermustgathermanager,shortName=dpmgm,scope=Namespaced,categories={all,apic,integration,cp4i}
// +kubebuilder:metadata:labels={"app.kubernetes.io/instance=datapower-operator","app.kubernetes.io/managed-by=datapower-operator","app.kubernetes.io/name=datapowermustgathermanagers.datapower.ibm.com"}
// +kubebuilder:metadata:annotations="datapower.ibm.com/operator-version=0.9.0"
// +kubebuilder:printcolumn:name="Service_Name",type=string,JSONPath=`.spec.serviceName`,description="The DataPowerService"
type DataPowerMustGatherManager struct {
	metav1.TypeMeta `json:",inline"`
	// +optional
	metav1.ObjectMeta `json:"metadata,omitzero"`

	// Spec says which events trigger an archive.
	// +required
	Spec DataPowerMustGatherManagerSpec `json:"spec"`

	// Status is the observed state.
	// Only the operator writes it.
	// +optional
	// +kubebuilder:default={observedGeneration:-1}
	Status DataPowerMustGatherManagerStatus `json:"status,omitzero"`
}

// DataPowerMustGatherManagerList is a list of DataPowerMustGatherManager.
//
// +kubebuilder:object:root=true
type DataPowerMustGatherManagerList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitzero"`

	// Items are the objects.
	Items []DataPowerMustGatherManager `json:"items"`
}

// DataPowerMustGatherManagerSpec says which events trigger an archive.
type DataPowerMustGatherManagerSpec struct {
	// ServiceName is the name of the DataPowerService, in the same namespace.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	ServiceName string `json:"serviceName"`

	// OnEvents are the events that trigger an archive.
	// PodEvent:Restart is any restart of a container.
	// PodEvent:OOMKilled is a restart for lack of memory, and PodEvent:CrashLoopBackOff is a repeated restart.
	// RolloutEvent:Stopped is a rollout that waits for a gateway that failed.
	// PeeringEvent:Unhealthy is a peering that is not healthy for 5 minutes, while peering is monitored.
	// +required
	// +listType=set
	// +kubebuilder:validation:MinItems=1
	OnEvents []MustGatherEvent `json:"onEvents"`

	ArchivePolicy `json:",inline"`
}

// MustGatherEvent is an event that leads to an archive.
//
// +kubebuilder:validation:Enum="PodEvent:Restart";"PodEvent:OOMKilled";"PodEvent:CrashLoopBackOff";"RolloutEvent:Stopped";"PeeringEvent:Unhealthy"
type MustGatherEvent string

// Events that lead to an archive.
const (
	PodRestart          MustGatherEvent = "PodEvent:Restart"
	PodOOMKilled        MustGatherEvent = "PodEvent:OOMKilled"
	PodCrashLoopBackOff MustGatherEvent = "PodEvent:CrashLoopBackOff"
	RolloutStopped      MustGatherEvent = "RolloutEvent:Stopped"
	PeeringUnhealthy    MustGatherEvent = "PeeringEvent:Unhealthy"
)

// DataPowerMustGatherManagerStatus is the observed state of a DataPowerMustGatherManager.
type DataPowerMustGatherManagerStatus struct {
	// ObservedGeneration is the generation of the spec that the status describes.
	// It is -1 until the operator has seen the resource.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// Conditions include Stalled while the manager needs your action.
	// +optional
	// +listType=map
	// +listMapKey=type
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// Created are the DataPowerMustGathers for past events, the newest last.
	// +optional
	// +listType=atomic
	Created []CreatedMustGather `json:"created,omitempty"`
}

// CreatedMustGather is a DataPowerMustGather that was created for an event.
type CreatedMustGather struct {
	// Name of the DataPowerMustGather.
	// +required
	Name string `json:"name"`

	// Hash identifies the event, so that it leads to one archive only.
	// +optional
	Hash string `json:"hash,omitempty"`

	// Context describes the event.
	// +optional
	Context string `json:"context,omitempty"`
}
