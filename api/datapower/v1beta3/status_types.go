// SPDX-License-Identifier: Apache-2.0

package v1beta3

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/datapower-operator/datapower-operator/api/datapower"
)

// DataPowerServiceStatus is the observed state of a DataPowerService.
// All fields are optional.
// IBM's CRDs require some fields, so versions, channels and licences are written also when they are empty.
type DataPowerServiceStatus struct {
	// ObservedGeneration is the generation of the spec that the status describes.
	// It is -1 until the operator has seen the resource.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// ObservedVersions has the resourceVersion of each Secret and ConfigMap that the operator has applied, and a hash
	// of each annotation that operates the service. Changes of these do not raise the generation.
	// The map lists at most 1,000 objects, under keys such as Secret/shop-admin.
	// +optional
	// +mapType=atomic
	ObservedVersions map[string]string `json:"observedVersions,omitempty"`

	// Phase is Pending (no error, not ready yet), Running (ready) or Failed (the last reconcile failed).
	// +optional
	Phase datapower.Phase `json:"phase,omitempty"`

	// Summary is the cause of the first problem, the step of a rollout, or else the number of ready pods.
	// It is shortened for kubectl get. The conditions have the complete text.
	// +optional
	Summary string `json:"summary,omitempty"`

	// RolloutState is Stable, Verifying, Soaking, Progressing, Waiting, Paused, Rejected, Blocked, Stalled
	// or Hibernating.
	// In the states Rejected, Blocked and Stalled, the rollout needs your action.
	// +optional
	RolloutState string `json:"rolloutState,omitempty"`

	// Change describes the newest change that replaces gateways. It is absent after the installation.
	// +optional
	Change *Change `json:"change,omitempty"`

	// Step is what the rollout does or waits for. It is absent unless a rollout is running.
	// +optional
	Step *Step `json:"step,omitempty"`

	// Canary has the results of the rollout gate. It is absent once the rollout is complete.
	// +optional
	Canary *Canary `json:"canary,omitempty"`

	// SiteChange is Waiting while a change of the chart values or of the operator waits for its turn.
	// It is Updating while the service holds one of the places for such a change.
	// +optional
	SiteChange string `json:"siteChange,omitempty"`

	// Conditions describe the gateways (Available, Ready, Pending, Error, Warning) and the Helm release (Initialized,
	// Deployed, ReleaseFailed, Irreconcilable).
	// Reconciling is present while the operator works on the spec, and Stalled while it needs your action.
	// +optional
	// +listType=map
	// +listMapKey=type
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// Replicas is the number of pods.
	// The scale subresource shows it.
	// +optional
	Replicas *int32 `json:"replicas,omitempty"`

	// ReadyReplicas is the number of gateways that get traffic.
	// +optional
	ReadyReplicas *int32 `json:"readyReplicas,omitempty"`

	// DesiredReplicas is the number of gateways that should run. It is 0 during a stop or hibernation.
	// +optional
	DesiredReplicas *int32 `json:"desiredReplicas,omitempty"`

	// Gateways has the ready and the desired gateways for kubectl get, for example 2/3.
	// +optional
	Gateways string `json:"gateways,omitempty"`

	// Warnings has the first message of each kind in the condition Warning, the most urgent kind first.
	// +optional
	// +listType=atomic
	Warnings []Warning `json:"warnings,omitempty"`

	// RequestedVersion is the last value of spec.version that no missing licence has held back.
	// +optional
	RequestedVersion string `json:"requestedVersion,omitempty"`

	// LabelSelector selects the pods, in text form.
	// Autoscalers find the pods by it.
	// +optional
	LabelSelector string `json:"labelSelector,omitempty"`

	// CustomImages says whether spec.image replaces the image of the catalogue.
	// +optional
	CustomImages *bool `json:"customImages,omitempty"`

	// Versions are the DataPower version in use and the available versions.
	// +optional
	Versions *Versions `json:"versions,omitempty"`

	// Pods are the names of the gateway pods.
	// Up to operator 1.15 the field was called nodes.
	// +optional
	// +listType=atomic
	Pods []string `json:"pods,omitempty"`

	// MgmtPorts are the management ports that the gateways serve.
	// +optional
	// +listType=map
	// +listMapKey=name
	MgmtPorts []MgmtPort `json:"mgmtPorts,omitempty"`

	// Firmware is the firmware that the gateways report.
	// Since 1.8.
	// +optional
	// +listType=atomic
	Firmware []Firmware `json:"firmware,omitempty"`

	// Generated are the objects that the operator generated because the spec says "generate: true".
	// Since 1.6.7.
	// +optional
	// +listType=atomic
	Generated []Generated `json:"generated,omitempty"`

	// RolloutHistory names the DataPowerRollouts, which exist while peering is monitored or spec.rolloutGate is set.
	// Since 1.6.
	// +optional
	RolloutHistory *RolloutHistory `json:"rolloutHistory,omitempty"`

	// DeployedRelease is the Helm release that is deployed.
	// +optional
	DeployedRelease *DeployedRelease `json:"deployedRelease,omitempty"`

	// RefusedObjects are the rendered objects that the API server refused in the last attempt.
	// The list is present only while the condition ReleaseFailed is True.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	RefusedObjects []RefusedObject `json:"refusedObjects,omitempty"`
}

// RefusedObject is a rendered object that the API server refused.
type RefusedObject struct {
	// Kind of the object.
	// +required
	Kind string `json:"kind"`

	// Name of the object.
	// +required
	Name string `json:"name"`
}

// Warning is something that needs attention.
type Warning struct {
	// Kind groups warnings for alerts, for example CertificateExpired.
	// +required
	Kind string `json:"kind"`

	// Message has the cause and the remedy.
	// +required
	Message string `json:"message"`
}

// Versions are the DataPower version in use and the available versions.
type Versions struct {
	// Reconciled is the exact version in use. It does not change while an upgrade is verified, paused or rejected.
	// +optional
	Reconciled string `json:"reconciled"`

	// Available are the versions and channels that spec.version can name.
	// +optional
	Available *AvailableVersions `json:"available,omitempty"`
}

// AvailableVersions are the versions and channels that spec.version can name.
type AvailableVersions struct {
	// Channels that the operator knows.
	// +optional
	// +listType=atomic
	Channels []AvailableVersion `json:"channels"`

	// Versions that the operator knows, oldest first. If the chart value catalogue.listOlderVersions is false, the
	// list omits the versions that are older than the version in use.
	// +optional
	// +listType=atomic
	Versions []AvailableVersion `json:"versions"`
}

// AvailableVersion is a version or a channel and the licences that allow its use.
type AvailableVersion struct {
	// Name of the version or channel.
	// +required
	Name string `json:"name"`

	// Licenses of the version or channel.
	// +optional
	// +listType=atomic
	Licenses []AvailableLicense `json:"licenses"`
}

// AvailableLicense is a licence that allows the use of a version.
type AvailableLicense struct {
	// Name is the licence's identifier.
	// +required
	Name string `json:"name"`

	// DisplayName is the licence's name for people.
	// +optional
	DisplayName string `json:"displayName,omitempty"`

	// Link to the licence's text.
	// +optional
	Link string `json:"link"`

	// MatchesCurrentType says whether the licence fits spec.license.use.
	// +required
	MatchesCurrentType bool `json:"matchesCurrentType"`
}

// MgmtPort is a management port that the gateways serve.
type MgmtPort struct {
	// Name of the port, for example rest-mgmt.
	// +required
	Name string `json:"name"`

	// Port number.
	// +required
	Port int32 `json:"port"`
}

// Firmware is the firmware that some of the pods run.
type Firmware struct {
	// Info is the firmware that the gateways report.
	// +required
	Info FirmwareInfo `json:"info"`

	// Pods are the names of the pods that run this firmware.
	// +required
	// +listType=atomic
	Pods []string `json:"pods"`
}

// FirmwareInfo is the firmware that a gateway reports.
type FirmwareInfo struct {
	// Version of the firmware.
	// +required
	Version string `json:"version"`

	// Build of the firmware.
	// +required
	Build string `json:"build"`

	// BuildDate of the firmware, as the gateway writes it.
	// +required
	BuildDate string `json:"buildDate"`
}

// Generated is an object that the operator generated.
type Generated struct {
	// Kind of the object.
	// +required
	Kind string `json:"kind"`

	// Name of the object.
	// +required
	Name string `json:"name"`

	// Context says why the object exists.
	// +required
	Context GeneratedContext `json:"context"`
}

// GeneratedContext says why a generated object exists.
type GeneratedContext struct {
	// Path of the field that asks for the object, for example spec.domains[0].settings.passphrase.
	// +required
	Path string `json:"path"`

	// Domain that uses the object.
	// +optional
	Domain string `json:"domain,omitempty"`

	// Alias is the password alias that uses the object.
	// +optional
	Alias string `json:"alias,omitempty"`
}

// RolloutHistory names the rollouts of a service.
type RolloutHistory struct {
	// Current rollout.
	// +optional
	Current string `json:"current,omitempty"`

	// Previous rollouts, newest first.
	// +optional
	// +listType=atomic
	Previous []string `json:"previous,omitempty"`
}

// DeployedRelease is a Helm release.
type DeployedRelease struct {
	// Name of the release.
	// +optional
	Name string `json:"name,omitempty"`

	// Revision of the release: the generation of the DataPowerService that is deployed.
	// +optional
	Revision int64 `json:"revision,omitempty"`

	// Chart that was released: <name>-<version>.
	// +optional
	Chart string `json:"chart,omitempty"`

	// InventoryDigest is a hash of the release's inputs and of the state of its objects.
	// +optional
	InventoryDigest string `json:"inventoryDigest,omitempty"`

	// Manifest of the release.
	// This operator leaves it empty. Other helm-operators fill it.
	// +optional
	Manifest string `json:"manifest,omitempty"`
}
