// SPDX-License-Identifier: Apache-2.0

package datapower

// ConditionCollected of a DataPowerMustGather is True once the archive of the current spec is complete.
const ConditionCollected = "Collected"

// Reasons of the conditions Ready and Warning of a DataPowerMonitor.
const (
	// ReasonWatching says that the operator watches the pods of the service.
	ReasonWatching = "Watching"
	// ReasonServiceNotFound says that the namespace has no DataPowerService with the name that the resource
	// refers to. A DataPowerMustGather and a DataPowerMustGatherManager use this reason too.
	ReasonServiceNotFound = "ServiceNotFound"
	// ReasonInsecureSkipVerify says that the operator does not verify the certificates of the gateways.
	ReasonInsecureSkipVerify = "InsecureSkipVerify"
	// ReasonNoWarning says that nothing needs the user's attention.
	ReasonNoWarning = "NoWarning"
)

// Reasons of the condition PeeringHealthy that describe the whole service.
const (
	// ReasonNoStalePeers says that all peerings are healthy.
	ReasonNoStalePeers = "NoStalePeers"
	// ReasonNotMonitored says that spec.monitorGatewayPeering is false, and that the service has no spec.peering.
	ReasonNotMonitored = "NotMonitored"
	// ReasonNotInspectedYet says that the operator has not inspected the gateways with the current settings.
	ReasonNotInspectedYet = "NotInspectedYet"
	// ReasonNotManaged says that all peerings are in cluster mode, which the operator does not manage.
	ReasonNotManaged = "NotManaged"
	// ReasonNoPods says that the service has no pods.
	ReasonNoPods = "NoPods"
)

// Reasons of the condition PeeringHealthy that describe one peering. Events and metrics use them too.
const (
	// ReasonStalePeers says that a gateway still lists peers whose pods are gone.
	ReasonStalePeers = "StalePeers"
	// ReasonLinkDown says that running gateways are not connected to each other.
	ReasonLinkDown = "LinkDown"
	// ReasonQuorumLost says that the peering has no primary, or too few active members.
	ReasonQuorumLost = "QuorumLost"
	// ReasonSplitBrain says that several members are primaries, each with its own data.
	ReasonSplitBrain = "SplitBrain"
	// ReasonStateUnknown says that a gateway reports an unknown role or state, so the peering is left alone.
	ReasonStateUnknown = "StateUnknown"
	// ReasonQuorumAtRisk says that a reset would leave too few active members.
	ReasonQuorumAtRisk = "QuorumAtRisk"
	// ReasonWaitingForPods says that a reset waits for a pod that is starting or terminating. The condition
	// Progressing uses this reason too.
	ReasonWaitingForPods = "WaitingForPods"
	// ReasonResetFailed says that no safe reset has removed the stale peers.
	ReasonResetFailed = "ResetFailed"
	// ReasonPeeringLeftDisabled says that a reset disabled the peering, and the peering is not enabled again yet.
	ReasonPeeringLeftDisabled = "PeeringLeftDisabled"
	// ReasonPeeringMissing says that a gateway does not run a peering of spec.peering, or one that its peers run.
	ReasonPeeringMissing = "PeeringMissing"
	// ReasonForeignMember says that a connected member of a peering is not a pod of the service.
	ReasonForeignMember = "ForeignMember"
	// ReasonGatewayKept says that a gateway has exceeded its readiness timeout, but that a peering needs the gateway.
	ReasonGatewayKept = "GatewayKept"
	// ReasonBadAnswer says that the operator cannot interpret the gateway's response.
	ReasonBadAnswer = "BadAnswer"
)

// Reasons why the operator cannot inspect a gateway. The condition PeeringHealthy, events and metrics use them.
const (
	// ReasonCredentialsMissing says that no user of the service has a usable password Secret.
	ReasonCredentialsMissing = "CredentialsMissing"
	// ReasonPasswordHashedOnly says that the password Secrets contain only hashed passwords.
	ReasonPasswordHashedOnly = "PasswordHashedOnly"
	// ReasonCredentialsRefused says that the gateway rejected the user name or the password.
	ReasonCredentialsRefused = "CredentialsRefused"
	// ReasonNotAuthorized says that the user may not read the peerings of a domain.
	ReasonNotAuthorized = "NotAuthorized"
	// ReasonCertificateNotTrusted says that the monitor's TLS settings do not trust the gateway's certificate.
	ReasonCertificateNotTrusted = "CertificateNotTrusted"
	// ReasonCertificateChanged says that the gateway's certificate changed although the container did not restart.
	ReasonCertificateChanged = "CertificateChanged"
	// ReasonPinFailed says that the operator could not record the certificate, and so did not send the password.
	ReasonPinFailed = "PinFailed"
	// ReasonTLSSettingsInvalid says that the monitor's TLS settings cannot be used.
	ReasonTLSSettingsInvalid = "TLSSettingsInvalid"
	// ReasonRestManagementOff says that nothing listens on the port of the REST management interface.
	ReasonRestManagementOff = "RestManagementOff"
	// ReasonGatewayUnreachable says that the gateway sent no complete response.
	ReasonGatewayUnreachable = "GatewayUnreachable"
	// ReasonGatewayError says that the gateway responded with an error, such as status 500.
	ReasonGatewayError = "GatewayError"
	// ReasonPodNotReady says that the pod is starting or terminating.
	ReasonPodNotReady = "PodNotReady"
)

// Reasons of the condition Progressing of a DataPowerRollout. See also [ReasonLintFailed].
const (
	// ReasonRolloutComplete says that all gateways run the revision.
	ReasonRolloutComplete = "Complete"
	// ReasonRolloutSuperseded says that a newer revision replaced this one before the rollout was complete.
	ReasonRolloutSuperseded = "Superseded"
	// ReasonRolloutPausedByUser says that the user paused the rollout.
	ReasonRolloutPausedByUser = "Paused"
	// ReasonMovingPrimary says that a switchover is in progress.
	ReasonMovingPrimary = "MovingPrimary"
	// ReasonReplacingGateway says that a pod is terminating, or Kubernetes is creating its replacement.
	ReasonReplacingGateway = "ReplacingGateway"
	// ReasonGatewayStarting says that an updated gateway is not ready yet.
	ReasonGatewayStarting = "GatewayStarting"
	// ReasonGatewayFailed says that an updated gateway cannot start, or does not become ready.
	ReasonGatewayFailed = "GatewayFailed"
	// ReasonPeeringNotHealthy says that a peering must recover before the next pod is replaced.
	ReasonPeeringNotHealthy = "PeeringNotHealthy"
	// ReasonObjectsDown says that the revision takes objects of the gateway down.
	ReasonObjectsDown = "ObjectsDown"
	// ReasonPortClosed says that the revision closes a target port of spec.expose.
	ReasonPortClosed = "PortClosed"
	// ReasonManagementLost says that REST management does not work with the revision.
	ReasonManagementLost = "ManagementLost"
	// ReasonGatewaysNotInspected says that the state of the peerings is unknown, so a replacement could lose data.
	ReasonGatewaysNotInspected = "GatewaysNotInspected"
	// ReasonSuccessorRefused says that the namespace would not admit the next pod.
	ReasonSuccessorRefused = "SuccessorRefused"
)

// Reasons of the conditions that the sidecar writes on gateway pods, when these conditions are True.
const (
	// ReasonAdmitted says that the rollout gate lets the pod get traffic.
	ReasonAdmitted = "Admitted"
	// ReasonObjectsUp says that the objects that were down have recovered.
	ReasonObjectsUp = "ObjectsUp"
)

// Reasons of the condition Collected of a DataPowerMustGather.
const (
	// ReasonCollecting says that the operator is collecting the archive.
	ReasonCollecting = "Collecting"
	// ReasonCollectingAgain says that the operator repeats a collection that was interrupted.
	ReasonCollectingAgain = "CollectingAgain"
	// ReasonCollected says that the archive is complete.
	ReasonCollected = "Collected"
	// ReasonCollectionInterrupted says that the collection was interrupted twice, and is not repeated.
	ReasonCollectionInterrupted = "Interrupted"
	// ReasonNoVolume says that the operator has no volume for archives.
	ReasonNoVolume = "NoVolume"
	// ReasonNoSpace says that the volume, or the namespace's share of the volume, is full.
	ReasonNoSpace = "NoSpace"
	// ReasonCollectionFailed says that the last collection failed.
	ReasonCollectionFailed = "CollectionFailed"
	// ReasonTooLate says that the event that asked for the archive is more than an hour old.
	ReasonTooLate = "TooLate"
)

// Reasons of the conditions Reconciling and Stalled of a DataPowerMustGather whose archive is complete.
const (
	// ReasonUploading says that the operator is uploading the archive.
	ReasonUploading = "Uploading"
	// ReasonUploadFailed says that the last upload failed.
	ReasonUploadFailed = "UploadFailed"
)

// Reasons of the entries in status.expired of a DataPowerMustGather.
const (
	// ReasonArchiveExpired says that the retention time of the archive has passed.
	ReasonArchiveExpired = "Expired"
	// ReasonArchiveUploaded says that the operator deleted its own copy after the upload.
	ReasonArchiveUploaded = "Uploaded"
	// ReasonArchiveLost says that the archive was lost with the operator's pod.
	ReasonArchiveLost = "Lost"
)

// Reasons of the sidecar's events, other than the reasons of conditions.
const (
	// ReasonPeeringReset says that a reset has removed stale peers, or that a peering starts again with an empty group.
	ReasonPeeringReset = "PeeringReset"
	// ReasonPrimaryChanged says that another member is the primary, after an election or a switchover.
	ReasonPrimaryChanged = "PrimaryChanged"
	// ReasonPrimaryPromoted says that the operator promoted a replica, because the primary was gone.
	ReasonPrimaryPromoted = "PrimaryPromoted"
	// ReasonPromotionFailed says that the operator could not promote a replica.
	ReasonPromotionFailed = "PromotionFailed"
	// ReasonPrimaryNotMoved says that a switchover failed.
	ReasonPrimaryNotMoved = "PrimaryNotMoved"
	// ReasonGatewayReplaced says that the operator deleted a gateway pod.
	ReasonGatewayReplaced = "GatewayReplaced"
	// ReasonRolloutStoppedEvent says that a rollout cannot continue until the user acts.
	ReasonRolloutStoppedEvent = "RolloutStopped"
	// ReasonPodFailedToSchedule says that the scheduler finds no node for a gateway pod.
	ReasonPodFailedToSchedule = "PodFailedToSchedule"
	// ReasonContainerWaiting says that a container of a gateway pod does not start.
	ReasonContainerWaiting = "ContainerWaiting"
	// ReasonV1beta1SettingsApplied says that the operator copied the settings of a v1beta1 service into the monitor.
	ReasonV1beta1SettingsApplied = "V1beta1SettingsApplied"
	// ReasonV1beta1SettingsKept says that the operator did not overwrite settings that a user has made.
	ReasonV1beta1SettingsKept = "V1beta1SettingsKept"
)
