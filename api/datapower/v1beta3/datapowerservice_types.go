// SPDX-License-Identifier: Apache-2.0

package v1beta3

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// DataPowerService is a set of IBM DataPower Gateway pods that share one configuration.
//
// +kubebuilder:object:root=true
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:subresource:scale:specpath=.spec.replicas,statuspath=.status.replicas,selectorpath=.status.labelSelector
// +kubebuilder:resource:path=datapowerservices,singular=datapowerservice,shortName=dp,scope=Namespaced,categories={all,apic,integration,cp4i}
// +kubebuilder:metadata:labels={"app.kubernetes.io/instance=datapower-operator","app.kubernetes.io/managed-by=datapower-operator","app.kubernetes.io/name=datapowerservices.datapower.ibm.com"}
// +kubebuilder:metadata:annotations="datapower.ibm.com/operator-version=0.9.0"
// +kubebuilder:printcolumn:name=Phase,type=string,JSONPath=`.status.phase`,description="Pending, Running or Failed"
// +kubebuilder:printcolumn:name=Ready,type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`,description="Whether all wanted pods are ready"
// +kubebuilder:printcolumn:name=Summary,type=string,JSONPath=`.status.summary`,description="The cause of the first problem, or the number of ready pods"
// +kubebuilder:printcolumn:name=Version,type=string,JSONPath=`.status.versions.reconciled`,description="DataPower version in use"
// +kubebuilder:printcolumn:name=Age,type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name=Rollout,type=string,JSONPath=`.status.rolloutState`,description="The state of the rollout"
// +kubebuilder:printcolumn:name=Gateways,type=string,JSONPath=`.status.gateways`,description="The ready and the desired gateways"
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
	// +kubebuilder:default={observedGeneration:-1}
	Status DataPowerServiceStatus `json:"status,omitzero"`
}

// DefaultObservedGeneration is the default in the marker of [DataPowerService.Status]. The status of every other kind
// has the same marker.
const DefaultObservedGeneration = -1

// DataPowerServiceList is a list of DataPowerService.
//
// +kubebuilder:object:root=true
type DataPowerServiceList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitzero"`

	// Items are the services.
	Items []DataPowerService `json:"items"`
}

// The list types below decide what a server-side apply by several users does.
// A list is merged by key where an entry has a natural identity and two entries of one identity contradict each
// other: users, domains, storage, hostAliases, passwordMap. The API server then refuses duplicates as well.
// A list is atomic, replaced whole, where the order means something (initCmds, extraExe, dpApp.config, dpApp.local),
// where published resources repeat an identity (env: the last one wins), where one has none (certs: the same Secret
// may appear as usrcerts and as sharedcerts; tolerations, as in a pod), and where a duplicate does no harm that
// would justify refusing what other operators accept (imagePullSecrets).

// CryptoModeFIPS is the value of spec.cryptoMode for FIPS 140-3 level 1.
const CryptoModeFIPS = "fips-140-3-l1"

// DataPowerServiceSpec is the desired state of a DataPowerService.
// The defaults come from the CRD and from the operator's chart values.
// "Since" names the release of IBM's operator that introduced a field.
//
// +kubebuilder:validation:XValidation:rule="!has(self.storage) || self.storage.all(s, s.type != 'persistent' || (has(oldSelf.storage) && oldSelf.storage.exists(o, o.type == 'persistent' && o.path == s.path)))",fieldPath=".storage",message="persistent storage must not be added to an existing service: undo the edit; docs/guides/persistence.md shows how to change storage and keep the data",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:rule="!has(oldSelf.storage) || oldSelf.storage.all(o, o.type != 'persistent' || (has(self.storage) && self.storage.exists(s, s.type == 'persistent' && s.path == o.path)))",fieldPath=".storage",message="persistent storage must not be removed from an existing service: undo the edit; docs/guides/persistence.md shows how to change storage and keep the data",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:rule="(has(self.podManagementPolicy) ? self.podManagementPolicy : 'Parallel') == (has(oldSelf.podManagementPolicy) ? oldSelf.podManagementPolicy : 'Parallel')",fieldPath=".podManagementPolicy",message="podManagementPolicy must not change, because it is immutable in a StatefulSet: keep the previous value",reason=FieldValueForbidden
type DataPowerServiceSpec struct {
	// License accepts the licence and names it.
	// +required
	License License `json:"license"`

	// Version is an exact DataPower version such as 10.6.0.1, or a channel such as 10.6-lts.
	// A channel means the newest version of that channel that the operator knows.
	// An update of the operator can therefore update the gateways.
	// +required
	// +kubebuilder:validation:MinLength=1
	Version string `json:"version"`

	// Replicas is the number of gateway pods.
	// It has no effect if podAutoScaling.method is HPA.
	// +optional
	// +kubebuilder:default=1
	// +kubebuilder:validation:Minimum=0
	Replicas *int32 `json:"replicas,omitempty"`

	// Image replaces the image that version and license.use select.
	// The version must still be set to the DataPower version in the image.
	// Default: none.
	// +optional
	// +kubebuilder:validation:MinLength=1
	Image string `json:"image,omitempty"`

	// ImagePullSecrets names Secrets of type kubernetes.io/dockerconfigjson.
	// Default: ibm-entitlement-key, through the generated ServiceAccount.
	// +optional
	// +listType=atomic
	ImagePullSecrets []string `json:"imagePullSecrets,omitempty"`

	// ImagePullPolicy of the DataPower container.
	// Default: IfNotPresent.
	// Since 1.4.
	// +optional
	// +kubebuilder:validation:Enum=Always;Never;IfNotPresent
	ImagePullPolicy corev1.PullPolicy `json:"imagePullPolicy,omitempty"`

	// Users of the gateways.
	// Default, also for an empty list: the privileged user admin, whose password is in the Secret admin-credentials.
	// Each name must be unique.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=1000
	Users []User `json:"users,omitempty"`

	// Domains of the gateways and their configuration.
	// Each name must be unique.
	// Default: only the domain "default", which every gateway has.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=500
	Domains []Domain `json:"domains,omitempty"`

	// Peering lists gateway peerings that all pods of the service form.
	// It enables REST management, and the operator monitors these peerings whatever the DataPowerMonitor says.
	// Default: none.
	// +optional
	// +listType=map
	// +listMapKey=domain
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=32
	Peering []Peering `json:"peering,omitempty"`

	// Env adds environment variables to the DataPower container.
	// If several entries have the same name, the last one is used.
	// Server-side apply replaces the whole list.
	// +optional
	// +listType=atomic
	Env []corev1.EnvVar `json:"env,omitempty"`

	// InitCmds are shell commands that run, in this order, after the operator's start script and before DataPower
	// starts.
	// +optional
	// +listType=atomic
	InitCmds []string `json:"initCmds,omitempty"`

	// ExtraExe names ConfigMaps whose keys become executable files in /usr/local/extra.
	// If several ConfigMaps have the same key, the last one is used.
	// A change of their content starts a rollout.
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
	// Default: HTTP GET of / on port 7879 every 5 seconds, after 5 seconds.
	// Fields that you omit keep their defaults, and so does the handler.
	// +optional
	LivenessProbe *corev1.Probe `json:"livenessProbe,omitempty"`

	// ReadinessProbe of the DataPower container.
	// Default: as for livenessProbe.
	// +optional
	ReadinessProbe *corev1.Probe `json:"readinessProbe,omitempty"`

	// HealthCheck sets up the health check inside the DataPower container.
	// Since 1.6.5.
	// +optional
	HealthCheck *HealthCheck `json:"healthCheck,omitempty"`

	// ReadinessTimeoutSeconds is how long a running gateway may be not ready before the operator replaces its pod.
	// The limit also applies while the gateway starts.
	// A pod that may have the last copy of the data of a monitored peering is not replaced.
	// Default: no limit.
	// Since 1.6.5.
	// +optional
	// +kubebuilder:validation:Minimum=60
	ReadinessTimeoutSeconds *int64 `json:"readinessTimeoutSeconds,omitempty"`

	// Affinity of the pods.
	// Default: the pods need a node with an architecture that DataPower supports, and prefer different nodes.
	// A value replaces the whole default.
	// +optional
	Affinity *corev1.Affinity `json:"affinity,omitempty"`

	// NodeSelector of the pods.
	// Default: none.
	// Since 1.1.
	// +optional
	NodeSelector map[string]string `json:"nodeSelector,omitempty"`

	// Tolerations of the pods.
	// Default: none.
	// Since 1.1.
	// +optional
	// +listType=atomic
	Tolerations []corev1.Toleration `json:"tolerations,omitempty"`

	// TopologySpreadConstraints of the pods.
	// A constraint without a labelSelector selects the pods of this service.
	// Default: none.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	TopologySpreadConstraints []corev1.TopologySpreadConstraint `json:"topologySpreadConstraints,omitempty"`

	// PriorityClassName names the PriorityClass of the pods.
	// Default: the cluster's default priority.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`
	PriorityClassName string `json:"priorityClassName,omitempty"`

	// Storage of the pods.
	// Each path must be unique.
	// Persistent entries cannot be added or removed later, and only their size and deleteClaim can change.
	// +optional
	// +listType=map
	// +listMapKey=path
	// +kubebuilder:validation:MaxItems=24
	Storage []Storage `json:"storage,omitempty"`

	// PodManagementPolicy of the StatefulSet: Parallel starts all pods at once, OrderedReady one after the other.
	// Default: Parallel.
	// Cannot be changed later.
	// +optional
	PodManagementPolicy PodManagementPolicy `json:"podManagementPolicy,omitempty"`

	// ServiceAccountName of the pods.
	// The named ServiceAccount must exist and hold the pull Secrets it needs.
	// Default: a ServiceAccount that the operator creates.
	// +optional
	ServiceAccountName string `json:"serviceAccountName,omitempty"`

	// AutomountServiceAccountToken gives all containers a token of the ServiceAccount.
	// Default: false, whatever the ServiceAccount says.
	// +optional
	AutomountServiceAccountToken *bool `json:"automountServiceAccountToken,omitempty"`

	// ExtraInitContainers start in this order before the gateway.
	// A list replaces that of the chart values, even if it is empty.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	ExtraInitContainers []ExtraContainer `json:"extraInitContainers,omitzero"`

	// ExtraVolumes are the volumes for extraVolumeMounts and extraInitContainers.
	// A list replaces that of the chart values, even if it is empty.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=32
	ExtraVolumes []ExtraVolume `json:"extraVolumes,omitzero"`

	// ExtraVolumeMounts are mounts of the DataPower container.
	// They must not overlap storage or the directories that the operator fills.
	// A list replaces that of the chart values, even if it is empty.
	// +optional
	// +listType=map
	// +listMapKey=mountPath
	// +kubebuilder:validation:MaxItems=32
	ExtraVolumeMounts []ExtraVolumeMount `json:"extraVolumeMounts,omitzero"`

	// Annotations of the pods.
	// They override the operator's annotations, for example prometheus.io/scrape.
	// +optional
	Annotations PodAnnotations `json:"annotations,omitempty"`

	// Labels of the pods.
	// They override the operator's labels, except datapower.ibm.com/service, which selects the pods.
	// +optional
	Labels PodLabels `json:"labels,omitempty"`

	// CommonMetadata adds labels and annotations to every object that the operator creates for the service.
	// Pods get labels and annotations instead, so a change of commonMetadata restarts no gateway.
	// Default: none.
	// +optional
	CommonMetadata *CommonMetadata `json:"commonMetadata,omitempty"`

	// Lifecycle hooks of the DataPower container.
	// Default: a preStop hook that waits for 20 seconds, so that clients and peerings can move to other gateways.
	// Since 1.3.
	// +optional
	Lifecycle *corev1.Lifecycle `json:"lifecycle,omitempty"`

	// TerminationGracePeriodSeconds is how long a pod may take to stop.
	// Default: 60.
	// Since 1.6.
	// +optional
	// +kubebuilder:validation:Minimum=0
	TerminationGracePeriodSeconds *int64 `json:"terminationGracePeriodSeconds,omitempty"`

	// PodAutoScaling changes the number or the size of the pods with their load.
	// Default: none.
	// Since 1.3.
	// +optional
	PodAutoScaling *PodAutoScaling `json:"podAutoScaling,omitempty"`

	// RunAsRoot runs DataPower as root.
	// Default: false.
	// On OpenShift, this needs the SCC datapower-root.
	// Since 1.4.
	// +optional
	RunAsRoot *bool `json:"runAsRoot,omitempty"`

	// ReadOnlyRootFilesystem makes the root file system of the gateway read-only under IBM's operator.
	// This operator accepts only false, because IBM does not document which folders a gateway writes.
	// Since 1.18.4.
	// +optional
	ReadOnlyRootFilesystem *bool `json:"readOnlyRootFilesystem,omitempty"`

	// HostAliases become entries of the pods' hosts files, which DataPower reads.
	// Each IP address must be unique.
	// Since 1.6.5.
	// +optional
	// +listType=map
	// +listMapKey=ip
	// +kubebuilder:validation:MaxItems=256
	HostAliases []corev1.HostAlias `json:"hostAliases,omitempty"`

	// Expose creates a Service for ports of the gateways, and a route or an Ingress for the ports that ask for one.
	// Default: only a headless Service, through which the gateways reach each other.
	// +optional
	Expose *Expose `json:"expose,omitempty"`

	// CreateServiceBinding decides when IBM's operator creates a DataPowerServiceBinding.
	// This operator accepts the field and ignores it.
	// Since 1.6.
	// +optional
	// +kubebuilder:validation:Enum=automatic;always;never
	CreateServiceBinding string `json:"createServiceBinding,omitempty"`

	// UpdateStrategy says how a change reaches the pods.
	// Default: all pods are updated, one by one.
	// Since 1.6.
	// +optional
	UpdateStrategy *UpdateStrategy `json:"updateStrategy,omitempty"`

	// RolloutGate stops a change that takes objects of the gateways down, and returns to the previous revision.
	// New pods become ready only while the operator runs.
	// Default: no gate.
	// +optional
	RolloutGate *RolloutGate `json:"rolloutGate,omitempty"`

	// CryptoMode of DataPower: permissive, or fips-140-3-l1 for FIPS 140-3 level 1.
	// fips-140-3-l1 needs an image that starts in that mode. A gateway in another mode makes the service Stalled.
	// Default: DataPower's own.
	// Since 1.13.
	// +optional
	// +kubebuilder:validation:Enum=permissive;fips-140-3-l1
	CryptoMode string `json:"cryptoMode,omitempty"`

	// RBM sets up role-based management.
	// Since 1.13.
	// +optional
	RBM *RBM `json:"rbm,omitempty"`

	// SNMP sets up DataPower's SNMP agent and a Prometheus exporter for it.
	// Since 1.15.
	// +optional
	SNMP *SNMP `json:"snmp,omitempty"`

	// ODTracing set up tracing for Cloud Pak for Integration.
	//
	// Deprecated: accepted and ignored.
	// DataPower no longer has this feature.
	// +optional
	ODTracing *ODTracing `json:"odTracing,omitempty"`

	// JaegerTracing set up a Jaeger agent.
	//
	// Deprecated: accepted and ignored.
	// DataPower no longer has this feature.
	// +optional
	JaegerTracing *JaegerTracing `json:"jaegerTracing,omitempty"`
}

// DefaultReplicas is the default in the marker of [DataPowerServiceSpec.Replicas], also in the older versions.
const DefaultReplicas = 1

// License accepts and names a licence.
type License struct {
	// Accept must be true. It accepts the licence that the field license names.
	// +required
	// +kubebuilder:validation:XValidation:rule="self",reason=FieldValueForbidden,message="license.accept must be true: accept the licence named in license.license to run DataPower"
	Accept bool `json:"accept"`

	// License is the identifier of the licence, for example L-EYGU-PVGRBC.
	// The licence must match the version and the use. The admission webhook requires this field.
	// +optional
	// +kubebuilder:validation:Pattern=`^L-[A-Z0-9]{4}-[A-Z0-9]{6}$`
	License string `json:"license"`

	// Use selects the edition of DataPower, and with it the image and the default CPU request.
	// +required
	Use LicenseUse `json:"use"`
}

// LicenseUse is an edition of DataPower.
// +kubebuilder:validation:Enum=production;nonproduction;developers;developers-limited
type LicenseUse string

// The editions of DataPower.
const (
	LicenseUseProduction        LicenseUse = "production"
	LicenseUseNonproduction     LicenseUse = "nonproduction"
	LicenseUseDevelopers        LicenseUse = "developers"
	LicenseUseDevelopersLimited LicenseUse = "developers-limited"
)
