// SPDX-License-Identifier: Apache-2.0

package datapower

// ConditionInitialized is True once the helm-operator has seen the resource.
const ConditionInitialized = "Initialized"

// Reasons of the conditions Initialized, Deployed, ReleaseFailed and Irreconcilable, and of the events about them.
const (
	// ReasonAccepted accompanies ConditionInitialized.
	ReasonAccepted = "Accepted"
	// ReasonUpToDate says that the objects match the spec.
	ReasonUpToDate = "UpToDate"
	// ReasonInstallError says that the API server refused an object of a new resource.
	ReasonInstallError = "InstallError"
	// ReasonRepairError says that the API server refused to restore an object that was changed or deleted.
	ReasonRepairError = "RepairError"
	// ReasonInvalid says that the admission webhook would reject the spec.
	ReasonInvalid = "Invalid"
	// ReasonInvalidResource says that the spec fails validation.
	ReasonInvalidResource = "InvalidResource"
	// ReasonValuesError says that the spec cannot be merged with the chart values.
	ReasonValuesError = "ValuesError"
	// ReasonRenderError says that the chart cannot be rendered.
	ReasonRenderError = "RenderError"
	// ReasonClusterError says that several requests to the API server have failed in a row.
	ReasonClusterError = "ClusterError"
	// ReasonKindNotListed says that the operator cannot list a kind that it needs.
	ReasonKindNotListed = "KindNotListed"
	// ReasonWaitingForDeletion says that an object of a deleted resource with the same name still exists.
	ReasonWaitingForDeletion = "WaitingForDeletion"
	// ReasonClaimOfAnotherService says that a PVC that the service would use belongs to another service.
	ReasonClaimOfAnotherService = "ClaimOfAnotherService"
	// ReasonClaimsOfDeletedService says that a PVC of a deleted service with the same name still exists.
	ReasonClaimsOfDeletedService = "ClaimsOfDeletedService"
	// ReasonClaimUnassigned says that a new service would start with empty volumes beside a PVC that may have its data.
	ReasonClaimUnassigned = "ClaimUnassigned"
)

// Reasons of the conditions Ready, Pending, Error, Reconciling and Stalled of a DataPowerService. The reason can also
// be the kubelet's reason for a waiting container, or the reason of a DataPowerRollout's condition Progressing.
const (
	// ReasonStatefulSetNotReady says that pods are not ready, or that there is no StatefulSet.
	ReasonStatefulSetNotReady = "StatefulSetNotReady"
	// ReasonStatefulSetChanging says that a rollout or a scale-down is in progress.
	ReasonStatefulSetChanging = "StatefulSetChanging"
	// ReasonSpecNotDeployed says that the operator has not applied the newest spec yet.
	ReasonSpecNotDeployed = "SpecNotDeployed"
	// ReasonFailedCreate says that Kubernetes cannot create a pod, for example because of a quota.
	ReasonFailedCreate = "FailedCreate"
	// ReasonUnschedulable says that the scheduler finds no node for a pod.
	ReasonUnschedulable = "Unschedulable"
	// ReasonCrashLoopBackOff says that a container repeatedly exits soon after its start.
	ReasonCrashLoopBackOff = "CrashLoopBackOff"
	// ReasonImagePullBackOff says that an image cannot be pulled.
	ReasonImagePullBackOff = "ImagePullBackOff"
	// ReasonPodNotStarting says that a pod's containers do not start, for example because a volume is not mounted.
	ReasonPodNotStarting = "PodNotStarting"
	// ReasonPodNotTerminating says that a pod has outlasted its grace period, so Kubernetes cannot replace it.
	ReasonPodNotTerminating = "PodNotTerminating"
	// ReasonWaitingForRestore says that a restored pod waits for the data of its volumes, so no rollout runs.
	ReasonWaitingForRestore = "WaitingForRestore"
	// ReasonWaitingForPeering says that a starting pod waits for a member or for the founder of its peering.
	ReasonWaitingForPeering = "WaitingForPeering"
	// ReasonForeignGateways says that the StatefulSet or the pods are still those of another operator.
	ReasonForeignGateways = "ForeignGateways"
	// ReasonNodeLost says that a pod's node does not report.
	ReasonNodeLost = "NodeLost"
	// ReasonCryptoModeNotInEffect says that the spec asks for FIPS mode, and a gateway reports another mode.
	ReasonCryptoModeNotInEffect = "CryptoModeNotInEffect"
)

// Reasons that only events of the helm-operator have.
const (
	// ReasonReady says that the service became ready.
	ReasonReady = "Ready"
	// ReasonNotReady says that the service is no longer ready. The event is a Warning only if a pod failed.
	ReasonNotReady = "NotReady"
	// ReasonErrorCleared says that the last error is resolved.
	ReasonErrorCleared = "ErrorCleared"
	// ReasonReleaseFailed says that the API server refused an object.
	ReasonReleaseFailed = "ReleaseFailed"
	// ReasonUninstallSuccessful says that the objects of a hibernating resource were deleted.
	ReasonUninstallSuccessful = "UninstallSuccessful"
	// ReasonDriftCorrected says that the operator restored an object that was changed or deleted.
	ReasonDriftCorrected = "DriftCorrected"
	// ReasonFieldConflict says that another program keeps changing a field, and that the operator keeps reverting it.
	ReasonFieldConflict = "FieldConflict"
	// ReasonSecretGenerated says that the operator created a Secret with random content.
	ReasonSecretGenerated = "SecretGenerated"
	// ReasonSecretRestored says that a lost generated Secret was created again with its former content.
	ReasonSecretRestored = "SecretRestored"
	// ReasonRevisionObjectReplaced says that an object of a revision was replaced by other content.
	ReasonRevisionObjectReplaced = "RevisionObjectReplaced"
	// ReasonInvalidAnnotation says that the operator ignores an annotation of the resource.
	ReasonInvalidAnnotation = "InvalidAnnotation"
	// ReasonRolloutStepRefused says that the API server refused the next step of a rollout.
	ReasonRolloutStepRefused = "RolloutStepRefused"
	// ReasonChangeDetected names the cause of a change that replaces gateways.
	ReasonChangeDetected = "ChangeDetected"
	// ReasonReleaseNotRecorded says that helm list does not show the resource.
	ReasonReleaseNotRecorded = "ReleaseNotRecorded"
)

// Reasons of events about the operator's own objects.
const (
	// ReasonChartValuesAccepted says that the ConfigMap of chart values is in force.
	ReasonChartValuesAccepted = "ChartValuesAccepted"
	// ReasonChartValuesRejected says that the ConfigMap of chart values is invalid.
	ReasonChartValuesRejected = "ChartValuesRejected"
	// ReasonCertificateProblem says that the webhooks' certificates cannot be renewed.
	ReasonCertificateProblem = "CertificateProblem"
	// ReasonForbidden says that the operator may not replace an object of another operator.
	ReasonForbidden = "Forbidden"
)
