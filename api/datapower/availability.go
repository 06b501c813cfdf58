// SPDX-License-Identifier: Apache-2.0

package datapower

// ConditionAvailable of a DataPowerService is True while at least one gateway gets traffic.
const ConditionAvailable = "Available"

// These are the reasons of the condition Available, besides [ReasonHibernated].
const (
	// ReasonGatewaysReady says that at least one gateway gets traffic.
	ReasonGatewaysReady = "GatewaysReady"
	// ReasonStopped says that the user has stopped the service, or has scaled it to 0 replicas.
	ReasonStopped = "Stopped"
	// ReasonGatewaysStarting says that the service starts, wakes or replaces its only gateway, and no pod has failed.
	ReasonGatewaysStarting = "GatewaysStarting"
	// ReasonOutage says that no gateway gets traffic, although the user wants gateways.
	ReasonOutage = "Outage"
)

// ReasonLicenseNotAccepted says that the gateways keep their version until spec.license names the licence of the
// version that the user has asked for.
const ReasonLicenseNotAccepted = "LicenseNotAccepted"

// These are the kinds of status.warnings of a DataPowerService.
const (
	WarningReconciliationPaused   = "ReconciliationPaused"
	WarningStopped                = "Stopped"
	WarningHibernated             = "Hibernated"
	WarningScaledToZero           = "ScaledToZero"
	WarningRolloutStopped         = "RolloutStopped"
	WarningRolloutPaused          = "RolloutPaused"
	WarningMovePaused             = "MovePaused"
	WarningFilesHeldBack          = "FilesHeldBack"
	WarningImageHeldBack          = "ImageHeldBack"
	WarningGateClosed             = "GateClosed"
	WarningObjectsDown            = "ObjectsDown"
	WarningObjectsNotChecked      = "ObjectsNotChecked"
	WarningPeeringUnhealthy       = "PeeringUnhealthy"
	WarningCertificateExpired     = "CertificateExpired"
	WarningCertificateExpiring    = "CertificateExpiring"
	WarningCertificateNotYetValid = "CertificateNotYetValid"
	WarningNotExposed             = "NotExposed"
	WarningCRD                    = "CRD"
	WarningClusterError           = "ClusterError"
	WarningVersionHeldBack        = "VersionHeldBack"
	WarningInsecure               = "Insecure"
	WarningConfiguration          = "Configuration"
)
