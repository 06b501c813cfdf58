// SPDX-License-Identifier: Apache-2.0

package v1beta3

import (
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// PodLabels are labels for the gateway pods.
// +kubebuilder:validation:XValidation:rule="!('datapower.ibm.com/service' in self)",message="labels must not set datapower.ibm.com/service: the StatefulSet selects its pods by it; use another key",reason=FieldValueForbidden
type PodLabels map[string]string

// PodAnnotations are annotations for the gateway pods.
// +kubebuilder:validation:MaxProperties=1000
// +kubebuilder:validation:XValidation:rule="self.all(key, !(key.startsWith('datapower.ibm.com/') && key.endsWith('.reconciled')))",message="annotations must not set keys of the form datapower.ibm.com/*.reconciled: the operator keeps content hashes there; use a key of your own to start a rollout",reason=FieldValueForbidden
type PodAnnotations map[string]string

// PodManagementPolicy is the order in which the StatefulSet starts and stops pods.
// +kubebuilder:validation:Enum=Parallel;OrderedReady
type PodManagementPolicy string

// The orders in which pods are started and stopped.
const (
	PodManagementPolicyParallel     PodManagementPolicy = "Parallel"
	PodManagementPolicyOrderedReady PodManagementPolicy = "OrderedReady"
)

// Resources of the DataPower container.
//
// +kubebuilder:validation:XValidation:rule="!has(self.requests) || !has(self.requests.cpu) || !has(self.limits) || !has(self.limits.cpu) || !isQuantity(string(self.requests.cpu)) || !isQuantity(string(self.limits.cpu)) || quantity(string(self.requests.cpu)).compareTo(quantity(string(self.limits.cpu))) <= 0",fieldPath=".requests.cpu",message="requests.cpu must not exceed limits.cpu: lower the request or raise the limit",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:rule="!has(self.requests) || !has(self.requests.memory) || !has(self.limits) || !has(self.limits.memory) || !isQuantity(string(self.requests.memory)) || !isQuantity(string(self.limits.memory)) || quantity(string(self.requests.memory)).compareTo(quantity(string(self.limits.memory))) <= 0",fieldPath=".requests.memory",message="requests.memory must not exceed limits.memory: lower the request or raise the limit",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:rule="!has(self.requests) || !has(self.requests.ephemeral__dash__storage) || !has(self.limits) || !has(self.limits.ephemeral__dash__storage) || !isQuantity(string(self.requests.ephemeral__dash__storage)) || !isQuantity(string(self.limits.ephemeral__dash__storage)) || quantity(string(self.requests.ephemeral__dash__storage)).compareTo(quantity(string(self.limits.ephemeral__dash__storage))) <= 0",fieldPath=".requests.ephemeral-storage",message="requests.ephemeral-storage must not exceed limits.ephemeral-storage: lower the request or raise the limit",reason=FieldValueForbidden
type Resources struct {
	// Limits are the maximum resources that the container may use.
	// +optional
	Limits *ResourceLimits `json:"limits,omitempty"`

	// Requests are the resources that are reserved for the container.
	// +optional
	Requests *ResourceRequests `json:"requests,omitempty"`
}

// ResourceLimits are the maximum resources that the DataPower container may use.
type ResourceLimits struct {
	// CPU, at least 500m.
	// Default: the CPU request.
	// Since 1.10.
	// +optional
	// +kubebuilder:validation:XValidation:rule="!isQuantity(string(self)) || quantity(string(self)).compareTo(quantity('500m')) >= 0",message="limits.cpu must be at least 500m: raise it"
	CPU *resource.Quantity `json:"cpu,omitempty"`

	// Memory, at least 2Gi.
	// Default: 8Gi, or the memory request when that is more.
	// +optional
	// +kubebuilder:validation:XValidation:rule="!isQuantity(string(self)) || quantity(string(self)).compareTo(quantity('2Gi')) >= 0",message="limits.memory must be at least 2Gi: raise it (a G is less than a Gi)"
	Memory *resource.Quantity `json:"memory,omitempty"`

	// EphemeralStorage is the space on the node's disk above which Kubernetes evicts the gateway.
	// Default: no limit.
	// +optional
	EphemeralStorage *resource.Quantity `json:"ephemeral-storage,omitempty"`
}

// ResourceRequests are the resources that are reserved for the DataPower container.
type ResourceRequests struct {
	// CPU, at least 100m.
	// Default: 4 if license.use is production, and 1 otherwise. The default never exceeds the CPU limit.
	// +optional
	// +kubebuilder:validation:XValidation:rule="!isQuantity(string(self)) || quantity(string(self)).compareTo(quantity('100m')) >= 0",message="requests.cpu must be at least 100m: raise it"
	CPU *resource.Quantity `json:"cpu,omitempty"`

	// Memory, at least 2Gi.
	// Default: 4Gi, or the memory limit when that is less.
	// +optional
	// +kubebuilder:validation:XValidation:rule="!isQuantity(string(self)) || quantity(string(self)).compareTo(quantity('2Gi')) >= 0",message="requests.memory must be at least 2Gi: raise it (a G is less than a Gi)"
	Memory *resource.Quantity `json:"memory,omitempty"`

	// EphemeralStorage is the space on the node's disk for the gateway's files and logs.
	// Default: the limit, or no request if there is no limit.
	// +optional
	EphemeralStorage *resource.Quantity `json:"ephemeral-storage,omitempty"`
}

// HealthCheck sets up the health check inside the DataPower container.
type HealthCheck struct {
	// LogLevel of the health check.
	// Default: info.
	// +optional
	// +kubebuilder:validation:Enum=debug;info;warn;error;dpanic;panic;fatal
	LogLevel string `json:"logLevel,omitempty"`

	// Probe is the listener that responds to probes.
	// +optional
	Probe *HealthCheckProbe `json:"probe,omitempty"`

	// Watchdog restarts a container whose health check does not respond.
	// +optional
	Watchdog *Watchdog `json:"watchdog,omitempty"`
}

// HealthCheckProbe is the listener that responds to probes.
type HealthCheckProbe struct {
	// Port on which the health check listens.
	// Default: 7879.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	Port *int32 `json:"port,omitempty"`
}

// Watchdog restarts a container whose health check does not respond.
//
// +kubebuilder:validation:XValidation:rule="!has(self.softTimeoutSeconds) || !has(self.hardTimeoutSeconds) || self.softTimeoutSeconds < self.hardTimeoutSeconds",fieldPath=".softTimeoutSeconds",message="softTimeoutSeconds must be less than hardTimeoutSeconds: warnings come before the restart",reason=FieldValueForbidden
type Watchdog struct {
	// Enabled switches the watchdog on.
	// +required
	Enabled bool `json:"enabled"`

	// HardTimeoutSeconds is how long the health check may fail to respond before the container restarts.
	// Default: 80.
	// +optional
	// +kubebuilder:validation:Minimum=20
	HardTimeoutSeconds *int64 `json:"hardTimeoutSeconds,omitempty"`

	// SoftTimeoutSeconds is how long the health check may fail to respond before warnings are logged.
	// Default: 60.
	// +optional
	// +kubebuilder:validation:Minimum=20
	SoftTimeoutSeconds *int64 `json:"softTimeoutSeconds,omitempty"`
}

// Storage is a volume of every pod.
//
// +kubebuilder:validation:XValidation:rule="self.type != 'persistent' || has(self.size)",fieldPath=".size",message="size is required when type is persistent: say how much storage to claim, for example 5Gi",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule="self.type != 'persistent' || oldSelf.type != 'persistent' || (has(self.class) == has(oldSelf.class) && (!has(self.class) || self.class == oldSelf.class))",fieldPath=".class",message="class of persistent storage must not change: undo the edit; docs/guides/persistence.md shows how to change storage and keep the data",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:rule="self.type != 'persistent' || oldSelf.type != 'persistent' || (has(self.selector) == has(oldSelf.selector) && (!has(self.selector) || self.selector == oldSelf.selector))",fieldPath=".selector",message="selector of persistent storage must not change: undo the edit; docs/guides/persistence.md shows how to change storage and keep the data",reason=FieldValueForbidden
type Storage struct {
	// Type is ephemeral for a directory that lives as long as its pod, or persistent for one PVC for each pod.
	// +required
	Type StorageType `json:"type"`

	// Path in the container, for example /opt/ibm/datapower/drouter/config.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:XValidation:rule="self == '' || self.startsWith('/')",message="path must be absolute: begin it with /"
	// +kubebuilder:validation:XValidation:rule="!self.contains(':')",message="path must not contain ':', because Kubernetes refuses such a mount: choose another directory"
	Path string `json:"path"`

	// Size of the volume.
	// Persistent storage requires a size. For ephemeral storage, the size is a limit.
	// Raising it expands the PVCs, if their StorageClass allows that.
	// +optional
	Size *resource.Quantity `json:"size,omitempty"`

	// Class of persistent storage: the name of a StorageClass.
	// Default: the cluster's default StorageClass.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Class string `json:"class,omitempty"`

	// Selector restricts persistent storage to volumes with these labels.
	// +optional
	Selector *metav1.LabelSelector `json:"selector,omitempty"`

	// DeleteClaim deletes the PVCs of this storage when the DataPowerService is deleted.
	// You can change it at any time. Hibernating or stopping the service never deletes a PVC.
	// Default: false.
	// +optional
	DeleteClaim *bool `json:"deleteClaim,omitempty"`

	// VolumeMode was the mode of the volume.
	//
	// Deprecated: accepted and ignored.
	// The mode is always Filesystem.
	// Since 1.2.
	// +optional
	VolumeMode string `json:"volumeMode,omitempty"`
}

// StorageType is the lifetime of a volume.
// +kubebuilder:validation:Enum=ephemeral;persistent
type StorageType string

// The types of storage.
const (
	StorageTypeEphemeral  StorageType = "ephemeral"
	StorageTypePersistent StorageType = "persistent"
)

// PodAutoScaling changes the number or the size of the pods with their load.
//
// +kubebuilder:validation:XValidation:rule="!has(self.method) || self.method != 'HPA' || has(self.hpa)",fieldPath=".hpa",message="hpa is required when method is HPA: give at least hpa.maxReplicas",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule="!has(self.method) || self.method != 'VPA' || has(self.vpa)",fieldPath=".vpa",message="vpa is required when method is VPA: give vpa.maxAllowedCPU, vpa.maxAllowedMemory or both",reason=FieldValueRequired
type PodAutoScaling struct {
	// Method is HPA to change the number of pods, VPA to change their size, or None.
	// Default: None.
	// +optional
	// +kubebuilder:validation:Enum=None;HPA;VPA
	Method string `json:"method,omitempty"`

	// HPA holds the settings of method HPA.
	// +optional
	HPA *HPA `json:"hpa,omitempty"`

	// VPA holds the settings of method VPA.
	// +optional
	VPA *VPA `json:"vpa,omitempty"`
}

// HPA holds the settings of horizontal autoscaling.
//
// +kubebuilder:validation:XValidation:rule="self.maxReplicas > self.minReplicas",fieldPath=".maxReplicas",message="maxReplicas must be greater than minReplicas: raise maxReplicas or lower minReplicas",reason=FieldValueForbidden
type HPA struct {
	// MaxReplicas is the largest number of pods.
	// It must be greater than minReplicas.
	// +required
	MaxReplicas int32 `json:"maxReplicas"`

	// MinReplicas is the smallest number of pods.
	// +optional
	// +kubebuilder:default=1
	// +kubebuilder:validation:Minimum=1
	MinReplicas *int32 `json:"minReplicas,omitempty"`

	// TargetCPUUtilizationPercentage is the CPU use to aim for, in percent of the request.
	// With 0, the autoscaler ignores CPU.
	// Default: 80 when neither target is given, else 0.
	// +optional
	// +kubebuilder:validation:Minimum=0
	TargetCPUUtilizationPercentage *int32 `json:"targetCPUUtilizationPercentage,omitempty"`

	// TargetMemoryUtilizationPercentage is the memory use to aim for, in percent of the request.
	// With 0, the autoscaler ignores memory.
	// Default: 0.
	// +optional
	// +kubebuilder:validation:Minimum=0
	TargetMemoryUtilizationPercentage *int32 `json:"targetMemoryUtilizationPercentage,omitempty"`
}

// DefaultMinReplicas is the default in the marker of [HPA.MinReplicas].
const DefaultMinReplicas = 1

// VPA holds the settings of vertical autoscaling.
// Its lower bounds are resources.requests.
type VPA struct {
	// MaxAllowedCPU is the largest CPU limit. Without it, or with 0, CPU is not scaled.
	// +optional
	MaxAllowedCPU *resource.Quantity `json:"maxAllowedCPU,omitempty"`

	// MaxAllowedMemory is the largest memory limit. Without it, or with 0, memory is not scaled.
	// +optional
	MaxAllowedMemory *resource.Quantity `json:"maxAllowedMemory,omitempty"`
}

// ScalesNothing reports whether no resource has a maximum.
func (v *VPA) ScalesNothing() bool {
	return (v.MaxAllowedCPU == nil || v.MaxAllowedCPU.IsZero()) && (v.MaxAllowedMemory == nil || v.MaxAllowedMemory.IsZero())
}

// UpdateStrategy says how a change reaches the pods.
//
// +kubebuilder:validation:XValidation:rule="self.mode != 'manual' || has(self.partition)",fieldPath=".partition",message="partition is required when mode is manual: pods with a smaller ordinal keep the old revision",reason=FieldValueRequired
type UpdateStrategy struct {
	// Mode is manual to hold back pods by partition, or automatic to update all pods, one by one.
	// +required
	// +kubebuilder:validation:Enum=manual;automatic
	Mode string `json:"mode"`

	// Partition is the lowest ordinal of the pods that are updated.
	// Required when mode is manual.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Partition *int32 `json:"partition,omitempty"`

	// MaxSurge is 1 to start an extra pod during an update, so that the service keeps all its replicas.
	// It cannot be combined with persistent volumes, peering, an HPA or mode manual.
	// Default: 0.
	// +optional
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=1
	MaxSurge *int32 `json:"maxSurge,omitempty"`

	// RolloutHistoryLimit is the number of DataPowerRollouts to keep when mode is automatic; 0 keeps all.
	// Default: 10.
	// +optional
	// +kubebuilder:validation:Minimum=0
	RolloutHistoryLimit *int32 `json:"rolloutHistoryLimit,omitempty"`
}

// RBM sets up role-based management.
type RBM struct {
	// PasswordHashAlgorithm hashes the passwords of users.
	// The key method in a user's Secret takes precedence.
	// Default: md5, or sha256 with cryptoMode fips-140-3-l1.
	// +optional
	// +kubebuilder:validation:Enum=md5;sha256
	PasswordHashAlgorithm string `json:"passwordHashAlgorithm,omitempty"`
}

// SNMP sets up DataPower's SNMP agent and a Prometheus exporter for it.
type SNMP struct {
	// Config of the agent.
	// +optional
	Config *SNMPConfig `json:"config,omitempty"`

	// Exporter is a container in each pod that serves the agent's data to Prometheus.
	// +optional
	Exporter *SNMPExporter `json:"exporter,omitempty"`

	// Generator of the exporter's configuration.
	// +optional
	Generator *SNMPGenerator `json:"generator,omitempty"`
}

// SNMPConfig is the configuration of DataPower's SNMP agent.
type SNMPConfig struct {
	// Port of the agent.
	// Default: 1161.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	Port *int32 `json:"port,omitempty"`
}

// SNMPExporter is the container that serves the agent's data to Prometheus.
type SNMPExporter struct {
	// Enabled adds the exporter to each pod. Its module dpStatusMIB reports CPU, load, memory, storage, connections and
	// the HTTP transactions of services in the default domain.
	// +required
	Enabled bool `json:"enabled"`

	// Port of the exporter.
	// Gateway images of 2018 need another port, because they use the default port themselves.
	// Default: 63512.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	Port *int32 `json:"port,omitempty"`
}

// SNMPGenerator is the source of the exporter's configuration.
type SNMPGenerator struct {
	// Config names a ConfigMap with the key generator.yaml and MIB files. The generated configuration replaces the
	// exporter's own. It needs a module dpStatusMIB, and an auth public_v2 with the community of the agent.
	// +required
	// +kubebuilder:validation:MinLength=1
	Config string `json:"config"`
}
