// SPDX-License-Identifier: Apache-2.0

package datapower

import (
	"crypto/sha256"
	"encoding/hex"
	"path"
	"regexp"
	"strings"
)

// Group is the API group of every kind in this folder.
const Group = "datapower.ibm.com"

// ContainerName is the name of the DataPower container in every gateway pod.
const ContainerName = "datapower"

// MaxServiceNameLength is the longest allowed name of a DataPowerService, in characters. The StatefulSet
// controller puts the name, a dash and a hash of up to ten characters into a pod label, and a label value
// holds 63 characters.
const MaxServiceNameLength = 52

// maxVolumeNameLength is the longest name of a volume that Kubernetes accepts, in bytes.
const maxVolumeNameLength = 63

// Labels that every rendered object and every gateway pod carries.
const (
	// ServiceLabel holds the name of the DataPowerService. The selectors of the StatefulSet and of the Services
	// use this label and no other, and spec.labels must not set it, so no user label can break a selector.
	ServiceLabel = "datapower.ibm.com/service"
	// NameLabel is "datapower".
	NameLabel = "app.kubernetes.io/name"
	// ComponentLabel is "datapower".
	ComponentLabel = "app.kubernetes.io/component"
	// InstanceLabel holds namespace and name of the DataPowerService.
	InstanceLabel = "app.kubernetes.io/instance"
	// ManagedByLabel holds OperatorName.
	ManagedByLabel = "app.kubernetes.io/managed-by"
	// VersionLabel holds the exact DataPower version that spec.version resolved to.
	VersionLabel = "app.kubernetes.io/version"
)

// StorageLabel on a PVC says which service mounts the PVC at which path. Its value is a [StorageMark]. Only the PVCs
// that another operator has named need this label.
const StorageLabel = "datapower.ibm.com/storage"

// StorageUnused is the value of the [StorageLabel] for a PVC that no service needs. No service can have this name.
const StorageUnused = "Unused"

// StorageMark returns the service's name, a dot and a hash of a path of spec.storage.
func StorageMark(service, mountPath string) string {
	return service + "." + ShortHash(path.Clean(mountPath))
}

// OperatorName is the value of ManagedByLabel, and the name of the operator's objects.
const OperatorName = "datapower-operator"

// DefaultOperatorNamespace is the operator's namespace unless it is installed elsewhere.
const DefaultOperatorNamespace = "datapower-system"

// Annotations on a DataPowerService that control the operator. The first four are those of the IBM operator.
const (
	// PauseAnnotation pauses reconciling: a duration of at least one minute, or "true" for no end.
	PauseAnnotation = "datapower.ibm.com/pause"
	// PauseExpirationAnnotation is the end of a pause in RFC 3339. The operator writes it.
	PauseExpirationAnnotation = "datapower.ibm.com/pause-expiration"
	// StopAnnotation, when "true", scales the StatefulSet to zero without a change of spec.replicas.
	StopAnnotation = "datapower.ibm.com/stop"
	// HibernateAnnotation, when "true", deletes the rendered objects and keeps the DataPowerService.
	HibernateAnnotation = "datapower.ibm.com/hibernate"
	// PauseRolloutAnnotation, when "true", keeps further gateways on the stable revision.
	PauseRolloutAnnotation = "datapower.ibm.com/pause-rollout"
	// RegenerateSecretsAnnotation lists generated Secrets. If one of them is missing, it gets new content.
	RegenerateSecretsAnnotation = "datapower.ibm.com/regenerate-secrets"
	// MonitorSettingsAnnotation preserves the datapowerMonitor settings of a v1beta1 object, as JSON, while the object is
	// stored in a version without this field.
	MonitorSettingsAnnotation = "datapower.ibm.com/v1beta1-datapower-monitor"
)

// InspectAnnotation on a DataPowerMonitor makes the operator inspect the gateways now. Any new value does, for example the
// time.
const InspectAnnotation = "datapower.ibm.com/inspect"

// Annotations on a DataPowerRollout. They are no fields, because the definition of another operator would remove those.
const (
	// RevisionAnnotation has the number of the rollout: the newest has the highest.
	RevisionAnnotation = "datapower.ibm.com/revision"
	// CauseAnnotation says what has caused the rollout. The label [VersionLabel] has the version that it brings.
	CauseAnnotation = "datapower.ibm.com/cause"
	// ServiceSpecAnnotation has the spec of the DataPowerService that the rollout brings, as JSON of ServiceSpecVersion.
	ServiceSpecAnnotation = "datapower.ibm.com/service-spec"
)

// PeeringStartAnnotation on a gateway's pod says whether the pod may found the group of its peerings. The pod
// reads the annotation through the downward API. Only the operator writes it.
const PeeringStartAnnotation = "datapower.ibm.com/peering-start"

// GatewayAnnotation is on a gateway's pod and has the observed state of the gateway as JSON. Only the operator writes
// it.
const GatewayAnnotation = "datapower.ibm.com/gateway"

// UninstallFinalizer is on the custom resources that release 0.0.1 or a stock helm-operator has reconciled. The
// operator adds no finalizer. It removes this one, which would block the deletion of the custom resource.
const UninstallFinalizer = "helm.sdk.operatorframework.io/uninstall-release"

// Field managers of server-side apply. Each belongs to one writer.
const (
	// HelmFieldManager owns the rendered objects.
	HelmFieldManager = "datapower-helm-operator"
	// SidecarStatusFieldManager owns the conditions and status fields that the sidecar writes.
	SidecarStatusFieldManager = "datapower-sidecar-status"
	// SidecarPodFieldManager owns GatewayAnnotation.
	SidecarPodFieldManager = "datapower-sidecar-pods"
)

// UndoFieldManager is the field manager with which kubectl datapower rollout undo restores a spec.
const UndoFieldManager = "kubectl-datapower"

// ShortHash returns the first eight hexadecimal digits of the SHA-256 of text. Shortened names end in it.
func ShortHash(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:4])
}

// maxLabelLength is the longest value of a label, in bytes.
const maxLabelLength = 63

// Labels returns the labels that the chart gives to each object of a service, in templates/_labels.tpl, except the version.
func Labels(namespace, service string) map[string]string {
	instance := namespace + "-" + service
	if len(instance) > maxLabelLength {
		hash := ShortHash(instance)
		instance = instance[:maxLabelLength-1-len(hash)] + "-" + hash
	}
	return map[string]string{
		NameLabel: ContainerName, ComponentLabel: ContainerName, ManagedByLabel: OperatorName, InstanceLabel: instance, ServiceLabel: service,
	}
}

// plainPath matches paths that a volume name can represent without loss.
var plainPath = regexp.MustCompile(`^(/[a-z0-9]+)+$`)

// VolumeName returns the default name of the volume, and of the claim template, for a path of spec.storage:
// storage-opt-ibm-config for /opt/ibm/config. For other or too long paths the name contains a hash, so that no two
// paths have the same name.
func VolumeName(path string) string {
	name := "storage" + strings.Map(func(r rune) rune {
		if r >= 'a' && r <= 'z' || r >= '0' && r <= '9' {
			return r
		}
		return '-'
	}, strings.ToLower(path))
	if plainPath.MatchString(path) && len(name) <= maxVolumeNameLength {
		return name
	}
	digest := ShortHash(path)
	return strings.TrimSuffix(name[:min(len(name), maxVolumeNameLength-1-len(digest))], "-") + "-" + digest
}
