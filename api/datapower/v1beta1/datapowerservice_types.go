// SPDX-License-Identifier: Apache-2.0

package v1beta1

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta2"
	"github.com/datapower-operator/datapower-operator/api/datapower/v1beta3"
)

// DataPowerService is a set of IBM DataPower Gateway pods that share one configuration.
//
// +kubebuilder:object:root=true
// +kubebuilder:deprecatedversion:warning="datapower.ibm.com/v1beta1 DataPowerService is deprecated; use datapower.ibm.com/v1beta3 DataPowerService"
// +kubebuilder:subresource:status
// +kubebuilder:resource:path=datapowerservices,singular=datapowerservice,shortName=dp,scope=Namespaced,categories={all,apic,integration,cp4i}
// +kubebuilder:printcolumn:name=Ready,type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name=Summary,type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].message`
// +kubebuilder:printcolumn:name=Version,type=string,JSONPath=`.status.versions.reconciled`
// +kubebuilder:printcolumn:name=Error,type=string,JSONPath=`.status.conditions[?(@.type=="ReconcileError")].message`
// +kubebuilder:printcolumn:name=Age,type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:validation:XValidation:optionalOldSelf=true,fieldPath=".metadata",rule="oldSelf.hasValue() || self.metadata.name.size() <= 52",message="metadata.name must have at most 52 characters, because names of pods and labels are built from it: choose a shorter name",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:optionalOldSelf=true,fieldPath=".metadata",rule="oldSelf.hasValue() || self.metadata.name.matches('^[a-z][-a-z0-9]*$')",message="metadata.name must start with a letter and contain only lower-case letters, digits and '-', because a Service is named after it: choose another name",reason=FieldValueForbidden
type DataPowerService struct {
	metav1.TypeMeta `json:",inline"`
	// +optional
	metav1.ObjectMeta `json:"metadata,omitzero"`

	// Spec is the desired state.
	// +required
	Spec DataPowerServiceSpec `json:"spec"`

	// Status is the observed state.
	// Only the operator writes it.
	// +optional
	Status DataPowerServiceStatus `json:"status,omitzero"`
}

// DataPowerServiceList is a list of DataPowerService.
//
// +kubebuilder:object:root=true
type DataPowerServiceList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitzero"`

	// Items are the services.
	Items []DataPowerService `json:"items"`
}

// DataPowerServiceSpec is the desired state of a DataPowerService.
// Fields mean what they mean in v1beta3.
//
// +kubebuilder:validation:XValidation:rule="!has(self.storage) || self.storage.all(s, s.type != 'persistent' || (has(oldSelf.storage) && oldSelf.storage.exists(o, o.type == 'persistent' && o.path == s.path)))",fieldPath=".storage",message="persistent storage must not be added to an existing service: undo the edit; docs/guides/persistence.md shows how to change storage and keep the data",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:rule="!has(oldSelf.storage) || oldSelf.storage.all(o, o.type != 'persistent' || (has(self.storage) && self.storage.exists(s, s.type == 'persistent' && s.path == o.path)))",fieldPath=".storage",message="persistent storage must not be removed from an existing service: undo the edit; docs/guides/persistence.md shows how to change storage and keep the data",reason=FieldValueForbidden
type DataPowerServiceSpec struct {
	// License accepts the licence.
	// +required
	License v1beta2.License `json:"license"`

	// Version of DataPower: an exact version or a channel.
	// +required
	// +kubebuilder:validation:MinLength=1
	Version string `json:"version"`

	// Replicas is the number of gateway pods.
	// +optional
	// +kubebuilder:default=1
	// +kubebuilder:validation:Minimum=0
	Replicas *int32 `json:"replicas,omitempty"`

	// Image replaces the image that version and license.use select.
	// +optional
	// +kubebuilder:validation:MinLength=1
	Image string `json:"image,omitempty"`

	// ImagePullSecrets names Secrets of type kubernetes.io/dockerconfigjson.
	// +optional
	// +listType=atomic
	ImagePullSecrets []string `json:"imagePullSecrets,omitempty"`

	// Users of the gateways.
	// Default: the privileged user admin, whose password is in the Secret admin-credentials.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=1000
	Users []v1beta3.User `json:"users,omitempty"`

	// Domains of the gateways and their configuration.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=500
	Domains []v1beta2.Domain `json:"domains,omitempty"`

	// Env adds environment variables to the DataPower container.
	// If several entries have the same name, the last one is used.
	// +optional
	// +listType=atomic
	Env []corev1.EnvVar `json:"env,omitempty"`

	// InitCmds are shell commands that run before DataPower starts.
	// +optional
	// +listType=atomic
	InitCmds []string `json:"initCmds,omitempty"`

	// ExtraExe names ConfigMaps whose keys become executable files in /usr/local/extra.
	// +optional
	// +listType=atomic
	ExtraExe []string `json:"extraExe,omitempty"`

	// Debug makes the operator's start script log each step.
	// Default: false.
	// +optional
	Debug *bool `json:"debug,omitempty"`

	// Resources of the DataPower container.
	// +optional
	Resources *Resources `json:"resources,omitempty"`

	// LivenessProbe of the DataPower container.
	// +optional
	LivenessProbe *corev1.Probe `json:"livenessProbe,omitempty"`

	// ReadinessProbe of the DataPower container.
	// +optional
	ReadinessProbe *corev1.Probe `json:"readinessProbe,omitempty"`

	// Affinity of the pods.
	// The fields are those of a pod's affinity. This API version does not describe them, to keep the CRD small.
	// +optional
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:Type=object
	// +kubebuilder:pruning:PreserveUnknownFields
	Affinity *corev1.Affinity `json:"affinity,omitempty"`

	// Storage of the pods.
	// Persistent entries cannot be added, removed or changed later.
	// +optional
	// +listType=map
	// +listMapKey=path
	// +kubebuilder:validation:MaxItems=24
	Storage []v1beta3.Storage `json:"storage,omitempty"`

	// PodManagementPolicy of the StatefulSet.
	// Default: Parallel.
	// Cannot be changed later.
	// +optional
	PodManagementPolicy v1beta3.PodManagementPolicy `json:"podManagementPolicy,omitempty"`

	// ServiceAccountName of the pods.
	// Default: a ServiceAccount that the operator creates.
	// +optional
	ServiceAccountName string `json:"serviceAccountName,omitempty"`

	// Annotations of the pods.
	// +optional
	Annotations v1beta3.PodAnnotations `json:"annotations,omitempty"`

	// Labels of the pods.
	// +optional
	Labels v1beta3.PodLabels `json:"labels,omitempty"`

	// DatapowerMonitor held the settings of the monitor, which was a Deployment of its own.
	// Since 1.1, the operator copies these settings into the DataPowerMonitor.
	// +optional
	DatapowerMonitor *DatapowerMonitorSettings `json:"datapowerMonitor,omitempty"`

	// ODTracing set up tracing for Cloud Pak for Integration.
	//
	// Deprecated: accepted and ignored.
	// DataPower no longer has this feature.
	// +optional
	ODTracing *v1beta3.ODTracing `json:"odTracing,omitempty"`
}
