// SPDX-License-Identifier: Apache-2.0

package v1beta2

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// DataPowerMonitor watches the pods of the DataPowerService of the same name and removes stale peers from their gateway
// peerings.
// The operator creates a monitor with default settings for each DataPowerService that has none.
//
// +kubebuilder:object:root=true
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:resource:path=datapowermonitors,singular=datapowermonitor,shortName=dpm,scope=Namespaced,categories={all,apic,integration,cp4i}
// +kubebuilder:metadata:labels={"app.kubernetes.io/instance=datapower-operator","app.kubernetes.io/managed-by=datapower-operator","app.kubernetes.io/name=datapowermonitors.datapower.ibm.com"}
// +kubebuilder:metadata:annotations="datapower.ibm.com/operator-version=0.9.0"
// +kubebuilder:printcolumn:name=Phase,type=string,JSONPath=`.status.phase`,description="Pending, Running or Failed"
// +kubebuilder:printcolumn:name="Last Event",type=string,JSONPath=`.status.lastEvent`,description="When the last pod event was seen, blank when there is nothing to do"
// +kubebuilder:printcolumn:name="Work Pending",type=boolean,JSONPath=`.status.workPending`,description="Whether events wait for lifecycleDebounceMs to pass"
// +kubebuilder:printcolumn:name="Work In-Progress",type=boolean,JSONPath=`.status.workInProgress`,description="Whether the gateways are being inspected and repaired"
// +kubebuilder:printcolumn:name=Age,type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Peering Healthy",type=string,JSONPath=`.status.conditions[?(@.type=="PeeringHealthy")].status`,description="Whether every gateway lists live gateways only"
// +kubebuilder:printcolumn:name=Reason,type=string,JSONPath=`.status.conditions[?(@.type=="PeeringHealthy")].reason`,description="Why the peerings are healthy or not"
// +kubebuilder:printcolumn:name="Last Work",type=string,JSONPath=`.status.lastWork.result`,description="How the last work ended",priority=1
type DataPowerMonitor struct {
	metav1.TypeMeta `json:",inline"`
	// +optional
	metav1.ObjectMeta `json:"metadata,omitzero"`

	// Spec holds the settings.
	// +optional
	// +kubebuilder:default={}
	Spec DataPowerMonitorSpec `json:"spec,omitzero"`

	// Status is the observed state.
	// Only the operator writes it.
	// +optional
	// +kubebuilder:default={observedGeneration:-1}
	Status DataPowerMonitorStatus `json:"status,omitzero"`
}

// DataPowerMonitorList is a list of DataPowerMonitor.
//
// +kubebuilder:object:root=true
type DataPowerMonitorList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitzero"`

	// Items are the monitors.
	Items []DataPowerMonitor `json:"items"`
}

// DataPowerMonitorSpec holds the settings of a DataPowerMonitor.
type DataPowerMonitorSpec struct {
	// LifecycleDebounceMs is the time between the last pod event and the inspection of the gateways, in milliseconds.
	// Every pod event restarts the wait, for at most ten times this value or one minute, whichever is longer.
	// +optional
	// +kubebuilder:default=10000
	// +kubebuilder:validation:Minimum=1000
	LifecycleDebounceMs *int32 `json:"lifecycleDebounceMs,omitempty"`

	// MonitorGatewayPeering lets the operator repair hand-written peerings.
	// A service with spec.peering is monitored regardless of this field.
	// +optional
	// +kubebuilder:default=false
	MonitorGatewayPeering *bool `json:"monitorGatewayPeering,omitempty"`

	// PeeringRecoveryCheckIntervalMs is the wait between two inspections of a peering that recovers, in milliseconds.
	// Used only if peering is monitored.
	// +optional
	// +kubebuilder:default=1000
	// +kubebuilder:validation:Minimum=1000
	PeeringRecoveryCheckIntervalMs *int32 `json:"peeringRecoveryCheckIntervalMs,omitempty"`

	// RestManagement says how the operator reaches the REST management interface of the gateways.
	// The operator uses it to repair peering, to read metrics and the firmware, and to quiesce terminating gateways.
	// +optional
	RestManagement *RestManagement `json:"restManagement,omitempty"`

	// Metrics lets the operator read the status of each gateway and serve it with its own metrics.
	// It does not need monitorGatewayPeering.
	// +optional
	Metrics *GatewayMetrics `json:"metrics,omitempty"`
}

// These constants are the defaults in the markers of [DataPowerMonitorSpec].
const (
	DefaultLifecycleDebounceMs            = 10000
	DefaultMonitorGatewayPeering          = false
	DefaultPeeringRecoveryCheckIntervalMs = 1000
)

// GatewayMetrics says whether and how often the status of each gateway is read.
type GatewayMetrics struct {
	// Enabled switches the metrics of the gateways on.
	// +optional
	// +kubebuilder:default=false
	Enabled *bool `json:"enabled,omitempty"`

	// IntervalSeconds is the time between two reads of a gateway.
	// +optional
	// +kubebuilder:default=60
	// +kubebuilder:validation:Minimum=15
	// +kubebuilder:validation:Maximum=3600
	IntervalSeconds *int32 `json:"intervalSeconds,omitempty"`
}

// These constants are the defaults in the markers of [GatewayMetrics].
const (
	DefaultMetricsEnabled         = false
	DefaultMetricsIntervalSeconds = 60
)

// RestManagement says how the REST management interface of every gateway of a service is reached.
type RestManagement struct {
	// Port is where the interface listens in each pod.
	// +optional
	// +kubebuilder:default=5554
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	Port *int32 `json:"port,omitempty"`

	// TLS says which certificates of the gateways are trusted.
	// By default, the operator trusts a gateway's certificate on first use, and pins it until the container restarts.
	// With an empty object, a CA in the operator's image must have signed the certificate.
	// +optional
	TLS *GatewayTLS `json:"tls,omitempty"`
}

// DefaultRestManagementPort is the default in the marker of [RestManagement.Port]. It must stay the firmware's own
// default, which the chart and the checks of ports name too.
const DefaultRestManagementPort = 5554

// GatewayTLS says which certificates of the gateways are trusted.
//
// +kubebuilder:validation:XValidation:rule="!has(self.secretName) || !has(self.insecureSkipVerify) || !self.insecureSkipVerify",fieldPath=".insecureSkipVerify",message="secretName and insecureSkipVerify exclude each other: remove insecureSkipVerify to verify the gateways",reason=FieldValueForbidden
type GatewayTLS struct {
	// SecretName names a Secret in the same namespace.
	// The key ca.crt holds the CAs that sign the gateways' certificates.
	// The key tls.crt holds gateway certificates that are trusted directly, including self-signed ones.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	SecretName string `json:"secretName,omitempty"`

	// ServerName is the name that a certificate signed by a CA must be valid for, in place of the pod's address.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	ServerName string `json:"serverName,omitempty"`

	// InsecureSkipVerify trusts every certificate.
	// An attacker who can redirect the operator's connections can then read the administrator password.
	// +optional
	InsecureSkipVerify *bool `json:"insecureSkipVerify,omitempty"`
}

// DataPowerMonitorStatus is the observed state of a DataPowerMonitor.
// All fields are optional.
type DataPowerMonitorStatus struct {
	// ObservedGeneration is the generation of the spec that the status describes.
	// It is -1 until the operator has seen the resource.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// Phase is Pending (not initialised), Running or Failed.
	// +optional
	Phase datapower.Phase `json:"phase,omitempty"`

	// Conditions describe the monitor and the health of the peerings.
	// Reconciling is present while the operator works on a problem, and Stalled while it needs your action.
	// +optional
	// +listType=map
	// +listMapKey=type
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// LastEvent is the time of the last pod event (RFC 3339). It is empty if there is nothing to do.
	// +optional
	LastEvent string `json:"lastEvent"`

	// WorkPending says whether events wait for lifecycleDebounceMs to pass.
	// +optional
	WorkPending bool `json:"workPending"`

	// WorkInProgress is true while the gateways are inspected and repaired.
	// +optional
	WorkInProgress bool `json:"workInProgress"`

	// LastWork is the result of the last inspection and repair after pod events.
	// +optional
	LastWork *MonitorWork `json:"lastWork,omitempty"`

	// Gateways are the gateways of the service and their peerings, as the last inspection found them.
	// +optional
	// +listType=map
	// +listMapKey=name
	Gateways []MonitoredGateway `json:"gateways,omitempty"`
}

// MonitoredGateway is what the last inspection found of one gateway.
type MonitoredGateway struct {
	// Name of the pod.
	// +required
	Name string `json:"name"`

	// Address is the pod's IP address.
	// +optional
	Address string `json:"address,omitempty"`

	// Reason is why the gateway could not be inspected, in one word.
	// Absent when it was inspected.
	// +optional
	Reason string `json:"reason,omitempty"`

	// Message explains the reason, and says what to do.
	// +optional
	Message string `json:"message,omitempty"`

	// Peerings are the gateway's peerings that have a peer group, by domain and name.
	// +optional
	// +listType=map
	// +listMapKey=domain
	// +listMapKey=name
	Peerings []MonitoredPeering `json:"peerings,omitempty"`
}

// MonitoredPeering is one gateway peering as its gateway reports it.
type MonitoredPeering struct {
	// Domain is the application domain.
	// +required
	Domain string `json:"domain"`

	// Name of the GatewayPeering object.
	// +required
	Name string `json:"name"`

	// Primary is true for the gateway that is the primary.
	// +optional
	Primary bool `json:"primary,omitempty"`

	// StalePeers are the addresses of deleted gateways that this gateway still lists.
	// +optional
	// +listType=atomic
	StalePeers []string `json:"stalePeers,omitempty"`

	// DisconnectedPeers are the addresses of running gateways that this gateway is not connected to.
	// +optional
	// +listType=atomic
	DisconnectedPeers []string `json:"disconnectedPeers,omitempty"`

	// Reason is why the peering is not healthy, in one word.
	// Absent when it is healthy.
	// +optional
	Reason string `json:"reason,omitempty"`

	// Message explains the reason, and says what to do.
	// +optional
	Message string `json:"message,omitempty"`
}

// MonitorWork is what the operator did after the last pod events.
type MonitorWork struct {
	// Started is when the inspection began.
	// +optional
	Started metav1.Time `json:"started,omitzero"`

	// Completed is when the inspection and the repair ended.
	// +optional
	Completed metav1.Time `json:"completed,omitzero"`

	// Result is Clean (no stale peers), Healed (stale peers were removed), Waiting (the operator will try again),
	// Failed, or NotMonitored (monitorGatewayPeering is off).
	// +optional
	Result string `json:"result,omitempty"`

	// StalePeersFound is the number of stale peers. An address counts once for each pod and peering that lists it.
	// +optional
	StalePeersFound int32 `json:"stalePeersFound"`

	// ResetsDone counts the resets of peerings.
	// +optional
	ResetsDone int32 `json:"resetsDone"`
}
