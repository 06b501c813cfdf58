# The catalogue of reasons. A test requires a row for each constant in api/. After an edit, run make generate.
#
# A command ends its step, so that users can paste it. NAME stands for a service with its namespace flag, and SELECTOR
# for the labels of its pods with that flag. NUMBER is the number of the soaking revision. A row without "next" needs no
# action.
steps:
  abort: "Or reject the change without an edit: kubectl datapower rollout abort NAME"
  acceptLicense: "Read the licence, and accept it in spec.license.license with: kubectl edit dp NAME"
  addGateway: "Raise spec.replicas, or the autoscaler's minimum, to 2 with: kubectl edit dp NAME"
  addNode: "Add a node that fits, or change the pods' resources or placement with: kubectl edit dp NAME"
  awaitRestore: Wait for Velero. If the restore has failed, delete the pod to start without its data.
  checkIdentity: "Find out who has replaced the certificate, and then delete the pod. To find the pod, run: kubectl datapower peering NAME"
  checkNetwork: "Check that no NetworkPolicy keeps the operator from the management port. For each gateway, run: kubectl datapower peering NAME"
  checkNodes: "Bring the node back, or delete it if it is gone. To find the node, run: kubectl get pods -o wide -l SELECTOR"
  checkRoute: Check the route by hand with a request to the API's URL.
  collectAgain: Correct what the message names, and create the DataPowerMustGather again.
  correctAPI: Correct the field of the ExposedAPI that the message names.
  correctBackend: Correct the Service of the API's implementation.
  correctGateway: Correct the Istio Gateway or its Service, or the operator's setting that names the Gateway.
  correctImage: "Create the pull Secret, or correct the image with: kubectl edit dp NAME"
  correctInput: "Correct the file that the message names, or the field with: kubectl edit dp NAME"
  correctNamed: "Correct what the message names, or the spec with: kubectl edit dp NAME"
  correctPeering: "Follow the message. For the state of each gateway, run: kubectl datapower peering NAME"
  correctRefusal: "Correct the object or the limit that the message names, or the spec with: kubectl edit dp NAME"
  correctTrust: "Correct spec.restManagement.tls of the monitor: kubectl edit dpm NAME"
  correctUpload: Correct the upload's address or its Secret.
  correctUser: "Give a privileged user of spec.users a Secret with the right plain password: kubectl edit dp NAME"
  correctValues: Correct the chart value that the message names.
  createObject: Create the object that the message names.
  createReference: "Create the Secret or ConfigMap. In a folder from init or import, create-secrets.sh creates the Secrets. If the name is wrong, run: kubectl edit dp NAME"
  createService: Create the DataPowerService, or correct the name that refers to it.
  deleteGroups: "Delete the pods of all groups but one. To see the groups, run: kubectl datapower peering NAME"
  describePods: "Read the events of the pods: kubectl describe pods -l SELECTOR"
  discardPeering: "To discard the peering's data instead, run: kubectl datapower rollout accept NAME"
  enableManagement: "Enable rest-mgmt in the default domain, or correct the monitor's port with: kubectl edit dpm NAME"
  endPause: "End the pause: kubectl annotate dp NAME datapower.ibm.com/pause-"
  endStop: "End the stop: kubectl annotate dp NAME datapower.ibm.com/stop-"
  endTrial: "Finish the newer change, or take it back. For its next step, run: kubectl datapower rollout status NAME"
  enforce: Enforce the policy elsewhere, or remove it from the ExposedAPI.
  followMessage: "Follow the message. For more details, run: kubectl describe dp NAME"
  giveSpace: Give the operator a volume for archives, or delete old DataPowerMustGathers.
  installIstio: Install Istio, or let another operator serve the API.
  installKind: Install the CustomResourceDefinition that the message names.
  installPrometheus: Install the Prometheus operator, or choose another kind of metrics in the operator's settings.
  migrate: "Move the gateways to this operator: kubectl datapower migrate NAME"
  monitorPeering: "To keep the data, set spec.monitorGatewayPeering to true with: kubectl edit dpm NAME"
  promote: "Promote the change: kubectl datapower rollout promote NAME --revision=NUMBER"
  readExit: "Read why the container exits: kubectl datapower logs --previous NAME"
  readLogs: "Read the logs of the gateways: kubectl datapower logs NAME"
  readOperator: Read the logs of the operator's pod, and correct what the message names.
  removeLeftover: Wait until the old object is gone, or delete the object that the message names.
  removeRule: "Remove the rule from the annotation ignore-drift with: kubectl edit dp NAME"
  renew: Put a valid certificate into the Secret or ConfigMap that the message names.
  repairCluster: Repair the webhook, policy or permission that the message names.
  repairExposure: "Repair what the message names, or correct spec.expose with: kubectl edit dp NAME"
  releaseRoute: If the message names a pause or an ignore-drift rule, remove it.
  resolveConflict: Change or delete one of the two objects that the message names.
  restoreManagement: "Restore REST management, or correct the monitor: kubectl edit dpm NAME"
  restoreSecret: Restore the Secret from a backup, or run the command in the message.
  resume: "Resume the rollout: kubectl datapower rollout resume NAME"
  scaleUp: "Start one gateway: kubectl scale statefulset NAME --replicas=1"
  skipInspection: "Restore access to REST management, or continue without the check: kubectl datapower rollout accept NAME"
  startBackend: Start the pods of the API's implementation.
  stopFight: Stop the program that changes the field, or add a rule that ignores the drift of that field.
  undo: "Correct the change, or take it back with: kubectl datapower rollout undo NAME"
  update: "Update the version or the setting with: kubectl edit dp NAME"
  wake: "Wake the service: kubectl annotate dp NAME datapower.ibm.com/hibernate-"

service:
  Aborted:
    meaning: A person has rejected the change.
    next: [undo]
  Accepted:
    meaning: The operator has seen the resource.
  Admitted:
    meaning: The rollout gate lets the pod get traffic.
  AwaitingPromotion:
    meaning: The canary serves clients until you promote the change.
    next: [promote, undo, abort]
  BadAnswer:
    meaning: The operator cannot interpret the gateway's response.
    next: [correctPeering]
  CertificateChanged:
    meaning: The gateway's certificate changed although the container did not restart.
    next: [checkIdentity]
  CertificateNotTrusted:
    meaning: The monitor's TLS settings do not trust the gateway's certificate.
    next: [correctTrust]
  CertificateProblem:
    meaning: The webhooks' certificates cannot be renewed.
    next: [readOperator]
  ChangeDetected:
    meaning: A change replaces gateways. The event names the cause.
  ChangeHeldBack:
    meaning: An ignore-drift rule would keep the new files or the new image of a change from the gateways.
    next: [removeRule]
  ChartValuesAccepted:
    meaning: The ConfigMap of chart values is in force.
  ChartValuesRejected:
    meaning: The ConfigMap of chart values is invalid.
    next: [correctValues]
  ClaimOfAnotherService:
    meaning: A PVC that the service would use belongs to another service.
    next: [followMessage]
  ClaimsOfDeletedService:
    meaning: A PVC of a deleted service with the same name still exists.
    next: [removeLeftover]
  ClaimUnassigned:
    meaning: A new service would start with empty volumes beside a PVC that may have its data.
    next: [followMessage]
  ClusterError:
    meaning: Several requests to the API server have failed in a row.
    next: [repairCluster]
  Collected:
    meaning: The archive is complete.
  Collecting:
    meaning: The operator is collecting the archive.
  CollectingAgain:
    meaning: The operator repeats a collection that was interrupted.
  CollectionFailed:
    meaning: The last collection failed.
    next: [collectAgain]
  Complete:
    meaning: All gateways run the revision.
  ContainerWaiting:
    meaning: A container of a gateway pod does not start.
    next: [describePods]
  CrashLoopBackOff:
    meaning: A container repeatedly exits soon after its start.
    next: [readExit]
  CredentialsMissing:
    meaning: No user of the service has a usable password Secret.
    next: [correctUser]
  CryptoModeNotInEffect:
    meaning: The spec asks for FIPS mode, and a gateway reports another mode.
    next: [correctNamed]
  CredentialsRefused:
    meaning: The gateway rejected the user name or the password.
    next: [correctUser]
  DriftCorrected:
    meaning: The operator restored an object that was changed or deleted.
  ErrorCleared:
    meaning: The last error is resolved.
  ErrorsNotCounted:
    meaning: A soak cannot compare the logs of the gateways, so it does not notice the errors of clients.
  Expired:
    meaning: The retention time of the archive has passed.
  FailedCreate:
    meaning: Kubernetes cannot create a pod, for example because of a quota.
    next: [correctRefusal]
  FieldConflict:
    meaning: Another program keeps changing a field, and the operator keeps reverting it.
    next: [stopFight]
  Forbidden:
    meaning: The operator may not replace an object of another operator.
    next: [repairCluster]
  ForeignGateways:
    meaning: The StatefulSet, the pods or the generated Secrets are still those of another operator.
    next: [migrate]
  ForeignMember:
    meaning: A connected member of a peering is not a pod of the service.
    next: [correctPeering]
  GatewayError:
    meaning: The gateway responded with an error, such as status 500.
    next: [readLogs]
  GatewayFailed:
    meaning: An updated gateway cannot start, or does not become ready.
    next: [undo]
  GatewayKept:
    meaning: A gateway that has exceeded its readiness timeout, or that holds up a manual update, is not replaced, because a peering needs the gateway.
    next: [correctPeering]
  GatewayReplaced:
    meaning: The operator deleted a gateway pod.
  GatewayStarting:
    meaning: An updated gateway is not ready yet.
  GatewayUnreachable:
    meaning: The gateway sent no complete response.
    next: [checkNetwork]
  GatewaysNotInspected:
    meaning: The state of the peerings is unknown, so a replacement could lose data.
    next: [skipInspection]
  GatewaysReady:
    meaning: At least one gateway gets traffic.
  GatewaysStarting:
    meaning: The service starts, wakes or replaces its only gateway, and no pod has failed.
  GeneratedSecretLost:
    meaning: Gateways depend on a generated Secret that is missing and has no copy.
    next: [restoreSecret]
  Hibernated:
    meaning: The objects were deleted because the user asked for it.
  ImagePullBackOff:
    meaning: An image cannot be pulled.
    next: [correctImage]
  InsecureSkipVerify:
    meaning: The operator does not verify the certificates of the gateways.
    next: [correctTrust]
  InstallError:
    meaning: The API server refused an object of a new resource.
    next: [correctRefusal]
  InstallSuccessful:
    meaning: The release was installed.
  Interrupted:
    meaning: The collection was interrupted twice, and is not repeated.
    next: [collectAgain]
  Invalid:
    meaning: The admission webhook would reject the spec.
    next: [correctInput]
  InvalidAnnotation:
    meaning: The operator ignores an annotation of the resource.
    next: [correctInput]
  InvalidResource:
    meaning: The spec fails validation.
    next: [correctInput]
  Irreconcilable:
    meaning: The operator cannot render the resource, so nothing has changed.
    next: [correctInput]
  KindNotListed:
    meaning: The operator cannot list a kind that it needs.
    next: [repairCluster]
  KindNotServed:
    meaning: All objects were deployed except those of kinds that the API server does not serve.
    next: [installKind]
  LicenseNotAccepted:
    meaning: The gateways keep their version until spec.license names the licence of the version that the user has asked for.
    next: [acceptLicense]
  LinkDown:
    meaning: Running gateways are not connected to each other.
    next: [correctPeering]
  LintFailed:
    meaning: The change adds a lint error that no canary can show without harm. No gateway is replaced.
    next: [undo]
  Lost:
    meaning: The archive was lost with the operator's pod.
    next: [collectAgain]
  ManagementLost:
    meaning: REST management does not work with the revision.
    next: [undo]
  MovingPrimary:
    meaning: A switchover is in progress.
  NoError:
    meaning: There is no known error.
  NoPods:
    meaning: The service has no pods.
  NoSpace:
    meaning: The volume, or the namespace's share of the volume, is full.
    next: [giveSpace]
  NoStalePeers:
    meaning: All peerings are healthy.
  NoVolume:
    meaning: The operator has no volume for archives.
    next: [giveSpace]
  NoWarning:
    meaning: Nothing needs the user's attention.
  NodeLost:
    meaning: A pod's node does not report.
    next: [checkNodes]
  NotAuthorized:
    meaning: The user may not read the peerings of a domain.
    next: [correctUser]
  NotInspectedYet:
    meaning: The operator has not inspected the gateways with the current settings.
  NotManaged:
    meaning: All peerings are in cluster mode, which the operator does not manage.
  NotMonitored:
    meaning: The service has no spec.peering, and the monitor's spec.monitorGatewayPeering is false.
  NotReady:
    meaning: The service is no longer ready. The event is a Warning only if a pod failed.
  ObjectsDown:
    meaning: The revision takes objects of the gateway down.
    next: [undo]
  ObjectsUp:
    meaning: The objects that were down have recovered.
  OnlyGateway:
    meaning: A scale-down has removed the soaking canary, and the next canary would replace the only gateway.
    next: [addGateway, undo]
  Outage:
    meaning: No gateway gets traffic, although the user wants gateways.
    next: [describePods]
  PasswordHashedOnly:
    meaning: The password Secrets contain only hashed passwords.
    next: [correctUser]
  Paused:
    meaning: The user paused the rollout.
    next: [resume]
  PeeringIncompatible:
    meaning: The new gateways could not join the running group of a peering, so no gateway is replaced.
    next: [undo, discardPeering]
  PeeringLeftDisabled:
    meaning: A reset disabled the peering, and the peering is not enabled again yet.
    next: [correctPeering]
  PeeringMissing:
    meaning: A gateway does not run a peering of spec.peering, or a peering that the other gateways run.
    next: [correctPeering]
  PeeringNotHealthy:
    meaning: A peering must recover before the next pod is replaced.
    next: [correctPeering]
  PeeringNotJoined:
    meaning: A new gateway has not joined the running group of a peering.
    next: [undo]
  PeeringUnprotected:
    meaning: A change would erase a hand-written peering of two gateways that is not monitored, so no gateway is replaced.
    next: [monitorPeering, discardPeering]
  PeeringReset:
    meaning: A reset has removed the stale peers of a gateway, or a peering starts again with an empty group.
  PinFailed:
    meaning: The operator could not record the certificate, and so did not send the password.
    next: [repairCluster]
  PodFailedToSchedule:
    meaning: The scheduler finds no node for a gateway pod.
    next: [addNode]
  PodNotReady:
    meaning: The pod is starting or terminating.
    next: [readLogs]
  PodNotStarting:
    meaning: A pod's containers do not start, for example because a volume is not mounted.
    next: [describePods]
  PodNotTerminating:
    meaning: A pod has outlasted its grace period, so Kubernetes cannot replace it.
    next: [describePods]
  PortClosed:
    meaning: The revision closes a target port of spec.expose.
    next: [undo]
  PrimaryNotMoved:
    meaning: A switchover failed.
    next: [correctPeering]
  PrimaryChanged:
    meaning: Another member is the primary, after an election or a switchover.
  PrimaryPromoted:
    meaning: The operator promoted a replica, because the primary was gone.
  PromotionFailed:
    meaning: The operator could not promote a replica.
    next: [correctPeering]
  QuorumAtRisk:
    meaning: A reset would leave too few active members.
    next: [correctPeering]
  QuorumLost:
    meaning: The peering has no primary, or too few active members.
    next: [correctPeering]
  Ready:
    meaning: The service became ready.
  ReconcileError:
    meaning: A step between two releases failed.
    next: [followMessage]
  ReconcileWarning:
    meaning: Something works, but needs attention.
    next: [followMessage]
  ReferenceNotFound:
    meaning: A Secret or ConfigMap in the spec does not exist.
    next: [createReference]
  ReferenceUnusable:
    meaning: A Secret or ConfigMap lacks a required key or has unusable content.
    next: [correctInput]
  ReleaseFailed:
    meaning: The API server refused an object.
    next: [correctRefusal]
  ReleaseNotRecorded:
    meaning: The command helm list does not show the resource.
    next: [followMessage]
  RenderError:
    meaning: The chart cannot be rendered.
    next: [correctInput]
  RepairError:
    meaning: The API server refused to restore an object that was changed or deleted.
    next: [correctRefusal]
  ReplacingGateway:
    meaning: A pod is terminating, or Kubernetes is creating its replacement.
  RequestFailed:
    meaning: The canary has not passed a request of spec.rolloutGate.requests.
    next: [undo]
  ResetFailed:
    meaning: No safe reset has removed the stale peers.
    next: [correctPeering]
  RestManagementOff:
    meaning: Nothing listens on the port of the REST management interface.
    next: [enableManagement]
  RevisionObjectReplaced:
    meaning: An object of a revision was replaced by other content.
    next: [followMessage]
  RolloutStepRefused:
    meaning: The API server refused the next step of a rollout.
    next: [correctRefusal]
  RolloutStopped:
    meaning: A rollout cannot continue until the user acts.
    next: [undo]
  SecretGenerated:
    meaning: The operator created a Secret with random content.
  SecretRestored:
    meaning: A lost generated Secret was created again with its former content.
  ServiceNotFound:
    meaning: The namespace has no DataPowerService with the name that the resource refers to.
    next: [createService]
  Soaking:
    meaning: The canary serves clients before the other gateways are replaced.
  SpecNotDeployed:
    meaning: The operator has not applied the newest spec yet.
  SplitBrain:
    meaning: Several members are primaries, each with its own data.
    next: [deleteGroups]
  StalePeers:
    meaning: A gateway still lists peers whose pods are gone.
    next: [correctPeering]
  Starting:
    meaning: The sidecar has not reported the first step of the rollout yet.
  StateUnknown:
    meaning: A gateway reports an unknown role or state, so the peering is left alone.
    next: [correctPeering]
  StatefulSetChanging:
    meaning: A rollout or a scale-down is in progress.
  StatefulSetNotReady:
    meaning: Pods are not ready, or there is no StatefulSet.
  StatefulSetReady:
    meaning: All desired pods are ready.
  Stopped:
    meaning: The user has stopped the service, or has scaled it to 0 replicas.
  SuccessorRefused:
    meaning: The namespace would not admit the next pod.
    next: [correctRefusal]
  Superseded:
    meaning: A newer revision replaced this one before the rollout was complete.
  TLSSettingsInvalid:
    meaning: The monitor's TLS settings cannot be used.
    next: [correctTrust]
  TooLate:
    meaning: The event that asked for the archive is more than an hour old.
  TransactionsFailed:
    meaning: The soaking canary has logged far more exceptions or unreachable backends than the old gateways.
    next: [undo]
  UninstallSuccessful:
    meaning: The objects of a hibernating resource were deleted.
  Unschedulable:
    meaning: The scheduler finds no node for a pod.
    next: [addNode]
  UpToDate:
    meaning: The objects match the spec.
  UpgradeError:
    meaning: The upgrade failed.
    next: [correctRefusal]
  UpgradeSuccessful:
    meaning: The release was upgraded.
  UploadFailed:
    meaning: The last upload failed.
    next: [correctUpload]
  Uploaded:
    meaning: The operator deleted its own copy after the upload.
  Uploading:
    meaning: The operator is uploading the archive.
  V1beta1SettingsApplied:
    meaning: The operator copied the settings of a v1beta1 service into the monitor.
  V1beta1SettingsKept:
    meaning: The operator did not overwrite settings that a user has made.
  ValuesError:
    meaning: The spec cannot be merged with the chart values.
    next: [correctValues]
  WaitingForDeletion:
    meaning: An object of a deleted resource with the same name still exists.
    next: [removeLeftover]
  WaitingForPeering:
    meaning: A starting pod waits for a member or for the founder of its peering.
    next: [followMessage]
  WaitingForPods:
    meaning: A reset or a rollout waits until the pods are quiet, or until its next step is allowed.
  WaitingForRestore:
    meaning: A restored pod waits for the data of its volumes, so no rollout runs.
    next: [awaitRestore]
  Watching:
    meaning: The operator watches the pods of the service.

warnings:
  CRD:
    meaning: A CustomResourceDefinition is missing, or belongs to another operator.
    next: [followMessage]
  CertificateExpired:
    meaning: A certificate of the gateways has expired.
    next: [renew]
  CertificateExpiring:
    meaning: A certificate of the gateways expires soon.
    next: [renew]
  CertificateNotYetValid:
    meaning: A certificate of the gateways is not valid yet.
    next: [renew]
  ClusterError:
    meaning: Requests of the sidecar to the API server keep failing.
    next: [repairCluster]
  Configuration:
    meaning: A field, a file or a chart value has no effect or looks wrong.
    next: [correctNamed]
  FilesHeldBack:
    meaning: The gateways lack the deployed files because of an ignore-drift rule.
    next: [removeRule]
  GateClosed:
    meaning: The rollout gate keeps traffic from a gateway that has started.
    next: [readLogs]
  Hibernated:
    meaning: An annotation has deleted the service's objects.
    next: [wake]
  ImageHeldBack:
    meaning: The gateways keep another image than the deployed one because of an ignore-drift rule.
    next: [removeRule]
  Insecure:
    meaning: The firmware has a known vulnerability, or a security setting has no effect.
    next: [update]
  MovePaused:
    meaning: A partition keeps pods of another operator.
    next: [followMessage]
  NotExposed:
    meaning: A route, an Ingress or a load balancer does not lead clients to the gateways.
    next: [repairExposure]
  ObjectsDown:
    meaning: A gateway gets traffic, although some of its objects are down.
    next: [readLogs]
  ObjectsNotChecked:
    meaning: The rollout gate could not read the objects of a gateway.
    next: [restoreManagement]
  PeeringUnhealthy:
    meaning: The monitor has found a problem with a peering.
    next: [correctPeering]
  GatewaysOutdated:
    meaning: Some gateways lack the stable revision, because a newer change has interrupted its rollout.
    next: [endTrial]
  PromotionOverdue:
    meaning: A soak has waited for a person for more than a day.
    next: [promote, undo]
  ReconciliationPaused:
    meaning: An annotation keeps the operator from changing the service's objects.
    next: [endPause]
  RenewalWaits:
    meaning: The old gateways get a renewed Secret only after the soak.
    next: [promote, undo]
  RolloutPaused:
    meaning: An annotation pauses the rollouts.
    next: [resume]
  RolloutStopped:
    meaning: A change reaches no further gateway until you act.
    next: [undo]
  ScaledToZero:
    meaning: The autoscaler does not start a service that has 0 replicas.
    next: [scaleUp]
  Stopped:
    meaning: An annotation stops all gateways.
    next: [endStop]
  VersionHeldBack:
    meaning: A channel has moved to a version whose licence you have not accepted.
    next: [acceptLicense]

api:
  AddressPending:
    meaning: The Service in front of the Gateway has no load balancer address.
    next: [correctGateway]
  AnnotationsTaken:
    meaning: The annotations of the pods belong to another metrics API.
    next: [resolveConflict]
  BasicAuthIncomplete:
    meaning: The field spec.basicAuth lacks the user name or the password.
    next: [correctAPI]
  EndpointReady:
    meaning: The implementation has a ready endpoint.
  External:
    meaning: The API is not served in this cluster.
  ExternalNameNotAllowed:
    meaning: The implementation has the type ExternalName, and therefore gets no route.
    next: [correctBackend]
  GatewayNotFound:
    meaning: The Istio Gateway does not exist.
    next: [correctGateway]
  GatewayPortNotExposed:
    meaning: The Gateway's Service has no port for the Gateway's servers.
    next: [correctGateway]
  GatewayServiceNotFound:
    meaning: No Service leads to the Gateway.
    next: [correctGateway]
  HostNotServed:
    meaning: The Gateway or the route is not for the host of the URL.
    next: [correctGateway]
  HostTaken:
    meaning: Another VirtualService gets all requests for the host of the URL.
    next: [resolveConflict]
  Internal:
    meaning: The operator's settings keep the API inside the cluster.
  IstioNotInstalled:
    meaning: The cluster has no CRD for VirtualService.
    next: [installIstio]
  NamespaceNotAdmitted:
    meaning: The Gateway's hosts are all for routes of other namespaces.
    next: [correctGateway]
  NoReadyEndpoint:
    meaning: The implementation has no ready endpoint.
    next: [startBackend]
  NotDeployed:
    meaning: The objects of the API cannot be created or changed.
    next: [releaseRoute, correctAPI]
  PathConflict:
    meaning: Another API has the path, a route cannot hold one more API below its path, or the route for / cannot mask the path of a closed or internal API.
    next: [resolveConflict]
  PodsAnnotated:
    meaning: The implementation's pods are annotated.
  PolicyNotEnforced:
    meaning: The gateway does not enforce a policy that the API asks for. As the reason of Routed, the API is closed.
    next: [enforce]
  PrometheusOperatorNotInstalled:
    meaning: The cluster has no CRD for ServiceMonitor.
    next: [installPrometheus]
  RouteNotVerified:
    meaning: The operator cannot determine where the API's requests go.
    next: [checkRoute]
  RouteShadowed:
    meaning: Another API of the namespace gets the requests until its route is updated, which a pause or an ignore-drift rule prevents.
    next: [releaseRoute]
  Routed:
    meaning: The gateway sends the API's requests to its implementation.
  ServiceLabelMissing:
    meaning: The ServiceMonitor does not select the implementation.
    next: [correctBackend]
  ServiceMonitorInPlace:
    meaning: The ServiceMonitor is in place.
  ServiceMonitorNotFound:
    meaning: There is no ServiceMonitor, and the operator creates none.
    next: [createObject]
  ServiceNotExported:
    meaning: Istio hides the implementation from the gateway.
    next: [correctBackend]
  ServiceNotFound:
    meaning: The implementation does not exist.
    next: [createObject]
  ServicePortNotFound:
    meaning: The implementation does not have the API's port.
    next: [correctBackend]
  ServiceWithoutSelector:
    meaning: The implementation has no selector, so its pods are unknown.
    next: [correctBackend]
  VirtualServiceNotFound:
    meaning: There is no VirtualService, and the operator creates none.
    next: [createObject]
