apiVersion: operators.coreos.com/v1alpha1
kind: ClusterServiceVersion
metadata:
  annotations:
    alm-examples: |-
      [
        {
          "apiVersion": "datapower.ibm.com/v1beta2",
          "kind": "DataPowerMonitor",
          "metadata": {
            "name": "gateway"
          },
          "spec": {
            "lifecycleDebounceMs": 10000,
            "monitorGatewayPeering": true
          }
        },
        {
          "apiVersion": "datapower.ibm.com/v1beta1",
          "kind": "DataPowerMustGather",
          "metadata": {
            "name": "gateway"
          },
          "spec": {
            "retentionPolicy": {
              "days": 7
            },
            "serviceName": "gateway"
          }
        },
        {
          "apiVersion": "datapower.ibm.com/v1beta1",
          "kind": "DataPowerMustGatherManager",
          "metadata": {
            "name": "gateway"
          },
          "spec": {
            "onEvents": [
              "PodEvent:Restart"
            ],
            "serviceName": "gateway"
          }
        },
        {
          "apiVersion": "datapower.ibm.com/v1beta1",
          "kind": "DataPowerRollout",
          "metadata": {
            "name": "gateway-5d7dd8f599"
          },
          "spec": {
            "nextPartition": 0
          }
        },
        {
          "apiVersion": "datapower.ibm.com/v1beta3",
          "kind": "DataPowerService",
          "metadata": {
            "name": "gateway"
          },
          "spec": {
            "license": {
              "accept": true,
              "license": "L-EYGU-PVGRBC",
              "use": "nonproduction"
            },
            "replicas": 3,
            "users": [
              {
                "accessLevel": "privileged",
                "name": "admin",
                "passwordSecret": "admin-credentials"
              }
            ],
            "version": "10.6-lts"
          }
        }
      ]
    capabilities: Seamless Upgrades
    categories: Networking, Integration & Delivery, Security
    containerImage: datapower-operator:0.9.0
    createdAt: "2026-11-21T00:00:00Z"
    description: Runs IBM DataPower Gateways on Kubernetes and keeps their peering
      healthy.
    features.operators.openshift.io/disconnected: "false"
    features.operators.openshift.io/fips-compliant: "false"
    features.operators.openshift.io/proxy-aware: "true"
    features.operators.openshift.io/tls-profiles: "false"
    features.operators.openshift.io/token-auth-aws: "false"
    features.operators.openshift.io/token-auth-azure: "false"
    features.operators.openshift.io/token-auth-gcp: "false"
    olm.skipRange: <0.9.0
    operatorframework.io/suggested-namespace: datapower-system
    operatorframework.io/suggested-namespace-template: '{"apiVersion":"v1","kind":"Namespace","metadata":{"labels":{"pod-security.kubernetes.io/enforce":"restricted"},"name":"datapower-system"}}'
    operators.operatorframework.io/internal-objects: '["datapowerrollouts.datapower.ibm.com"]'
    operators.operatorframework.io/project_layout: helm.sdk.operatorframework.io/v1
    repository: https://github.com/datapower-operator/datapower-operator
    support: https://github.com/datapower-operator/datapower-operator/issues
  labels:
    operatorframework.io/arch.amd64: supported
    operatorframework.io/arch.arm64: supported
    operatorframework.io/os.linux: supported
  name: datapower-operator.v0.9.0
  namespace: placeholder
spec:
  customresourcedefinitions:
    owned:
    - description: DataPowerMonitor watches the pods of the DataPowerService of the
        same name and removes stale peers from their gateway peerings. The operator
        creates a monitor with default settings for each DataPowerService that has
        none.
      displayName: DataPower Monitor
      kind: DataPowerMonitor
      name: datapowermonitors.datapower.ibm.com
      resources:
      - kind: Pod
        name: ""
        version: v1
      specDescriptors:
      - description: LifecycleDebounceMs is the time between the last pod event and
          the inspection of the gateways, in milliseconds. Every pod event restarts
          the wait, for at most ten times this value or one minute, whichever is longer.
        displayName: Lifecycle Debounce Ms
        path: lifecycleDebounceMs
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Metrics lets the operator read the status of each gateway and
          serve it with its own metrics. It does not need monitorGatewayPeering.
        displayName: Metrics
        path: metrics
      - description: Enabled switches the metrics of the gateways on.
        displayName: Enabled
        path: metrics.enabled
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: IntervalSeconds is the time between two reads of a gateway.
        displayName: Interval Seconds
        path: metrics.intervalSeconds
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: MonitorGatewayPeering lets the operator repair hand-written peerings.
          A service with spec.peering is monitored regardless of this field.
        displayName: Monitor Gateway Peering
        path: monitorGatewayPeering
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: PeeringRecoveryCheckIntervalMs is the wait between two inspections
          of a peering that recovers, in milliseconds. Used only if peering is monitored.
        displayName: Peering Recovery Check Interval Ms
        path: peeringRecoveryCheckIntervalMs
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: RestManagement says how the operator reaches the REST management
          interface of the gateways. The operator uses it to repair peering, to read
          metrics and the firmware, and to quiesce terminating gateways.
        displayName: Rest Management
        path: restManagement
      - description: Port is where the interface listens in each pod.
        displayName: Port
        path: restManagement.port
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: TLS says which certificates of the gateways are trusted. By default,
          the operator trusts a gateway's certificate on first use, and pins it until
          the container restarts. With an empty object, a CA in the operator's image
          must have signed the certificate.
        displayName: Tls
        path: restManagement.tls
      - description: InsecureSkipVerify trusts every certificate. An attacker who
          can redirect the operator's connections can then read the administrator
          password.
        displayName: Insecure Skip Verify
        path: restManagement.tls.insecureSkipVerify
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: SecretName names a Secret in the same namespace. The key ca.crt
          holds the CAs that sign the gateways' certificates. The key tls.crt holds
          gateway certificates that are trusted directly, including self-signed ones.
        displayName: Secret Name
        path: restManagement.tls.secretName
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes:Secret
      - description: ServerName is the name that a certificate signed by a CA must
          be valid for, in place of the pod's address.
        displayName: Server Name
        path: restManagement.tls.serverName
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      statusDescriptors:
      - description: Conditions describe the monitor and the health of the peerings.
          Reconciling is present while the operator works on a problem, and Stalled
          while it needs your action.
        displayName: Conditions
        path: conditions
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes.conditions
      - description: Gateways are the gateways of the service and their peerings,
          as the last inspection found them.
        displayName: Gateways
        path: gateways
      - description: Address is the pod's IP address.
        displayName: Address
        path: gateways[0].address
      - description: Message explains the reason, and says what to do.
        displayName: Message
        path: gateways[0].message
      - description: Name of the pod.
        displayName: Name
        path: gateways[0].name
      - description: Peerings are the gateway's peerings that have a peer group, by
          domain and name.
        displayName: Peerings
        path: gateways[0].peerings
      - description: DisconnectedPeers are the addresses of running gateways that
          this gateway is not connected to.
        displayName: Disconnected Peers
        path: gateways[0].peerings[0].disconnectedPeers
      - description: Domain is the application domain.
        displayName: Domain
        path: gateways[0].peerings[0].domain
      - description: Message explains the reason, and says what to do.
        displayName: Message
        path: gateways[0].peerings[0].message
      - description: Name of the GatewayPeering object.
        displayName: Name
        path: gateways[0].peerings[0].name
      - description: Primary is true for the gateway that is the primary.
        displayName: Primary
        path: gateways[0].peerings[0].primary
      - description: Reason is why the peering is not healthy, in one word. Absent
          when it is healthy.
        displayName: Reason
        path: gateways[0].peerings[0].reason
      - description: StalePeers are the addresses of deleted gateways that this gateway
          still lists.
        displayName: Stale Peers
        path: gateways[0].peerings[0].stalePeers
      - description: Reason is why the gateway could not be inspected, in one word.
          Absent when it was inspected.
        displayName: Reason
        path: gateways[0].reason
      - description: LastEvent is the time of the last pod event (RFC 3339). It is
          empty if there is nothing to do.
        displayName: Last Event
        path: lastEvent
      - description: LastWork is the result of the last inspection and repair after
          pod events.
        displayName: Last Work
        path: lastWork
      - description: Completed is when the inspection and the repair ended.
        displayName: Completed
        path: lastWork.completed
      - description: ResetsDone counts the resets of peerings.
        displayName: Resets Done
        path: lastWork.resetsDone
      - description: Result is Clean (no stale peers), Healed (stale peers were removed),
          Waiting (the operator will try again), Failed, or NotMonitored (monitorGatewayPeering
          is off).
        displayName: Result
        path: lastWork.result
      - description: StalePeersFound is the number of stale peers. An address counts
          once for each pod and peering that lists it.
        displayName: Stale Peers Found
        path: lastWork.stalePeersFound
      - description: Started is when the inspection began.
        displayName: Started
        path: lastWork.started
      - description: ObservedGeneration is the generation of the spec that the status
          describes. It is -1 until the operator has seen the resource.
        displayName: Observed Generation
        path: observedGeneration
      - description: Phase is Pending (not initialised), Running or Failed.
        displayName: Phase
        path: phase
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes.phase
      - description: WorkInProgress is true while the gateways are inspected and repaired.
        displayName: Work In Progress
        path: workInProgress
      - description: WorkPending says whether events wait for lifecycleDebounceMs
          to pass.
        displayName: Work Pending
        path: workPending
      version: v1beta2
    - description: DataPowerMustGatherManager creates a DataPowerMustGather when a
        DataPowerService has a problem. It creates one for each event, but at most
        one in 10 minutes, and keeps at most 10.
      displayName: DataPower MustGatherManager
      kind: DataPowerMustGatherManager
      name: datapowermustgathermanagers.datapower.ibm.com
      resources:
      - kind: DataPowerMustGather
        name: datapowermustgathers.datapower.ibm.com
        version: v1beta1
      specDescriptors:
      - description: OnEvents are the events that trigger an archive. PodEvent:Restart
          is any restart of a container. PodEvent:OOMKilled is a restart for lack
          of memory, and PodEvent:CrashLoopBackOff is a repeated restart. RolloutEvent:Stopped
          is a rollout that waits for a gateway that failed. PeeringEvent:Unhealthy
          is a peering that is not healthy for 5 minutes, while peering is monitored.
        displayName: On Events
        path: onEvents
      - description: RemoteStoragePolicy also copies the archive to an object store.
          The operator never deletes the copy.
        displayName: Remote Storage Policy
        path: remoteStoragePolicy
      - description: 'DeleteOnUpload deletes the operator''s own file after a successful
          upload. Default: false.'
        displayName: Delete On Upload
        path: remoteStoragePolicy.deleteOnUpload
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: S3 is a bucket of Amazon S3 or of a compatible store.
        displayName: S3
        path: remoteStoragePolicy.s3
      - description: AccessKey is the name of a Secret with the keys accessID and
          secretKey.
        displayName: Access Key
        path: remoteStoragePolicy.s3.accessKey
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: BucketName is the name of an existing bucket.
        displayName: Bucket Name
        path: remoteStoragePolicy.s3.bucketName
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'DisableSSL accepts any certificate of the endpoint. The connection
          still uses TLS. Default: false.'
        displayName: Disable SSL
        path: remoteStoragePolicy.s3.disableSSL
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: 'Endpoint is the host name of a compatible store, with a port
          if it is not 443. The endpoint must support TLS. The operator refuses loopback
          and link-local addresses, metadata services, and its own pod. Default: Amazon
          S3.'
        displayName: Endpoint
        path: remoteStoragePolicy.s3.endpoint
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'ForcePathStyle puts the bucket into the path also for Amazon,
          Google and Alibaba, as for all other stores. Default: false.'
        displayName: Force Path Style
        path: remoteStoragePolicy.s3.forcePathStyle
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: Key is a folder in the bucket.
        displayName: Key
        path: remoteStoragePolicy.s3.key
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Region of the bucket.
        displayName: Region
        path: remoteStoragePolicy.s3.region
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'RetentionPolicy says how long the operator keeps the archive.
          Default: one day.'
        displayName: Retention Policy
        path: retentionPolicy
      - description: Days to keep the archive.
        displayName: Days
        path: retentionPolicy.days
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Hours to keep the archive, in addition to the days.
        displayName: Hours
        path: retentionPolicy.hours
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Minutes to keep the archive, in addition to the days and hours.
        displayName: Minutes
        path: retentionPolicy.minutes
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: ServiceName is the name of the DataPowerService, in the same
          namespace.
        displayName: Service Name
        path: serviceName
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      statusDescriptors:
      - description: Conditions include Stalled while the manager needs your action.
        displayName: Conditions
        path: conditions
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes.conditions
      - description: Created are the DataPowerMustGathers for past events, the newest
          last.
        displayName: Created
        path: created
      - description: Context describes the event.
        displayName: Context
        path: created[0].context
      - description: Hash identifies the event, so that it leads to one archive only.
        displayName: Hash
        path: created[0].hash
      - description: Name of the DataPowerMustGather.
        displayName: Name
        path: created[0].name
      - description: ObservedGeneration is the generation of the spec that the status
          describes. It is -1 until the operator has seen the resource.
        displayName: Observed Generation
        path: observedGeneration
      version: v1beta1
    - description: DataPowerMustGather creates a must-gather archive. The archive
        has the objects, events and logs of a DataPowerService, and each gateway's
        error report, status and log files. Credentials are left out. The operator
        creates one archive for each change of the spec.
      displayName: DataPower MustGather
      kind: DataPowerMustGather
      name: datapowermustgathers.datapower.ibm.com
      resources:
      - kind: Pod
        name: ""
        version: v1
      specDescriptors:
      - description: Context says why the archive is created. A DataPowerMustGatherManager
          describes the triggering event here.
        displayName: Context
        path: context
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: RemoteStoragePolicy also copies the archive to an object store.
          The operator never deletes the copy.
        displayName: Remote Storage Policy
        path: remoteStoragePolicy
      - description: 'DeleteOnUpload deletes the operator''s own file after a successful
          upload. Default: false.'
        displayName: Delete On Upload
        path: remoteStoragePolicy.deleteOnUpload
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: S3 is a bucket of Amazon S3 or of a compatible store.
        displayName: S3
        path: remoteStoragePolicy.s3
      - description: AccessKey is the name of a Secret with the keys accessID and
          secretKey.
        displayName: Access Key
        path: remoteStoragePolicy.s3.accessKey
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: BucketName is the name of an existing bucket.
        displayName: Bucket Name
        path: remoteStoragePolicy.s3.bucketName
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'DisableSSL accepts any certificate of the endpoint. The connection
          still uses TLS. Default: false.'
        displayName: Disable SSL
        path: remoteStoragePolicy.s3.disableSSL
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: 'Endpoint is the host name of a compatible store, with a port
          if it is not 443. The endpoint must support TLS. The operator refuses loopback
          and link-local addresses, metadata services, and its own pod. Default: Amazon
          S3.'
        displayName: Endpoint
        path: remoteStoragePolicy.s3.endpoint
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'ForcePathStyle puts the bucket into the path also for Amazon,
          Google and Alibaba, as for all other stores. Default: false.'
        displayName: Force Path Style
        path: remoteStoragePolicy.s3.forcePathStyle
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: Key is a folder in the bucket.
        displayName: Key
        path: remoteStoragePolicy.s3.key
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Region of the bucket.
        displayName: Region
        path: remoteStoragePolicy.s3.region
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'RetentionPolicy says how long the operator keeps the archive.
          Default: one day.'
        displayName: Retention Policy
        path: retentionPolicy
      - description: Days to keep the archive.
        displayName: Days
        path: retentionPolicy.days
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Hours to keep the archive, in addition to the days.
        displayName: Hours
        path: retentionPolicy.hours
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Minutes to keep the archive, in addition to the days and hours.
        displayName: Minutes
        path: retentionPolicy.minutes
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: ServiceName is the name of the DataPowerService, in the same
          namespace.
        displayName: Service Name
        path: serviceName
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      statusDescriptors:
      - description: Available are the archives that can be fetched.
        displayName: Available
        path: available
      - description: Context says why the archive was created.
        displayName: Context
        path: available[0].context
      - description: ExpiresAt is when the operator deletes the file.
        displayName: Expires At
        path: available[0].expiresAt
      - description: FileName is the name of the file in the folder status.path.
        displayName: File Name
        path: available[0].fileName
      - description: Pod is the operator's pod that has the file. It is empty if all
          pods of the operator have the file.
        displayName: Pod
        path: available[0].pod
      - description: SHA256 is the checksum of the file.
        displayName: Sha256
        path: available[0].sha256
      - description: Size of the file in bytes.
        displayName: Size
        path: available[0].size
      - description: AvailableCount is the number of archives that can be fetched.
        displayName: Available Count
        path: availableCount
      - description: Conditions include Collected, which is True once the archive
          for the current spec is complete. Reconciling is present while the operator
          works on the archive, and Stalled while it needs your action.
        displayName: Conditions
        path: conditions
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes.conditions
      - description: CopyCmd is the command that fetches the newest archive.
        displayName: Copy Cmd
        path: copyCmd
      - description: Expired are the archives that were deleted or lost.
        displayName: Expired
        path: expired
      - description: Context says why the archive was created.
        displayName: Context
        path: expired[0].context
      - description: ExpiredAt is when the file was deleted, or found to be lost.
        displayName: Expired At
        path: expired[0].expiredAt
      - description: FileName was the name of the file.
        displayName: File Name
        path: expired[0].fileName
      - description: Reason is Expired, Uploaded or Lost. An archive is lost when
          the operator's pod is deleted.
        displayName: Reason
        path: expired[0].reason
      - description: ExpiredCount is the number of archives that were deleted or lost.
        displayName: Expired Count
        path: expiredCount
      - description: ObservedGeneration is the generation of the spec that was collected
          last, or is being collected.
        displayName: Observed Generation
        path: observedGeneration
      - description: Path is the folder of the archives in the operator's pod.
        displayName: Path
        path: path
      - description: UploadStatus is the result of the upload to remote storage.
        displayName: Upload Status
        path: uploadStatus
      - description: Complete is true once the archive is in the bucket.
        displayName: Complete
        path: uploadStatus.complete
      - description: Error says why the last attempt failed.
        displayName: Error
        path: uploadStatus.error
      - description: URI of the copy.
        displayName: Uri
        path: uploadStatus.uri
      version: v1beta1
    - description: DataPowerRollout is the rollout of one revision of a DataPowerService.
        The operator replaces the pods one by one, and does a switchover before it
        deletes a primary. The operator creates a rollout for each revision while
        peering is monitored or spec.rolloutGate is set. spec.updateStrategy.rolloutHistoryLimit
        of the service limits their number.
      displayName: DataPower Rollout
      kind: DataPowerRollout
      name: datapowerrollouts.datapower.ibm.com
      resources:
      - kind: Pod
        name: ""
        version: v1
      specDescriptors:
      - description: NextPartition is the ordinal of the gateway that is replaced
          next.
        displayName: Next Partition
        path: nextPartition
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      statusDescriptors:
      - description: Canary has the results of the rollout gate. It is absent if the
          rollout gate has not checked the revision.
        displayName: Canary
        path: canary
      - description: Checks are the checks of the objects and of the errors in a soak,
          followed by the requests of spec.rolloutGate.
        displayName: Checks
        path: canary.checks
      - description: Message says why the check has not passed, and has the numbers
          that the check has counted.
        displayName: Message
        path: canary.checks[0].message
      - description: Name is "objects", "errors", or "request" followed by the name
          of a request.
        displayName: Name
        path: canary.checks[0].name
      - description: Result is Pending, Retrying, Passed, Failed or Skipped. A check
          that is Retrying may still pass before the deadline. A check is Skipped
          if it has no result, or if an old gateway fails the request in the same
          way.
        displayName: Result
        path: canary.checks[0].result
      - description: Deadline is when the rollout gate rejects the change, unless
          the canary makes progress.
        displayName: Deadline
        path: canary.deadline
      - description: Pod is the name of the canary. It is empty after the verdict.
        displayName: Pod
        path: canary.pod
      - description: CompletionTimestamp is when the rollout was complete (RFC 3339).
        displayName: Completion Timestamp
        path: completionTimestamp
      - description: Conditions include Progressing, which is False when the rollout
          is complete, paused or stopped. Its reason and message say what the rollout
          waits for. Reconciling is present while the rollout goes on, and Stalled
          while it needs your action.
        displayName: Conditions
        path: conditions
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes.conditions
      - description: CreationTimestamp is when the rollout began (RFC 3339).
        displayName: Creation Timestamp
        path: creationTimestamp
      - description: Gateways are the service's gateways in the order of their ordinals.
        displayName: Gateways
        path: gateways
      - description: Name of the pod.
        displayName: Name
        path: gateways[0].name
      - description: State is Waiting (has the previous revision), Leaving (switches
          its primaries over, or terminates), Starting (has the new revision and is
          not ready), or Updated.
        displayName: State
        path: gateways[0].state
      - description: ObservedGeneration is the generation of the spec that the status
          describes. It is -1 until the operator has seen the resource.
        displayName: Observed Generation
        path: observedGeneration
      - description: ReadyPartition is the lowest ordinal of the gateways that may
          restart.
        displayName: Ready Partition
        path: readyPartition
      - description: WorkComplete is true once all gateways have the revision and
          the lowest one is the primary of all peerings.
        displayName: Work Complete
        path: workComplete
      - description: WorkInProgress is true while gateways are being replaced.
        displayName: Work In Progress
        path: workInProgress
      version: v1beta1
    - description: DataPowerService is a set of IBM DataPower Gateway pods that share
        one configuration.
      displayName: DataPower Service
      kind: DataPowerService
      name: datapowerservices.datapower.ibm.com
      resources:
      - kind: ConfigMap
        name: ""
        version: v1
      - kind: DataPowerMonitor
        name: datapowermonitors.datapower.ibm.com
        version: v1beta2
      - kind: HorizontalPodAutoscaler
        name: ""
        version: v2
      - kind: Pod
        name: ""
        version: v1
      - kind: Secret
        name: ""
        version: v1
      - kind: Service
        name: ""
        version: v1
      - kind: ServiceAccount
        name: ""
        version: v1
      - kind: StatefulSet
        name: ""
        version: v1
      specDescriptors:
      - description: 'Affinity of the pods. Default: the pods need a node with an
          architecture that DataPower supports, and prefer different nodes. A value
          replaces the whole default.'
        displayName: Affinity
        path: affinity
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:advanced
      - description: Annotations of the pods. They override the operator's annotations,
          for example prometheus.io/scrape.
        displayName: Annotations
        path: annotations
      - description: 'AutomountServiceAccountToken gives all containers a token of
          the ServiceAccount. Default: false, whatever the ServiceAccount says.'
        displayName: Automount Service Account Token
        path: automountServiceAccountToken
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: 'CommonMetadata adds labels and annotations to every object that
          the operator creates for the service. Pods get labels and annotations instead,
          so a change of commonMetadata restarts no gateway. Default: none.'
        displayName: Common Metadata
        path: commonMetadata
      - description: Annotations of the objects.
        displayName: Annotations
        path: commonMetadata.annotations
      - description: Labels of the objects.
        displayName: Labels
        path: commonMetadata.labels
      - description: CreateServiceBinding decides when IBM's operator creates a DataPowerServiceBinding.
          This operator accepts the field and ignores it. Since 1.6.
        displayName: Create Service Binding
        path: createServiceBinding
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:automatic
        - urn:alm:descriptor:com.tectonic.ui:select:always
        - urn:alm:descriptor:com.tectonic.ui:select:never
      - description: 'CryptoMode of DataPower: permissive, or fips-140-3-l1 for FIPS
          140-3 level 1. fips-140-3-l1 needs an image that starts in that mode. A
          gateway in another mode makes the service Stalled. Default: DataPower''s
          own. Since 1.13.'
        displayName: Crypto Mode
        path: cryptoMode
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:permissive
        - urn:alm:descriptor:com.tectonic.ui:select:fips-140-3-l1
      - description: 'Debug makes the operator''s start script log each step. Default:
          false.'
        displayName: Debug
        path: debug
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: 'Domains of the gateways and their configuration. Each name must
          be unique. Default: only the domain "default", which every gateway has.'
        displayName: Domains
        path: domains
      - description: Certs are certificates and keys for the domain. Several entries
          may name the same Secret. Server-side apply replaces the whole list.
        displayName: Certs
        path: domains[0].certs
      - description: 'CertType is usrcerts for the domain''s own cert: directory,
          or sharedcerts for the directory that all domains see.'
        displayName: Cert Type
        path: domains[0].certs[0].certType
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:sharedcerts
        - urn:alm:descriptor:com.tectonic.ui:select:usrcerts
      - description: Secret names the Secret. Every key becomes a file. A change of
          the Secret starts a rollout.
        displayName: Secret
        path: domains[0].certs[0].secret
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'SubPath is a directory below the domain''s own cert: directory.
          It is relative and has no ''..'' segment. Default: the directory itself.'
        displayName: Sub Path
        path: domains[0].certs[0].subPath
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: DPApp is the configuration and the files of the domain.
        displayName: Dp App
        path: domains[0].dpApp
      - description: Config names ConfigMaps with .cfg files, which are read in this
          order. A change of their content starts a rollout.
        displayName: Config
        path: domains[0].dpApp.config
      - description: Local names ConfigMaps with files for local:///. Keys that are
          tar, tar.gz or ZIP archives are unpacked. If several files have the same
          path, the last one is used. A change of their content starts a rollout.
        displayName: Local
        path: domains[0].dpApp.local
      - description: 'Name of the domain: letters, digits, ''_'', ''-'' and ''.''.'
        displayName: Name
        path: domains[0].name
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: PassphraseSecret names a Secret with the key passphrase.
        displayName: Passphrase Secret
        path: domains[0].passphraseSecret
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes:Secret
      - description: PasswordMap holds password aliases, through which the configuration
          refers to passwords. Each alias must be unique. Since 1.6.7.
        displayName: Password Map
        path: domains[0].passwordMap
      - description: Alias is the name by which the configuration refers to the password.
          It must not contain control characters, double quotes or backslashes.
        displayName: Alias
        path: domains[0].passwordMap[0].alias
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'Generate makes the operator create a Secret with a random password.
          Default: false. The Secret is listed in status.generated.'
        displayName: Generate
        path: domains[0].passwordMap[0].generate
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: 'Key of the password in that Secret. Default: password.'
        displayName: Key
        path: domains[0].passwordMap[0].key
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Secret names the Secret with the password.
        displayName: Secret
        path: domains[0].passwordMap[0].secret
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Settings of the domain. Since 1.6.7.
        displayName: Settings
        path: domains[0].settings
      - description: Passphrase encrypts passwords in the domain's configuration.
        displayName: Passphrase
        path: domains[0].settings.passphrase
      - description: 'Generate makes the operator create a Secret with a random passphrase.
          Default: false. The Secret is listed in status.generated.'
        displayName: Generate
        path: domains[0].settings.passphrase.generate
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: 'Key of the passphrase in that Secret. Default: passphrase.'
        displayName: Key
        path: domains[0].settings.passphrase.key
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Secret names the Secret with the passphrase, of 8 to 24 characters.
        displayName: Secret
        path: domains[0].settings.passphrase.secret
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Env adds environment variables to the DataPower container. If
          several entries have the same name, the last one is used. Server-side apply
          replaces the whole list.
        displayName: Env
        path: env
      - description: 'Expose creates a Service for ports of the gateways, and a route
          or an Ingress for the ports that ask for one. Default: only a headless Service,
          through which the gateways reach each other.'
        displayName: Expose
        path: expose
      - description: Annotations of the Service, for example for the load balancer
          of a cloud.
        displayName: Annotations
        path: expose.annotations
      - description: 'ExternalTrafficPolicy of a Service of type NodePort or LoadBalancer.
          With Local, the gateways see the clients'' addresses. Default: unset, which
          Kubernetes treats as Cluster.'
        displayName: External Traffic Policy
        path: expose.externalTrafficPolicy
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Cluster
        - urn:alm:descriptor:com.tectonic.ui:select:Local
      - description: 'IPFamilyPolicy decides whether the Service gets both an IPv4
          and an IPv6 address. Default: SingleStack for a new Service. An existing
          Service keeps its policy.'
        displayName: Ip Family Policy
        path: expose.ipFamilyPolicy
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:SingleStack
        - urn:alm:descriptor:com.tectonic.ui:select:PreferDualStack
        - urn:alm:descriptor:com.tectonic.ui:select:RequireDualStack
      - description: 'LoadBalancerClass selects the implementation of the load balancer.
          Kubernetes does not allow a change of the class while the type is LoadBalancer.
          Default: unset, which selects the cluster''s default.'
        displayName: Load Balancer Class
        path: expose.loadBalancerClass
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'LoadBalancerSourceRanges are the CIDRs from which the load balancer
          accepts clients, for example 192.0.2.0/24. Default: unset, which allows
          all clients.'
        displayName: Load Balancer Source Ranges
        path: expose.loadBalancerSourceRanges
      - description: Ports of the Service. The configuration of the gateways must
          listen on their target ports. Each name must be unique.
        displayName: Ports
        path: expose.ports
      - description: 'AppProtocol is the protocol that proxies must use for the port,
          for example http or https. Default: unset.'
        displayName: App Protocol
        path: expose.ports[0].appProtocol
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'Ingress publishes the port under a host name. OpenShift creates
          a Route for the Ingress. Default: none.'
        displayName: Ingress
        path: expose.ports[0].ingress
      - description: Annotations of the Ingress, for example the TLS settings of the
          ingress controller. OpenShift copies them to the Route.
        displayName: Annotations
        path: expose.ports[0].ingress.annotations
      - description: 'ClassName names the IngressClass. Default: the cluster''s default
          IngressClass.'
        displayName: Class Name
        path: expose.ports[0].ingress.className
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Host is the name that clients use, for example api.example.com.
        displayName: Host
        path: expose.ports[0].ingress.host
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'TLSSecret names a Secret of type kubernetes.io/tls with the
          certificate that the ingress controller presents. Default: none. The annotations
          then determine how TLS is handled.'
        displayName: Tls Secret
        path: expose.ports[0].ingress.tlsSecret
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes:Secret
      - description: Name of the port, for example https.
        displayName: Name
        path: expose.ports[0].name
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'NodePort is the port on each node, for a Service of type NodePort
          or LoadBalancer. Default: Kubernetes chooses a free port.'
        displayName: Node Port
        path: expose.ports[0].nodePort
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Port of the Service.
        displayName: Port
        path: expose.ports[0].port
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: 'Route publishes the port through Gateway API. Default: none.'
        displayName: Route
        path: expose.ports[0].route
      - description: Annotations of the route.
        displayName: Annotations
        path: expose.ports[0].route.annotations
      - description: 'Hostnames are the names that clients use, for example api.example.com
          or *.example.com. Default: all host names of the Gateway''s listener.'
        displayName: Hostnames
        path: expose.ports[0].route.hostnames
      - description: ParentRefs names the Gateways to which the route attaches. The
          operator does not create a Gateway.
        displayName: Parent Refs
        path: expose.ports[0].route.parentRefs
      - description: 'Passthrough creates a TLSRoute instead of an HTTPRoute, so that
          the DataPower gateways terminate TLS themselves. Default: false.'
        displayName: Passthrough
        path: expose.ports[0].route.passthrough
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: 'TargetPort is the port on which the gateways listen. Default:
          the value of port.'
        displayName: Target Port
        path: expose.ports[0].targetPort
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: 'SessionAffinity ClientIP sends all connections from one address
          to the same gateway. Default: unset, which Kubernetes treats as None.'
        displayName: Session Affinity
        path: expose.sessionAffinity
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:None
        - urn:alm:descriptor:com.tectonic.ui:select:ClientIP
      - description: 'Type of the Service. Default: ClusterIP.'
        displayName: Type
        path: expose.type
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:ClusterIP
        - urn:alm:descriptor:com.tectonic.ui:select:NodePort
        - urn:alm:descriptor:com.tectonic.ui:select:LoadBalancer
      - description: ExtraExe names ConfigMaps whose keys become executable files
          in /usr/local/extra. If several ConfigMaps have the same key, the last one
          is used. A change of their content starts a rollout.
        displayName: Extra Exe
        path: extraExe
      - description: ExtraInitContainers start in this order before the gateway. A
          list replaces that of the chart values, even if it is empty.
        displayName: Extra Init Containers
        path: extraInitContainers
      - description: Args are the arguments of the command.
        displayName: Args
        path: extraInitContainers[0].args
      - description: Command replaces the image's entry point.
        displayName: Command
        path: extraInitContainers[0].command
      - description: Env has the container's variables, in the form of spec.env.
        displayName: Env
        path: extraInitContainers[0].env
      - description: Image of the container.
        displayName: Image
        path: extraInitContainers[0].image
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: ImagePullPolicy of the container.
        displayName: Image Pull Policy
        path: extraInitContainers[0].imagePullPolicy
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:imagePullPolicy
      - description: LivenessProbe of a sidecar.
        displayName: Liveness Probe
        path: extraInitContainers[0].livenessProbe
      - description: Name of the container.
        displayName: Name
        path: extraInitContainers[0].name
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Ports on which the container listens.
        displayName: Ports
        path: extraInitContainers[0].ports
      - description: Container Port
        displayName: Container Port
        path: extraInitContainers[0].ports[0].containerPort
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Name
        displayName: Name
        path: extraInitContainers[0].ports[0].name
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Protocol
        displayName: Protocol
        path: extraInitContainers[0].ports[0].protocol
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:TCP
        - urn:alm:descriptor:com.tectonic.ui:select:UDP
        - urn:alm:descriptor:com.tectonic.ui:select:SCTP
      - description: Resources of the container.
        displayName: Resources
        path: extraInitContainers[0].resources
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:resourceRequirements
      - description: 'RestartPolicy Always makes a sidecar, which runs until the gateway
          has stopped. Default: the container must finish before the gateway starts.'
        displayName: Restart Policy
        path: extraInitContainers[0].restartPolicy
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Always
      - description: StartupProbe of a sidecar. The gateway starts after this probe
          has passed.
        displayName: Startup Probe
        path: extraInitContainers[0].startupProbe
      - description: Exec
        displayName: Exec
        path: extraInitContainers[0].startupProbe.exec
      - description: Command
        displayName: Command
        path: extraInitContainers[0].startupProbe.exec.command
      - description: Failure Threshold
        displayName: Failure Threshold
        path: extraInitContainers[0].startupProbe.failureThreshold
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Grpc
        displayName: Grpc
        path: extraInitContainers[0].startupProbe.grpc
      - description: Mode
        displayName: Mode
        path: extraInitContainers[0].startupProbe.grpc.mode
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Port
        displayName: Port
        path: extraInitContainers[0].startupProbe.grpc.port
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Service
        displayName: Service
        path: extraInitContainers[0].startupProbe.grpc.service
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Http Get
        displayName: Http Get
        path: extraInitContainers[0].startupProbe.httpGet
      - description: Host
        displayName: Host
        path: extraInitContainers[0].startupProbe.httpGet.host
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Http Headers
        displayName: Http Headers
        path: extraInitContainers[0].startupProbe.httpGet.httpHeaders
      - description: Path
        displayName: Path
        path: extraInitContainers[0].startupProbe.httpGet.path
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Port
        displayName: Port
        path: extraInitContainers[0].startupProbe.httpGet.port
      - description: Protocol
        displayName: Protocol
        path: extraInitContainers[0].startupProbe.httpGet.protocol
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Scheme
        displayName: Scheme
        path: extraInitContainers[0].startupProbe.httpGet.scheme
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Initial Delay Seconds
        displayName: Initial Delay Seconds
        path: extraInitContainers[0].startupProbe.initialDelaySeconds
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Period Seconds
        displayName: Period Seconds
        path: extraInitContainers[0].startupProbe.periodSeconds
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Success Threshold
        displayName: Success Threshold
        path: extraInitContainers[0].startupProbe.successThreshold
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Tcp Socket
        displayName: Tcp Socket
        path: extraInitContainers[0].startupProbe.tcpSocket
      - description: Host
        displayName: Host
        path: extraInitContainers[0].startupProbe.tcpSocket.host
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Port
        displayName: Port
        path: extraInitContainers[0].startupProbe.tcpSocket.port
      - description: Termination Grace Period Seconds
        displayName: Termination Grace Period Seconds
        path: extraInitContainers[0].startupProbe.terminationGracePeriodSeconds
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Timeout Seconds
        displayName: Timeout Seconds
        path: extraInitContainers[0].startupProbe.timeoutSeconds
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: VolumeMounts have the form of spec.extraVolumeMounts.
        displayName: Volume Mounts
        path: extraInitContainers[0].volumeMounts
      - description: Mount Path
        displayName: Mount Path
        path: extraInitContainers[0].volumeMounts[0].mountPath
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Name
        displayName: Name
        path: extraInitContainers[0].volumeMounts[0].name
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Read Only
        displayName: Read Only
        path: extraInitContainers[0].volumeMounts[0].readOnly
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: Sub Path
        displayName: Sub Path
        path: extraInitContainers[0].volumeMounts[0].subPath
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Sub Path Expr
        displayName: Sub Path Expr
        path: extraInitContainers[0].volumeMounts[0].subPathExpr
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: ExtraVolumeMounts are mounts of the DataPower container. They
          must not overlap storage or the directories that the operator fills. A list
          replaces that of the chart values, even if it is empty.
        displayName: Extra Volume Mounts
        path: extraVolumeMounts
      - description: MountPath is an absolute path in the container.
        displayName: Mount Path
        path: extraVolumeMounts[0].mountPath
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Name of an entry of spec.extraVolumes.
        displayName: Name
        path: extraVolumeMounts[0].name
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: ReadOnly forbids writes.
        displayName: Read Only
        path: extraVolumeMounts[0].readOnly
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: SubPath selects a file or a directory of the volume.
        displayName: Sub Path
        path: extraVolumeMounts[0].subPath
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: SubPathExpr is a subPath with variables of the container, such
          as $(POD_NAME).
        displayName: Sub Path Expr
        path: extraVolumeMounts[0].subPathExpr
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: ExtraVolumes are the volumes for extraVolumeMounts and extraInitContainers.
          A list replaces that of the chart values, even if it is empty.
        displayName: Extra Volumes
        path: extraVolumes
      - description: ConfigMap is copied into the revision, so a change of its content
          starts a rollout.
        displayName: Config Map
        path: extraVolumes[0].configMap
      - description: Default Mode
        displayName: Default Mode
        path: extraVolumes[0].configMap.defaultMode
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Default User
        displayName: Default User
        path: extraVolumes[0].configMap.defaultUser
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Items
        displayName: Items
        path: extraVolumes[0].configMap.items
      - description: Key
        displayName: Key
        path: extraVolumes[0].configMap.items[0].key
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Mode
        displayName: Mode
        path: extraVolumes[0].configMap.items[0].mode
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Path
        displayName: Path
        path: extraVolumes[0].configMap.items[0].path
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: User
        displayName: User
        path: extraVolumes[0].configMap.items[0].user
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Name
        displayName: Name
        path: extraVolumes[0].configMap.name
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Optional
        displayName: Optional
        path: extraVolumes[0].configMap.optional
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: CSI is an inline volume of a CSI driver.
        displayName: Csi
        path: extraVolumes[0].csi
      - description: Driver
        displayName: Driver
        path: extraVolumes[0].csi.driver
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Fs Type
        displayName: Fs Type
        path: extraVolumes[0].csi.fsType
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Node Publish Secret Ref
        displayName: Node Publish Secret Ref
        path: extraVolumes[0].csi.nodePublishSecretRef
      - description: Name
        displayName: Name
        path: extraVolumes[0].csi.nodePublishSecretRef.name
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Read Only
        displayName: Read Only
        path: extraVolumes[0].csi.readOnly
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: Volume Attributes
        displayName: Volume Attributes
        path: extraVolumes[0].csi.volumeAttributes
      - description: DownwardAPI has fields of the pod as files.
        displayName: Downward API
        path: extraVolumes[0].downwardAPI
      - description: Default Mode
        displayName: Default Mode
        path: extraVolumes[0].downwardAPI.defaultMode
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Default User
        displayName: Default User
        path: extraVolumes[0].downwardAPI.defaultUser
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Items
        displayName: Items
        path: extraVolumes[0].downwardAPI.items
      - description: Field Ref
        displayName: Field Ref
        path: extraVolumes[0].downwardAPI.items[0].fieldRef
      - description: Mode
        displayName: Mode
        path: extraVolumes[0].downwardAPI.items[0].mode
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Path
        displayName: Path
        path: extraVolumes[0].downwardAPI.items[0].path
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Resource Field Ref
        displayName: Resource Field Ref
        path: extraVolumes[0].downwardAPI.items[0].resourceFieldRef
      - description: User
        displayName: User
        path: extraVolumes[0].downwardAPI.items[0].user
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: EmptyDir is a directory that lives as long as its pod.
        displayName: Empty Dir
        path: extraVolumes[0].emptyDir
      - description: Medium
        displayName: Medium
        path: extraVolumes[0].emptyDir.medium
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Mode
        displayName: Mode
        path: extraVolumes[0].emptyDir.mode
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Size Limit
        displayName: Size Limit
        path: extraVolumes[0].emptyDir.sizeLimit
      - description: Name of the volume.
        displayName: Name
        path: extraVolumes[0].name
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: PersistentVolumeClaim names an existing claim that all pods share,
          so it must allow several nodes.
        displayName: Persistent Volume Claim
        path: extraVolumes[0].persistentVolumeClaim
      - description: Claim Name
        displayName: Claim Name
        path: extraVolumes[0].persistentVolumeClaim.claimName
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Read Only
        displayName: Read Only
        path: extraVolumes[0].persistentVolumeClaim.readOnly
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: Projected has tokens of the ServiceAccount, and no other sources.
        displayName: Projected
        path: extraVolumes[0].projected
      - description: Default Mode
        displayName: Default Mode
        path: extraVolumes[0].projected.defaultMode
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Sources
        displayName: Sources
        path: extraVolumes[0].projected.sources
      - description: Service Account Token
        displayName: Service Account Token
        path: extraVolumes[0].projected.sources[0].serviceAccountToken
      - description: Secret is copied into the revision, so a change of its content
          starts a rollout.
        displayName: Secret
        path: extraVolumes[0].secret
      - description: Default Mode
        displayName: Default Mode
        path: extraVolumes[0].secret.defaultMode
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Default User
        displayName: Default User
        path: extraVolumes[0].secret.defaultUser
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Items
        displayName: Items
        path: extraVolumes[0].secret.items
      - description: Key
        displayName: Key
        path: extraVolumes[0].secret.items[0].key
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Mode
        displayName: Mode
        path: extraVolumes[0].secret.items[0].mode
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Path
        displayName: Path
        path: extraVolumes[0].secret.items[0].path
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: User
        displayName: User
        path: extraVolumes[0].secret.items[0].user
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Optional
        displayName: Optional
        path: extraVolumes[0].secret.optional
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: Secret Name
        displayName: Secret Name
        path: extraVolumes[0].secret.secretName
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes:Secret
      - description: HealthCheck sets up the health check inside the DataPower container.
          Since 1.6.5.
        displayName: Health Check
        path: healthCheck
      - description: 'LogLevel of the health check. Default: info.'
        displayName: Log Level
        path: healthCheck.logLevel
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:debug
        - urn:alm:descriptor:com.tectonic.ui:select:info
        - urn:alm:descriptor:com.tectonic.ui:select:warn
        - urn:alm:descriptor:com.tectonic.ui:select:error
        - urn:alm:descriptor:com.tectonic.ui:select:dpanic
        - urn:alm:descriptor:com.tectonic.ui:select:panic
        - urn:alm:descriptor:com.tectonic.ui:select:fatal
      - description: Probe is the listener that responds to probes.
        displayName: Probe
        path: healthCheck.probe
      - description: 'Port on which the health check listens. Default: 7879.'
        displayName: Port
        path: healthCheck.probe.port
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Watchdog restarts a container whose health check does not respond.
        displayName: Watchdog
        path: healthCheck.watchdog
      - description: Enabled switches the watchdog on.
        displayName: Enabled
        path: healthCheck.watchdog.enabled
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: 'HardTimeoutSeconds is how long the health check may fail to
          respond before the container restarts. Default: 80.'
        displayName: Hard Timeout Seconds
        path: healthCheck.watchdog.hardTimeoutSeconds
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: 'SoftTimeoutSeconds is how long the health check may fail to
          respond before warnings are logged. Default: 60.'
        displayName: Soft Timeout Seconds
        path: healthCheck.watchdog.softTimeoutSeconds
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: HostAliases become entries of the pods' hosts files, which DataPower
          reads. Each IP address must be unique. Since 1.6.5.
        displayName: Host Aliases
        path: hostAliases
      - description: 'Image replaces the image that version and license.use select.
          The version must still be set to the DataPower version in the image. Default:
          none.'
        displayName: Image
        path: image
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'ImagePullPolicy of the DataPower container. Default: IfNotPresent.
          Since 1.4.'
        displayName: Image Pull Policy
        path: imagePullPolicy
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:imagePullPolicy
      - description: 'ImagePullSecrets names Secrets of type kubernetes.io/dockerconfigjson.
          Default: ibm-entitlement-key, through the generated ServiceAccount.'
        displayName: Image Pull Secrets
        path: imagePullSecrets
      - description: InitCmds are shell commands that run, in this order, after the
          operator's start script and before DataPower starts.
        displayName: Init Cmds
        path: initCmds
      - description: JaegerTracing set up a Jaeger agent.
        displayName: Jaeger Tracing
        path: jaegerTracing
      - description: 'AgentImage was the agent''s image. Deprecated: accepted and
          ignored.'
        displayName: Agent Image
        path: jaegerTracing.agentImage
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'AgentLivenessProbe of the agent. Deprecated: accepted and ignored.'
        displayName: Agent Liveness Probe
        path: jaegerTracing.agentLivenessProbe
      - description: 'FailureThreshold of the probe. Deprecated: accepted and ignored.'
        displayName: Failure Threshold
        path: jaegerTracing.agentLivenessProbe.failureThreshold
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: 'InitialDelaySeconds of the probe. Deprecated: accepted and ignored.'
        displayName: Initial Delay Seconds
        path: jaegerTracing.agentLivenessProbe.initialDelaySeconds
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: 'PeriodSeconds of the probe. Deprecated: accepted and ignored.'
        displayName: Period Seconds
        path: jaegerTracing.agentLivenessProbe.periodSeconds
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: 'TimeoutSeconds of the probe. Deprecated: accepted and ignored.'
        displayName: Timeout Seconds
        path: jaegerTracing.agentLivenessProbe.timeoutSeconds
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: 'AgentPullPolicy of the agent''s image. Deprecated: accepted
          and ignored.'
        displayName: Agent Pull Policy
        path: jaegerTracing.agentPullPolicy
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Always
        - urn:alm:descriptor:com.tectonic.ui:select:Never
        - urn:alm:descriptor:com.tectonic.ui:select:IfNotPresent
      - description: 'AgentReadinessProbe of the agent. Deprecated: accepted and ignored.'
        displayName: Agent Readiness Probe
        path: jaegerTracing.agentReadinessProbe
      - description: 'FailureThreshold of the probe. Deprecated: accepted and ignored.'
        displayName: Failure Threshold
        path: jaegerTracing.agentReadinessProbe.failureThreshold
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: 'InitialDelaySeconds of the probe. Deprecated: accepted and ignored.'
        displayName: Initial Delay Seconds
        path: jaegerTracing.agentReadinessProbe.initialDelaySeconds
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: 'PeriodSeconds of the probe. Deprecated: accepted and ignored.'
        displayName: Period Seconds
        path: jaegerTracing.agentReadinessProbe.periodSeconds
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: 'TimeoutSeconds of the probe. Deprecated: accepted and ignored.'
        displayName: Timeout Seconds
        path: jaegerTracing.agentReadinessProbe.timeoutSeconds
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: 'Env of the agent. Deprecated: accepted and ignored.'
        displayName: Env
        path: jaegerTracing.env
      - description: 'JaegerCollectorEndpoint was the address of the collector. Deprecated:
          accepted and ignored.'
        displayName: Jaeger Collector Endpoint
        path: jaegerTracing.jaegerCollectorEndpoint
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'PropagationFormat of trace headers. Deprecated: accepted and
          ignored.'
        displayName: Propagation Format
        path: jaegerTracing.propagationFormat
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:jaeger
        - urn:alm:descriptor:com.tectonic.ui:select:w3c
      - description: 'SamplingRate of traces. Deprecated: accepted and ignored.'
        displayName: Sampling Rate
        path: jaegerTracing.samplingRate
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'SamplingType of traces. Deprecated: accepted and ignored.'
        displayName: Sampling Type
        path: jaegerTracing.samplingType
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:remote
        - urn:alm:descriptor:com.tectonic.ui:select:const
        - urn:alm:descriptor:com.tectonic.ui:select:ratelimiting
        - urn:alm:descriptor:com.tectonic.ui:select:probabilistic
      - description: 'TLS to the collector. Deprecated: accepted and ignored.'
        displayName: Tls
        path: jaegerTracing.tls
      - description: 'CollectorEndpoint was the identity of the collector. Deprecated:
          accepted and ignored.'
        displayName: Collector Endpoint
        path: jaegerTracing.tls.collectorEndpoint
      - description: 'SecretName named the Secret with the collector''s CA. Deprecated:
          accepted and ignored.'
        displayName: Secret Name
        path: jaegerTracing.tls.collectorEndpoint.secretName
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes:Secret
      - description: 'ServerName was the expected name of the collector. Deprecated:
          accepted and ignored.'
        displayName: Server Name
        path: jaegerTracing.tls.collectorEndpoint.serverName
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'Disabled switched TLS off. Deprecated: accepted and ignored.'
        displayName: Disabled
        path: jaegerTracing.tls.disabled
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: 'ReporterClientSecretName named the agent''s client certificate.
          Deprecated: accepted and ignored.'
        displayName: Reporter Client Secret Name
        path: jaegerTracing.tls.reporterClientSecretName
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'SkipHostVerify left the collector''s name unchecked. Deprecated:
          accepted and ignored.'
        displayName: Skip Host Verify
        path: jaegerTracing.tls.skipHostVerify
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: Labels of the pods. They override the operator's labels, except
          datapower.ibm.com/service, which selects the pods.
        displayName: Labels
        path: labels
      - description: License accepts the licence and names it.
        displayName: License
        path: license
      - description: Accept must be true. It accepts the licence that the field license
          names.
        displayName: Accept
        path: license.accept
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: License is the identifier of the licence, for example L-EYGU-PVGRBC.
          The licence must match the version and the use. The admission webhook requires
          this field.
        displayName: License
        path: license.license
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Use selects the edition of DataPower, and with it the image and
          the default CPU request.
        displayName: Use
        path: license.use
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:production
        - urn:alm:descriptor:com.tectonic.ui:select:nonproduction
        - urn:alm:descriptor:com.tectonic.ui:select:developers
        - urn:alm:descriptor:com.tectonic.ui:select:developers-limited
      - description: 'Lifecycle hooks of the DataPower container. Default: a preStop
          hook that waits for 20 seconds, so that clients and peerings can move to
          other gateways. Since 1.3.'
        displayName: Lifecycle
        path: lifecycle
      - description: 'LivenessProbe of the DataPower container. Default: HTTP GET
          of / on port 7879 every 5 seconds, after 5 seconds. Fields that you omit
          keep their defaults, and so does the handler.'
        displayName: Liveness Probe
        path: livenessProbe
      - description: 'NodeSelector of the pods. Default: none. Since 1.1.'
        displayName: Node Selector
        path: nodeSelector
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:advanced
      - description: ODTracing set up tracing for Cloud Pak for Integration.
        displayName: Od Tracing
        path: odTracing
      - description: 'Agent held the probes of the agent. Deprecated: accepted and
          ignored.'
        displayName: Agent
        path: odTracing.agent
      - description: 'LivenessProbe of the container. Deprecated: accepted and ignored.'
        displayName: Liveness Probe
        path: odTracing.agent.livenessProbe
      - description: 'ReadinessProbe of the container. Deprecated: accepted and ignored.'
        displayName: Readiness Probe
        path: odTracing.agent.readinessProbe
      - description: 'Collector held the probes of the collector. Deprecated: accepted
          and ignored.'
        displayName: Collector
        path: odTracing.collector
      - description: 'LivenessProbe of the container. Deprecated: accepted and ignored.'
        displayName: Liveness Probe
        path: odTracing.collector.livenessProbe
      - description: 'ReadinessProbe of the container. Deprecated: accepted and ignored.'
        displayName: Readiness Probe
        path: odTracing.collector.readinessProbe
      - description: 'Enabled switched tracing on. Deprecated: accepted and ignored.'
        displayName: Enabled
        path: odTracing.enabled
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: 'ImageAgent was the agent''s image. Deprecated: accepted and
          ignored.'
        displayName: Image Agent
        path: odTracing.imageAgent
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'ImageCollector was the collector''s image. Deprecated: accepted
          and ignored.'
        displayName: Image Collector
        path: odTracing.imageCollector
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'ImagePullPolicy of both images. Deprecated: accepted and ignored.'
        displayName: Image Pull Policy
        path: odTracing.imagePullPolicy
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:imagePullPolicy
      - description: 'ODTracingDataHostname was the host of the data store. Deprecated:
          accepted and ignored.'
        displayName: Od Tracing Data Hostname
        path: odTracing.odTracingDataHostname
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'ODTracingRegistrationHostname was the host of the registration.
          Deprecated: accepted and ignored.'
        displayName: Od Tracing Registration Hostname
        path: odTracing.odTracingRegistrationHostname
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'Peering lists gateway peerings that all pods of the service
          form. It enables REST management, and the operator monitors these peerings
          whatever the DataPowerMonitor says. Default: none.'
        displayName: Peering
        path: peering
      - description: 'Domain of the peering: "default" or one of spec.domains.'
        displayName: Domain
        path: peering[0].domain
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'MonitorPort on which the members elect the primary. Default:
          a port from 27000 to 27999 that depends only on domain and name.'
        displayName: Monitor Port
        path: peering[0].monitorPort
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Name of the gateway-peering object, by which the domain's configuration
          refers to it.
        displayName: Name
        path: peering[0].name
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'PasswordSecret names a Secret whose key password protects the
          peering''s data. Default: a generated Secret.'
        displayName: Password Secret
        path: peering[0].passwordSecret
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes:Secret
      - description: 'Port on which the members replicate data. Default: a port from
          17000 to 17999 that depends only on domain and name.'
        displayName: Port
        path: peering[0].port
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: 'TLSSecret names a Secret with the keys tls.crt, tls.key and
          ca.crt, with which the members authenticate each other. Default: a generated
          Secret.'
        displayName: Tls Secret
        path: peering[0].tlsSecret
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes:Secret
      - description: 'PodAutoScaling changes the number or the size of the pods with
          their load. Default: none. Since 1.3.'
        displayName: Pod Auto Scaling
        path: podAutoScaling
      - description: HPA holds the settings of method HPA.
        displayName: Hpa
        path: podAutoScaling.hpa
      - description: MaxReplicas is the largest number of pods. It must be greater
          than minReplicas.
        displayName: Max Replicas
        path: podAutoScaling.hpa.maxReplicas
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: MinReplicas is the smallest number of pods.
        displayName: Min Replicas
        path: podAutoScaling.hpa.minReplicas
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: 'TargetCPUUtilizationPercentage is the CPU use to aim for, in
          percent of the request. With 0, the autoscaler ignores CPU. Default: 80
          when neither target is given, else 0.'
        displayName: Target CPUUtilization Percentage
        path: podAutoScaling.hpa.targetCPUUtilizationPercentage
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: 'TargetMemoryUtilizationPercentage is the memory use to aim for,
          in percent of the request. With 0, the autoscaler ignores memory. Default:
          0.'
        displayName: Target Memory Utilization Percentage
        path: podAutoScaling.hpa.targetMemoryUtilizationPercentage
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: 'Method is HPA to change the number of pods, VPA to change their
          size, or None. Default: None.'
        displayName: Method
        path: podAutoScaling.method
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:None
        - urn:alm:descriptor:com.tectonic.ui:select:HPA
        - urn:alm:descriptor:com.tectonic.ui:select:VPA
      - description: VPA holds the settings of method VPA.
        displayName: Vpa
        path: podAutoScaling.vpa
      - description: MaxAllowedCPU is the largest CPU limit. Without it, or with 0,
          CPU is not scaled.
        displayName: Max Allowed CPU
        path: podAutoScaling.vpa.maxAllowedCPU
      - description: MaxAllowedMemory is the largest memory limit. Without it, or
          with 0, memory is not scaled.
        displayName: Max Allowed Memory
        path: podAutoScaling.vpa.maxAllowedMemory
      - description: 'PodManagementPolicy of the StatefulSet: Parallel starts all
          pods at once, OrderedReady one after the other. Default: Parallel. Cannot
          be changed later.'
        displayName: Pod Management Policy
        path: podManagementPolicy
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:Parallel
        - urn:alm:descriptor:com.tectonic.ui:select:OrderedReady
      - description: 'PriorityClassName names the PriorityClass of the pods. Default:
          the cluster''s default priority.'
        displayName: Priority Class Name
        path: priorityClassName
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: RBM sets up role-based management. Since 1.13.
        displayName: Rbm
        path: rbm
      - description: 'PasswordHashAlgorithm hashes the passwords of users. The key
          method in a user''s Secret takes precedence. Default: md5, or sha256 with
          cryptoMode fips-140-3-l1.'
        displayName: Password Hash Algorithm
        path: rbm.passwordHashAlgorithm
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:md5
        - urn:alm:descriptor:com.tectonic.ui:select:sha256
      - description: ReadOnlyRootFilesystem makes the root file system of the gateway
          read-only under IBM's operator. This operator accepts only false, because
          IBM does not document which folders a gateway writes. Since 1.18.4.
        displayName: Read Only Root Filesystem
        path: readOnlyRootFilesystem
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: 'ReadinessProbe of the DataPower container. Default: as for livenessProbe.'
        displayName: Readiness Probe
        path: readinessProbe
      - description: 'ReadinessTimeoutSeconds is how long a running gateway may be
          not ready before the operator replaces its pod. The limit also applies while
          the gateway starts. A pod that may have the last copy of the data of a monitored
          peering is not replaced. Default: no limit. Since 1.6.5.'
        displayName: Readiness Timeout Seconds
        path: readinessTimeoutSeconds
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Replicas is the number of gateway pods. It has no effect if podAutoScaling.method
          is HPA.
        displayName: Replicas
        path: replicas
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:podCount
      - description: Resources of the DataPower container.
        displayName: Resources
        path: resources
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:resourceRequirements
      - description: 'RolloutGate stops a change that takes objects of the gateways
          down, and returns to the previous revision. New pods become ready only while
          the operator runs. Default: no gate.'
        displayName: Rollout Gate
        path: rolloutGate
      - description: AutoPromote is true if it is absent. With false, the updated
          gateway of an edit serves clients until you run kubectl datapower rollout
          promote, and soakSeconds has no effect. A return to the previous release
          needs no promotion.
        displayName: Auto Promote
        path: rolloutGate.autoPromote
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: Ignore selects the objects that the rollout gate does not check.
        displayName: Ignore
        path: rolloutGate.ignore
      - description: Class of the objects as the status provider ObjectStatus names
          it, for example MQManager.
        displayName: Class
        path: rolloutGate.ignore[0].class
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Domain of the objects.
        displayName: Domain
        path: rolloutGate.ignore[0].domain
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Name of the objects.
        displayName: Name
        path: rolloutGate.ignore[0].name
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Requests are sent to the updated gateway, which gets traffic
          only after every request has passed.
        displayName: Requests
        path: rolloutGate.requests
      - description: Body is the body of the request.
        displayName: Body
        path: rolloutGate.requests[0].body
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'Expect describes a correct response. Default: any status from
          200 to 299.'
        displayName: Expect
        path: rolloutGate.requests[0].expect
      - description: BodyContains is a text that the first MiB of the response's body
          must contain.
        displayName: Body Contains
        path: rolloutGate.requests[0].expect.bodyContains
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'Status is the HTTP status code. Redirects are not followed.
          Default: any status from 200 to 299.'
        displayName: Status
        path: rolloutGate.requests[0].expect.status
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Headers are further headers of the request.
        displayName: Headers
        path: rolloutGate.requests[0].headers
      - description: Name is the name of the header.
        displayName: Name
        path: rolloutGate.requests[0].headers[0].name
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Value is the value of the header. Use valueFrom for credentials.
        displayName: Value
        path: rolloutGate.requests[0].headers[0].value
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: ValueFrom names the Secret that has the value.
        displayName: Value From
        path: rolloutGate.requests[0].headers[0].valueFrom
      - description: 'Host is the value of the header Host. With TLS, it is also the
          server name, and the gateway''s certificate must be valid for it. The request
          always goes to the pod''s address. An entry Host in headers replaces only
          the header. Default: the pod''s address and the port.'
        displayName: Host
        path: rolloutGate.requests[0].host
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'Method is the HTTP method. The request may be sent many times,
          so it must be safe to repeat. Default: GET.'
        displayName: Method
        path: rolloutGate.requests[0].method
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:GET
        - urn:alm:descriptor:com.tectonic.ui:select:HEAD
        - urn:alm:descriptor:com.tectonic.ui:select:POST
        - urn:alm:descriptor:com.tectonic.ui:select:PUT
        - urn:alm:descriptor:com.tectonic.ui:select:PATCH
        - urn:alm:descriptor:com.tectonic.ui:select:DELETE
        - urn:alm:descriptor:com.tectonic.ui:select:OPTIONS
      - description: Name identifies the request in messages.
        displayName: Name
        path: rolloutGate.requests[0].name
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'Path is the path of the URL, with an optional query. It begins
          with a slash. Default: /.'
        displayName: Path
        path: rolloutGate.requests[0].path
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Port is the port on which the gateway listens. For an entry of
          spec.expose, that is the target port.
        displayName: Port
        path: rolloutGate.requests[0].port
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: 'TimeoutSeconds is how long the gateway has to respond. Default:
          5.'
        displayName: Timeout Seconds
        path: rolloutGate.requests[0].timeoutSeconds
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: TLS sends the request with HTTPS. An empty object is enough.
        displayName: Tls
        path: rolloutGate.requests[0].tls
      - description: 'CASecret names a Secret with the key ca.crt. The gateway''s
          certificate must be issued by one of these CAs. Default: the issuer is not
          checked.'
        displayName: Ca Secret
        path: rolloutGate.requests[0].tls.caSecret
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes:Secret
      - description: ClientSecret names a Secret with the keys tls.crt and tls.key,
          which the request uses as its client certificate.
        displayName: Client Secret
        path: rolloutGate.requests[0].tls.clientSecret
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes:Secret
      - description: SoakSeconds is how long the updated gateway serves clients before
          the other gateways are replaced. Only an edit of the spec or of a ConfigMap
          soaks, and a return to the previous release does not. If the field is absent
          or 0, no time has to pass.
        displayName: Soak Seconds
        path: rolloutGate.soakSeconds
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: TimeoutSeconds is how long the updated gateway may fail a check
          before the change is rejected.
        displayName: Timeout Seconds
        path: rolloutGate.timeoutSeconds
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: 'RunAsRoot runs DataPower as root. Default: false. On OpenShift,
          this needs the SCC datapower-root. Since 1.4.'
        displayName: Run As Root
        path: runAsRoot
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: 'ServiceAccountName of the pods. The named ServiceAccount must
          exist and hold the pull Secrets it needs. Default: a ServiceAccount that
          the operator creates.'
        displayName: Service Account Name
        path: serviceAccountName
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes:ServiceAccount
      - description: SNMP sets up DataPower's SNMP agent and a Prometheus exporter
          for it. Since 1.15.
        displayName: Snmp
        path: snmp
      - description: Config of the agent.
        displayName: Config
        path: snmp.config
      - description: 'Port of the agent. Default: 1161.'
        displayName: Port
        path: snmp.config.port
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Exporter is a container in each pod that serves the agent's data
          to Prometheus.
        displayName: Exporter
        path: snmp.exporter
      - description: Enabled adds the exporter to each pod. Its module dpStatusMIB
          reports CPU, load, memory, storage, connections and the HTTP transactions
          of services in the default domain.
        displayName: Enabled
        path: snmp.exporter.enabled
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: 'Port of the exporter. Gateway images of 2018 need another port,
          because they use the default port themselves. Default: 63512.'
        displayName: Port
        path: snmp.exporter.port
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Generator of the exporter's configuration.
        displayName: Generator
        path: snmp.generator
      - description: Config names a ConfigMap with the key generator.yaml and MIB
          files. The generated configuration replaces the exporter's own. It needs
          a module dpStatusMIB, and an auth public_v2 with the community of the agent.
        displayName: Config
        path: snmp.generator.config
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Storage of the pods. Each path must be unique. Persistent entries
          cannot be added or removed later, and only their size and deleteClaim can
          change.
        displayName: Storage
        path: storage
      - description: 'Class of persistent storage: the name of a StorageClass. Default:
          the cluster''s default StorageClass.'
        displayName: Class
        path: storage[0].class
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'DeleteClaim deletes the PVCs of this storage when the DataPowerService
          is deleted. You can change it at any time. Hibernating or stopping the service
          never deletes a PVC. Default: false.'
        displayName: Delete Claim
        path: storage[0].deleteClaim
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:booleanSwitch
      - description: Path in the container, for example /opt/ibm/datapower/drouter/config.
        displayName: Path
        path: storage[0].path
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Selector restricts persistent storage to volumes with these labels.
        displayName: Selector
        path: storage[0].selector
      - description: matchExpressions is a list of label selector requirements. The
          requirements are ANDed.
        displayName: Match Expressions
        path: storage[0].selector.matchExpressions
      - description: key is the label key that the selector applies to.
        displayName: Key
        path: storage[0].selector.matchExpressions[0].key
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: operator represents a key's relationship to a set of values.
          Valid operators are In, NotIn, Exists and DoesNotExist.
        displayName: Operator
        path: storage[0].selector.matchExpressions[0].operator
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: values is an array of string values. If the operator is In or
          NotIn, the values array must be non-empty. If the operator is Exists or
          DoesNotExist, the values array must be empty. This array is replaced during
          a strategic merge patch.
        displayName: Values
        path: storage[0].selector.matchExpressions[0].values
      - description: matchLabels is a map of {key,value} pairs. A single {key,value}
          in the matchLabels map is equivalent to an element of matchExpressions,
          whose key field is "key", the operator is "In", and the values array contains
          only "value". The requirements are ANDed.
        displayName: Match Labels
        path: storage[0].selector.matchLabels
      - description: Size of the volume. Persistent storage requires a size. For ephemeral
          storage, the size is a limit. Raising it expands the PVCs, if their StorageClass
          allows that.
        displayName: Size
        path: storage[0].size
      - description: Type is ephemeral for a directory that lives as long as its pod,
          or persistent for one PVC for each pod.
        displayName: Type
        path: storage[0].type
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:ephemeral
        - urn:alm:descriptor:com.tectonic.ui:select:persistent
      - description: VolumeMode was the mode of the volume.
        displayName: Volume Mode
        path: storage[0].volumeMode
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'TerminationGracePeriodSeconds is how long a pod may take to
          stop. Default: 60. Since 1.6.'
        displayName: Termination Grace Period Seconds
        path: terminationGracePeriodSeconds
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: 'Tolerations of the pods. Default: none. Since 1.1.'
        displayName: Tolerations
        path: tolerations
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:advanced
      - description: 'TopologySpreadConstraints of the pods. A constraint without
          a labelSelector selects the pods of this service. Default: none.'
        displayName: Topology Spread Constraints
        path: topologySpreadConstraints
      - description: LabelSelector is used to find matching pods. Pods that match
          this label selector are counted to determine the number of pods in their
          corresponding topology domain.
        displayName: Label Selector
        path: topologySpreadConstraints[0].labelSelector
      - description: matchExpressions is a list of label selector requirements. The
          requirements are ANDed.
        displayName: Match Expressions
        path: topologySpreadConstraints[0].labelSelector.matchExpressions
      - description: key is the label key that the selector applies to.
        displayName: Key
        path: topologySpreadConstraints[0].labelSelector.matchExpressions[0].key
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: operator represents a key's relationship to a set of values.
          Valid operators are In, NotIn, Exists and DoesNotExist.
        displayName: Operator
        path: topologySpreadConstraints[0].labelSelector.matchExpressions[0].operator
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: values is an array of string values. If the operator is In or
          NotIn, the values array must be non-empty. If the operator is Exists or
          DoesNotExist, the values array must be empty. This array is replaced during
          a strategic merge patch.
        displayName: Values
        path: topologySpreadConstraints[0].labelSelector.matchExpressions[0].values
      - description: matchLabels is a map of {key,value} pairs. A single {key,value}
          in the matchLabels map is equivalent to an element of matchExpressions,
          whose key field is "key", the operator is "In", and the values array contains
          only "value". The requirements are ANDed.
        displayName: Match Labels
        path: topologySpreadConstraints[0].labelSelector.matchLabels
      - description: MatchLabelKeys is a set of pod label keys to select the pods
          over which spreading will be calculated. The keys are used to lookup values
          from the incoming pod labels, those key-value labels are ANDed with labelSelector
          to select the group of existing pods over which spreading will be calculated
          for the incoming pod. The same key is forbidden to exist in both MatchLabelKeys
          and LabelSelector. MatchLabelKeys cannot be set when LabelSelector isn't
          set. Keys that don't exist in the incoming pod labels will be ignored. A
          null or empty list means only match against labelSelector.
        displayName: Match Label Keys
        path: topologySpreadConstraints[0].matchLabelKeys
      - description: 'MaxSkew describes the degree to which pods may be unevenly distributed.
          When `whenUnsatisfiable=DoNotSchedule`, it is the maximum permitted difference
          between the number of matching pods in the target topology and the global
          minimum. The global minimum is the minimum number of matching pods in an
          eligible domain or zero if the number of eligible domains is less than MinDomains.
          For example, in a 3-zone cluster, MaxSkew is set to 1, and pods with the
          same labelSelector spread as 2/2/1: In this case, the global minimum is
          1. | zone1 | zone2 | zone3 | | P P | P P | P | - if MaxSkew is 1, incoming
          pod can only be scheduled to zone3 to become 2/2/2; scheduling it onto zone1(zone2)
          would make the ActualSkew(3-1) on zone1(zone2) violate MaxSkew(1). - if
          MaxSkew is 2, incoming pod can be scheduled onto any zone. When `whenUnsatisfiable=ScheduleAnyway`,
          it is used to give higher precedence to topologies that satisfy it. It''s
          a required field. Default value is 1 and 0 is not allowed.'
        displayName: Max Skew
        path: topologySpreadConstraints[0].maxSkew
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: MinDomains indicates a minimum number of eligible domains. When
          the number of eligible domains with matching topology keys is less than
          minDomains, Pod Topology Spread treats "global minimum" as 0, and then the
          calculation of Skew is performed. And when the number of eligible domains
          with matching topology keys equals or greater than minDomains, this value
          has no effect on scheduling. As a result, when the number of eligible domains
          is less than minDomains, scheduler won't schedule more than maxSkew Pods
          to those domains. If value is nil, the constraint behaves as if MinDomains
          is equal to 1. Valid values are integers greater than 0. When value is not
          nil, WhenUnsatisfiable must be DoNotSchedule.
        displayName: Min Domains
        path: topologySpreadConstraints[0].minDomains
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: 'NodeAffinityPolicy indicates how we will treat Pod''s nodeAffinity/nodeSelector
          when calculating pod topology spread skew. Options are: - Honor: only nodes
          matching nodeAffinity/nodeSelector are included in the calculations. - Ignore:
          nodeAffinity/nodeSelector are ignored. All nodes are included in the calculations.'
        displayName: Node Affinity Policy
        path: topologySpreadConstraints[0].nodeAffinityPolicy
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'NodeTaintsPolicy indicates how we will treat node taints when
          calculating pod topology spread skew. Options are: - Honor: nodes without
          taints, along with tainted nodes for which the incoming pod has a toleration,
          are included. - Ignore: node taints are ignored. All nodes are included.'
        displayName: Node Taints Policy
        path: topologySpreadConstraints[0].nodeTaintsPolicy
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: TopologyKey is the key of node labels. Nodes that have a label
          with this key and identical values are considered to be in the same topology.
          We consider each <key, value> as a "bucket", and try to put balanced number
          of pods into each bucket. We define a domain as a particular instance of
          a topology. Also, we define an eligible domain as a domain whose nodes meet
          the requirements of nodeAffinityPolicy and nodeTaintsPolicy. e.g. If TopologyKey
          is "kubernetes.io/hostname", each Node is a domain of that topology. And,
          if TopologyKey is "topology.kubernetes.io/zone", each zone is a domain of
          that topology. It's a required field.
        displayName: Topology Key
        path: topologySpreadConstraints[0].topologyKey
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'WhenUnsatisfiable indicates how to deal with a pod if it doesn''t
          satisfy the spread constraint. - DoNotSchedule (default) tells the scheduler
          not to schedule it. - ScheduleAnyway tells the scheduler to schedule the
          pod in any location, but giving higher precedence to topologies that would
          help reduce the skew. A constraint is considered "Unsatisfiable" for an
          incoming pod if and only if every possible node assignment for that pod
          would violate "MaxSkew" on some topology. For example, in a 3-zone cluster,
          MaxSkew is set to 1, and pods with the same labelSelector spread as 3/1/1:
          | zone1 | zone2 | zone3 | | P P P | P | P | If WhenUnsatisfiable is set
          to DoNotSchedule, incoming pod can only be scheduled to zone2(zone3) to
          become 3/2/1(3/1/2) as ActualSkew(2-1) on zone2(zone3) satisfies MaxSkew(1).
          In other words, the cluster can still be imbalanced, but scheduler won''t
          make it *more* imbalanced. It''s a required field.'
        displayName: When Unsatisfiable
        path: topologySpreadConstraints[0].whenUnsatisfiable
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: 'UpdateStrategy says how a change reaches the pods. Default:
          all pods are updated, one by one. Since 1.6.'
        displayName: Update Strategy
        path: updateStrategy
      - description: 'MaxSurge is 1 to start an extra pod during an update, so that
          the service keeps all its replicas. It cannot be combined with persistent
          volumes, peering, an HPA or mode manual. Default: 0.'
        displayName: Max Surge
        path: updateStrategy.maxSurge
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: Mode is manual to hold back pods by partition, or automatic to
          update all pods, one by one.
        displayName: Mode
        path: updateStrategy.mode
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:manual
        - urn:alm:descriptor:com.tectonic.ui:select:automatic
      - description: Partition is the lowest ordinal of the pods that are updated.
          Required when mode is manual.
        displayName: Partition
        path: updateStrategy.partition
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: 'RolloutHistoryLimit is the number of DataPowerRollouts to keep
          when mode is automatic; 0 keeps all. Default: 10.'
        displayName: Rollout History Limit
        path: updateStrategy.rolloutHistoryLimit
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:number
      - description: 'Users of the gateways. Default, also for an empty list: the
          privileged user admin, whose password is in the Secret admin-credentials.
          Each name must be unique.'
        displayName: Users
        path: users
      - description: AccessLevel is privileged for all permissions, or group-defined
          for the permissions of the user's group.
        displayName: Access Level
        path: users[0].accessLevel
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:select:group-defined
        - urn:alm:descriptor:com.tectonic.ui:select:privileged
      - description: Group of a user whose accessLevel is group-defined. The configuration
          of the domain "default" must define it. Ignored for privileged users.
        displayName: Group
        path: users[0].group
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: Name of the user. It must not contain control characters, double
          quotes or backslashes. DataPower's convention for names is letters, digits,
          '_', '-' and '.'.
        displayName: Name
        path: users[0].name
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: PasswordKey names another key with the clear-text password. The
          key password-hashed is then ignored.
        displayName: Password Key
        path: users[0].passwordKey
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      - description: PasswordSecret names the Secret with the password. The Secret
          needs the key password-hashed with a crypt(3) hash, or the key password
          with clear text. The hash is preferred. The optional keys salt and method
          say how clear text is hashed. A change of the Secret starts a rollout. The
          operator needs a clear-text password to log in to the gateways.
        displayName: Password Secret
        path: users[0].passwordSecret
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes:Secret
      - description: Version is an exact DataPower version such as 10.6.0.1, or a
          channel such as 10.6-lts. A channel means the newest version of that channel
          that the operator knows. An update of the operator can therefore update
          the gateways.
        displayName: Version
        path: version
        x-descriptors:
        - urn:alm:descriptor:com.tectonic.ui:text
      statusDescriptors:
      - description: Canary has the results of the rollout gate. It is absent once
          the rollout is complete.
        displayName: Canary
        path: canary
      - description: Checks are the checks of the objects and of the errors in a soak,
          followed by the requests of spec.rolloutGate.
        displayName: Checks
        path: canary.checks
      - description: Message says why the check has not passed, and has the numbers
          that the check has counted.
        displayName: Message
        path: canary.checks[0].message
      - description: Name is "objects", "errors", or "request" followed by the name
          of a request.
        displayName: Name
        path: canary.checks[0].name
      - description: Result is Pending, Retrying, Passed, Failed or Skipped. A check
          that is Retrying may still pass before the deadline. A check is Skipped
          if it has no result, or if an old gateway fails the request in the same
          way.
        displayName: Result
        path: canary.checks[0].result
      - description: Deadline is when the rollout gate rejects the change, unless
          the canary makes progress.
        displayName: Deadline
        path: canary.deadline
      - description: Pod is the name of the canary. It is empty after the verdict.
        displayName: Pod
        path: canary.pod
      - description: Change describes the newest change that replaces gateways. It
          is absent after the installation.
        displayName: Change
        path: change
      - description: CanUndo is true while an edit of the spec or of a ConfigMap has
          not become the stable revision. kubectl datapower rollout undo takes that
          edit back.
        displayName: Can Undo
        path: change.canUndo
      - description: Cause names the fields, files and Secrets that have changed,
          for example "shop-local/hello.js, spec.env".
        displayName: Cause
        path: change.cause
      - description: ID differs between two successive changes.
        displayName: Id
        path: change.id
      - description: Conditions describe the gateways (Available, Ready, Pending,
          Error, Warning) and the Helm release (Initialized, Deployed, ReleaseFailed,
          Irreconcilable). Reconciling is present while the operator works on the
          spec, and Stalled while it needs your action.
        displayName: Conditions
        path: conditions
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes.conditions
      - description: CustomImages says whether spec.image replaces the image of the
          catalogue.
        displayName: Custom Images
        path: customImages
      - description: DeployedRelease is the Helm release that is deployed.
        displayName: Deployed Release
        path: deployedRelease
      - description: 'Chart that was released: <name>-<version>.'
        displayName: Chart
        path: deployedRelease.chart
      - description: InventoryDigest is a hash of the release's inputs and of the
          state of its objects.
        displayName: Inventory Digest
        path: deployedRelease.inventoryDigest
      - description: Manifest of the release. This operator leaves it empty. Other
          helm-operators fill it.
        displayName: Manifest
        path: deployedRelease.manifest
      - description: Name of the release.
        displayName: Name
        path: deployedRelease.name
      - description: 'Revision of the release: the generation of the DataPowerService
          that is deployed.'
        displayName: Revision
        path: deployedRelease.revision
      - description: DesiredReplicas is the number of gateways that should run. It
          is 0 during a stop or hibernation.
        displayName: Desired Replicas
        path: desiredReplicas
      - description: Firmware is the firmware that the gateways report. Since 1.8.
        displayName: Firmware
        path: firmware
      - description: Info is the firmware that the gateways report.
        displayName: Info
        path: firmware[0].info
      - description: Build of the firmware.
        displayName: Build
        path: firmware[0].info.build
      - description: BuildDate of the firmware, as the gateway writes it.
        displayName: Build Date
        path: firmware[0].info.buildDate
      - description: Version of the firmware.
        displayName: Version
        path: firmware[0].info.version
      - description: Pods are the names of the pods that run this firmware.
        displayName: Pods
        path: firmware[0].pods
      - description: Gateways has the ready and the desired gateways for kubectl get,
          for example 2/3.
        displayName: Gateways
        path: gateways
      - description: 'Generated are the objects that the operator generated because
          the spec says "generate: true". Since 1.6.7.'
        displayName: Generated
        path: generated
      - description: Context says why the object exists.
        displayName: Context
        path: generated[0].context
      - description: Alias is the password alias that uses the object.
        displayName: Alias
        path: generated[0].context.alias
      - description: Domain that uses the object.
        displayName: Domain
        path: generated[0].context.domain
      - description: Path of the field that asks for the object, for example spec.domains[0].settings.passphrase.
        displayName: Path
        path: generated[0].context.path
      - description: Kind of the object.
        displayName: Kind
        path: generated[0].kind
      - description: Name of the object.
        displayName: Name
        path: generated[0].name
      - description: LabelSelector selects the pods, in text form. Autoscalers find
          the pods by it.
        displayName: Label Selector
        path: labelSelector
      - description: MgmtPorts are the management ports that the gateways serve.
        displayName: Mgmt Ports
        path: mgmtPorts
      - description: Name of the port, for example rest-mgmt.
        displayName: Name
        path: mgmtPorts[0].name
      - description: Port number.
        displayName: Port
        path: mgmtPorts[0].port
      - description: ObservedGeneration is the generation of the spec that the status
          describes. It is -1 until the operator has seen the resource.
        displayName: Observed Generation
        path: observedGeneration
      - description: ObservedVersions has the resourceVersion of each Secret and ConfigMap
          that the operator has applied, and a hash of each annotation that operates
          the service. Changes of these do not raise the generation. The map lists
          at most 1,000 objects, under keys such as Secret/shop-admin.
        displayName: Observed Versions
        path: observedVersions
      - description: Phase is Pending (no error, not ready yet), Running (ready) or
          Failed (the last reconcile failed).
        displayName: Phase
        path: phase
        x-descriptors:
        - urn:alm:descriptor:io.kubernetes.phase
      - description: Pods are the names of the gateway pods. Up to operator 1.15 the
          field was called nodes.
        displayName: Pods
        path: pods
      - description: ReadyReplicas is the number of gateways that get traffic.
        displayName: Ready Replicas
        path: readyReplicas
      - description: RefusedObjects are the rendered objects that the API server refused
          in the last attempt. The list is present only while the condition ReleaseFailed
          is True.
        displayName: Refused Objects
        path: refusedObjects
      - description: Kind of the object.
        displayName: Kind
        path: refusedObjects[0].kind
      - description: Name of the object.
        displayName: Name
        path: refusedObjects[0].name
      - description: Replicas is the number of pods. The scale subresource shows it.
        displayName: Replicas
        path: replicas
      - description: RequestedVersion is the last value of spec.version that no missing
          licence has held back.
        displayName: Requested Version
        path: requestedVersion
      - description: RolloutHistory names the DataPowerRollouts, which exist while
          peering is monitored or spec.rolloutGate is set. Since 1.6.
        displayName: Rollout History
        path: rolloutHistory
      - description: Current rollout.
        displayName: Current
        path: rolloutHistory.current
      - description: Previous rollouts, newest first.
        displayName: Previous
        path: rolloutHistory.previous
      - description: RolloutState is Stable, Verifying, Soaking, Progressing, Waiting,
          Paused, Rejected, Blocked, Stalled or Hibernating. In the states Rejected,
          Blocked and Stalled, the rollout needs your action.
        displayName: Rollout State
        path: rolloutState
      - description: SiteChange is Waiting while a change of the chart values or of
          the operator waits for its turn. It is Updating while the service holds
          one of the places for such a change.
        displayName: Site Change
        path: siteChange
      - description: Step is what the rollout does or waits for. It is absent unless
          a rollout is running.
        displayName: Step
        path: step
      - description: Message describes the step, for example "checking shop-3" or
          "updated 2/3, replacing pod shop-0".
        displayName: Message
        path: step.message
      - description: Reason names the step, for example GatewayStarting.
        displayName: Reason
        path: step.reason
      - description: Summary is the cause of the first problem, the step of a rollout,
          or else the number of ready pods. It is shortened for kubectl get. The conditions
          have the complete text.
        displayName: Summary
        path: summary
      - description: Versions are the DataPower version in use and the available versions.
        displayName: Versions
        path: versions
      - description: Available are the versions and channels that spec.version can
          name.
        displayName: Available
        path: versions.available
      - description: Channels that the operator knows.
        displayName: Channels
        path: versions.available.channels
      - description: Licenses of the version or channel.
        displayName: Licenses
        path: versions.available.channels[0].licenses
      - description: Name of the version or channel.
        displayName: Name
        path: versions.available.channels[0].name
      - description: Versions that the operator knows, oldest first. If the chart
          value catalogue.listOlderVersions is false, the list omits the versions
          that are older than the version in use.
        displayName: Versions
        path: versions.available.versions
      - description: Licenses of the version or channel.
        displayName: Licenses
        path: versions.available.versions[0].licenses
      - description: Name of the version or channel.
        displayName: Name
        path: versions.available.versions[0].name
      - description: Reconciled is the exact version in use. It does not change while
          an upgrade is verified, paused or rejected.
        displayName: Reconciled
        path: versions.reconciled
      - description: Warnings has the first message of each kind in the condition
          Warning, the most urgent kind first.
        displayName: Warnings
        path: warnings
      - description: Kind groups warnings for alerts, for example CertificateExpired.
        displayName: Kind
        path: warnings[0].kind
      - description: Message has the cause and the remedy.
        displayName: Message
        path: warnings[0].message
      version: v1beta3
  description: |-
    A `DataPowerService` becomes a StatefulSet of IBM DataPower Gateways with Services, configuration and a
    `DataPowerMonitor`, which watches the pods and resets gateway peering that lists members which are gone.

    * a rollout gate that tries a change on one gateway that clients do not reach, and rolls a bad change back
    * three versions of the API, converted without loss
    * defaults, validation and messages that say what to do
    * drift is repaired as soon as it happens; while nothing happens, nothing is asked of the API server
    * metrics over HTTPS, alerts, dashboards

    The gateways themselves need a licence from IBM: `spec.license.accept: true` says that you have read it.

    ## Before you install

    Nothing has to be installed before. Webhook certificates and conversion between the versions are managed by the operator, in
    every install mode.
  displayName: DataPower Operator (community)
  icon:
  - base64data: PHN2ZyB4bWxucz0iaHR0cDovL3d3dy53My5vcmcvMjAwMC9zdmciIHZpZXdCb3g9IjAgMCA2NCA2NCI+PHRpdGxlPkRhdGFQb3dlciBvcGVyYXRvcjwvdGl0bGU+PHJlY3Qgd2lkdGg9IjY0IiBoZWlnaHQ9IjY0IiByeD0iMTIiIGZpbGw9IiMwZjNkNWUiLz48cGF0aCBkPSJNMTQgMjBoMTRhMTIgMTIgMCAwIDEgMCAyNEgxNHoiIGZpbGw9Im5vbmUiIHN0cm9rZT0iI2ZmZiIgc3Ryb2tlLXdpZHRoPSI1Ii8+PHBhdGggZD0iTTQwIDMyaDE0bS02LTYgNiA2LTYgNiIgZmlsbD0ibm9uZSIgc3Ryb2tlPSIjNWFkMWE1IiBzdHJva2Utd2lkdGg9IjUiIHN0cm9rZS1saW5lY2FwPSJyb3VuZCIgc3Ryb2tlLWxpbmVqb2luPSJyb3VuZCIvPjwvc3ZnPgo=
    mediatype: image/svg+xml
  install:
    spec:
      clusterPermissions:
      - rules:
        - apiGroups:
          - apiextensions.k8s.io
          resources:
          - customresourcedefinitions
          verbs:
          - list
          - watch
        - apiGroups:
          - apiregistration.k8s.io
          resources:
          - apiservices
          verbs:
          - list
          - watch
        - apiGroups:
          - authentication.k8s.io
          resources:
          - tokenreviews
          verbs:
          - create
        - apiGroups:
          - authorization.k8s.io
          resources:
          - subjectaccessreviews
          verbs:
          - create
        - apiGroups:
          - admissionregistration.k8s.io
          resources:
          - mutatingwebhookconfigurations
          - validatingwebhookconfigurations
          verbs:
          - create
        - apiGroups:
          - admissionregistration.k8s.io
          resources:
          - mutatingwebhookconfigurations
          verbs:
          - delete
          - list
          - update
          - watch
        - apiGroups:
          - admissionregistration.k8s.io
          resources:
          - validatingwebhookconfigurations
          verbs:
          - delete
          - list
          - update
          - watch
        - apiGroups:
          - rbac.authorization.k8s.io
          resources:
          - clusterroles
          verbs:
          - list
        - apiGroups:
          - apiextensions.k8s.io
          resourceNames:
          - datapowerservices.datapower.ibm.com
          resources:
          - customresourcedefinitions
          verbs:
          - patch
        - apiGroups:
          - apiextensions.k8s.io
          resourceNames:
          - datapowerservices.datapower.ibm.com
          resources:
          - customresourcedefinitions/status
          verbs:
          - patch
        - apiGroups:
          - apps
          resourceNames:
          - datapower-operator
          resources:
          - deployments
          verbs:
          - list
          - watch
        - apiGroups:
          - ""
          resourceNames:
          - datapower-operator
          resources:
          - serviceaccounts
          verbs:
          - list
          - watch
        - apiGroups:
          - apps
          resourceNames:
          - datapower-operator-conversion-webhook
          resources:
          - deployments
          verbs:
          - delete
          - list
          - watch
        - apiGroups:
          - ""
          resourceNames:
          - datapower-operator-conversion-webhook
          resources:
          - services
          verbs:
          - delete
          - list
          - watch
        - apiGroups:
          - ""
          resourceNames:
          - dpop-conv-webhook
          resources:
          - serviceaccounts
          verbs:
          - delete
          - list
          - watch
        - apiGroups:
          - ""
          resourceNames:
          - datapower-conversion-key-cert
          - datapower-conversion-ca
          resources:
          - secrets
          verbs:
          - delete
        - apiGroups:
          - rbac.authorization.k8s.io
          resourceNames:
          - dpop-conv-webhook
          resources:
          - clusterroles
          - clusterrolebindings
          verbs:
          - delete
          - list
          - update
          - watch
        - apiGroups:
          - rbac.authorization.k8s.io
          resources:
          - clusterroles
          - clusterrolebindings
          verbs:
          - create
        - apiGroups:
          - datapower.ibm.com
          resources:
          - datapowerservices
          verbs:
          - list
        - apiGroups:
          - datapower.ibm.com
          resources:
          - datapowerservices/status
          verbs:
          - patch
        - apiGroups:
          - events.k8s.io
          resources:
          - events
          verbs:
          - create
          - patch
        serviceAccountName: datapower-operator
      deployments:
      - name: datapower-operator
        spec:
          replicas: 2
          revisionHistoryLimit: 3
          selector:
            matchLabels:
              app.kubernetes.io/name: datapower-operator
          strategy:
            rollingUpdate:
              maxSurge: 1
              maxUnavailable: 0
          template:
            metadata:
              annotations:
                cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp,archives
                kubectl.kubernetes.io/default-container: helm-operator
              labels:
                app.kubernetes.io/name: datapower-operator
            spec:
              affinity:
                podAntiAffinity:
                  preferredDuringSchedulingIgnoredDuringExecution:
                  - podAffinityTerm:
                      labelSelector:
                        matchLabels:
                          app.kubernetes.io/name: datapower-operator
                      topologyKey: kubernetes.io/hostname
                    weight: 100
              containers:
              - command:
                - /helm-operator
                env:
                - name: WATCH_NAMESPACE
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.annotations['olm.targetNamespaces']
                - name: POD_NAME
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.name
                - name: POD_NAMESPACE
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.namespace
                - name: POD_UID
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.uid
                - name: CHART_VALUES_CONFIGMAP
                  value: datapower-operator-chart-values
                envFrom:
                - configMapRef:
                    name: datapower-operator-settings
                    optional: true
                image: datapower-operator:0.9.0
                imagePullPolicy: IfNotPresent
                livenessProbe:
                  httpGet:
                    path: /healthz
                    port: health-helm
                  periodSeconds: 20
                  timeoutSeconds: 5
                name: helm-operator
                ports:
                - containerPort: 8443
                  name: https-helm
                - containerPort: 8081
                  name: health-helm
                readinessProbe:
                  httpGet:
                    path: /readyz
                    port: health-helm
                  periodSeconds: 5
                  timeoutSeconds: 2
                resources:
                  limits:
                    cpu: "2"
                    ephemeral-storage: 256Mi
                    memory: 512Mi
                  requests:
                    cpu: 50m
                    ephemeral-storage: 16Mi
                    memory: 128Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                    - ALL
                  readOnlyRootFilesystem: true
                  runAsNonRoot: true
                startupProbe:
                  failureThreshold: 60
                  httpGet:
                    path: /healthz
                    port: health-helm
                  periodSeconds: 2
                volumeMounts:
                - mountPath: /tmp
                  name: tmp
              - command:
                - /sidecar
                env:
                - name: WATCH_NAMESPACE
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.annotations['olm.targetNamespaces']
                - name: POD_NAME
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.name
                - name: POD_NAMESPACE
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.namespace
                - name: POD_UID
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.uid
                - name: CHART_VALUES_CONFIGMAP
                  value: datapower-operator-chart-values
                - name: INSTALLED_FROM_BUNDLE
                  value: "true"
                envFrom:
                - configMapRef:
                    name: datapower-operator-settings
                    optional: true
                image: datapower-operator:0.9.0
                imagePullPolicy: IfNotPresent
                livenessProbe:
                  httpGet:
                    path: /healthz
                    port: health-sidecar
                  periodSeconds: 20
                  timeoutSeconds: 5
                name: sidecar
                ports:
                - containerPort: 9443
                  name: webhooks
                - containerPort: 8444
                  name: https-sidecar
                - containerPort: 8082
                  name: health-sidecar
                readinessProbe:
                  httpGet:
                    path: /readyz
                    port: health-sidecar
                  periodSeconds: 5
                  timeoutSeconds: 2
                resources:
                  limits:
                    cpu: "2"
                    ephemeral-storage: 256Mi
                    memory: 512Mi
                  requests:
                    cpu: 50m
                    ephemeral-storage: 16Mi
                    memory: 128Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    drop:
                    - ALL
                  readOnlyRootFilesystem: true
                  runAsNonRoot: true
                startupProbe:
                  failureThreshold: 60
                  httpGet:
                    path: /healthz
                    port: health-sidecar
                  periodSeconds: 2
                volumeMounts:
                - mountPath: /tmp
                  name: tmp
                - mountPath: /opt/ibm/datapower/operator
                  name: archives
              enableServiceLinks: false
              securityContext:
                runAsNonRoot: true
                seccompProfile:
                  type: RuntimeDefault
              serviceAccountName: datapower-operator
              terminationGracePeriodSeconds: 60
              topologySpreadConstraints:
              - labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: datapower-operator
                maxSkew: 1
                topologyKey: topology.kubernetes.io/zone
                whenUnsatisfiable: ScheduleAnyway
              - labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: datapower-operator
                maxSkew: 1
                topologyKey: kubernetes.io/hostname
                whenUnsatisfiable: ScheduleAnyway
              volumes:
              - emptyDir:
                  sizeLimit: 64Mi
                name: tmp
              - emptyDir:
                  sizeLimit: 192Mi
                name: archives
      permissions:
      - rules:
        - apiGroups:
          - datapower.ibm.com
          resources:
          - datapowerservices
          verbs:
          - get
          - list
          - patch
          - watch
        - apiGroups:
          - datapower.ibm.com
          resources:
          - datapowermonitors
          - datapowerrollouts
          verbs:
          - create
          - delete
          - get
          - list
          - patch
          - watch
        - apiGroups:
          - datapower.ibm.com
          resources:
          - datapowermustgathers
          verbs:
          - create
          - delete
          - get
          - list
          - watch
        - apiGroups:
          - datapower.ibm.com
          resources:
          - datapowermustgathermanagers
          verbs:
          - get
          - list
          - watch
        - apiGroups:
          - datapower.ibm.com
          resources:
          - datapowermonitors/status
          - datapowermustgathermanagers/status
          - datapowermustgathers/status
          - datapowerrollouts/status
          - datapowerservices/status
          verbs:
          - patch
        - apiGroups:
          - datapower.ibm.com
          resources:
          - datapowerservices/finalizers
          verbs:
          - update
        - apiGroups:
          - ""
          resources:
          - secrets
          verbs:
          - create
          - delete
          - get
          - list
          - patch
          - update
          - watch
        - apiGroups:
          - ""
          resources:
          - configmaps
          - serviceaccounts
          - services
          verbs:
          - create
          - delete
          - get
          - list
          - patch
          - watch
        - apiGroups:
          - apps
          resources:
          - statefulsets
          verbs:
          - create
          - delete
          - get
          - list
          - patch
          - watch
        - apiGroups:
          - autoscaling
          resources:
          - horizontalpodautoscalers
          verbs:
          - create
          - delete
          - get
          - list
          - patch
          - watch
        - apiGroups:
          - autoscaling.k8s.io
          resources:
          - verticalpodautoscalers
          verbs:
          - create
          - delete
          - get
          - list
          - patch
          - watch
        - apiGroups:
          - gateway.networking.k8s.io
          resources:
          - httproutes
          - tlsroutes
          verbs:
          - create
          - delete
          - get
          - list
          - patch
          - watch
        - apiGroups:
          - networking.k8s.io
          resources:
          - ingresses
          - networkpolicies
          verbs:
          - create
          - delete
          - get
          - list
          - patch
          - watch
        - apiGroups:
          - policy
          resources:
          - poddisruptionbudgets
          verbs:
          - create
          - delete
          - get
          - list
          - patch
          - watch
        - apiGroups:
          - rbac.authorization.k8s.io
          resources:
          - rolebindings
          verbs:
          - create
          - delete
          - get
          - list
          - patch
          - watch
        - apiGroups:
          - ""
          resources:
          - persistentvolumeclaims
          verbs:
          - delete
          - get
          - list
          - patch
          - watch
        - apiGroups:
          - ""
          resources:
          - pods
          verbs:
          - delete
          - get
          - list
          - patch
          - watch
        - apiGroups:
          - ""
          resources:
          - pods
          verbs:
          - create
        - apiGroups:
          - ""
          resources:
          - pods/status
          verbs:
          - patch
        - apiGroups:
          - ""
          resources:
          - events
          verbs:
          - list
        - apiGroups:
          - ""
          resources:
          - pods/log
          verbs:
          - get
        - apiGroups:
          - apps
          resources:
          - controllerrevisions
          verbs:
          - list
        - apiGroups:
          - ""
          resources:
          - resourcequotas
          verbs:
          - list
          - watch
        - apiGroups:
          - events.k8s.io
          resources:
          - events
          verbs:
          - create
          - patch
        - apiGroups:
          - oda.tmforum.org
          resources:
          - apis
          - exposedapis
          - lowercaseapis
          verbs:
          - get
          - list
          - patch
          - watch
        - apiGroups:
          - oda.tmforum.org
          resources:
          - components
          verbs:
          - list
          - patch
          - watch
        - apiGroups:
          - oda.tmforum.org
          resources:
          - apis/status
          - components/status
          - exposedapis/status
          - lowercaseapis/status
          verbs:
          - patch
        - apiGroups:
          - oda.tmforum.org
          resources:
          - apis/finalizers
          - exposedapis/finalizers
          - lowercaseapis/finalizers
          verbs:
          - update
        - apiGroups:
          - networking.istio.io
          resources:
          - virtualservices
          verbs:
          - create
          - delete
          - get
          - list
          - patch
          - watch
        - apiGroups:
          - networking.istio.io
          resources:
          - gateways
          verbs:
          - list
          - watch
        - apiGroups:
          - monitoring.coreos.com
          resources:
          - servicemonitors
          verbs:
          - create
          - delete
          - get
          - list
          - patch
          - watch
        - apiGroups:
          - discovery.k8s.io
          resources:
          - endpointslices
          verbs:
          - list
          - watch
        - apiGroups:
          - coordination.k8s.io
          resources:
          - leases
          verbs:
          - create
          - get
          - update
        - apiGroups:
          - ""
          resources:
          - events
          verbs:
          - create
          - patch
        - apiGroups:
          - events.k8s.io
          resources:
          - events
          verbs:
          - create
          - patch
        - apiGroups:
          - ""
          resources:
          - pods
          verbs:
          - list
          - patch
          - watch
        - apiGroups:
          - ""
          resources:
          - pods/log
          verbs:
          - get
        - apiGroups:
          - operators.coreos.com
          resources:
          - clusterserviceversions
          - installplans
          - subscriptions
          verbs:
          - list
        - apiGroups:
          - ""
          resources:
          - secrets
          verbs:
          - create
        - apiGroups:
          - ""
          resourceNames:
          - datapower-operator
          - datapower-operator-ca
          resources:
          - secrets
          verbs:
          - delete
          - list
          - update
          - watch
        - apiGroups:
          - ""
          resourceNames:
          - datapower-conversion-key-cert
          - datapower-conversion-ca
          resources:
          - secrets
          verbs:
          - list
          - update
          - watch
        - apiGroups:
          - apps
          resources:
          - deployments
          verbs:
          - create
        - apiGroups:
          - ""
          resources:
          - serviceaccounts
          - services
          verbs:
          - create
        - apiGroups:
          - apps
          resourceNames:
          - datapower-operator-conversion-webhook
          resources:
          - deployments
          verbs:
          - update
        - apiGroups:
          - ""
          resourceNames:
          - datapower-operator-conversion-webhook
          resources:
          - services
          verbs:
          - update
        - apiGroups:
          - ""
          resourceNames:
          - dpop-conv-webhook
          resources:
          - serviceaccounts
          verbs:
          - update
        - apiGroups:
          - ""
          resources:
          - configmaps
          verbs:
          - create
        - apiGroups:
          - ""
          resourceNames:
          - datapower-operator-chart-values
          resources:
          - configmaps
          verbs:
          - get
          - list
          - watch
        - apiGroups:
          - ""
          resourceNames:
          - datapower-operator-chart-values-accepted
          resources:
          - configmaps
          verbs:
          - delete
          - get
          - list
          - update
          - watch
        serviceAccountName: datapower-operator
    strategy: deployment
  installModes:
  - supported: true
    type: OwnNamespace
  - supported: true
    type: SingleNamespace
  - supported: true
    type: MultiNamespace
  - supported: true
    type: AllNamespaces
  keywords:
  - datapower
  - gateway
  - api
  - security
  - ibm
  links:
  - name: Documentation
    url: https://github.com/datapower-operator/datapower-operator/tree/main/docs
  - name: Source
    url: https://github.com/datapower-operator/datapower-operator
  maintainers:
  - email: maintainers@datapower-operator.example.com
    name: DataPower operator maintainers
  maturity: beta
  minKubeVersion: 1.30.0
  provider:
    name: DataPower operator project
    url: https://github.com/datapower-operator/datapower-operator
  version: 0.9.0
