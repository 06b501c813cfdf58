apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
    datapower.ibm.com/operator-version: 0.9.0
  labels:
    app.kubernetes.io/instance: datapower-operator
    app.kubernetes.io/managed-by: datapower-operator
    app.kubernetes.io/name: datapowermonitors.datapower.ibm.com
  name: datapowermonitors.datapower.ibm.com
spec:
  group: datapower.ibm.com
  names:
    categories:
    - all
    - apic
    - integration
    - cp4i
    kind: DataPowerMonitor
    listKind: DataPowerMonitorList
    plural: datapowermonitors
    shortNames:
    - dpm
    singular: datapowermonitor
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - description: Pending, Running or Failed
      jsonPath: .status.phase
      name: Phase
      type: string
    - description: When the last pod event was seen, blank when there is nothing to
        do
      jsonPath: .status.lastEvent
      name: Last Event
      type: string
    - description: Whether events wait for lifecycleDebounceMs to pass
      jsonPath: .status.workPending
      name: Work Pending
      type: boolean
    - description: Whether the gateways are being inspected and repaired
      jsonPath: .status.workInProgress
      name: Work In-Progress
      type: boolean
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - description: Whether every gateway lists live gateways only
      jsonPath: .status.conditions[?(@.type=="PeeringHealthy")].status
      name: Peering Healthy
      type: string
    - description: Why the peerings are healthy or not
      jsonPath: .status.conditions[?(@.type=="PeeringHealthy")].reason
      name: Reason
      type: string
    - description: How the last work ended
      jsonPath: .status.lastWork.result
      name: Last Work
      priority: 1
      type: string
    name: v1beta2
    schema:
      openAPIV3Schema:
        description: |-
          DataPowerMonitor watches the pods of the DataPowerService of the same name and removes stale peers from their gateway
          peerings.
          The operator creates a monitor with default settings for each DataPowerService that has none.
        properties:
          apiVersion:
            description: |-
              APIVersion defines the versioned schema of this representation of an object.
              Servers should convert recognized schemas to the latest internal value, and
              may reject unrecognized values.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
            type: string
          kind:
            description: |-
              Kind is a string value representing the REST resource this object represents.
              Servers may infer this from the endpoint the client submits requests to.
              Cannot be updated.
              In CamelCase.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
            type: string
          metadata:
            type: object
          spec:
            default: {}
            description: Spec holds the settings.
            properties:
              lifecycleDebounceMs:
                default: 10000
                description: |-
                  LifecycleDebounceMs is the time between the last pod event and the inspection of the gateways, in milliseconds.
                  Every pod event restarts the wait, for at most ten times this value or one minute, whichever is longer.
                format: int32
                minimum: 1000
                type: integer
              metrics:
                description: |-
                  Metrics lets the operator read the status of each gateway and serve it with its own metrics.
                  It does not need monitorGatewayPeering.
                properties:
                  enabled:
                    default: false
                    description: Enabled switches the metrics of the gateways on.
                    type: boolean
                  intervalSeconds:
                    default: 60
                    description: IntervalSeconds is the time between two reads of
                      a gateway.
                    format: int32
                    maximum: 3600
                    minimum: 15
                    type: integer
                type: object
              monitorGatewayPeering:
                default: false
                description: |-
                  MonitorGatewayPeering lets the operator repair hand-written peerings.
                  A service with spec.peering is monitored regardless of this field.
                type: boolean
              peeringRecoveryCheckIntervalMs:
                default: 1000
                description: |-
                  PeeringRecoveryCheckIntervalMs is the wait between two inspections of a peering that recovers, in milliseconds.
                  Used only if peering is monitored.
                format: int32
                minimum: 1000
                type: integer
              restManagement:
                description: |-
                  RestManagement says how the operator reaches the REST management interface of the gateways.
                  The operator uses it to repair peering, to read metrics and the firmware, and to quiesce terminating gateways.
                properties:
                  port:
                    default: 5554
                    description: Port is where the interface listens in each pod.
                    format: int32
                    maximum: 65535
                    minimum: 1
                    type: integer
                  tls:
                    description: |-
                      TLS says which certificates of the gateways are trusted.
                      By default, the operator trusts a gateway's certificate on first use, and pins it until the container restarts.
                      With an empty object, a CA in the operator's image must have signed the certificate.
                    properties:
                      insecureSkipVerify:
                        description: |-
                          InsecureSkipVerify trusts every certificate.
                          An attacker who can redirect the operator's connections can then read the administrator password.
                        type: boolean
                      secretName:
                        description: |-
                          SecretName names a Secret in the same namespace.
                          The key ca.crt holds the CAs that sign the gateways' certificates.
                          The key tls.crt holds gateway certificates that are trusted directly, including self-signed ones.
                        maxLength: 253
                        minLength: 1
                        type: string
                      serverName:
                        description: ServerName is the name that a certificate signed
                          by a CA must be valid for, in place of the pod's address.
                        maxLength: 253
                        minLength: 1
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .insecureSkipVerify
                      message: 'secretName and insecureSkipVerify exclude each other:
                        remove insecureSkipVerify to verify the gateways'
                      reason: FieldValueForbidden
                      rule: '!has(self.secretName) || !has(self.insecureSkipVerify)
                        || !self.insecureSkipVerify'
                type: object
            type: object
          status:
            default:
              observedGeneration: -1
            description: |-
              Status is the observed state.
              Only the operator writes it.
            properties:
              conditions:
                description: |-
                  Conditions describe the monitor and the health of the peerings.
                  Reconciling is present while the operator works on a problem, and Stalled while it needs your action.
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: |-
                        lastTransitionTime is the last time the condition transitioned from one status to another.
                        This should be when the underlying condition changed.  If that is not known, then using the time when the API field changed is acceptable.
                      format: date-time
                      type: string
                    message:
                      description: |-
                        message is a human readable message indicating details about the transition.
                        This may be an empty string.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: |-
                        observedGeneration represents the .metadata.generation that the condition was set based upon.
                        For instance, if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration is 9, the condition is out of date
                        with respect to the current state of the instance.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: |-
                        reason contains a programmatic identifier indicating the reason for the condition's last transition.
                        Producers of specific condition types may define expected values and meanings for this field,
                        and whether the values are considered a guaranteed API.
                        The value should be a CamelCase string.
                        This field may not be empty.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: type of condition in CamelCase or in foo.example.com/CamelCase.
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              gateways:
                description: Gateways are the gateways of the service and their peerings,
                  as the last inspection found them.
                items:
                  description: MonitoredGateway is what the last inspection found
                    of one gateway.
                  properties:
                    address:
                      description: Address is the pod's IP address.
                      type: string
                    message:
                      description: Message explains the reason, and says what to do.
                      type: string
                    name:
                      description: Name of the pod.
                      type: string
                    peerings:
                      description: Peerings are the gateway's peerings that have a
                        peer group, by domain and name.
                      items:
                        description: MonitoredPeering is one gateway peering as its
                          gateway reports it.
                        properties:
                          disconnectedPeers:
                            description: DisconnectedPeers are the addresses of running
                              gateways that this gateway is not connected to.
                            items:
                              type: string
                            type: array
                            x-kubernetes-list-type: atomic
                          domain:
                            description: Domain is the application domain.
                            type: string
                          message:
                            description: Message explains the reason, and says what
                              to do.
                            type: string
                          name:
                            description: Name of the GatewayPeering object.
                            type: string
                          primary:
                            description: Primary is true for the gateway that is the
                              primary.
                            type: boolean
                          reason:
                            description: |-
                              Reason is why the peering is not healthy, in one word.
                              Absent when it is healthy.
                            type: string
                          stalePeers:
                            description: StalePeers are the addresses of deleted gateways
                              that this gateway still lists.
                            items:
                              type: string
                            type: array
                            x-kubernetes-list-type: atomic
                        required:
                        - domain
                        - name
                        type: object
                      type: array
                      x-kubernetes-list-map-keys:
                      - domain
                      - name
                      x-kubernetes-list-type: map
                    reason:
                      description: |-
                        Reason is why the gateway could not be inspected, in one word.
                        Absent when it was inspected.
                      type: string
                  required:
                  - name
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              lastEvent:
                description: LastEvent is the time of the last pod event (RFC 3339).
                  It is empty if there is nothing to do.
                type: string
              lastWork:
                description: LastWork is the result of the last inspection and repair
                  after pod events.
                properties:
                  completed:
                    description: Completed is when the inspection and the repair ended.
                    format: date-time
                    type: string
                  resetsDone:
                    description: ResetsDone counts the resets of peerings.
                    format: int32
                    type: integer
                  result:
                    description: |-
                      Result is Clean (no stale peers), Healed (stale peers were removed), Waiting (the operator will try again),
                      Failed, or NotMonitored (monitorGatewayPeering is off).
                    type: string
                  stalePeersFound:
                    description: StalePeersFound is the number of stale peers. An
                      address counts once for each pod and peering that lists it.
                    format: int32
                    type: integer
                  started:
                    description: Started is when the inspection began.
                    format: date-time
                    type: string
                type: object
              observedGeneration:
                description: |-
                  ObservedGeneration is the generation of the spec that the status describes.
                  It is -1 until the operator has seen the resource.
                format: int64
                type: integer
              phase:
                description: Phase is Pending (not initialised), Running or Failed.
                enum:
                - Pending
                - Running
                - Failed
                type: string
              workInProgress:
                description: WorkInProgress is true while the gateways are inspected
                  and repaired.
                type: boolean
              workPending:
                description: WorkPending says whether events wait for lifecycleDebounceMs
                  to pass.
                type: boolean
            type: object
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
    datapower.ibm.com/operator-version: 0.9.0
  labels:
    app.kubernetes.io/instance: datapower-operator
    app.kubernetes.io/managed-by: datapower-operator
    app.kubernetes.io/name: datapowermustgathermanagers.datapower.ibm.com
  name: datapowermustgathermanagers.datapower.ibm.com
spec:
  group: datapower.ibm.com
  names:
    categories:
    - all
    - apic
    - integration
    - cp4i
    kind: DataPowerMustGatherManager
    listKind: DataPowerMustGatherManagerList
    plural: datapowermustgathermanagers
    shortNames:
    - dpmgm
    singular: datapowermustgathermanager
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - description: The DataPowerService
      jsonPath: .spec.serviceName
      name: Service_Name
      type: string
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: |-
          DataPowerMustGatherManager creates a DataPowerMustGather when a DataPowerService has a problem.
          It creates one for each event, but at most one in 10 minutes, and keeps at most 10.
        properties:
          apiVersion:
            description: |-
              APIVersion defines the versioned schema of this representation of an object.
              Servers should convert recognized schemas to the latest internal value, and
              may reject unrecognized values.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
            type: string
          kind:
            description: |-
              Kind is a string value representing the REST resource this object represents.
              Servers may infer this from the endpoint the client submits requests to.
              Cannot be updated.
              In CamelCase.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
            type: string
          metadata:
            type: object
          spec:
            description: Spec says which events trigger an archive.
            properties:
              onEvents:
                description: |-
                  OnEvents are the events that trigger an archive.
                  PodEvent:Restart is any restart of a container.
                  PodEvent:OOMKilled is a restart for lack of memory, and PodEvent:CrashLoopBackOff is a repeated restart.
                  RolloutEvent:Stopped is a rollout that waits for a gateway that failed.
                  PeeringEvent:Unhealthy is a peering that is not healthy for 5 minutes, while peering is monitored.
                items:
                  description: MustGatherEvent is an event that leads to an archive.
                  enum:
                  - PodEvent:Restart
                  - PodEvent:OOMKilled
                  - PodEvent:CrashLoopBackOff
                  - RolloutEvent:Stopped
                  - PeeringEvent:Unhealthy
                  type: string
                minItems: 1
                type: array
                x-kubernetes-list-type: set
              remoteStoragePolicy:
                description: |-
                  RemoteStoragePolicy also copies the archive to an object store.
                  The operator never deletes the copy.
                properties:
                  deleteOnUpload:
                    description: |-
                      DeleteOnUpload deletes the operator's own file after a successful upload.
                      Default: false.
                    type: boolean
                  s3:
                    description: S3 is a bucket of Amazon S3 or of a compatible store.
                    properties:
                      accessKey:
                        description: AccessKey is the name of a Secret with the keys
                          accessID and secretKey.
                        maxLength: 253
                        minLength: 1
                        type: string
                      bucketName:
                        description: BucketName is the name of an existing bucket.
                        maxLength: 255
                        minLength: 1
                        type: string
                      disableSSL:
                        description: |-
                          DisableSSL accepts any certificate of the endpoint.
                          The connection still uses TLS.
                          Default: false.
                        type: boolean
                      endpoint:
                        description: |-
                          Endpoint is the host name of a compatible store, with a port if it is not 443.
                          The endpoint must support TLS.
                          The operator refuses loopback and link-local addresses, metadata services, and its own pod.
                          Default: Amazon S3.
                        maxLength: 261
                        pattern: ^(https://)?[A-Za-z0-9.-]+(:[0-9]{1,5})?/?$
                        type: string
                      forcePathStyle:
                        description: |-
                          ForcePathStyle puts the bucket into the path also for Amazon, Google and Alibaba, as for all other stores.
                          Default: false.
                        type: boolean
                      key:
                        description: Key is a folder in the bucket.
                        maxLength: 512
                        type: string
                      region:
                        description: Region of the bucket.
                        maxLength: 64
                        minLength: 1
                        type: string
                    required:
                    - accessKey
                    - bucketName
                    - region
                    type: object
                type: object
              retentionPolicy:
                description: |-
                  RetentionPolicy says how long the operator keeps the archive.
                  Default: one day.
                properties:
                  days:
                    description: Days to keep the archive.
                    format: int32
                    maximum: 30
                    minimum: 0
                    type: integer
                  hours:
                    description: Hours to keep the archive, in addition to the days.
                    format: int32
                    maximum: 720
                    minimum: 0
                    type: integer
                  minutes:
                    description: Minutes to keep the archive, in addition to the days
                      and hours.
                    format: int32
                    maximum: 43200
                    minimum: 0
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: keep archives for 5 minutes to 30 days in total
                  reason: FieldValueForbidden
                  rule: '!(has(self.days) || has(self.hours) || has(self.minutes))
                    || ((has(self.days) ? self.days : 0) * 1440 + (has(self.hours)
                    ? self.hours : 0) * 60 + (has(self.minutes) ? self.minutes : 0)
                    >= 5 && (has(self.days) ? self.days : 0) * 1440 + (has(self.hours)
                    ? self.hours : 0) * 60 + (has(self.minutes) ? self.minutes : 0)
                    <= 43200)'
              serviceName:
                description: ServiceName is the name of the DataPowerService, in the
                  same namespace.
                maxLength: 253
                minLength: 1
                type: string
            required:
            - onEvents
            - serviceName
            type: object
          status:
            default:
              observedGeneration: -1
            description: |-
              Status is the observed state.
              Only the operator writes it.
            properties:
              conditions:
                description: Conditions include Stalled while the manager needs your
                  action.
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: |-
                        lastTransitionTime is the last time the condition transitioned from one status to another.
                        This should be when the underlying condition changed.  If that is not known, then using the time when the API field changed is acceptable.
                      format: date-time
                      type: string
                    message:
                      description: |-
                        message is a human readable message indicating details about the transition.
                        This may be an empty string.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: |-
                        observedGeneration represents the .metadata.generation that the condition was set based upon.
                        For instance, if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration is 9, the condition is out of date
                        with respect to the current state of the instance.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: |-
                        reason contains a programmatic identifier indicating the reason for the condition's last transition.
                        Producers of specific condition types may define expected values and meanings for this field,
                        and whether the values are considered a guaranteed API.
                        The value should be a CamelCase string.
                        This field may not be empty.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: type of condition in CamelCase or in foo.example.com/CamelCase.
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              created:
                description: Created are the DataPowerMustGathers for past events,
                  the newest last.
                items:
                  description: CreatedMustGather is a DataPowerMustGather that was
                    created for an event.
                  properties:
                    context:
                      description: Context describes the event.
                      type: string
                    hash:
                      description: Hash identifies the event, so that it leads to
                        one archive only.
                      type: string
                    name:
                      description: Name of the DataPowerMustGather.
                      type: string
                  required:
                  - name
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              observedGeneration:
                description: |-
                  ObservedGeneration is the generation of the spec that the status describes.
                  It is -1 until the operator has seen the resource.
                format: int64
                type: integer
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
    datapower.ibm.com/operator-version: 0.9.0
  labels:
    app.kubernetes.io/instance: datapower-operator
    app.kubernetes.io/managed-by: datapower-operator
    app.kubernetes.io/name: datapowermustgathers.datapower.ibm.com
  name: datapowermustgathers.datapower.ibm.com
spec:
  group: datapower.ibm.com
  names:
    categories:
    - all
    - apic
    - integration
    - cp4i
    kind: DataPowerMustGather
    listKind: DataPowerMustGatherList
    plural: datapowermustgathers
    shortNames:
    - dpmg
    singular: datapowermustgather
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - description: The DataPowerService
      jsonPath: .spec.serviceName
      name: Service_Name
      type: string
    - description: Number of archives that can be fetched
      jsonPath: .status.availableCount
      name: Available
      type: integer
    - description: Whether the archive of the present spec is complete
      jsonPath: .status.conditions[?(@.type=="Collected")].status
      name: Collected
      priority: 1
      type: string
    - description: Why it is not
      jsonPath: .status.conditions[?(@.type=="Collected")].reason
      name: Reason
      priority: 1
      type: string
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: |-
          DataPowerMustGather creates a must-gather archive.
          The archive has the objects, events and logs of a DataPowerService, and each gateway's
          error report, status and log files.
          Credentials are left out.
          The operator creates one archive for each change of the spec.
        properties:
          apiVersion:
            description: |-
              APIVersion defines the versioned schema of this representation of an object.
              Servers should convert recognized schemas to the latest internal value, and
              may reject unrecognized values.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
            type: string
          kind:
            description: |-
              Kind is a string value representing the REST resource this object represents.
              Servers may infer this from the endpoint the client submits requests to.
              Cannot be updated.
              In CamelCase.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
            type: string
          metadata:
            type: object
          spec:
            description: Spec is what to collect, and where to keep it.
            properties:
              context:
                description: |-
                  Context says why the archive is created.
                  A DataPowerMustGatherManager describes the triggering event here.
                maxLength: 1024
                type: string
              remoteStoragePolicy:
                description: |-
                  RemoteStoragePolicy also copies the archive to an object store.
                  The operator never deletes the copy.
                properties:
                  deleteOnUpload:
                    description: |-
                      DeleteOnUpload deletes the operator's own file after a successful upload.
                      Default: false.
                    type: boolean
                  s3:
                    description: S3 is a bucket of Amazon S3 or of a compatible store.
                    properties:
                      accessKey:
                        description: AccessKey is the name of a Secret with the keys
                          accessID and secretKey.
                        maxLength: 253
                        minLength: 1
                        type: string
                      bucketName:
                        description: BucketName is the name of an existing bucket.
                        maxLength: 255
                        minLength: 1
                        type: string
                      disableSSL:
                        description: |-
                          DisableSSL accepts any certificate of the endpoint.
                          The connection still uses TLS.
                          Default: false.
                        type: boolean
                      endpoint:
                        description: |-
                          Endpoint is the host name of a compatible store, with a port if it is not 443.
                          The endpoint must support TLS.
                          The operator refuses loopback and link-local addresses, metadata services, and its own pod.
                          Default: Amazon S3.
                        maxLength: 261
                        pattern: ^(https://)?[A-Za-z0-9.-]+(:[0-9]{1,5})?/?$
                        type: string
                      forcePathStyle:
                        description: |-
                          ForcePathStyle puts the bucket into the path also for Amazon, Google and Alibaba, as for all other stores.
                          Default: false.
                        type: boolean
                      key:
                        description: Key is a folder in the bucket.
                        maxLength: 512
                        type: string
                      region:
                        description: Region of the bucket.
                        maxLength: 64
                        minLength: 1
                        type: string
                    required:
                    - accessKey
                    - bucketName
                    - region
                    type: object
                type: object
              retentionPolicy:
                description: |-
                  RetentionPolicy says how long the operator keeps the archive.
                  Default: one day.
                properties:
                  days:
                    description: Days to keep the archive.
                    format: int32
                    maximum: 30
                    minimum: 0
                    type: integer
                  hours:
                    description: Hours to keep the archive, in addition to the days.
                    format: int32
                    maximum: 720
                    minimum: 0
                    type: integer
                  minutes:
                    description: Minutes to keep the archive, in addition to the days
                      and hours.
                    format: int32
                    maximum: 43200
                    minimum: 0
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: keep archives for 5 minutes to 30 days in total
                  reason: FieldValueForbidden
                  rule: '!(has(self.days) || has(self.hours) || has(self.minutes))
                    || ((has(self.days) ? self.days : 0) * 1440 + (has(self.hours)
                    ? self.hours : 0) * 60 + (has(self.minutes) ? self.minutes : 0)
                    >= 5 && (has(self.days) ? self.days : 0) * 1440 + (has(self.hours)
                    ? self.hours : 0) * 60 + (has(self.minutes) ? self.minutes : 0)
                    <= 43200)'
              serviceName:
                description: ServiceName is the name of the DataPowerService, in the
                  same namespace.
                maxLength: 253
                minLength: 1
                type: string
            required:
            - serviceName
            type: object
          status:
            default:
              observedGeneration: -1
            description: |-
              Status is the observed state.
              Only the operator writes it.
            properties:
              available:
                description: Available are the archives that can be fetched.
                items:
                  description: AvailableArchive is an archive that can be fetched.
                  properties:
                    context:
                      description: Context says why the archive was created.
                      type: string
                    expiresAt:
                      description: ExpiresAt is when the operator deletes the file.
                      format: date-time
                      type: string
                    fileName:
                      description: FileName is the name of the file in the folder
                        status.path.
                      type: string
                    pod:
                      description: |-
                        Pod is the operator's pod that has the file.
                        It is empty if all pods of the operator have the file.
                      type: string
                    sha256:
                      description: SHA256 is the checksum of the file.
                      type: string
                    size:
                      description: Size of the file in bytes.
                      format: int64
                      type: integer
                  required:
                  - fileName
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              availableCount:
                description: AvailableCount is the number of archives that can be
                  fetched.
                format: int32
                type: integer
              conditions:
                description: |-
                  Conditions include Collected, which is True once the archive for the current spec is complete.
                  Reconciling is present while the operator works on the archive, and Stalled while it needs your action.
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: |-
                        lastTransitionTime is the last time the condition transitioned from one status to another.
                        This should be when the underlying condition changed.  If that is not known, then using the time when the API field changed is acceptable.
                      format: date-time
                      type: string
                    message:
                      description: |-
                        message is a human readable message indicating details about the transition.
                        This may be an empty string.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: |-
                        observedGeneration represents the .metadata.generation that the condition was set based upon.
                        For instance, if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration is 9, the condition is out of date
                        with respect to the current state of the instance.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: |-
                        reason contains a programmatic identifier indicating the reason for the condition's last transition.
                        Producers of specific condition types may define expected values and meanings for this field,
                        and whether the values are considered a guaranteed API.
                        The value should be a CamelCase string.
                        This field may not be empty.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: type of condition in CamelCase or in foo.example.com/CamelCase.
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              copyCmd:
                description: CopyCmd is the command that fetches the newest archive.
                type: string
              expired:
                description: Expired are the archives that were deleted or lost.
                items:
                  description: ExpiredArchive is an archive that is gone.
                  properties:
                    context:
                      description: Context says why the archive was created.
                      type: string
                    expiredAt:
                      description: ExpiredAt is when the file was deleted, or found
                        to be lost.
                      format: date-time
                      type: string
                    fileName:
                      description: FileName was the name of the file.
                      type: string
                    reason:
                      description: Reason is Expired, Uploaded or Lost. An archive
                        is lost when the operator's pod is deleted.
                      type: string
                  required:
                  - fileName
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              expiredCount:
                description: ExpiredCount is the number of archives that were deleted
                  or lost.
                format: int32
                type: integer
              observedGeneration:
                description: ObservedGeneration is the generation of the spec that
                  was collected last, or is being collected.
                format: int64
                type: integer
              path:
                description: Path is the folder of the archives in the operator's
                  pod.
                type: string
              uploadStatus:
                description: UploadStatus is the result of the upload to remote storage.
                properties:
                  complete:
                    description: Complete is true once the archive is in the bucket.
                    type: boolean
                  error:
                    description: Error says why the last attempt failed.
                    type: string
                  uri:
                    description: URI of the copy.
                    type: string
                type: object
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
    datapower.ibm.com/operator-version: 0.9.0
  labels:
    app.kubernetes.io/instance: datapower-operator
    app.kubernetes.io/managed-by: datapower-operator
    app.kubernetes.io/name: datapowerrollouts.datapower.ibm.com
  name: datapowerrollouts.datapower.ibm.com
spec:
  group: datapower.ibm.com
  names:
    categories:
    - all
    - apic
    - integration
    - cp4i
    kind: DataPowerRollout
    listKind: DataPowerRolloutList
    plural: datapowerrollouts
    shortNames:
    - dpr
    singular: datapowerrollout
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - description: Ordinal of the gateway that is replaced next
      jsonPath: .spec.nextPartition
      name: Next Partition
      type: integer
    - description: Gateways from this ordinal on may restart
      jsonPath: .status.readyPartition
      name: Ready Partition
      type: integer
    - description: Whether gateways are being replaced
      jsonPath: .status.workInProgress
      name: Work In-Progress
      type: boolean
    - description: Whether all gateways have the revision and the lowest is the primary
      jsonPath: .status.workComplete
      name: Work Complete
      type: boolean
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - description: What the rollout waits for
      jsonPath: .status.conditions[?(@.type=="Progressing")].reason
      name: Reason
      priority: 1
      type: string
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: |-
          DataPowerRollout is the rollout of one revision of a DataPowerService.
          The operator replaces the pods one by one, and does a switchover before it deletes a primary.
          The operator creates a rollout for each revision while peering is monitored or spec.rolloutGate is set.
          spec.updateStrategy.rolloutHistoryLimit of the service limits their number.
        properties:
          apiVersion:
            description: |-
              APIVersion defines the versioned schema of this representation of an object.
              Servers should convert recognized schemas to the latest internal value, and
              may reject unrecognized values.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
            type: string
          kind:
            description: |-
              Kind is a string value representing the REST resource this object represents.
              Servers may infer this from the endpoint the client submits requests to.
              Cannot be updated.
              In CamelCase.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
            type: string
          metadata:
            type: object
          spec:
            description: Spec is what the operator does next.
            properties:
              nextPartition:
                description: NextPartition is the ordinal of the gateway that is replaced
                  next.
                format: int32
                minimum: 0
                type: integer
            required:
            - nextPartition
            type: object
          status:
            default:
              observedGeneration: -1
            description: |-
              Status is the observed state.
              Only the operator writes it.
            properties:
              canary:
                description: Canary has the results of the rollout gate. It is absent
                  if the rollout gate has not checked the revision.
                properties:
                  checks:
                    description: Checks are the checks of the objects and of the errors
                      in a soak, followed by the requests of spec.rolloutGate.
                    items:
                      description: Check is one check of the rollout gate.
                      properties:
                        message:
                          description: Message says why the check has not passed,
                            and has the numbers that the check has counted.
                          maxLength: 300
                          type: string
                        name:
                          description: Name is "objects", "errors", or "request" followed
                            by the name of a request.
                          maxLength: 80
                          type: string
                        result:
                          description: |-
                            Result is Pending, Retrying, Passed, Failed or Skipped. A check that is Retrying may still pass before the
                            deadline. A check is Skipped if it has no result, or if an old gateway fails the request in the same way.
                          enum:
                          - Pending
                          - Retrying
                          - Passed
                          - Failed
                          - Skipped
                          type: string
                      required:
                      - name
                      - result
                      type: object
                    maxItems: 22
                    type: array
                    x-kubernetes-list-type: atomic
                  deadline:
                    description: Deadline is when the rollout gate rejects the change,
                      unless the canary makes progress.
                    format: date-time
                    type: string
                  pod:
                    description: Pod is the name of the canary. It is empty after
                      the verdict.
                    maxLength: 253
                    type: string
                type: object
              completionTimestamp:
                description: CompletionTimestamp is when the rollout was complete
                  (RFC 3339).
                type: string
              conditions:
                description: |-
                  Conditions include Progressing, which is False when the rollout is complete, paused or stopped.
                  Its reason and message say what the rollout waits for.
                  Reconciling is present while the rollout goes on, and Stalled while it needs your action.
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: |-
                        lastTransitionTime is the last time the condition transitioned from one status to another.
                        This should be when the underlying condition changed.  If that is not known, then using the time when the API field changed is acceptable.
                      format: date-time
                      type: string
                    message:
                      description: |-
                        message is a human readable message indicating details about the transition.
                        This may be an empty string.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: |-
                        observedGeneration represents the .metadata.generation that the condition was set based upon.
                        For instance, if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration is 9, the condition is out of date
                        with respect to the current state of the instance.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: |-
                        reason contains a programmatic identifier indicating the reason for the condition's last transition.
                        Producers of specific condition types may define expected values and meanings for this field,
                        and whether the values are considered a guaranteed API.
                        The value should be a CamelCase string.
                        This field may not be empty.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: type of condition in CamelCase or in foo.example.com/CamelCase.
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              creationTimestamp:
                description: CreationTimestamp is when the rollout began (RFC 3339).
                type: string
              gateways:
                description: Gateways are the service's gateways in the order of their
                  ordinals.
                items:
                  description: RolloutGateway is the progress of one gateway.
                  properties:
                    name:
                      description: Name of the pod.
                      type: string
                    state:
                      description: |-
                        State is Waiting (has the previous revision), Leaving (switches its primaries over, or terminates), Starting (has the new revision and is not
                        ready), or Updated.
                      type: string
                  required:
                  - name
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              observedGeneration:
                description: |-
                  ObservedGeneration is the generation of the spec that the status describes.
                  It is -1 until the operator has seen the resource.
                format: int64
                type: integer
              readyPartition:
                description: ReadyPartition is the lowest ordinal of the gateways
                  that may restart.
                format: int32
                minimum: 0
                type: integer
              workComplete:
                description: WorkComplete is true once all gateways have the revision
                  and the lowest one is the primary of all peerings.
                type: boolean
              workInProgress:
                description: WorkInProgress is true while gateways are being replaced.
                type: boolean
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
    datapower.ibm.com/operator-version: 0.9.0
  labels:
    app.kubernetes.io/instance: datapower-operator
    app.kubernetes.io/managed-by: datapower-operator
    app.kubernetes.io/name: datapowerservices.datapower.ibm.com
  name: datapowerservices.datapower.ibm.com
spec:
  group: datapower.ibm.com
  names:
    categories:
    - all
    - apic
    - integration
    - cp4i
    kind: DataPowerService
    listKind: DataPowerServiceList
    plural: datapowerservices
    shortNames:
    - dp
    singular: datapowerservice
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Summary
      type: string
    - jsonPath: .status.versions.reconciled
      name: Version
      type: string
    - jsonPath: .status.conditions[?(@.type=="ReconcileError")].message
      name: Error
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    deprecated: true
    deprecationWarning: datapower.ibm.com/v1beta1 DataPowerService is deprecated;
      use datapower.ibm.com/v1beta3 DataPowerService
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: DataPowerService is a set of IBM DataPower Gateway pods that
          share one configuration.
        properties:
          apiVersion:
            description: |-
              APIVersion defines the versioned schema of this representation of an object.
              Servers should convert recognized schemas to the latest internal value, and
              may reject unrecognized values.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
            type: string
          kind:
            description: |-
              Kind is a string value representing the REST resource this object represents.
              Servers may infer this from the endpoint the client submits requests to.
              Cannot be updated.
              In CamelCase.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
            type: string
          metadata:
            type: object
          spec:
            description: Spec is the desired state.
            properties:
              affinity:
                description: |-
                  Affinity of the pods.
                  The fields are those of a pod's affinity. This API version does not describe them, to keep the CRD small.
                type: object
                x-kubernetes-preserve-unknown-fields: true
              annotations:
                additionalProperties:
                  type: string
                description: Annotations of the pods.
                maxProperties: 1000
                type: object
                x-kubernetes-validations:
                - message: 'annotations must not set keys of the form datapower.ibm.com/*.reconciled:
                    the operator keeps content hashes there; use a key of your own
                    to start a rollout'
                  reason: FieldValueForbidden
                  rule: self.all(key, !(key.startsWith('datapower.ibm.com/') && key.endsWith('.reconciled')))
              datapowerMonitor:
                description: |-
                  DatapowerMonitor held the settings of the monitor, which was a Deployment of its own.
                  Since 1.1, the operator copies these settings into the DataPowerMonitor.
                properties:
                  env:
                    description: |-
                      Env of the monitor.
                      No effect: the monitor is part of the operator.
                    items:
                      properties:
                        name:
                          type: string
                        value:
                          type: string
                        valueFrom:
                          properties:
                            configMapKeyRef:
                              properties:
                                key:
                                  type: string
                                name:
                                  default: ""
                                  type: string
                                optional:
                                  type: boolean
                              required:
                              - key
                              type: object
                              x-kubernetes-map-type: atomic
                            fieldRef:
                              properties:
                                apiVersion:
                                  type: string
                                fieldPath:
                                  type: string
                              required:
                              - fieldPath
                              type: object
                              x-kubernetes-map-type: atomic
                            fileKeyRef:
                              properties:
                                key:
                                  type: string
                                optional:
                                  default: false
                                  type: boolean
                                path:
                                  type: string
                                volumeName:
                                  type: string
                              required:
                              - key
                              - path
                              - volumeName
                              type: object
                              x-kubernetes-map-type: atomic
                            resourceFieldRef:
                              properties:
                                containerName:
                                  type: string
                                divisor:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                  x-kubernetes-int-or-string: true
                                resource:
                                  type: string
                              required:
                              - resource
                              type: object
                              x-kubernetes-map-type: atomic
                            secretKeyRef:
                              properties:
                                key:
                                  type: string
                                name:
                                  default: ""
                                  type: string
                                optional:
                                  type: boolean
                              required:
                              - key
                              type: object
                              x-kubernetes-map-type: atomic
                          type: object
                      required:
                      - name
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  image:
                    description: |-
                      Image of the monitor.
                      No effect: the monitor is part of the operator.
                    type: string
                  lifecycleDebounceMs:
                    description: |-
                      LifecycleDebounceMs is the time between the last pod event and the inspection of the gateways, in milliseconds.
                      Default: 10000.
                    format: int32
                    type: integer
                  livenessProbePort:
                    description: |-
                      LivenessProbePort of the monitor.
                      No effect: the monitor is part of the operator.
                    format: int32
                    type: integer
                  monitorGatewayPeering:
                    description: |-
                      MonitorGatewayPeering lets the operator reset stale peering.
                      Default: false.
                    type: boolean
                  peeringRecoveryCheckIntervalMs:
                    description: |-
                      PeeringRecoveryCheckIntervalMs is the wait between two inspections of a peering that recovers, in milliseconds.
                      Default: 1000.
                    format: int32
                    type: integer
                  resources:
                    description: |-
                      Resources of the monitor.
                      No effect: the monitor is part of the operator.
                    properties:
                      claims:
                        items:
                          properties:
                            name:
                              type: string
                            request:
                              type: string
                          required:
                          - name
                          type: object
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                      limits:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                          x-kubernetes-int-or-string: true
                        type: object
                      requests:
                        additionalProperties:
                          anyOf:
                          - type: integer
                          - type: string
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                          x-kubernetes-int-or-string: true
                        type: object
                    type: object
                  xmlMgmtPort:
                    description: |-
                      XMLMgmtPort of the gateways.
                      No effect: the operator uses rest-mgmt.
                    format: int32
                    type: integer
                type: object
              debug:
                description: |-
                  Debug makes the operator's start script log each step.
                  Default: false.
                type: boolean
              domains:
                description: Domains of the gateways and their configuration.
                items:
                  description: Domain is a DataPower domain and its configuration.
                  properties:
                    certs:
                      description: Certs are certificates and keys for the domain.
                      items:
                        description: Cert is a Secret whose keys become certificate
                          and key files.
                        properties:
                          certType:
                            description: 'CertType is usrcerts for the domain''s own
                              cert: directory, or sharedcerts for the directory that
                              all domains see.'
                            enum:
                            - sharedcerts
                            - usrcerts
                            type: string
                          secret:
                            description: |-
                              Secret names the Secret.
                              Every key becomes a file.
                              A change of the Secret starts a rollout.
                            minLength: 1
                            type: string
                          subPath:
                            description: |-
                              SubPath is a directory below the domain's own cert: directory.
                              It is relative and has no '..' segment.
                              Default: the directory itself.
                            maxLength: 128
                            type: string
                            x-kubernetes-validations:
                            - message: 'subPath must be relative and must not contain
                                a ''..'' segment: name a directory below cert:///'
                              rule: '!self.startsWith(''/'') && !(''/'' + self + ''/'').contains(''/../'')'
                        required:
                        - certType
                        - secret
                        type: object
                        x-kubernetes-validations:
                        - fieldPath: .subPath
                          message: 'subPath is allowed only with certType usrcerts:
                            remove subPath or use usrcerts'
                          reason: FieldValueForbidden
                          rule: '!has(self.subPath) || self.subPath.size() == 0 ||
                            self.certType == ''usrcerts'''
                      maxItems: 100
                      type: array
                      x-kubernetes-list-type: atomic
                    dpApp:
                      description: DPApp is the configuration and the files of the
                        domain.
                      properties:
                        config:
                          description: Config names ConfigMaps with .cfg files, which
                            are read in this order.
                          items:
                            minLength: 1
                            type: string
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                        local:
                          description: Local names ConfigMaps that hold a .tar.gz
                            file each, which is unpacked into local:///.
                          items:
                            minLength: 1
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                      required:
                      - config
                      type: object
                    name:
                      description: 'Name of the domain: letters, digits, ''_'', ''-''
                        and ''.''.'
                      maxLength: 253
                      minLength: 1
                      pattern: ^[a-zA-Z0-9_.-]+$
                      type: string
                      x-kubernetes-validations:
                      - message: 'name must not be ''.'' or ''..'', because a directory
                          is named after the domain: choose another name'
                        rule: self != '.' && self != '..'
                  required:
                  - name
                  type: object
                maxItems: 500
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              env:
                description: |-
                  Env adds environment variables to the DataPower container.
                  If several entries have the same name, the last one is used.
                items:
                  description: EnvVar represents an environment variable present in
                    a Container.
                  properties:
                    name:
                      description: |-
                        Name of the environment variable.
                        May consist of any printable ASCII characters except '='.
                      type: string
                    value:
                      description: |-
                        Variable references $(VAR_NAME) are expanded
                        using the previously defined environment variables in the container and
                        any service environment variables. If a variable cannot be resolved,
                        the reference in the input string will be unchanged. Double $$ are reduced
                        to a single $, which allows for escaping the $(VAR_NAME) syntax: i.e.
                        "$$(VAR_NAME)" will produce the string literal "$(VAR_NAME)".
                        Escaped references will never be expanded, regardless of whether the variable
                        exists or not.
                        Defaults to "".
                      type: string
                    valueFrom:
                      description: Source for the environment variable's value. Cannot
                        be used if value is not empty.
                      properties:
                        configMapKeyRef:
                          description: Selects a key of a ConfigMap.
                          properties:
                            key:
                              description: |-
                                The key to select from the ConfigMap's Data field.
                                Keys in the BinaryData field are not currently propagated to container env vars.
                              type: string
                            name:
                              default: ""
                              description: |-
                                Name of the referent.
                                This field is effectively required, but due to backwards compatibility is
                                allowed to be empty. Instances of this type with an empty value here are
                                almost certainly wrong.
                                More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names
                              type: string
                            optional:
                              description: Specify whether the ConfigMap or its key
                                must be defined
                              type: boolean
                          required:
                          - key
                          type: object
                          x-kubernetes-map-type: atomic
                        fieldRef:
                          description: |-
                            Selects a field of the pod: supports metadata.name, metadata.namespace, `metadata.labels['<KEY>']`, `metadata.annotations['<KEY>']`,
                            spec.nodeName, spec.serviceAccountName, status.hostIP, status.podIP, status.podIPs.
                          properties:
                            apiVersion:
                              description: Version of the schema the FieldPath is
                                written in terms of, defaults to "v1".
                              type: string
                            fieldPath:
                              description: Path of the field to select in the specified
                                API version.
                              type: string
                          required:
                          - fieldPath
                          type: object
                          x-kubernetes-map-type: atomic
                        fileKeyRef:
                          description: |-
                            FileKeyRef selects a key of the env file.
                            Requires the EnvFiles feature gate to be enabled.
                          properties:
                            key:
                              description: |-
                                The key within the env file. An invalid key will prevent the pod from starting.
                                The keys defined within a source may consist of any printable ASCII characters except '='.
                                During Alpha stage of the EnvFiles feature gate, the key size is limited to 128 characters.
                              type: string
                            optional:
                              default: false
                              description: |-
                                Specify whether the file or its key must be defined. If the file or key
                                does not exist, then the env var is not published.
                                If optional is set to true and the specified key does not exist,
                                the environment variable will not be set in the Pod's containers.

                                If optional is set to false and the specified key does not exist,
                                an error will be returned during Pod creation.
                              type: boolean
                            path:
                              description: |-
                                The path within the volume from which to select the file.
                                Must be relative and may not contain the '..' path or start with '..'.
                              type: string
                            volumeName:
                              description: The name of the volume mount containing
                                the env file.
                              type: string
                          required:
                          - key
                          - path
                          - volumeName
                          type: object
                          x-kubernetes-map-type: atomic
                        resourceFieldRef:
                          description: |-
                            Selects a resource of the container: only resources limits and requests
                            (limits.cpu, limits.memory, limits.ephemeral-storage, requests.cpu, requests.memory and requests.ephemeral-storage) are currently supported.
                          properties:
                            containerName:
                              description: 'Container name: required for volumes,
                                optional for env vars'
                              type: string
                            divisor:
                              anyOf:
                              - type: integer
                              - type: string
                              description: Specifies the output format of the exposed
                                resources, defaults to "1"
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            resource:
                              description: 'Required: resource to select'
                              type: string
                          required:
                          - resource
                          type: object
                          x-kubernetes-map-type: atomic
                        secretKeyRef:
                          description: Selects a key of a secret in the pod's namespace
                          properties:
                            key:
                              description: The key of the secret to select from.  Must
                                be a valid secret key.
                              type: string
                            name:
                              default: ""
                              description: |-
                                Name of the referent.
                                This field is effectively required, but due to backwards compatibility is
                                allowed to be empty. Instances of this type with an empty value here are
                                almost certainly wrong.
                                More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names
                              type: string
                            optional:
                              description: Specify whether the Secret or its key must
                                be defined
                              type: boolean
                          required:
                          - key
                          type: object
                          x-kubernetes-map-type: atomic
                      type: object
                  required:
                  - name
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              extraExe:
                description: ExtraExe names ConfigMaps whose keys become executable
                  files in /usr/local/extra.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              image:
                description: Image replaces the image that version and license.use
                  select.
                minLength: 1
                type: string
              imagePullSecrets:
                description: ImagePullSecrets names Secrets of type kubernetes.io/dockerconfigjson.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              initCmds:
                description: InitCmds are shell commands that run before DataPower
                  starts.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              labels:
                additionalProperties:
                  type: string
                description: Labels of the pods.
                type: object
                x-kubernetes-validations:
                - message: 'labels must not set datapower.ibm.com/service: the StatefulSet
                    selects its pods by it; use another key'
                  reason: FieldValueForbidden
                  rule: '!(''datapower.ibm.com/service'' in self)'
              license:
                description: License accepts the licence.
                properties:
                  accept:
                    description: Accept must be true.
                    type: boolean
                    x-kubernetes-validations:
                    - message: 'license.accept must be true: accept the licence of
                        the chosen version and use to run DataPower'
                      reason: FieldValueForbidden
                      rule: self
                  use:
                    description: Use selects the edition of DataPower.
                    enum:
                    - production
                    - nonproduction
                    - developers
                    - developers-limited
                    type: string
                required:
                - accept
                - use
                type: object
              livenessProbe:
                description: LivenessProbe of the DataPower container.
                properties:
                  exec:
                    description: Exec specifies a command to execute in the container.
                    properties:
                      command:
                        description: |-
                          Command is the command line to execute inside the container, the working directory for the
                          command  is root ('/') in the container's filesystem. The command is simply exec'd, it is
                          not run inside a shell, so traditional shell instructions ('|', etc) won't work. To use
                          a shell, you need to explicitly call out to that shell.
                          Exit status of 0 is treated as live/healthy and non-zero is unhealthy.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  failureThreshold:
                    description: |-
                      Minimum consecutive failures for the probe to be considered failed after having succeeded.
                      Defaults to 3. Minimum value is 1.
                    format: int32
                    type: integer
                  grpc:
                    description: GRPC specifies a GRPC HealthCheckRequest.
                    properties:
                      mode:
                        description: |-
                          mode specifies the connection mode for the gRPC health probe.
                          Set to "TLS" to use TLS without certificate verification.
                          Set to "Plaintext" to use a plaintext (insecure) connection explicitly.
                          If not specified, the probe uses a plaintext (insecure) connection.
                        type: string
                      port:
                        description: Port number of the gRPC service. Number must
                          be in the range 1 to 65535.
                        format: int32
                        type: integer
                      service:
                        default: ""
                        description: |-
                          Service is the name of the service to place in the gRPC HealthCheckRequest
                          (see https://github.com/grpc/grpc/blob/master/doc/health-checking.md).

                          If this is not specified, the default behavior is defined by gRPC.
                        type: string
                    required:
                    - port
                    type: object
                  httpGet:
                    description: HTTPGet specifies an HTTP GET request to perform.
                    properties:
                      host:
                        description: |-
                          Host name to connect to, defaults to the pod IP. You probably want to set
                          "Host" in httpHeaders instead.
                        type: string
                      httpHeaders:
                        description: Custom headers to set in the request. HTTP allows
                          repeated headers.
                        items:
                          description: HTTPHeader describes a custom header to be
                            used in HTTP probes
                          properties:
                            name:
                              description: |-
                                The header field name.
                                This will be canonicalized upon output, so case-variant names will be understood as the same header.
                              type: string
                            value:
                              description: The header field value
                              type: string
                          required:
                          - name
                          - value
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      path:
                        description: Path to access on the HTTP server.
                        type: string
                      port:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          Name or number of the port to access on the container.
                          Number must be in the range 1 to 65535.
                          Name must be an IANA_SVC_NAME.
                        x-kubernetes-int-or-string: true
                      protocol:
                        description: |-
                          Protocol selects the wire protocol for the probe connection.
                          Nil defaults to HTTP/1.1.
                        type: string
                      scheme:
                        description: |-
                          Scheme to use for connecting to the host.
                          Defaults to HTTP.
                        type: string
                    required:
                    - port
                    type: object
                  initialDelaySeconds:
                    description: |-
                      Number of seconds after the container has started before liveness probes are initiated.
                      More info: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes
                    format: int32
                    type: integer
                  periodSeconds:
                    description: |-
                      How often (in seconds) to perform the probe.
                      Default to 10 seconds. Minimum value is 1.
                    format: int32
                    type: integer
                  successThreshold:
                    description: |-
                      Minimum consecutive successes for the probe to be considered successful after having failed.
                      Defaults to 1. Must be 1 for liveness and startup. Minimum value is 1.
                    format: int32
                    type: integer
                  tcpSocket:
                    description: TCPSocket specifies a connection to a TCP port.
                    properties:
                      host:
                        description: 'Optional: Host name to connect to, defaults
                          to the pod IP.'
                        type: string
                      port:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          Number or name of the port to access on the container.
                          Number must be in the range 1 to 65535.
                          Name must be an IANA_SVC_NAME.
                        x-kubernetes-int-or-string: true
                    required:
                    - port
                    type: object
                  terminationGracePeriodSeconds:
                    description: |-
                      Optional duration in seconds the pod needs to terminate gracefully upon probe failure.
                      The grace period is the duration in seconds after the processes running in the pod are sent
                      a termination signal and the time when the processes are forcibly halted with a kill signal.
                      Set this value longer than the expected cleanup time for your process.
                      If this value is nil, the pod's terminationGracePeriodSeconds will be used. Otherwise, this
                      value overrides the value provided by the pod spec.
                      Value must be non-negative integer. The value zero indicates stop immediately via
                      the kill signal (no opportunity to shut down).
                      This is a beta field and requires enabling ProbeTerminationGracePeriod feature gate.
                      Minimum value is 1. spec.terminationGracePeriodSeconds is used if unset.
                    format: int64
                    type: integer
                  timeoutSeconds:
                    description: |-
                      Number of seconds after which the probe times out.
                      Defaults to 1 second. Minimum value is 1.
                      More info: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes
                    format: int32
                    type: integer
                type: object
              odTracing:
                description: |-
                  ODTracing set up tracing for Cloud Pak for Integration.

                  Deprecated: accepted and ignored.
                  DataPower no longer has this feature.
                properties:
                  agent:
                    description: |-
                      Agent held the probes of the agent.
                      Deprecated: accepted and ignored.
                    properties:
                      livenessProbe:
                        description: |-
                          LivenessProbe of the container.
                          Deprecated: accepted and ignored.
                        properties:
                          failureThreshold:
                            description: |-
                              FailureThreshold of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          initialDelaySeconds:
                            description: |-
                              InitialDelaySeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          periodSeconds:
                            description: |-
                              PeriodSeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          timeoutSeconds:
                            description: |-
                              TimeoutSeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                        type: object
                      readinessProbe:
                        description: |-
                          ReadinessProbe of the container.
                          Deprecated: accepted and ignored.
                        properties:
                          failureThreshold:
                            description: |-
                              FailureThreshold of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          initialDelaySeconds:
                            description: |-
                              InitialDelaySeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          periodSeconds:
                            description: |-
                              PeriodSeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          timeoutSeconds:
                            description: |-
                              TimeoutSeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                        type: object
                    type: object
                  collector:
                    description: |-
                      Collector held the probes of the collector.
                      Deprecated: accepted and ignored.
                    properties:
                      livenessProbe:
                        description: |-
                          LivenessProbe of the container.
                          Deprecated: accepted and ignored.
                        properties:
                          failureThreshold:
                            description: |-
                              FailureThreshold of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          initialDelaySeconds:
                            description: |-
                              InitialDelaySeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          periodSeconds:
                            description: |-
                              PeriodSeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          timeoutSeconds:
                            description: |-
                              TimeoutSeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                        type: object
                      readinessProbe:
                        description: |-
                          ReadinessProbe of the container.
                          Deprecated: accepted and ignored.
                        properties:
                          failureThreshold:
                            description: |-
                              FailureThreshold of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          initialDelaySeconds:
                            description: |-
                              InitialDelaySeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          periodSeconds:
                            description: |-
                              PeriodSeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          timeoutSeconds:
                            description: |-
                              TimeoutSeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                        type: object
                    type: object
                  enabled:
                    description: |-
                      Enabled switched tracing on.
                      Deprecated: accepted and ignored.
                    type: boolean
                  imageAgent:
                    description: |-
                      ImageAgent was the agent's image.
                      Deprecated: accepted and ignored.
                    minLength: 1
                    type: string
                  imageCollector:
                    description: |-
                      ImageCollector was the collector's image.
                      Deprecated: accepted and ignored.
                    minLength: 1
                    type: string
                  imagePullPolicy:
                    description: |-
                      ImagePullPolicy of both images.
                      Deprecated: accepted and ignored.
                    type: string
                  odTracingDataHostname:
                    description: |-
                      ODTracingDataHostname was the host of the data store.
                      Deprecated: accepted and ignored.
                    minLength: 1
                    type: string
                  odTracingRegistrationHostname:
                    description: |-
                      ODTracingRegistrationHostname was the host of the registration.
                      Deprecated: accepted and ignored.
                    minLength: 1
                    type: string
                required:
                - enabled
                - imageAgent
                - imageCollector
                - imagePullPolicy
                - odTracingDataHostname
                - odTracingRegistrationHostname
                type: object
              podManagementPolicy:
                description: |-
                  PodManagementPolicy of the StatefulSet.
                  Default: Parallel.
                  Cannot be changed later.
                enum:
                - Parallel
                - OrderedReady
                type: string
              readinessProbe:
                description: ReadinessProbe of the DataPower container.
                properties:
                  exec:
                    description: Exec specifies a command to execute in the container.
                    properties:
                      command:
                        description: |-
                          Command is the command line to execute inside the container, the working directory for the
                          command  is root ('/') in the container's filesystem. The command is simply exec'd, it is
                          not run inside a shell, so traditional shell instructions ('|', etc) won't work. To use
                          a shell, you need to explicitly call out to that shell.
                          Exit status of 0 is treated as live/healthy and non-zero is unhealthy.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  failureThreshold:
                    description: |-
                      Minimum consecutive failures for the probe to be considered failed after having succeeded.
                      Defaults to 3. Minimum value is 1.
                    format: int32
                    type: integer
                  grpc:
                    description: GRPC specifies a GRPC HealthCheckRequest.
                    properties:
                      mode:
                        description: |-
                          mode specifies the connection mode for the gRPC health probe.
                          Set to "TLS" to use TLS without certificate verification.
                          Set to "Plaintext" to use a plaintext (insecure) connection explicitly.
                          If not specified, the probe uses a plaintext (insecure) connection.
                        type: string
                      port:
                        description: Port number of the gRPC service. Number must
                          be in the range 1 to 65535.
                        format: int32
                        type: integer
                      service:
                        default: ""
                        description: |-
                          Service is the name of the service to place in the gRPC HealthCheckRequest
                          (see https://github.com/grpc/grpc/blob/master/doc/health-checking.md).

                          If this is not specified, the default behavior is defined by gRPC.
                        type: string
                    required:
                    - port
                    type: object
                  httpGet:
                    description: HTTPGet specifies an HTTP GET request to perform.
                    properties:
                      host:
                        description: |-
                          Host name to connect to, defaults to the pod IP. You probably want to set
                          "Host" in httpHeaders instead.
                        type: string
                      httpHeaders:
                        description: Custom headers to set in the request. HTTP allows
                          repeated headers.
                        items:
                          description: HTTPHeader describes a custom header to be
                            used in HTTP probes
                          properties:
                            name:
                              description: |-
                                The header field name.
                                This will be canonicalized upon output, so case-variant names will be understood as the same header.
                              type: string
                            value:
                              description: The header field value
                              type: string
                          required:
                          - name
                          - value
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      path:
                        description: Path to access on the HTTP server.
                        type: string
                      port:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          Name or number of the port to access on the container.
                          Number must be in the range 1 to 65535.
                          Name must be an IANA_SVC_NAME.
                        x-kubernetes-int-or-string: true
                      protocol:
                        description: |-
                          Protocol selects the wire protocol for the probe connection.
                          Nil defaults to HTTP/1.1.
                        type: string
                      scheme:
                        description: |-
                          Scheme to use for connecting to the host.
                          Defaults to HTTP.
                        type: string
                    required:
                    - port
                    type: object
                  initialDelaySeconds:
                    description: |-
                      Number of seconds after the container has started before liveness probes are initiated.
                      More info: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes
                    format: int32
                    type: integer
                  periodSeconds:
                    description: |-
                      How often (in seconds) to perform the probe.
                      Default to 10 seconds. Minimum value is 1.
                    format: int32
                    type: integer
                  successThreshold:
                    description: |-
                      Minimum consecutive successes for the probe to be considered successful after having failed.
                      Defaults to 1. Must be 1 for liveness and startup. Minimum value is 1.
                    format: int32
                    type: integer
                  tcpSocket:
                    description: TCPSocket specifies a connection to a TCP port.
                    properties:
                      host:
                        description: 'Optional: Host name to connect to, defaults
                          to the pod IP.'
                        type: string
                      port:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          Number or name of the port to access on the container.
                          Number must be in the range 1 to 65535.
                          Name must be an IANA_SVC_NAME.
                        x-kubernetes-int-or-string: true
                    required:
                    - port
                    type: object
                  terminationGracePeriodSeconds:
                    description: |-
                      Optional duration in seconds the pod needs to terminate gracefully upon probe failure.
                      The grace period is the duration in seconds after the processes running in the pod are sent
                      a termination signal and the time when the processes are forcibly halted with a kill signal.
                      Set this value longer than the expected cleanup time for your process.
                      If this value is nil, the pod's terminationGracePeriodSeconds will be used. Otherwise, this
                      value overrides the value provided by the pod spec.
                      Value must be non-negative integer. The value zero indicates stop immediately via
                      the kill signal (no opportunity to shut down).
                      This is a beta field and requires enabling ProbeTerminationGracePeriod feature gate.
                      Minimum value is 1. spec.terminationGracePeriodSeconds is used if unset.
                    format: int64
                    type: integer
                  timeoutSeconds:
                    description: |-
                      Number of seconds after which the probe times out.
                      Defaults to 1 second. Minimum value is 1.
                      More info: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes
                    format: int32
                    type: integer
                type: object
              replicas:
                default: 1
                description: Replicas is the number of gateway pods.
                format: int32
                minimum: 0
                type: integer
              resources:
                description: Resources of the DataPower container.
                properties:
                  limits:
                    description: |-
                      Limits are the maximum resources that the container may use.
                      The CPU limit equals the request.
                    properties:
                      memory:
                        description: Memory, for example 8Gi.
                        type: string
                    type: object
                  requests:
                    description: Requests are the resources that are reserved for
                      the container.
                    properties:
                      cpu:
                        description: CPU request and limit, in whole cores.
                        format: int64
                        minimum: 4
                        type: integer
                      memory:
                        description: Memory, for example 4Gi.
                        type: string
                    type: object
                type: object
              serviceAccountName:
                description: |-
                  ServiceAccountName of the pods.
                  Default: a ServiceAccount that the operator creates.
                type: string
              storage:
                description: |-
                  Storage of the pods.
                  Persistent entries cannot be added, removed or changed later.
                items:
                  description: Storage is a volume of every pod.
                  properties:
                    class:
                      description: |-
                        Class of persistent storage: the name of a StorageClass.
                        Default: the cluster's default StorageClass.
                      maxLength: 253
                      type: string
                    deleteClaim:
                      description: |-
                        DeleteClaim deletes the PVCs of this storage when the DataPowerService is deleted.
                        You can change it at any time. Hibernating or stopping the service never deletes a PVC.
                        Default: false.
                      type: boolean
                    path:
                      description: Path in the container, for example /opt/ibm/datapower/drouter/config.
                      maxLength: 1024
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: 'path must be absolute: begin it with /'
                        rule: self == '' || self.startsWith('/')
                      - message: 'path must not contain '':'', because Kubernetes
                          refuses such a mount: choose another directory'
                        rule: '!self.contains('':'')'
                    selector:
                      description: Selector restricts persistent storage to volumes
                        with these labels.
                      properties:
                        matchExpressions:
                          description: matchExpressions is a list of label selector
                            requirements. The requirements are ANDed.
                          items:
                            description: |-
                              A label selector requirement is a selector that contains values, a key, and an operator that
                              relates the key and values.
                            properties:
                              key:
                                description: key is the label key that the selector
                                  applies to.
                                type: string
                              operator:
                                description: |-
                                  operator represents a key's relationship to a set of values.
                                  Valid operators are In, NotIn, Exists and DoesNotExist.
                                type: string
                              values:
                                description: |-
                                  values is an array of string values. If the operator is In or NotIn,
                                  the values array must be non-empty. If the operator is Exists or DoesNotExist,
                                  the values array must be empty. This array is replaced during a strategic
                                  merge patch.
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                            required:
                            - key
                            - operator
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                        matchLabels:
                          additionalProperties:
                            type: string
                          description: |-
                            matchLabels is a map of {key,value} pairs. A single {key,value} in the matchLabels
                            map is equivalent to an element of matchExpressions, whose key field is "key", the
                            operator is "In", and the values array contains only "value". The requirements are ANDed.
                          type: object
                      type: object
                      x-kubernetes-map-type: atomic
                    size:
                      anyOf:
                      - type: integer
                      - type: string
                      description: |-
                        Size of the volume.
                        Persistent storage requires a size. For ephemeral storage, the size is a limit.
                        Raising it expands the PVCs, if their StorageClass allows that.
                      pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                      x-kubernetes-int-or-string: true
                    type:
                      description: Type is ephemeral for a directory that lives as
                        long as its pod, or persistent for one PVC for each pod.
                      enum:
                      - ephemeral
                      - persistent
                      type: string
                    volumeMode:
                      description: |-
                        VolumeMode was the mode of the volume.

                        Deprecated: accepted and ignored.
                        The mode is always Filesystem.
                        Since 1.2.
                      type: string
                  required:
                  - path
                  - type
                  type: object
                  x-kubernetes-validations:
                  - fieldPath: .size
                    message: 'size is required when type is persistent: say how much
                      storage to claim, for example 5Gi'
                    reason: FieldValueRequired
                    rule: self.type != 'persistent' || has(self.size)
                  - fieldPath: .class
                    message: 'class of persistent storage must not change: undo the
                      edit; docs/guides/persistence.md shows how to change storage
                      and keep the data'
                    reason: FieldValueForbidden
                    rule: self.type != 'persistent' || oldSelf.type != 'persistent'
                      || (has(self.class) == has(oldSelf.class) && (!has(self.class)
                      || self.class == oldSelf.class))
                  - fieldPath: .selector
                    message: 'selector of persistent storage must not change: undo
                      the edit; docs/guides/persistence.md shows how to change storage
                      and keep the data'
                    reason: FieldValueForbidden
                    rule: self.type != 'persistent' || oldSelf.type != 'persistent'
                      || (has(self.selector) == has(oldSelf.selector) && (!has(self.selector)
                      || self.selector == oldSelf.selector))
                maxItems: 24
                type: array
                x-kubernetes-list-map-keys:
                - path
                x-kubernetes-list-type: map
              users:
                description: |-
                  Users of the gateways.
                  Default: the privileged user admin, whose password is in the Secret admin-credentials.
                items:
                  description: User is a user of the gateways.
                  properties:
                    accessLevel:
                      description: AccessLevel is privileged for all permissions,
                        or group-defined for the permissions of the user's group.
                      enum:
                      - group-defined
                      - privileged
                      type: string
                    group:
                      description: |-
                        Group of a user whose accessLevel is group-defined.
                        The configuration of the domain "default" must define it.
                        Ignored for privileged users.
                      maxLength: 253
                      type: string
                    name:
                      description: |-
                        Name of the user.
                        It must not contain control characters, double quotes or backslashes.
                        DataPower's convention for names is letters, digits, '_', '-' and '.'.
                      maxLength: 253
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: 'name must not contain control characters, double
                          quotes or backslashes: use letters, digits, ''_'', ''-''
                          and ''.'''
                        rule: '!self.matches(r''[\p{Cc}"\\]'')'
                    passwordKey:
                      description: |-
                        PasswordKey names another key with the clear-text password.
                        The key password-hashed is then ignored.
                      maxLength: 253
                      pattern: ^[-._a-zA-Z0-9]+$
                      type: string
                    passwordSecret:
                      description: |-
                        PasswordSecret names the Secret with the password.
                        The Secret needs the key password-hashed with a crypt(3) hash, or the key password with clear text.
                        The hash is preferred. The optional keys salt and method say how clear text is hashed.
                        A change of the Secret starts a rollout.
                        The operator needs a clear-text password to log in to the gateways.
                      minLength: 1
                      type: string
                  required:
                  - accessLevel
                  - name
                  - passwordSecret
                  type: object
                  x-kubernetes-validations:
                  - fieldPath: .group
                    message: 'group is required when accessLevel is group-defined:
                      name a user group of the default domain'
                    reason: FieldValueRequired
                    rule: self.accessLevel != 'group-defined' || (has(self.group)
                      && self.group.size() > 0)
                maxItems: 1000
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              version:
                description: 'Version of DataPower: an exact version or a channel.'
                minLength: 1
                type: string
            required:
            - license
            - version
            type: object
            x-kubernetes-validations:
            - fieldPath: .storage
              message: 'persistent storage must not be added to an existing service:
                undo the edit; docs/guides/persistence.md shows how to change storage
                and keep the data'
              reason: FieldValueForbidden
              rule: '!has(self.storage) || self.storage.all(s, s.type != ''persistent''
                || (has(oldSelf.storage) && oldSelf.storage.exists(o, o.type == ''persistent''
                && o.path == s.path)))'
            - fieldPath: .storage
              message: 'persistent storage must not be removed from an existing service:
                undo the edit; docs/guides/persistence.md shows how to change storage
                and keep the data'
              reason: FieldValueForbidden
              rule: '!has(oldSelf.storage) || oldSelf.storage.all(o, o.type != ''persistent''
                || (has(self.storage) && self.storage.exists(s, s.type == ''persistent''
                && s.path == o.path)))'
          status:
            description: |-
              Status is the observed state.
              Only the operator writes it.
            properties:
              conditions:
                description: Conditions are Ready and ReconcileError.
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: |-
                        lastTransitionTime is the last time the condition transitioned from one status to another.
                        This should be when the underlying condition changed.  If that is not known, then using the time when the API field changed is acceptable.
                      format: date-time
                      type: string
                    message:
                      description: |-
                        message is a human readable message indicating details about the transition.
                        This may be an empty string.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: |-
                        observedGeneration represents the .metadata.generation that the condition was set based upon.
                        For instance, if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration is 9, the condition is out of date
                        with respect to the current state of the instance.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: |-
                        reason contains a programmatic identifier indicating the reason for the condition's last transition.
                        Producers of specific condition types may define expected values and meanings for this field,
                        and whether the values are considered a guaranteed API.
                        The value should be a CamelCase string.
                        This field may not be empty.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: type of condition in CamelCase or in foo.example.com/CamelCase.
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              customImages:
                description: CustomImages says whether spec.image is set.
                type: boolean
              nodes:
                description: Nodes are the names of the gateway pods.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              phase:
                description: Phase is Pending, Running or Failed.
                enum:
                - Pending
                - Running
                - Failed
                type: string
              versions:
                description: Versions are the DataPower version in use and the available
                  versions.
                properties:
                  available:
                    description: Available are the versions and channels that spec.version
                      can name.
                    properties:
                      channels:
                        description: Channels that the operator knows.
                        items:
                          description: AvailableVersion is a version or a channel.
                          properties:
                            name:
                              description: Name of the version or channel.
                              type: string
                          required:
                          - name
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      versions:
                        description: Versions that the operator knows.
                        items:
                          description: AvailableVersion is a version or a channel.
                          properties:
                            name:
                              description: Name of the version or channel.
                              type: string
                          required:
                          - name
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  reconciled:
                    description: Reconciled is the exact version in use.
                    type: string
                type: object
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - fieldPath: .metadata
          message: 'metadata.name must have at most 52 characters, because names of
            pods and labels are built from it: choose a shorter name'
          optionalOldSelf: true
          reason: FieldValueForbidden
          rule: oldSelf.hasValue() || self.metadata.name.size() <= 52
        - fieldPath: .metadata
          message: 'metadata.name must start with a letter and contain only lower-case
            letters, digits and ''-'', because a Service is named after it: choose
            another name'
          optionalOldSelf: true
          reason: FieldValueForbidden
          rule: oldSelf.hasValue() || self.metadata.name.matches('^[a-z][-a-z0-9]*$')
    served: true
    storage: false
    subresources:
      status: {}
  - additionalPrinterColumns:
    - jsonPath: .status.phase
      name: Phase
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Summary
      type: string
    - jsonPath: .status.versions.reconciled
      name: Version
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    deprecated: true
    deprecationWarning: datapower.ibm.com/v1beta2 DataPowerService is deprecated;
      use datapower.ibm.com/v1beta3 DataPowerService
    name: v1beta2
    schema:
      openAPIV3Schema:
        description: DataPowerService is a set of IBM DataPower Gateway pods that
          share one configuration.
        properties:
          apiVersion:
            description: |-
              APIVersion defines the versioned schema of this representation of an object.
              Servers should convert recognized schemas to the latest internal value, and
              may reject unrecognized values.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
            type: string
          kind:
            description: |-
              Kind is a string value representing the REST resource this object represents.
              Servers may infer this from the endpoint the client submits requests to.
              Cannot be updated.
              In CamelCase.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
            type: string
          metadata:
            type: object
          spec:
            description: Spec is the desired state.
            properties:
              affinity:
                description: |-
                  Affinity of the pods.
                  The fields are those of a pod's affinity. This API version does not describe them, to keep the CRD small.
                type: object
                x-kubernetes-preserve-unknown-fields: true
              annotations:
                additionalProperties:
                  type: string
                description: Annotations of the pods.
                maxProperties: 1000
                type: object
                x-kubernetes-validations:
                - message: 'annotations must not set keys of the form datapower.ibm.com/*.reconciled:
                    the operator keeps content hashes there; use a key of your own
                    to start a rollout'
                  reason: FieldValueForbidden
                  rule: self.all(key, !(key.startsWith('datapower.ibm.com/') && key.endsWith('.reconciled')))
              debug:
                description: |-
                  Debug makes the operator's start script log each step.
                  Default: false.
                type: boolean
              domains:
                description: Domains of the gateways and their configuration.
                items:
                  description: Domain is a DataPower domain and its configuration.
                  properties:
                    certs:
                      description: Certs are certificates and keys for the domain.
                      items:
                        description: Cert is a Secret whose keys become certificate
                          and key files.
                        properties:
                          certType:
                            description: 'CertType is usrcerts for the domain''s own
                              cert: directory, or sharedcerts for the directory that
                              all domains see.'
                            enum:
                            - sharedcerts
                            - usrcerts
                            type: string
                          secret:
                            description: |-
                              Secret names the Secret.
                              Every key becomes a file.
                              A change of the Secret starts a rollout.
                            minLength: 1
                            type: string
                          subPath:
                            description: |-
                              SubPath is a directory below the domain's own cert: directory.
                              It is relative and has no '..' segment.
                              Default: the directory itself.
                            maxLength: 128
                            type: string
                            x-kubernetes-validations:
                            - message: 'subPath must be relative and must not contain
                                a ''..'' segment: name a directory below cert:///'
                              rule: '!self.startsWith(''/'') && !(''/'' + self + ''/'').contains(''/../'')'
                        required:
                        - certType
                        - secret
                        type: object
                        x-kubernetes-validations:
                        - fieldPath: .subPath
                          message: 'subPath is allowed only with certType usrcerts:
                            remove subPath or use usrcerts'
                          reason: FieldValueForbidden
                          rule: '!has(self.subPath) || self.subPath.size() == 0 ||
                            self.certType == ''usrcerts'''
                      maxItems: 100
                      type: array
                      x-kubernetes-list-type: atomic
                    dpApp:
                      description: DPApp is the configuration and the files of the
                        domain.
                      properties:
                        config:
                          description: Config names ConfigMaps with .cfg files, which
                            are read in this order.
                          items:
                            minLength: 1
                            type: string
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                        local:
                          description: Local names ConfigMaps that hold a .tar.gz
                            file each, which is unpacked into local:///.
                          items:
                            minLength: 1
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                      required:
                      - config
                      type: object
                    name:
                      description: 'Name of the domain: letters, digits, ''_'', ''-''
                        and ''.''.'
                      maxLength: 253
                      minLength: 1
                      pattern: ^[a-zA-Z0-9_.-]+$
                      type: string
                      x-kubernetes-validations:
                      - message: 'name must not be ''.'' or ''..'', because a directory
                          is named after the domain: choose another name'
                        rule: self != '.' && self != '..'
                  required:
                  - name
                  type: object
                maxItems: 500
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              env:
                description: |-
                  Env adds environment variables to the DataPower container.
                  If several entries have the same name, the last one is used.
                items:
                  description: EnvVar represents an environment variable present in
                    a Container.
                  properties:
                    name:
                      description: |-
                        Name of the environment variable.
                        May consist of any printable ASCII characters except '='.
                      type: string
                    value:
                      description: |-
                        Variable references $(VAR_NAME) are expanded
                        using the previously defined environment variables in the container and
                        any service environment variables. If a variable cannot be resolved,
                        the reference in the input string will be unchanged. Double $$ are reduced
                        to a single $, which allows for escaping the $(VAR_NAME) syntax: i.e.
                        "$$(VAR_NAME)" will produce the string literal "$(VAR_NAME)".
                        Escaped references will never be expanded, regardless of whether the variable
                        exists or not.
                        Defaults to "".
                      type: string
                    valueFrom:
                      description: Source for the environment variable's value. Cannot
                        be used if value is not empty.
                      properties:
                        configMapKeyRef:
                          description: Selects a key of a ConfigMap.
                          properties:
                            key:
                              description: |-
                                The key to select from the ConfigMap's Data field.
                                Keys in the BinaryData field are not currently propagated to container env vars.
                              type: string
                            name:
                              default: ""
                              description: |-
                                Name of the referent.
                                This field is effectively required, but due to backwards compatibility is
                                allowed to be empty. Instances of this type with an empty value here are
                                almost certainly wrong.
                                More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names
                              type: string
                            optional:
                              description: Specify whether the ConfigMap or its key
                                must be defined
                              type: boolean
                          required:
                          - key
                          type: object
                          x-kubernetes-map-type: atomic
                        fieldRef:
                          description: |-
                            Selects a field of the pod: supports metadata.name, metadata.namespace, `metadata.labels['<KEY>']`, `metadata.annotations['<KEY>']`,
                            spec.nodeName, spec.serviceAccountName, status.hostIP, status.podIP, status.podIPs.
                          properties:
                            apiVersion:
                              description: Version of the schema the FieldPath is
                                written in terms of, defaults to "v1".
                              type: string
                            fieldPath:
                              description: Path of the field to select in the specified
                                API version.
                              type: string
                          required:
                          - fieldPath
                          type: object
                          x-kubernetes-map-type: atomic
                        fileKeyRef:
                          description: |-
                            FileKeyRef selects a key of the env file.
                            Requires the EnvFiles feature gate to be enabled.
                          properties:
                            key:
                              description: |-
                                The key within the env file. An invalid key will prevent the pod from starting.
                                The keys defined within a source may consist of any printable ASCII characters except '='.
                                During Alpha stage of the EnvFiles feature gate, the key size is limited to 128 characters.
                              type: string
                            optional:
                              default: false
                              description: |-
                                Specify whether the file or its key must be defined. If the file or key
                                does not exist, then the env var is not published.
                                If optional is set to true and the specified key does not exist,
                                the environment variable will not be set in the Pod's containers.

                                If optional is set to false and the specified key does not exist,
                                an error will be returned during Pod creation.
                              type: boolean
                            path:
                              description: |-
                                The path within the volume from which to select the file.
                                Must be relative and may not contain the '..' path or start with '..'.
                              type: string
                            volumeName:
                              description: The name of the volume mount containing
                                the env file.
                              type: string
                          required:
                          - key
                          - path
                          - volumeName
                          type: object
                          x-kubernetes-map-type: atomic
                        resourceFieldRef:
                          description: |-
                            Selects a resource of the container: only resources limits and requests
                            (limits.cpu, limits.memory, limits.ephemeral-storage, requests.cpu, requests.memory and requests.ephemeral-storage) are currently supported.
                          properties:
                            containerName:
                              description: 'Container name: required for volumes,
                                optional for env vars'
                              type: string
                            divisor:
                              anyOf:
                              - type: integer
                              - type: string
                              description: Specifies the output format of the exposed
                                resources, defaults to "1"
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            resource:
                              description: 'Required: resource to select'
                              type: string
                          required:
                          - resource
                          type: object
                          x-kubernetes-map-type: atomic
                        secretKeyRef:
                          description: Selects a key of a secret in the pod's namespace
                          properties:
                            key:
                              description: The key of the secret to select from.  Must
                                be a valid secret key.
                              type: string
                            name:
                              default: ""
                              description: |-
                                Name of the referent.
                                This field is effectively required, but due to backwards compatibility is
                                allowed to be empty. Instances of this type with an empty value here are
                                almost certainly wrong.
                                More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names
                              type: string
                            optional:
                              description: Specify whether the Secret or its key must
                                be defined
                              type: boolean
                          required:
                          - key
                          type: object
                          x-kubernetes-map-type: atomic
                      type: object
                  required:
                  - name
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              extraExe:
                description: ExtraExe names ConfigMaps whose keys become executable
                  files in /usr/local/extra.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              image:
                description: Image replaces the image that version and license.use
                  select.
                minLength: 1
                type: string
              imagePullSecrets:
                description: ImagePullSecrets names Secrets of type kubernetes.io/dockerconfigjson.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              initCmds:
                description: InitCmds are shell commands that run before DataPower
                  starts.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              labels:
                additionalProperties:
                  type: string
                description: Labels of the pods.
                type: object
                x-kubernetes-validations:
                - message: 'labels must not set datapower.ibm.com/service: the StatefulSet
                    selects its pods by it; use another key'
                  reason: FieldValueForbidden
                  rule: '!(''datapower.ibm.com/service'' in self)'
              license:
                description: License accepts the licence.
                properties:
                  accept:
                    description: Accept must be true.
                    type: boolean
                    x-kubernetes-validations:
                    - message: 'license.accept must be true: accept the licence of
                        the chosen version and use to run DataPower'
                      reason: FieldValueForbidden
                      rule: self
                  use:
                    description: Use selects the edition of DataPower.
                    enum:
                    - production
                    - nonproduction
                    - developers
                    - developers-limited
                    type: string
                required:
                - accept
                - use
                type: object
              lifecycle:
                description: Lifecycle hooks of the DataPower container.
                properties:
                  postStart:
                    description: |-
                      PostStart is called immediately after a container is created. If the handler fails,
                      the container is terminated and restarted according to its restart policy.
                      Other management of the container blocks until the hook completes.
                      More info: https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/#container-hooks
                    properties:
                      exec:
                        description: Exec specifies a command to execute in the container.
                        properties:
                          command:
                            description: |-
                              Command is the command line to execute inside the container, the working directory for the
                              command  is root ('/') in the container's filesystem. The command is simply exec'd, it is
                              not run inside a shell, so traditional shell instructions ('|', etc) won't work. To use
                              a shell, you need to explicitly call out to that shell.
                              Exit status of 0 is treated as live/healthy and non-zero is unhealthy.
                            items:
                              type: string
                            type: array
                            x-kubernetes-list-type: atomic
                        type: object
                      httpGet:
                        description: HTTPGet specifies an HTTP GET request to perform.
                        properties:
                          host:
                            description: |-
                              Host name to connect to, defaults to the pod IP. You probably want to set
                              "Host" in httpHeaders instead.
                            type: string
                          httpHeaders:
                            description: Custom headers to set in the request. HTTP
                              allows repeated headers.
                            items:
                              description: HTTPHeader describes a custom header to
                                be used in HTTP probes
                              properties:
                                name:
                                  description: |-
                                    The header field name.
                                    This will be canonicalized upon output, so case-variant names will be understood as the same header.
                                  type: string
                                value:
                                  description: The header field value
                                  type: string
                              required:
                              - name
                              - value
                              type: object
                            type: array
                            x-kubernetes-list-type: atomic
                          path:
                            description: Path to access on the HTTP server.
                            type: string
                          port:
                            anyOf:
                            - type: integer
                            - type: string
                            description: |-
                              Name or number of the port to access on the container.
                              Number must be in the range 1 to 65535.
                              Name must be an IANA_SVC_NAME.
                            x-kubernetes-int-or-string: true
                          protocol:
                            description: |-
                              Protocol selects the wire protocol for the probe connection.
                              Nil defaults to HTTP/1.1.
                            type: string
                          scheme:
                            description: |-
                              Scheme to use for connecting to the host.
                              Defaults to HTTP.
                            type: string
                        required:
                        - port
                        type: object
                      sleep:
                        description: Sleep represents a duration that the container
                          should sleep.
                        properties:
                          seconds:
                            description: Seconds is the number of seconds to sleep.
                            format: int64
                            type: integer
                        required:
                        - seconds
                        type: object
                      tcpSocket:
                        description: |-
                          Deprecated. TCPSocket is NOT supported as a LifecycleHandler and kept
                          for backward compatibility. There is no validation of this field and
                          lifecycle hooks will fail at runtime when it is specified.
                        properties:
                          host:
                            description: 'Optional: Host name to connect to, defaults
                              to the pod IP.'
                            type: string
                          port:
                            anyOf:
                            - type: integer
                            - type: string
                            description: |-
                              Number or name of the port to access on the container.
                              Number must be in the range 1 to 65535.
                              Name must be an IANA_SVC_NAME.
                            x-kubernetes-int-or-string: true
                        required:
                        - port
                        type: object
                    type: object
                  preStop:
                    description: |-
                      PreStop is called immediately before a container is terminated due to an
                      API request or management event such as liveness/startup probe failure,
                      preemption, resource contention, etc. The handler is not called if the
                      container crashes or exits. The Pod's termination grace period countdown begins before the
                      PreStop hook is executed. Regardless of the outcome of the handler, the
                      container will eventually terminate within the Pod's termination grace
                      period (unless delayed by finalizers). Other management of the container blocks until the hook completes
                      or until the termination grace period is reached.
                      More info: https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/#container-hooks
                    properties:
                      exec:
                        description: Exec specifies a command to execute in the container.
                        properties:
                          command:
                            description: |-
                              Command is the command line to execute inside the container, the working directory for the
                              command  is root ('/') in the container's filesystem. The command is simply exec'd, it is
                              not run inside a shell, so traditional shell instructions ('|', etc) won't work. To use
                              a shell, you need to explicitly call out to that shell.
                              Exit status of 0 is treated as live/healthy and non-zero is unhealthy.
                            items:
                              type: string
                            type: array
                            x-kubernetes-list-type: atomic
                        type: object
                      httpGet:
                        description: HTTPGet specifies an HTTP GET request to perform.
                        properties:
                          host:
                            description: |-
                              Host name to connect to, defaults to the pod IP. You probably want to set
                              "Host" in httpHeaders instead.
                            type: string
                          httpHeaders:
                            description: Custom headers to set in the request. HTTP
                              allows repeated headers.
                            items:
                              description: HTTPHeader describes a custom header to
                                be used in HTTP probes
                              properties:
                                name:
                                  description: |-
                                    The header field name.
                                    This will be canonicalized upon output, so case-variant names will be understood as the same header.
                                  type: string
                                value:
                                  description: The header field value
                                  type: string
                              required:
                              - name
                              - value
                              type: object
                            type: array
                            x-kubernetes-list-type: atomic
                          path:
                            description: Path to access on the HTTP server.
                            type: string
                          port:
                            anyOf:
                            - type: integer
                            - type: string
                            description: |-
                              Name or number of the port to access on the container.
                              Number must be in the range 1 to 65535.
                              Name must be an IANA_SVC_NAME.
                            x-kubernetes-int-or-string: true
                          protocol:
                            description: |-
                              Protocol selects the wire protocol for the probe connection.
                              Nil defaults to HTTP/1.1.
                            type: string
                          scheme:
                            description: |-
                              Scheme to use for connecting to the host.
                              Defaults to HTTP.
                            type: string
                        required:
                        - port
                        type: object
                      sleep:
                        description: Sleep represents a duration that the container
                          should sleep.
                        properties:
                          seconds:
                            description: Seconds is the number of seconds to sleep.
                            format: int64
                            type: integer
                        required:
                        - seconds
                        type: object
                      tcpSocket:
                        description: |-
                          Deprecated. TCPSocket is NOT supported as a LifecycleHandler and kept
                          for backward compatibility. There is no validation of this field and
                          lifecycle hooks will fail at runtime when it is specified.
                        properties:
                          host:
                            description: 'Optional: Host name to connect to, defaults
                              to the pod IP.'
                            type: string
                          port:
                            anyOf:
                            - type: integer
                            - type: string
                            description: |-
                              Number or name of the port to access on the container.
                              Number must be in the range 1 to 65535.
                              Name must be an IANA_SVC_NAME.
                            x-kubernetes-int-or-string: true
                        required:
                        - port
                        type: object
                    type: object
                  stopSignal:
                    description: |-
                      StopSignal defines which signal will be sent to a container when it is being stopped.
                      If not specified, the default is defined by the container runtime in use.
                      StopSignal can only be set for Pods with a non-empty .spec.os.name
                    type: string
                type: object
              livenessProbe:
                description: LivenessProbe of the DataPower container.
                properties:
                  exec:
                    description: Exec specifies a command to execute in the container.
                    properties:
                      command:
                        description: |-
                          Command is the command line to execute inside the container, the working directory for the
                          command  is root ('/') in the container's filesystem. The command is simply exec'd, it is
                          not run inside a shell, so traditional shell instructions ('|', etc) won't work. To use
                          a shell, you need to explicitly call out to that shell.
                          Exit status of 0 is treated as live/healthy and non-zero is unhealthy.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  failureThreshold:
                    description: |-
                      Minimum consecutive failures for the probe to be considered failed after having succeeded.
                      Defaults to 3. Minimum value is 1.
                    format: int32
                    type: integer
                  grpc:
                    description: GRPC specifies a GRPC HealthCheckRequest.
                    properties:
                      mode:
                        description: |-
                          mode specifies the connection mode for the gRPC health probe.
                          Set to "TLS" to use TLS without certificate verification.
                          Set to "Plaintext" to use a plaintext (insecure) connection explicitly.
                          If not specified, the probe uses a plaintext (insecure) connection.
                        type: string
                      port:
                        description: Port number of the gRPC service. Number must
                          be in the range 1 to 65535.
                        format: int32
                        type: integer
                      service:
                        default: ""
                        description: |-
                          Service is the name of the service to place in the gRPC HealthCheckRequest
                          (see https://github.com/grpc/grpc/blob/master/doc/health-checking.md).

                          If this is not specified, the default behavior is defined by gRPC.
                        type: string
                    required:
                    - port
                    type: object
                  httpGet:
                    description: HTTPGet specifies an HTTP GET request to perform.
                    properties:
                      host:
                        description: |-
                          Host name to connect to, defaults to the pod IP. You probably want to set
                          "Host" in httpHeaders instead.
                        type: string
                      httpHeaders:
                        description: Custom headers to set in the request. HTTP allows
                          repeated headers.
                        items:
                          description: HTTPHeader describes a custom header to be
                            used in HTTP probes
                          properties:
                            name:
                              description: |-
                                The header field name.
                                This will be canonicalized upon output, so case-variant names will be understood as the same header.
                              type: string
                            value:
                              description: The header field value
                              type: string
                          required:
                          - name
                          - value
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      path:
                        description: Path to access on the HTTP server.
                        type: string
                      port:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          Name or number of the port to access on the container.
                          Number must be in the range 1 to 65535.
                          Name must be an IANA_SVC_NAME.
                        x-kubernetes-int-or-string: true
                      protocol:
                        description: |-
                          Protocol selects the wire protocol for the probe connection.
                          Nil defaults to HTTP/1.1.
                        type: string
                      scheme:
                        description: |-
                          Scheme to use for connecting to the host.
                          Defaults to HTTP.
                        type: string
                    required:
                    - port
                    type: object
                  initialDelaySeconds:
                    description: |-
                      Number of seconds after the container has started before liveness probes are initiated.
                      More info: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes
                    format: int32
                    type: integer
                  periodSeconds:
                    description: |-
                      How often (in seconds) to perform the probe.
                      Default to 10 seconds. Minimum value is 1.
                    format: int32
                    type: integer
                  successThreshold:
                    description: |-
                      Minimum consecutive successes for the probe to be considered successful after having failed.
                      Defaults to 1. Must be 1 for liveness and startup. Minimum value is 1.
                    format: int32
                    type: integer
                  tcpSocket:
                    description: TCPSocket specifies a connection to a TCP port.
                    properties:
                      host:
                        description: 'Optional: Host name to connect to, defaults
                          to the pod IP.'
                        type: string
                      port:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          Number or name of the port to access on the container.
                          Number must be in the range 1 to 65535.
                          Name must be an IANA_SVC_NAME.
                        x-kubernetes-int-or-string: true
                    required:
                    - port
                    type: object
                  terminationGracePeriodSeconds:
                    description: |-
                      Optional duration in seconds the pod needs to terminate gracefully upon probe failure.
                      The grace period is the duration in seconds after the processes running in the pod are sent
                      a termination signal and the time when the processes are forcibly halted with a kill signal.
                      Set this value longer than the expected cleanup time for your process.
                      If this value is nil, the pod's terminationGracePeriodSeconds will be used. Otherwise, this
                      value overrides the value provided by the pod spec.
                      Value must be non-negative integer. The value zero indicates stop immediately via
                      the kill signal (no opportunity to shut down).
                      This is a beta field and requires enabling ProbeTerminationGracePeriod feature gate.
                      Minimum value is 1. spec.terminationGracePeriodSeconds is used if unset.
                    format: int64
                    type: integer
                  timeoutSeconds:
                    description: |-
                      Number of seconds after which the probe times out.
                      Defaults to 1 second. Minimum value is 1.
                      More info: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes
                    format: int32
                    type: integer
                type: object
              nodeSelector:
                additionalProperties:
                  type: string
                description: NodeSelector of the pods.
                type: object
              odTracing:
                description: |-
                  ODTracing set up tracing for Cloud Pak for Integration.

                  Deprecated: accepted and ignored.
                  DataPower no longer has this feature.
                properties:
                  agent:
                    description: |-
                      Agent held the probes of the agent.
                      Deprecated: accepted and ignored.
                    properties:
                      livenessProbe:
                        description: |-
                          LivenessProbe of the container.
                          Deprecated: accepted and ignored.
                        properties:
                          failureThreshold:
                            description: |-
                              FailureThreshold of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          initialDelaySeconds:
                            description: |-
                              InitialDelaySeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          periodSeconds:
                            description: |-
                              PeriodSeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          timeoutSeconds:
                            description: |-
                              TimeoutSeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                        type: object
                      readinessProbe:
                        description: |-
                          ReadinessProbe of the container.
                          Deprecated: accepted and ignored.
                        properties:
                          failureThreshold:
                            description: |-
                              FailureThreshold of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          initialDelaySeconds:
                            description: |-
                              InitialDelaySeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          periodSeconds:
                            description: |-
                              PeriodSeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          timeoutSeconds:
                            description: |-
                              TimeoutSeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                        type: object
                    type: object
                  collector:
                    description: |-
                      Collector held the probes of the collector.
                      Deprecated: accepted and ignored.
                    properties:
                      livenessProbe:
                        description: |-
                          LivenessProbe of the container.
                          Deprecated: accepted and ignored.
                        properties:
                          failureThreshold:
                            description: |-
                              FailureThreshold of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          initialDelaySeconds:
                            description: |-
                              InitialDelaySeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          periodSeconds:
                            description: |-
                              PeriodSeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          timeoutSeconds:
                            description: |-
                              TimeoutSeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                        type: object
                      readinessProbe:
                        description: |-
                          ReadinessProbe of the container.
                          Deprecated: accepted and ignored.
                        properties:
                          failureThreshold:
                            description: |-
                              FailureThreshold of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          initialDelaySeconds:
                            description: |-
                              InitialDelaySeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          periodSeconds:
                            description: |-
                              PeriodSeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          timeoutSeconds:
                            description: |-
                              TimeoutSeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                        type: object
                    type: object
                  enabled:
                    description: |-
                      Enabled switched tracing on.
                      Deprecated: accepted and ignored.
                    type: boolean
                  imageAgent:
                    description: |-
                      ImageAgent was the agent's image.
                      Deprecated: accepted and ignored.
                    minLength: 1
                    type: string
                  imageCollector:
                    description: |-
                      ImageCollector was the collector's image.
                      Deprecated: accepted and ignored.
                    minLength: 1
                    type: string
                  imagePullPolicy:
                    description: |-
                      ImagePullPolicy of both images.
                      Deprecated: accepted and ignored.
                    type: string
                  odTracingDataHostname:
                    description: |-
                      ODTracingDataHostname was the host of the data store.
                      Deprecated: accepted and ignored.
                    minLength: 1
                    type: string
                  odTracingRegistrationHostname:
                    description: |-
                      ODTracingRegistrationHostname was the host of the registration.
                      Deprecated: accepted and ignored.
                    minLength: 1
                    type: string
                required:
                - enabled
                - imageAgent
                - imageCollector
                - imagePullPolicy
                - odTracingDataHostname
                - odTracingRegistrationHostname
                type: object
              podManagementPolicy:
                description: |-
                  PodManagementPolicy of the StatefulSet.
                  Default: Parallel.
                  Cannot be changed later.
                enum:
                - Parallel
                - OrderedReady
                type: string
              readinessProbe:
                description: ReadinessProbe of the DataPower container.
                properties:
                  exec:
                    description: Exec specifies a command to execute in the container.
                    properties:
                      command:
                        description: |-
                          Command is the command line to execute inside the container, the working directory for the
                          command  is root ('/') in the container's filesystem. The command is simply exec'd, it is
                          not run inside a shell, so traditional shell instructions ('|', etc) won't work. To use
                          a shell, you need to explicitly call out to that shell.
                          Exit status of 0 is treated as live/healthy and non-zero is unhealthy.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  failureThreshold:
                    description: |-
                      Minimum consecutive failures for the probe to be considered failed after having succeeded.
                      Defaults to 3. Minimum value is 1.
                    format: int32
                    type: integer
                  grpc:
                    description: GRPC specifies a GRPC HealthCheckRequest.
                    properties:
                      mode:
                        description: |-
                          mode specifies the connection mode for the gRPC health probe.
                          Set to "TLS" to use TLS without certificate verification.
                          Set to "Plaintext" to use a plaintext (insecure) connection explicitly.
                          If not specified, the probe uses a plaintext (insecure) connection.
                        type: string
                      port:
                        description: Port number of the gRPC service. Number must
                          be in the range 1 to 65535.
                        format: int32
                        type: integer
                      service:
                        default: ""
                        description: |-
                          Service is the name of the service to place in the gRPC HealthCheckRequest
                          (see https://github.com/grpc/grpc/blob/master/doc/health-checking.md).

                          If this is not specified, the default behavior is defined by gRPC.
                        type: string
                    required:
                    - port
                    type: object
                  httpGet:
                    description: HTTPGet specifies an HTTP GET request to perform.
                    properties:
                      host:
                        description: |-
                          Host name to connect to, defaults to the pod IP. You probably want to set
                          "Host" in httpHeaders instead.
                        type: string
                      httpHeaders:
                        description: Custom headers to set in the request. HTTP allows
                          repeated headers.
                        items:
                          description: HTTPHeader describes a custom header to be
                            used in HTTP probes
                          properties:
                            name:
                              description: |-
                                The header field name.
                                This will be canonicalized upon output, so case-variant names will be understood as the same header.
                              type: string
                            value:
                              description: The header field value
                              type: string
                          required:
                          - name
                          - value
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      path:
                        description: Path to access on the HTTP server.
                        type: string
                      port:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          Name or number of the port to access on the container.
                          Number must be in the range 1 to 65535.
                          Name must be an IANA_SVC_NAME.
                        x-kubernetes-int-or-string: true
                      protocol:
                        description: |-
                          Protocol selects the wire protocol for the probe connection.
                          Nil defaults to HTTP/1.1.
                        type: string
                      scheme:
                        description: |-
                          Scheme to use for connecting to the host.
                          Defaults to HTTP.
                        type: string
                    required:
                    - port
                    type: object
                  initialDelaySeconds:
                    description: |-
                      Number of seconds after the container has started before liveness probes are initiated.
                      More info: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes
                    format: int32
                    type: integer
                  periodSeconds:
                    description: |-
                      How often (in seconds) to perform the probe.
                      Default to 10 seconds. Minimum value is 1.
                    format: int32
                    type: integer
                  successThreshold:
                    description: |-
                      Minimum consecutive successes for the probe to be considered successful after having failed.
                      Defaults to 1. Must be 1 for liveness and startup. Minimum value is 1.
                    format: int32
                    type: integer
                  tcpSocket:
                    description: TCPSocket specifies a connection to a TCP port.
                    properties:
                      host:
                        description: 'Optional: Host name to connect to, defaults
                          to the pod IP.'
                        type: string
                      port:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          Number or name of the port to access on the container.
                          Number must be in the range 1 to 65535.
                          Name must be an IANA_SVC_NAME.
                        x-kubernetes-int-or-string: true
                    required:
                    - port
                    type: object
                  terminationGracePeriodSeconds:
                    description: |-
                      Optional duration in seconds the pod needs to terminate gracefully upon probe failure.
                      The grace period is the duration in seconds after the processes running in the pod are sent
                      a termination signal and the time when the processes are forcibly halted with a kill signal.
                      Set this value longer than the expected cleanup time for your process.
                      If this value is nil, the pod's terminationGracePeriodSeconds will be used. Otherwise, this
                      value overrides the value provided by the pod spec.
                      Value must be non-negative integer. The value zero indicates stop immediately via
                      the kill signal (no opportunity to shut down).
                      This is a beta field and requires enabling ProbeTerminationGracePeriod feature gate.
                      Minimum value is 1. spec.terminationGracePeriodSeconds is used if unset.
                    format: int64
                    type: integer
                  timeoutSeconds:
                    description: |-
                      Number of seconds after which the probe times out.
                      Defaults to 1 second. Minimum value is 1.
                      More info: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes
                    format: int32
                    type: integer
                type: object
              replicas:
                default: 1
                description: Replicas is the number of gateway pods.
                format: int32
                minimum: 0
                type: integer
              resources:
                description: Resources of the DataPower container.
                properties:
                  limits:
                    description: |-
                      Limits are the maximum resources that the container may use.
                      The CPU limit equals the request.
                    properties:
                      memory:
                        description: Memory, for example 8Gi.
                        type: string
                    type: object
                  requests:
                    description: Requests are the resources that are reserved for
                      the container.
                    properties:
                      cpu:
                        anyOf:
                        - type: integer
                        - type: string
                        description: CPU request and limit.
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        x-kubernetes-int-or-string: true
                      memory:
                        description: Memory, for example 4Gi.
                        type: string
                    type: object
                type: object
              serviceAccountName:
                description: |-
                  ServiceAccountName of the pods.
                  Default: a ServiceAccount that the operator creates.
                type: string
              storage:
                description: |-
                  Storage of the pods.
                  Persistent entries cannot be added, removed or changed later.
                items:
                  description: Storage is a volume of every pod.
                  properties:
                    class:
                      description: |-
                        Class of persistent storage: the name of a StorageClass.
                        Default: the cluster's default StorageClass.
                      maxLength: 253
                      type: string
                    deleteClaim:
                      description: |-
                        DeleteClaim deletes the PVCs of this storage when the DataPowerService is deleted.
                        You can change it at any time. Hibernating or stopping the service never deletes a PVC.
                        Default: false.
                      type: boolean
                    path:
                      description: Path in the container, for example /opt/ibm/datapower/drouter/config.
                      maxLength: 1024
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: 'path must be absolute: begin it with /'
                        rule: self == '' || self.startsWith('/')
                      - message: 'path must not contain '':'', because Kubernetes
                          refuses such a mount: choose another directory'
                        rule: '!self.contains('':'')'
                    selector:
                      description: Selector restricts persistent storage to volumes
                        with these labels.
                      properties:
                        matchExpressions:
                          description: matchExpressions is a list of label selector
                            requirements. The requirements are ANDed.
                          items:
                            description: |-
                              A label selector requirement is a selector that contains values, a key, and an operator that
                              relates the key and values.
                            properties:
                              key:
                                description: key is the label key that the selector
                                  applies to.
                                type: string
                              operator:
                                description: |-
                                  operator represents a key's relationship to a set of values.
                                  Valid operators are In, NotIn, Exists and DoesNotExist.
                                type: string
                              values:
                                description: |-
                                  values is an array of string values. If the operator is In or NotIn,
                                  the values array must be non-empty. If the operator is Exists or DoesNotExist,
                                  the values array must be empty. This array is replaced during a strategic
                                  merge patch.
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                            required:
                            - key
                            - operator
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                        matchLabels:
                          additionalProperties:
                            type: string
                          description: |-
                            matchLabels is a map of {key,value} pairs. A single {key,value} in the matchLabels
                            map is equivalent to an element of matchExpressions, whose key field is "key", the
                            operator is "In", and the values array contains only "value". The requirements are ANDed.
                          type: object
                      type: object
                      x-kubernetes-map-type: atomic
                    size:
                      anyOf:
                      - type: integer
                      - type: string
                      description: |-
                        Size of the volume.
                        Persistent storage requires a size. For ephemeral storage, the size is a limit.
                        Raising it expands the PVCs, if their StorageClass allows that.
                      pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                      x-kubernetes-int-or-string: true
                    type:
                      description: Type is ephemeral for a directory that lives as
                        long as its pod, or persistent for one PVC for each pod.
                      enum:
                      - ephemeral
                      - persistent
                      type: string
                    volumeMode:
                      description: |-
                        VolumeMode was the mode of the volume.

                        Deprecated: accepted and ignored.
                        The mode is always Filesystem.
                        Since 1.2.
                      type: string
                  required:
                  - path
                  - type
                  type: object
                  x-kubernetes-validations:
                  - fieldPath: .size
                    message: 'size is required when type is persistent: say how much
                      storage to claim, for example 5Gi'
                    reason: FieldValueRequired
                    rule: self.type != 'persistent' || has(self.size)
                  - fieldPath: .class
                    message: 'class of persistent storage must not change: undo the
                      edit; docs/guides/persistence.md shows how to change storage
                      and keep the data'
                    reason: FieldValueForbidden
                    rule: self.type != 'persistent' || oldSelf.type != 'persistent'
                      || (has(self.class) == has(oldSelf.class) && (!has(self.class)
                      || self.class == oldSelf.class))
                  - fieldPath: .selector
                    message: 'selector of persistent storage must not change: undo
                      the edit; docs/guides/persistence.md shows how to change storage
                      and keep the data'
                    reason: FieldValueForbidden
                    rule: self.type != 'persistent' || oldSelf.type != 'persistent'
                      || (has(self.selector) == has(oldSelf.selector) && (!has(self.selector)
                      || self.selector == oldSelf.selector))
                maxItems: 24
                type: array
                x-kubernetes-list-map-keys:
                - path
                x-kubernetes-list-type: map
              tolerations:
                description: Tolerations of the pods.
                items:
                  description: |-
                    The pod this Toleration is attached to tolerates any taint that matches
                    the triple <key,value,effect> using the matching operator <operator>.
                  properties:
                    effect:
                      description: |-
                        Effect indicates the taint effect to match. Empty means match all taint effects.
                        When specified, allowed values are NoSchedule, PreferNoSchedule and NoExecute.
                      type: string
                    key:
                      description: |-
                        Key is the taint key that the toleration applies to. Empty means match all taint keys.
                        If the key is empty, operator must be Exists; this combination means to match all values and all keys.
                      type: string
                    operator:
                      description: |-
                        Operator represents a key's relationship to the value.
                        Valid operators are Exists, Equal, Lt, and Gt. Defaults to Equal.
                        Exists is equivalent to wildcard for value, so that a pod can
                        tolerate all taints of a particular category.
                        Lt and Gt perform numeric comparisons (requires feature gate TaintTolerationComparisonOperators).
                      type: string
                    tolerationSeconds:
                      description: |-
                        TolerationSeconds represents the period of time the toleration (which must be
                        of effect NoExecute, otherwise this field is ignored) tolerates the taint. By default,
                        it is not set, which means tolerate the taint forever (do not evict). Zero and
                        negative values will be treated as 0 (evict immediately) by the system.
                      format: int64
                      type: integer
                    value:
                      description: |-
                        Value is the taint value the toleration matches to.
                        If the operator is Exists, the value should be empty, otherwise just a regular string.
                      type: string
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              users:
                description: |-
                  Users of the gateways.
                  Default: the privileged user admin, whose password is in the Secret admin-credentials.
                items:
                  description: User is a user of the gateways.
                  properties:
                    accessLevel:
                      description: AccessLevel is privileged for all permissions,
                        or group-defined for the permissions of the user's group.
                      enum:
                      - group-defined
                      - privileged
                      type: string
                    group:
                      description: |-
                        Group of a user whose accessLevel is group-defined.
                        The configuration of the domain "default" must define it.
                        Ignored for privileged users.
                      maxLength: 253
                      type: string
                    name:
                      description: |-
                        Name of the user.
                        It must not contain control characters, double quotes or backslashes.
                        DataPower's convention for names is letters, digits, '_', '-' and '.'.
                      maxLength: 253
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: 'name must not contain control characters, double
                          quotes or backslashes: use letters, digits, ''_'', ''-''
                          and ''.'''
                        rule: '!self.matches(r''[\p{Cc}"\\]'')'
                    passwordKey:
                      description: |-
                        PasswordKey names another key with the clear-text password.
                        The key password-hashed is then ignored.
                      maxLength: 253
                      pattern: ^[-._a-zA-Z0-9]+$
                      type: string
                    passwordSecret:
                      description: |-
                        PasswordSecret names the Secret with the password.
                        The Secret needs the key password-hashed with a crypt(3) hash, or the key password with clear text.
                        The hash is preferred. The optional keys salt and method say how clear text is hashed.
                        A change of the Secret starts a rollout.
                        The operator needs a clear-text password to log in to the gateways.
                      minLength: 1
                      type: string
                  required:
                  - accessLevel
                  - name
                  - passwordSecret
                  type: object
                  x-kubernetes-validations:
                  - fieldPath: .group
                    message: 'group is required when accessLevel is group-defined:
                      name a user group of the default domain'
                    reason: FieldValueRequired
                    rule: self.accessLevel != 'group-defined' || (has(self.group)
                      && self.group.size() > 0)
                maxItems: 1000
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              version:
                description: 'Version of DataPower: an exact version or a channel.'
                minLength: 1
                type: string
            required:
            - license
            - version
            type: object
            x-kubernetes-validations:
            - fieldPath: .storage
              message: 'persistent storage must not be added to an existing service:
                undo the edit; docs/guides/persistence.md shows how to change storage
                and keep the data'
              reason: FieldValueForbidden
              rule: '!has(self.storage) || self.storage.all(s, s.type != ''persistent''
                || (has(oldSelf.storage) && oldSelf.storage.exists(o, o.type == ''persistent''
                && o.path == s.path)))'
            - fieldPath: .storage
              message: 'persistent storage must not be removed from an existing service:
                undo the edit; docs/guides/persistence.md shows how to change storage
                and keep the data'
              reason: FieldValueForbidden
              rule: '!has(oldSelf.storage) || oldSelf.storage.all(o, o.type != ''persistent''
                || (has(self.storage) && self.storage.exists(s, s.type == ''persistent''
                && s.path == o.path)))'
          status:
            description: |-
              Status is the observed state.
              Only the operator writes it.
            properties:
              conditions:
                description: Conditions as in v1beta3.
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: |-
                        lastTransitionTime is the last time the condition transitioned from one status to another.
                        This should be when the underlying condition changed.  If that is not known, then using the time when the API field changed is acceptable.
                      format: date-time
                      type: string
                    message:
                      description: |-
                        message is a human readable message indicating details about the transition.
                        This may be an empty string.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: |-
                        observedGeneration represents the .metadata.generation that the condition was set based upon.
                        For instance, if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration is 9, the condition is out of date
                        with respect to the current state of the instance.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: |-
                        reason contains a programmatic identifier indicating the reason for the condition's last transition.
                        Producers of specific condition types may define expected values and meanings for this field,
                        and whether the values are considered a guaranteed API.
                        The value should be a CamelCase string.
                        This field may not be empty.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: type of condition in CamelCase or in foo.example.com/CamelCase.
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              customImages:
                description: CustomImages says whether spec.image is set.
                type: boolean
              mgmtPorts:
                description: MgmtPorts are the management ports that the gateways
                  serve.
                items:
                  description: MgmtPort is a management port that the gateways serve.
                  properties:
                    name:
                      description: Name of the port, for example rest-mgmt.
                      type: string
                    port:
                      description: Port number.
                      format: int32
                      type: integer
                  required:
                  - name
                  - port
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              nodes:
                description: Nodes are the names of the gateway pods.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              phase:
                description: Phase is Pending, Running or Failed.
                enum:
                - Pending
                - Running
                - Failed
                type: string
              versions:
                description: Versions are the DataPower version in use and the available
                  versions.
                properties:
                  available:
                    description: Available are the versions and channels that spec.version
                      can name.
                    properties:
                      channels:
                        description: Channels that the operator knows.
                        items:
                          description: AvailableVersion is a version or a channel.
                          properties:
                            name:
                              description: Name of the version or channel.
                              type: string
                          required:
                          - name
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      versions:
                        description: Versions that the operator knows.
                        items:
                          description: AvailableVersion is a version or a channel.
                          properties:
                            name:
                              description: Name of the version or channel.
                              type: string
                          required:
                          - name
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  reconciled:
                    description: Reconciled is the exact version in use.
                    type: string
                type: object
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - fieldPath: .metadata
          message: 'metadata.name must have at most 52 characters, because names of
            pods and labels are built from it: choose a shorter name'
          optionalOldSelf: true
          reason: FieldValueForbidden
          rule: oldSelf.hasValue() || self.metadata.name.size() <= 52
        - fieldPath: .metadata
          message: 'metadata.name must start with a letter and contain only lower-case
            letters, digits and ''-'', because a Service is named after it: choose
            another name'
          optionalOldSelf: true
          reason: FieldValueForbidden
          rule: oldSelf.hasValue() || self.metadata.name.matches('^[a-z][-a-z0-9]*$')
    served: true
    storage: false
    subresources:
      status: {}
  - additionalPrinterColumns:
    - description: Pending, Running or Failed
      jsonPath: .status.phase
      name: Phase
      type: string
    - description: Whether all wanted pods are ready
      jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - description: The cause of the first problem, or the number of ready pods
      jsonPath: .status.summary
      name: Summary
      type: string
    - description: DataPower version in use
      jsonPath: .status.versions.reconciled
      name: Version
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - description: The state of the rollout
      jsonPath: .status.rolloutState
      name: Rollout
      type: string
    - description: The ready and the desired gateways
      jsonPath: .status.gateways
      name: Gateways
      type: string
    name: v1beta3
    schema:
      openAPIV3Schema:
        description: DataPowerService is a set of IBM DataPower Gateway pods that
          share one configuration.
        properties:
          apiVersion:
            description: |-
              APIVersion defines the versioned schema of this representation of an object.
              Servers should convert recognized schemas to the latest internal value, and
              may reject unrecognized values.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
            type: string
          kind:
            description: |-
              Kind is a string value representing the REST resource this object represents.
              Servers may infer this from the endpoint the client submits requests to.
              Cannot be updated.
              In CamelCase.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
            type: string
          metadata:
            type: object
          spec:
            description: Spec is the desired state.
            properties:
              affinity:
                description: |-
                  Affinity of the pods.
                  Default: the pods need a node with an architecture that DataPower supports, and prefer different nodes.
                  A value replaces the whole default.
                properties:
                  nodeAffinity:
                    description: Describes node affinity scheduling rules for the
                      pod.
                    properties:
                      preferredDuringSchedulingIgnoredDuringExecution:
                        description: |-
                          The scheduler will prefer to schedule pods to nodes that satisfy
                          the affinity expressions specified by this field, but it may choose
                          a node that violates one or more of the expressions. The node that is
                          most preferred is the one with the greatest sum of weights, i.e.
                          for each node that meets all of the scheduling requirements (resource
                          request, requiredDuringScheduling affinity expressions, etc.),
                          compute a sum by iterating through the elements of this field and adding
                          "weight" to the sum if the node matches the corresponding matchExpressions; the
                          node(s) with the highest sum are the most preferred.
                        items:
                          description: |-
                            An empty preferred scheduling term matches all objects with implicit weight 0
                            (i.e. it's a no-op). A null preferred scheduling term matches no objects (i.e. is also a no-op).
                          properties:
                            preference:
                              description: A node selector term, associated with the
                                corresponding weight.
                              properties:
                                matchExpressions:
                                  description: A list of node selector requirements
                                    by node's labels.
                                  items:
                                    description: |-
                                      A node selector requirement is a selector that contains values, a key, and an operator
                                      that relates the key and values.
                                    properties:
                                      key:
                                        description: The label key that the selector
                                          applies to.
                                        type: string
                                      operator:
                                        description: |-
                                          Represents a key's relationship to a set of values.
                                          Valid operators are In, NotIn, Exists, DoesNotExist. Gt, and Lt.
                                        type: string
                                      values:
                                        description: |-
                                          An array of string values. If the operator is In or NotIn,
                                          the values array must be non-empty. If the operator is Exists or DoesNotExist,
                                          the values array must be empty. If the operator is Gt or Lt, the values
                                          array must have a single element, which will be interpreted as an integer.
                                          This array is replaced during a strategic merge patch.
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchFields:
                                  description: A list of node selector requirements
                                    by node's fields.
                                  items:
                                    description: |-
                                      A node selector requirement is a selector that contains values, a key, and an operator
                                      that relates the key and values.
                                    properties:
                                      key:
                                        description: The label key that the selector
                                          applies to.
                                        type: string
                                      operator:
                                        description: |-
                                          Represents a key's relationship to a set of values.
                                          Valid operators are In, NotIn, Exists, DoesNotExist. Gt, and Lt.
                                        type: string
                                      values:
                                        description: |-
                                          An array of string values. If the operator is In or NotIn,
                                          the values array must be non-empty. If the operator is Exists or DoesNotExist,
                                          the values array must be empty. If the operator is Gt or Lt, the values
                                          array must have a single element, which will be interpreted as an integer.
                                          This array is replaced during a strategic merge patch.
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                              type: object
                              x-kubernetes-map-type: atomic
                            weight:
                              description: Weight associated with matching the corresponding
                                nodeSelectorTerm, in the range 1-100.
                              format: int32
                              type: integer
                          required:
                          - preference
                          - weight
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      requiredDuringSchedulingIgnoredDuringExecution:
                        description: |-
                          If the affinity requirements specified by this field are not met at
                          scheduling time, the pod will not be scheduled onto the node.
                          If the affinity requirements specified by this field cease to be met
                          at some point during pod execution (e.g. due to an update), the system
                          may or may not try to eventually evict the pod from its node.
                        properties:
                          nodeSelectorTerms:
                            description: Required. A list of node selector terms.
                              The terms are ORed.
                            items:
                              description: |-
                                A null or empty node selector term matches no objects. The requirements of
                                them are ANDed.
                                The TopologySelectorTerm type implements a subset of the NodeSelectorTerm.
                              properties:
                                matchExpressions:
                                  description: A list of node selector requirements
                                    by node's labels.
                                  items:
                                    description: |-
                                      A node selector requirement is a selector that contains values, a key, and an operator
                                      that relates the key and values.
                                    properties:
                                      key:
                                        description: The label key that the selector
                                          applies to.
                                        type: string
                                      operator:
                                        description: |-
                                          Represents a key's relationship to a set of values.
                                          Valid operators are In, NotIn, Exists, DoesNotExist. Gt, and Lt.
                                        type: string
                                      values:
                                        description: |-
                                          An array of string values. If the operator is In or NotIn,
                                          the values array must be non-empty. If the operator is Exists or DoesNotExist,
                                          the values array must be empty. If the operator is Gt or Lt, the values
                                          array must have a single element, which will be interpreted as an integer.
                                          This array is replaced during a strategic merge patch.
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchFields:
                                  description: A list of node selector requirements
                                    by node's fields.
                                  items:
                                    description: |-
                                      A node selector requirement is a selector that contains values, a key, and an operator
                                      that relates the key and values.
                                    properties:
                                      key:
                                        description: The label key that the selector
                                          applies to.
                                        type: string
                                      operator:
                                        description: |-
                                          Represents a key's relationship to a set of values.
                                          Valid operators are In, NotIn, Exists, DoesNotExist. Gt, and Lt.
                                        type: string
                                      values:
                                        description: |-
                                          An array of string values. If the operator is In or NotIn,
                                          the values array must be non-empty. If the operator is Exists or DoesNotExist,
                                          the values array must be empty. If the operator is Gt or Lt, the values
                                          array must have a single element, which will be interpreted as an integer.
                                          This array is replaced during a strategic merge patch.
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                              type: object
                              x-kubernetes-map-type: atomic
                            type: array
                            x-kubernetes-list-type: atomic
                        required:
                        - nodeSelectorTerms
                        type: object
                        x-kubernetes-map-type: atomic
                    type: object
                  podAffinity:
                    description: Describes pod affinity scheduling rules (e.g. co-locate
                      this pod in the same node, zone, etc. as some other pod(s)).
                    properties:
                      preferredDuringSchedulingIgnoredDuringExecution:
                        description: |-
                          The scheduler will prefer to schedule pods to nodes that satisfy
                          the affinity expressions specified by this field, but it may choose
                          a node that violates one or more of the expressions. The node that is
                          most preferred is the one with the greatest sum of weights, i.e.
                          for each node that meets all of the scheduling requirements (resource
                          request, requiredDuringScheduling affinity expressions, etc.),
                          compute a sum by iterating through the elements of this field and adding
                          "weight" to the sum if the node has pods which matches the corresponding podAffinityTerm; the
                          node(s) with the highest sum are the most preferred.
                        items:
                          description: The weights of all of the matched WeightedPodAffinityTerm
                            fields are added per-node to find the most preferred node(s)
                          properties:
                            podAffinityTerm:
                              description: Required. A pod affinity term, associated
                                with the corresponding weight.
                              properties:
                                labelSelector:
                                  description: |-
                                    A label query over a set of resources, in this case pods.
                                    If it's null, this PodAffinityTerm matches with no Pods.
                                  properties:
                                    matchExpressions:
                                      description: matchExpressions is a list of label
                                        selector requirements. The requirements are
                                        ANDed.
                                      items:
                                        description: |-
                                          A label selector requirement is a selector that contains values, a key, and an operator that
                                          relates the key and values.
                                        properties:
                                          key:
                                            description: key is the label key that
                                              the selector applies to.
                                            type: string
                                          operator:
                                            description: |-
                                              operator represents a key's relationship to a set of values.
                                              Valid operators are In, NotIn, Exists and DoesNotExist.
                                            type: string
                                          values:
                                            description: |-
                                              values is an array of string values. If the operator is In or NotIn,
                                              the values array must be non-empty. If the operator is Exists or DoesNotExist,
                                              the values array must be empty. This array is replaced during a strategic
                                              merge patch.
                                            items:
                                              type: string
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchLabels:
                                      additionalProperties:
                                        type: string
                                      description: |-
                                        matchLabels is a map of {key,value} pairs. A single {key,value} in the matchLabels
                                        map is equivalent to an element of matchExpressions, whose key field is "key", the
                                        operator is "In", and the values array contains only "value". The requirements are ANDed.
                                      type: object
                                  type: object
                                  x-kubernetes-map-type: atomic
                                matchLabelKeys:
                                  description: |-
                                    MatchLabelKeys is a set of pod label keys to select which pods will
                                    be taken into consideration. The keys are used to lookup values from the
                                    incoming pod labels, those key-value labels are merged with `labelSelector` as `key in (value)`
                                    to select the group of existing pods which pods will be taken into consideration
                                    for the incoming pod's pod (anti) affinity. Keys that don't exist in the incoming
                                    pod labels will be ignored. The default value is empty.
                                    The same key is forbidden to exist in both matchLabelKeys and labelSelector.
                                    Also, matchLabelKeys cannot be set when labelSelector isn't set.
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                                mismatchLabelKeys:
                                  description: |-
                                    MismatchLabelKeys is a set of pod label keys to select which pods will
                                    be taken into consideration. The keys are used to lookup values from the
                                    incoming pod labels, those key-value labels are merged with `labelSelector` as `key notin (value)`
                                    to select the group of existing pods which pods will be taken into consideration
                                    for the incoming pod's pod (anti) affinity. Keys that don't exist in the incoming
                                    pod labels will be ignored. The default value is empty.
                                    The same key is forbidden to exist in both mismatchLabelKeys and labelSelector.
                                    Also, mismatchLabelKeys cannot be set when labelSelector isn't set.
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                                namespaceSelector:
                                  description: |-
                                    A label query over the set of namespaces that the term applies to.
                                    The term is applied to the union of the namespaces selected by this field
                                    and the ones listed in the namespaces field.
                                    null selector and null or empty namespaces list means "this pod's namespace".
                                    An empty selector ({}) matches all namespaces.
                                  properties:
                                    matchExpressions:
                                      description: matchExpressions is a list of label
                                        selector requirements. The requirements are
                                        ANDed.
                                      items:
                                        description: |-
                                          A label selector requirement is a selector that contains values, a key, and an operator that
                                          relates the key and values.
                                        properties:
                                          key:
                                            description: key is the label key that
                                              the selector applies to.
                                            type: string
                                          operator:
                                            description: |-
                                              operator represents a key's relationship to a set of values.
                                              Valid operators are In, NotIn, Exists and DoesNotExist.
                                            type: string
                                          values:
                                            description: |-
                                              values is an array of string values. If the operator is In or NotIn,
                                              the values array must be non-empty. If the operator is Exists or DoesNotExist,
                                              the values array must be empty. This array is replaced during a strategic
                                              merge patch.
                                            items:
                                              type: string
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchLabels:
                                      additionalProperties:
                                        type: string
                                      description: |-
                                        matchLabels is a map of {key,value} pairs. A single {key,value} in the matchLabels
                                        map is equivalent to an element of matchExpressions, whose key field is "key", the
                                        operator is "In", and the values array contains only "value". The requirements are ANDed.
                                      type: object
                                  type: object
                                  x-kubernetes-map-type: atomic
                                namespaces:
                                  description: |-
                                    namespaces specifies a static list of namespace names that the term applies to.
                                    The term is applied to the union of the namespaces listed in this field
                                    and the ones selected by namespaceSelector.
                                    null or empty namespaces list and null namespaceSelector means "this pod's namespace".
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                                topologyKey:
                                  description: |-
                                    This pod should be co-located (affinity) or not co-located (anti-affinity) with the pods matching
                                    the labelSelector in the specified namespaces, where co-located is defined as running on a node
                                    whose value of the label with key topologyKey matches that of any node on which any of the
                                    selected pods is running.
                                    Empty topologyKey is not allowed.
                                  type: string
                              required:
                              - topologyKey
                              type: object
                            weight:
                              description: |-
                                weight associated with matching the corresponding podAffinityTerm,
                                in the range 1-100.
                              format: int32
                              type: integer
                          required:
                          - podAffinityTerm
                          - weight
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      requiredDuringSchedulingIgnoredDuringExecution:
                        description: |-
                          If the affinity requirements specified by this field are not met at
                          scheduling time, the pod will not be scheduled onto the node.
                          If the affinity requirements specified by this field cease to be met
                          at some point during pod execution (e.g. due to a pod label update), the
                          system may or may not try to eventually evict the pod from its node.
                          When there are multiple elements, the lists of nodes corresponding to each
                          podAffinityTerm are intersected, i.e. all terms must be satisfied.
                        items:
                          description: |-
                            Defines a set of pods (namely those matching the labelSelector
                            relative to the given namespace(s)) that this pod should be
                            co-located (affinity) or not co-located (anti-affinity) with,
                            where co-located is defined as running on a node whose value of
                            the label with key <topologyKey> matches that of any node on which
                            a pod of the set of pods is running
                          properties:
                            labelSelector:
                              description: |-
                                A label query over a set of resources, in this case pods.
                                If it's null, this PodAffinityTerm matches with no Pods.
                              properties:
                                matchExpressions:
                                  description: matchExpressions is a list of label
                                    selector requirements. The requirements are ANDed.
                                  items:
                                    description: |-
                                      A label selector requirement is a selector that contains values, a key, and an operator that
                                      relates the key and values.
                                    properties:
                                      key:
                                        description: key is the label key that the
                                          selector applies to.
                                        type: string
                                      operator:
                                        description: |-
                                          operator represents a key's relationship to a set of values.
                                          Valid operators are In, NotIn, Exists and DoesNotExist.
                                        type: string
                                      values:
                                        description: |-
                                          values is an array of string values. If the operator is In or NotIn,
                                          the values array must be non-empty. If the operator is Exists or DoesNotExist,
                                          the values array must be empty. This array is replaced during a strategic
                                          merge patch.
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  description: |-
                                    matchLabels is a map of {key,value} pairs. A single {key,value} in the matchLabels
                                    map is equivalent to an element of matchExpressions, whose key field is "key", the
                                    operator is "In", and the values array contains only "value". The requirements are ANDed.
                                  type: object
                              type: object
                              x-kubernetes-map-type: atomic
                            matchLabelKeys:
                              description: |-
                                MatchLabelKeys is a set of pod label keys to select which pods will
                                be taken into consideration. The keys are used to lookup values from the
                                incoming pod labels, those key-value labels are merged with `labelSelector` as `key in (value)`
                                to select the group of existing pods which pods will be taken into consideration
                                for the incoming pod's pod (anti) affinity. Keys that don't exist in the incoming
                                pod labels will be ignored. The default value is empty.
                                The same key is forbidden to exist in both matchLabelKeys and labelSelector.
                                Also, matchLabelKeys cannot be set when labelSelector isn't set.
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            mismatchLabelKeys:
                              description: |-
                                MismatchLabelKeys is a set of pod label keys to select which pods will
                                be taken into consideration. The keys are used to lookup values from the
                                incoming pod labels, those key-value labels are merged with `labelSelector` as `key notin (value)`
                                to select the group of existing pods which pods will be taken into consideration
                                for the incoming pod's pod (anti) affinity. Keys that don't exist in the incoming
                                pod labels will be ignored. The default value is empty.
                                The same key is forbidden to exist in both mismatchLabelKeys and labelSelector.
                                Also, mismatchLabelKeys cannot be set when labelSelector isn't set.
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            namespaceSelector:
                              description: |-
                                A label query over the set of namespaces that the term applies to.
                                The term is applied to the union of the namespaces selected by this field
                                and the ones listed in the namespaces field.
                                null selector and null or empty namespaces list means "this pod's namespace".
                                An empty selector ({}) matches all namespaces.
                              properties:
                                matchExpressions:
                                  description: matchExpressions is a list of label
                                    selector requirements. The requirements are ANDed.
                                  items:
                                    description: |-
                                      A label selector requirement is a selector that contains values, a key, and an operator that
                                      relates the key and values.
                                    properties:
                                      key:
                                        description: key is the label key that the
                                          selector applies to.
                                        type: string
                                      operator:
                                        description: |-
                                          operator represents a key's relationship to a set of values.
                                          Valid operators are In, NotIn, Exists and DoesNotExist.
                                        type: string
                                      values:
                                        description: |-
                                          values is an array of string values. If the operator is In or NotIn,
                                          the values array must be non-empty. If the operator is Exists or DoesNotExist,
                                          the values array must be empty. This array is replaced during a strategic
                                          merge patch.
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  description: |-
                                    matchLabels is a map of {key,value} pairs. A single {key,value} in the matchLabels
                                    map is equivalent to an element of matchExpressions, whose key field is "key", the
                                    operator is "In", and the values array contains only "value". The requirements are ANDed.
                                  type: object
                              type: object
                              x-kubernetes-map-type: atomic
                            namespaces:
                              description: |-
                                namespaces specifies a static list of namespace names that the term applies to.
                                The term is applied to the union of the namespaces listed in this field
                                and the ones selected by namespaceSelector.
                                null or empty namespaces list and null namespaceSelector means "this pod's namespace".
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            topologyKey:
                              description: |-
                                This pod should be co-located (affinity) or not co-located (anti-affinity) with the pods matching
                                the labelSelector in the specified namespaces, where co-located is defined as running on a node
                                whose value of the label with key topologyKey matches that of any node on which any of the
                                selected pods is running.
                                Empty topologyKey is not allowed.
                              type: string
                          required:
                          - topologyKey
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  podAntiAffinity:
                    description: Describes pod anti-affinity scheduling rules (e.g.
                      avoid putting this pod in the same node, zone, etc. as some
                      other pod(s)).
                    properties:
                      preferredDuringSchedulingIgnoredDuringExecution:
                        description: |-
                          The scheduler will prefer to schedule pods to nodes that satisfy
                          the anti-affinity expressions specified by this field, but it may choose
                          a node that violates one or more of the expressions. The node that is
                          most preferred is the one with the greatest sum of weights, i.e.
                          for each node that meets all of the scheduling requirements (resource
                          request, requiredDuringScheduling anti-affinity expressions, etc.),
                          compute a sum by iterating through the elements of this field and subtracting
                          "weight" from the sum if the node has pods which matches the corresponding podAffinityTerm; the
                          node(s) with the highest sum are the most preferred.
                        items:
                          description: The weights of all of the matched WeightedPodAffinityTerm
                            fields are added per-node to find the most preferred node(s)
                          properties:
                            podAffinityTerm:
                              description: Required. A pod affinity term, associated
                                with the corresponding weight.
                              properties:
                                labelSelector:
                                  description: |-
                                    A label query over a set of resources, in this case pods.
                                    If it's null, this PodAffinityTerm matches with no Pods.
                                  properties:
                                    matchExpressions:
                                      description: matchExpressions is a list of label
                                        selector requirements. The requirements are
                                        ANDed.
                                      items:
                                        description: |-
                                          A label selector requirement is a selector that contains values, a key, and an operator that
                                          relates the key and values.
                                        properties:
                                          key:
                                            description: key is the label key that
                                              the selector applies to.
                                            type: string
                                          operator:
                                            description: |-
                                              operator represents a key's relationship to a set of values.
                                              Valid operators are In, NotIn, Exists and DoesNotExist.
                                            type: string
                                          values:
                                            description: |-
                                              values is an array of string values. If the operator is In or NotIn,
                                              the values array must be non-empty. If the operator is Exists or DoesNotExist,
                                              the values array must be empty. This array is replaced during a strategic
                                              merge patch.
                                            items:
                                              type: string
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchLabels:
                                      additionalProperties:
                                        type: string
                                      description: |-
                                        matchLabels is a map of {key,value} pairs. A single {key,value} in the matchLabels
                                        map is equivalent to an element of matchExpressions, whose key field is "key", the
                                        operator is "In", and the values array contains only "value". The requirements are ANDed.
                                      type: object
                                  type: object
                                  x-kubernetes-map-type: atomic
                                matchLabelKeys:
                                  description: |-
                                    MatchLabelKeys is a set of pod label keys to select which pods will
                                    be taken into consideration. The keys are used to lookup values from the
                                    incoming pod labels, those key-value labels are merged with `labelSelector` as `key in (value)`
                                    to select the group of existing pods which pods will be taken into consideration
                                    for the incoming pod's pod (anti) affinity. Keys that don't exist in the incoming
                                    pod labels will be ignored. The default value is empty.
                                    The same key is forbidden to exist in both matchLabelKeys and labelSelector.
                                    Also, matchLabelKeys cannot be set when labelSelector isn't set.
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                                mismatchLabelKeys:
                                  description: |-
                                    MismatchLabelKeys is a set of pod label keys to select which pods will
                                    be taken into consideration. The keys are used to lookup values from the
                                    incoming pod labels, those key-value labels are merged with `labelSelector` as `key notin (value)`
                                    to select the group of existing pods which pods will be taken into consideration
                                    for the incoming pod's pod (anti) affinity. Keys that don't exist in the incoming
                                    pod labels will be ignored. The default value is empty.
                                    The same key is forbidden to exist in both mismatchLabelKeys and labelSelector.
                                    Also, mismatchLabelKeys cannot be set when labelSelector isn't set.
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                                namespaceSelector:
                                  description: |-
                                    A label query over the set of namespaces that the term applies to.
                                    The term is applied to the union of the namespaces selected by this field
                                    and the ones listed in the namespaces field.
                                    null selector and null or empty namespaces list means "this pod's namespace".
                                    An empty selector ({}) matches all namespaces.
                                  properties:
                                    matchExpressions:
                                      description: matchExpressions is a list of label
                                        selector requirements. The requirements are
                                        ANDed.
                                      items:
                                        description: |-
                                          A label selector requirement is a selector that contains values, a key, and an operator that
                                          relates the key and values.
                                        properties:
                                          key:
                                            description: key is the label key that
                                              the selector applies to.
                                            type: string
                                          operator:
                                            description: |-
                                              operator represents a key's relationship to a set of values.
                                              Valid operators are In, NotIn, Exists and DoesNotExist.
                                            type: string
                                          values:
                                            description: |-
                                              values is an array of string values. If the operator is In or NotIn,
                                              the values array must be non-empty. If the operator is Exists or DoesNotExist,
                                              the values array must be empty. This array is replaced during a strategic
                                              merge patch.
                                            items:
                                              type: string
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchLabels:
                                      additionalProperties:
                                        type: string
                                      description: |-
                                        matchLabels is a map of {key,value} pairs. A single {key,value} in the matchLabels
                                        map is equivalent to an element of matchExpressions, whose key field is "key", the
                                        operator is "In", and the values array contains only "value". The requirements are ANDed.
                                      type: object
                                  type: object
                                  x-kubernetes-map-type: atomic
                                namespaces:
                                  description: |-
                                    namespaces specifies a static list of namespace names that the term applies to.
                                    The term is applied to the union of the namespaces listed in this field
                                    and the ones selected by namespaceSelector.
                                    null or empty namespaces list and null namespaceSelector means "this pod's namespace".
                                  items:
                                    type: string
                                  type: array
                                  x-kubernetes-list-type: atomic
                                topologyKey:
                                  description: |-
                                    This pod should be co-located (affinity) or not co-located (anti-affinity) with the pods matching
                                    the labelSelector in the specified namespaces, where co-located is defined as running on a node
                                    whose value of the label with key topologyKey matches that of any node on which any of the
                                    selected pods is running.
                                    Empty topologyKey is not allowed.
                                  type: string
                              required:
                              - topologyKey
                              type: object
                            weight:
                              description: |-
                                weight associated with matching the corresponding podAffinityTerm,
                                in the range 1-100.
                              format: int32
                              type: integer
                          required:
                          - podAffinityTerm
                          - weight
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      requiredDuringSchedulingIgnoredDuringExecution:
                        description: |-
                          If the anti-affinity requirements specified by this field are not met at
                          scheduling time, the pod will not be scheduled onto the node.
                          If the anti-affinity requirements specified by this field cease to be met
                          at some point during pod execution (e.g. due to a pod label update), the
                          system may or may not try to eventually evict the pod from its node.
                          When there are multiple elements, the lists of nodes corresponding to each
                          podAffinityTerm are intersected, i.e. all terms must be satisfied.
                        items:
                          description: |-
                            Defines a set of pods (namely those matching the labelSelector
                            relative to the given namespace(s)) that this pod should be
                            co-located (affinity) or not co-located (anti-affinity) with,
                            where co-located is defined as running on a node whose value of
                            the label with key <topologyKey> matches that of any node on which
                            a pod of the set of pods is running
                          properties:
                            labelSelector:
                              description: |-
                                A label query over a set of resources, in this case pods.
                                If it's null, this PodAffinityTerm matches with no Pods.
                              properties:
                                matchExpressions:
                                  description: matchExpressions is a list of label
                                    selector requirements. The requirements are ANDed.
                                  items:
                                    description: |-
                                      A label selector requirement is a selector that contains values, a key, and an operator that
                                      relates the key and values.
                                    properties:
                                      key:
                                        description: key is the label key that the
                                          selector applies to.
                                        type: string
                                      operator:
                                        description: |-
                                          operator represents a key's relationship to a set of values.
                                          Valid operators are In, NotIn, Exists and DoesNotExist.
                                        type: string
                                      values:
                                        description: |-
                                          values is an array of string values. If the operator is In or NotIn,
                                          the values array must be non-empty. If the operator is Exists or DoesNotExist,
                                          the values array must be empty. This array is replaced during a strategic
                                          merge patch.
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  description: |-
                                    matchLabels is a map of {key,value} pairs. A single {key,value} in the matchLabels
                                    map is equivalent to an element of matchExpressions, whose key field is "key", the
                                    operator is "In", and the values array contains only "value". The requirements are ANDed.
                                  type: object
                              type: object
                              x-kubernetes-map-type: atomic
                            matchLabelKeys:
                              description: |-
                                MatchLabelKeys is a set of pod label keys to select which pods will
                                be taken into consideration. The keys are used to lookup values from the
                                incoming pod labels, those key-value labels are merged with `labelSelector` as `key in (value)`
                                to select the group of existing pods which pods will be taken into consideration
                                for the incoming pod's pod (anti) affinity. Keys that don't exist in the incoming
                                pod labels will be ignored. The default value is empty.
                                The same key is forbidden to exist in both matchLabelKeys and labelSelector.
                                Also, matchLabelKeys cannot be set when labelSelector isn't set.
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            mismatchLabelKeys:
                              description: |-
                                MismatchLabelKeys is a set of pod label keys to select which pods will
                                be taken into consideration. The keys are used to lookup values from the
                                incoming pod labels, those key-value labels are merged with `labelSelector` as `key notin (value)`
                                to select the group of existing pods which pods will be taken into consideration
                                for the incoming pod's pod (anti) affinity. Keys that don't exist in the incoming
                                pod labels will be ignored. The default value is empty.
                                The same key is forbidden to exist in both mismatchLabelKeys and labelSelector.
                                Also, mismatchLabelKeys cannot be set when labelSelector isn't set.
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            namespaceSelector:
                              description: |-
                                A label query over the set of namespaces that the term applies to.
                                The term is applied to the union of the namespaces selected by this field
                                and the ones listed in the namespaces field.
                                null selector and null or empty namespaces list means "this pod's namespace".
                                An empty selector ({}) matches all namespaces.
                              properties:
                                matchExpressions:
                                  description: matchExpressions is a list of label
                                    selector requirements. The requirements are ANDed.
                                  items:
                                    description: |-
                                      A label selector requirement is a selector that contains values, a key, and an operator that
                                      relates the key and values.
                                    properties:
                                      key:
                                        description: key is the label key that the
                                          selector applies to.
                                        type: string
                                      operator:
                                        description: |-
                                          operator represents a key's relationship to a set of values.
                                          Valid operators are In, NotIn, Exists and DoesNotExist.
                                        type: string
                                      values:
                                        description: |-
                                          values is an array of string values. If the operator is In or NotIn,
                                          the values array must be non-empty. If the operator is Exists or DoesNotExist,
                                          the values array must be empty. This array is replaced during a strategic
                                          merge patch.
                                        items:
                                          type: string
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  description: |-
                                    matchLabels is a map of {key,value} pairs. A single {key,value} in the matchLabels
                                    map is equivalent to an element of matchExpressions, whose key field is "key", the
                                    operator is "In", and the values array contains only "value". The requirements are ANDed.
                                  type: object
                              type: object
                              x-kubernetes-map-type: atomic
                            namespaces:
                              description: |-
                                namespaces specifies a static list of namespace names that the term applies to.
                                The term is applied to the union of the namespaces listed in this field
                                and the ones selected by namespaceSelector.
                                null or empty namespaces list and null namespaceSelector means "this pod's namespace".
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                            topologyKey:
                              description: |-
                                This pod should be co-located (affinity) or not co-located (anti-affinity) with the pods matching
                                the labelSelector in the specified namespaces, where co-located is defined as running on a node
                                whose value of the label with key topologyKey matches that of any node on which any of the
                                selected pods is running.
                                Empty topologyKey is not allowed.
                              type: string
                          required:
                          - topologyKey
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                type: object
              annotations:
                additionalProperties:
                  type: string
                description: |-
                  Annotations of the pods.
                  They override the operator's annotations, for example prometheus.io/scrape.
                maxProperties: 1000
                type: object
                x-kubernetes-validations:
                - message: 'annotations must not set keys of the form datapower.ibm.com/*.reconciled:
                    the operator keeps content hashes there; use a key of your own
                    to start a rollout'
                  reason: FieldValueForbidden
                  rule: self.all(key, !(key.startsWith('datapower.ibm.com/') && key.endsWith('.reconciled')))
              automountServiceAccountToken:
                description: |-
                  AutomountServiceAccountToken gives all containers a token of the ServiceAccount.
                  Default: false, whatever the ServiceAccount says.
                type: boolean
              commonMetadata:
                description: |-
                  CommonMetadata adds labels and annotations to every object that the operator creates for the service.
                  Pods get labels and annotations instead, so a change of commonMetadata restarts no gateway.
                  Default: none.
                properties:
                  annotations:
                    additionalProperties:
                      type: string
                    description: Annotations of the objects.
                    maxProperties: 64
                    type: object
                  labels:
                    additionalProperties:
                      type: string
                    description: Labels of the objects.
                    maxProperties: 64
                    type: object
                type: object
              createServiceBinding:
                description: |-
                  CreateServiceBinding decides when IBM's operator creates a DataPowerServiceBinding.
                  This operator accepts the field and ignores it.
                  Since 1.6.
                enum:
                - automatic
                - always
                - never
                type: string
              cryptoMode:
                description: |-
                  CryptoMode of DataPower: permissive, or fips-140-3-l1 for FIPS 140-3 level 1.
                  fips-140-3-l1 needs an image that starts in that mode. A gateway in another mode makes the service Stalled.
                  Default: DataPower's own.
                  Since 1.13.
                enum:
                - permissive
                - fips-140-3-l1
                type: string
              debug:
                description: |-
                  Debug makes the operator's start script log each step.
                  Default: false.
                type: boolean
              domains:
                description: |-
                  Domains of the gateways and their configuration.
                  Each name must be unique.
                  Default: only the domain "default", which every gateway has.
                items:
                  description: Domain is a DataPower domain and its configuration.
                  properties:
                    certs:
                      description: |-
                        Certs are certificates and keys for the domain.
                        Several entries may name the same Secret. Server-side apply replaces the whole list.
                      items:
                        description: Cert is a Secret whose keys become certificate
                          and key files.
                        properties:
                          certType:
                            description: 'CertType is usrcerts for the domain''s own
                              cert: directory, or sharedcerts for the directory that
                              all domains see.'
                            enum:
                            - sharedcerts
                            - usrcerts
                            type: string
                          secret:
                            description: |-
                              Secret names the Secret.
                              Every key becomes a file.
                              A change of the Secret starts a rollout.
                            minLength: 1
                            type: string
                          subPath:
                            description: |-
                              SubPath is a directory below the domain's own cert: directory.
                              It is relative and has no '..' segment.
                              Default: the directory itself.
                            maxLength: 128
                            type: string
                            x-kubernetes-validations:
                            - message: 'subPath must be relative and must not contain
                                a ''..'' segment: name a directory below cert:///'
                              rule: '!self.startsWith(''/'') && !(''/'' + self + ''/'').contains(''/../'')'
                        required:
                        - certType
                        - secret
                        type: object
                        x-kubernetes-validations:
                        - fieldPath: .subPath
                          message: 'subPath is allowed only with certType usrcerts:
                            remove subPath or use usrcerts'
                          reason: FieldValueForbidden
                          rule: '!has(self.subPath) || self.subPath.size() == 0 ||
                            self.certType == ''usrcerts'''
                      maxItems: 100
                      type: array
                      x-kubernetes-list-type: atomic
                    dpApp:
                      description: DPApp is the configuration and the files of the
                        domain.
                      properties:
                        config:
                          description: |-
                            Config names ConfigMaps with .cfg files, which are read in this order.
                            A change of their content starts a rollout.
                          items:
                            minLength: 1
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                        local:
                          description: |-
                            Local names ConfigMaps with files for local:///.
                            Keys that are tar, tar.gz or ZIP archives are unpacked.
                            If several files have the same path, the last one is used.
                            A change of their content starts a rollout.
                          items:
                            minLength: 1
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                      type: object
                    name:
                      description: 'Name of the domain: letters, digits, ''_'', ''-''
                        and ''.''.'
                      maxLength: 253
                      minLength: 1
                      pattern: ^[a-zA-Z0-9_.-]+$
                      type: string
                      x-kubernetes-validations:
                      - message: 'name must not be ''.'' or ''..'', because a directory
                          is named after the domain: choose another name'
                        rule: self != '.' && self != '..'
                    passphraseSecret:
                      description: |-
                        PassphraseSecret names a Secret with the key passphrase.

                        Deprecated: use settings.passphrase.secret, which does the same.
                        Since 1.4.
                      maxLength: 253
                      type: string
                    passwordMap:
                      description: |-
                        PasswordMap holds password aliases, through which the configuration refers to passwords.
                        Each alias must be unique.
                        Since 1.6.7.
                      items:
                        description: 'PasswordMapEntry is a password alias: the user''s
                          own password or a generated one.'
                        properties:
                          alias:
                            description: |-
                              Alias is the name by which the configuration refers to the password.
                              It must not contain control characters, double quotes or backslashes.
                            maxLength: 128
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                            - message: 'alias must not contain control characters,
                                double quotes or backslashes: use letters, digits,
                                ''_'', ''-'' and ''.'''
                              rule: '!self.matches(r''[\p{Cc}"\\]'')'
                          generate:
                            description: |-
                              Generate makes the operator create a Secret with a random password.
                              Default: false.
                              The Secret is listed in status.generated.
                            type: boolean
                          key:
                            description: |-
                              Key of the password in that Secret.
                              Default: password.
                            maxLength: 253
                            pattern: ^[-._a-zA-Z0-9]+$
                            type: string
                          secret:
                            description: Secret names the Secret with the password.
                            maxLength: 253
                            type: string
                        required:
                        - alias
                        type: object
                        x-kubernetes-validations:
                        - message: 'set exactly one of secret and ''generate: true''
                            for the password alias'
                          reason: FieldValueForbidden
                          rule: (has(self.secret) && self.secret.size() > 0) != (has(self.generate)
                            && self.generate)
                      maxItems: 100
                      type: array
                      x-kubernetes-list-map-keys:
                      - alias
                      x-kubernetes-list-type: map
                    settings:
                      description: |-
                        Settings of the domain.
                        Since 1.6.7.
                      properties:
                        passphrase:
                          description: Passphrase encrypts passwords in the domain's
                            configuration.
                          properties:
                            generate:
                              description: |-
                                Generate makes the operator create a Secret with a random passphrase.
                                Default: false.
                                The Secret is listed in status.generated.
                              type: boolean
                            key:
                              description: |-
                                Key of the passphrase in that Secret.
                                Default: passphrase.
                              maxLength: 253
                              pattern: ^[-._a-zA-Z0-9]+$
                              type: string
                            secret:
                              description: Secret names the Secret with the passphrase,
                                of 8 to 24 characters.
                              maxLength: 253
                              type: string
                          type: object
                          x-kubernetes-validations:
                          - message: 'set exactly one of secret and ''generate: true''
                              for the passphrase'
                            reason: FieldValueForbidden
                            rule: (has(self.secret) && self.secret.size() > 0) !=
                              (has(self.generate) && self.generate)
                      type: object
                  required:
                  - name
                  type: object
                  x-kubernetes-validations:
                  - fieldPath: .passphraseSecret
                    message: 'passphraseSecret and settings.passphrase exclude each
                      other: remove the deprecated passphraseSecret'
                    reason: FieldValueForbidden
                    rule: '!has(self.passphraseSecret) || self.passphraseSecret.size()
                      == 0 || !has(self.settings) || !has(self.settings.passphrase)'
                maxItems: 500
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              env:
                description: |-
                  Env adds environment variables to the DataPower container.
                  If several entries have the same name, the last one is used.
                  Server-side apply replaces the whole list.
                items:
                  description: EnvVar represents an environment variable present in
                    a Container.
                  properties:
                    name:
                      description: |-
                        Name of the environment variable.
                        May consist of any printable ASCII characters except '='.
                      type: string
                    value:
                      description: |-
                        Variable references $(VAR_NAME) are expanded
                        using the previously defined environment variables in the container and
                        any service environment variables. If a variable cannot be resolved,
                        the reference in the input string will be unchanged. Double $$ are reduced
                        to a single $, which allows for escaping the $(VAR_NAME) syntax: i.e.
                        "$$(VAR_NAME)" will produce the string literal "$(VAR_NAME)".
                        Escaped references will never be expanded, regardless of whether the variable
                        exists or not.
                        Defaults to "".
                      type: string
                    valueFrom:
                      description: Source for the environment variable's value. Cannot
                        be used if value is not empty.
                      properties:
                        configMapKeyRef:
                          description: Selects a key of a ConfigMap.
                          properties:
                            key:
                              description: |-
                                The key to select from the ConfigMap's Data field.
                                Keys in the BinaryData field are not currently propagated to container env vars.
                              type: string
                            name:
                              default: ""
                              description: |-
                                Name of the referent.
                                This field is effectively required, but due to backwards compatibility is
                                allowed to be empty. Instances of this type with an empty value here are
                                almost certainly wrong.
                                More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names
                              type: string
                            optional:
                              description: Specify whether the ConfigMap or its key
                                must be defined
                              type: boolean
                          required:
                          - key
                          type: object
                          x-kubernetes-map-type: atomic
                        fieldRef:
                          description: |-
                            Selects a field of the pod: supports metadata.name, metadata.namespace, `metadata.labels['<KEY>']`, `metadata.annotations['<KEY>']`,
                            spec.nodeName, spec.serviceAccountName, status.hostIP, status.podIP, status.podIPs.
                          properties:
                            apiVersion:
                              description: Version of the schema the FieldPath is
                                written in terms of, defaults to "v1".
                              type: string
                            fieldPath:
                              description: Path of the field to select in the specified
                                API version.
                              type: string
                          required:
                          - fieldPath
                          type: object
                          x-kubernetes-map-type: atomic
                        fileKeyRef:
                          description: |-
                            FileKeyRef selects a key of the env file.
                            Requires the EnvFiles feature gate to be enabled.
                          properties:
                            key:
                              description: |-
                                The key within the env file. An invalid key will prevent the pod from starting.
                                The keys defined within a source may consist of any printable ASCII characters except '='.
                                During Alpha stage of the EnvFiles feature gate, the key size is limited to 128 characters.
                              type: string
                            optional:
                              default: false
                              description: |-
                                Specify whether the file or its key must be defined. If the file or key
                                does not exist, then the env var is not published.
                                If optional is set to true and the specified key does not exist,
                                the environment variable will not be set in the Pod's containers.

                                If optional is set to false and the specified key does not exist,
                                an error will be returned during Pod creation.
                              type: boolean
                            path:
                              description: |-
                                The path within the volume from which to select the file.
                                Must be relative and may not contain the '..' path or start with '..'.
                              type: string
                            volumeName:
                              description: The name of the volume mount containing
                                the env file.
                              type: string
                          required:
                          - key
                          - path
                          - volumeName
                          type: object
                          x-kubernetes-map-type: atomic
                        resourceFieldRef:
                          description: |-
                            Selects a resource of the container: only resources limits and requests
                            (limits.cpu, limits.memory, limits.ephemeral-storage, requests.cpu, requests.memory and requests.ephemeral-storage) are currently supported.
                          properties:
                            containerName:
                              description: 'Container name: required for volumes,
                                optional for env vars'
                              type: string
                            divisor:
                              anyOf:
                              - type: integer
                              - type: string
                              description: Specifies the output format of the exposed
                                resources, defaults to "1"
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            resource:
                              description: 'Required: resource to select'
                              type: string
                          required:
                          - resource
                          type: object
                          x-kubernetes-map-type: atomic
                        secretKeyRef:
                          description: Selects a key of a secret in the pod's namespace
                          properties:
                            key:
                              description: The key of the secret to select from.  Must
                                be a valid secret key.
                              type: string
                            name:
                              default: ""
                              description: |-
                                Name of the referent.
                                This field is effectively required, but due to backwards compatibility is
                                allowed to be empty. Instances of this type with an empty value here are
                                almost certainly wrong.
                                More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names
                              type: string
                            optional:
                              description: Specify whether the Secret or its key must
                                be defined
                              type: boolean
                          required:
                          - key
                          type: object
                          x-kubernetes-map-type: atomic
                      type: object
                  required:
                  - name
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              expose:
                description: |-
                  Expose creates a Service for ports of the gateways, and a route or an Ingress for the ports that ask for one.
                  Default: only a headless Service, through which the gateways reach each other.
                properties:
                  annotations:
                    additionalProperties:
                      type: string
                    description: Annotations of the Service, for example for the load
                      balancer of a cloud.
                    type: object
                  externalTrafficPolicy:
                    description: |-
                      ExternalTrafficPolicy of a Service of type NodePort or LoadBalancer.
                      With Local, the gateways see the clients' addresses.
                      Default: unset, which Kubernetes treats as Cluster.
                    enum:
                    - Cluster
                    - Local
                    type: string
                  ipFamilyPolicy:
                    description: |-
                      IPFamilyPolicy decides whether the Service gets both an IPv4 and an IPv6 address.
                      Default: SingleStack for a new Service. An existing Service keeps its policy.
                    enum:
                    - SingleStack
                    - PreferDualStack
                    - RequireDualStack
                    type: string
                  loadBalancerClass:
                    description: |-
                      LoadBalancerClass selects the implementation of the load balancer.
                      Kubernetes does not allow a change of the class while the type is LoadBalancer.
                      Default: unset, which selects the cluster's default.
                    maxLength: 317
                    type: string
                  loadBalancerSourceRanges:
                    description: |-
                      LoadBalancerSourceRanges are the CIDRs from which the load balancer accepts clients, for example 192.0.2.0/24.
                      Default: unset, which allows all clients.
                    items:
                      maxLength: 64
                      type: string
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-type: atomic
                  ports:
                    description: |-
                      Ports of the Service.
                      The configuration of the gateways must listen on their target ports.
                      Each name must be unique.
                    items:
                      description: ExposedPort is a port of the Service.
                      properties:
                        appProtocol:
                          description: |-
                            AppProtocol is the protocol that proxies must use for the port, for example http or https.
                            Default: unset.
                          maxLength: 317
                          type: string
                        ingress:
                          description: |-
                            Ingress publishes the port under a host name.
                            OpenShift creates a Route for the Ingress.
                            Default: none.
                          properties:
                            annotations:
                              additionalProperties:
                                type: string
                              description: |-
                                Annotations of the Ingress, for example the TLS settings of the ingress controller.
                                OpenShift copies them to the Route.
                              type: object
                            className:
                              description: |-
                                ClassName names the IngressClass.
                                Default: the cluster's default IngressClass.
                              type: string
                            host:
                              description: Host is the name that clients use, for
                                example api.example.com.
                              maxLength: 253
                              pattern: ^(\*\.)?[-a-z0-9.]+$
                              type: string
                            tlsSecret:
                              description: |-
                                TLSSecret names a Secret of type kubernetes.io/tls with the certificate that the ingress controller presents.
                                Default: none. The annotations then determine how TLS is handled.
                              type: string
                          required:
                          - host
                          type: object
                        name:
                          description: Name of the port, for example https.
                          maxLength: 63
                          pattern: ^[-a-z0-9]+$
                          type: string
                        nodePort:
                          description: |-
                            NodePort is the port on each node, for a Service of type NodePort or LoadBalancer.
                            Default: Kubernetes chooses a free port.
                          format: int32
                          maximum: 65535
                          minimum: 1
                          type: integer
                        port:
                          description: Port of the Service.
                          format: int32
                          maximum: 65535
                          minimum: 1
                          type: integer
                        route:
                          description: |-
                            Route publishes the port through Gateway API.
                            Default: none.
                          properties:
                            annotations:
                              additionalProperties:
                                type: string
                              description: Annotations of the route.
                              type: object
                            hostnames:
                              description: |-
                                Hostnames are the names that clients use, for example api.example.com or *.example.com.
                                Default: all host names of the Gateway's listener.
                              items:
                                maxLength: 253
                                pattern: ^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                type: string
                              maxItems: 16
                              type: array
                              x-kubernetes-list-type: set
                            parentRefs:
                              description: |-
                                ParentRefs names the Gateways to which the route attaches.
                                The operator does not create a Gateway.
                              items:
                                description: RouteParent is a ParentReference of Gateway
                                  API.
                                properties:
                                  group:
                                    description: |-
                                      Group is the API group of the parent.
                                      Default: gateway.networking.k8s.io.
                                    enum:
                                    - gateway.networking.k8s.io
                                    type: string
                                  kind:
                                    description: |-
                                      Kind of the parent.
                                      Default: Gateway.
                                    enum:
                                    - Gateway
                                    - ListenerSet
                                    type: string
                                  name:
                                    description: Name of the parent.
                                    maxLength: 253
                                    minLength: 1
                                    type: string
                                  namespace:
                                    description: |-
                                      Namespace of the parent.
                                      The parent must allow routes from the namespace of the DataPowerService.
                                      Default: the namespace of the DataPowerService.
                                    maxLength: 63
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                    type: string
                                  port:
                                    description: |-
                                      Port selects the listeners of the parent by their port.
                                      Default: all listeners.
                                    format: int32
                                    maximum: 65535
                                    minimum: 1
                                    type: integer
                                  sectionName:
                                    description: |-
                                      SectionName selects a listener of the parent by its name.
                                      Default: all listeners.
                                    maxLength: 253
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    type: string
                                required:
                                - name
                                type: object
                              maxItems: 32
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: atomic
                            passthrough:
                              description: |-
                                Passthrough creates a TLSRoute instead of an HTTPRoute, so that the DataPower gateways terminate TLS themselves.
                                Default: false.
                              type: boolean
                          required:
                          - parentRefs
                          type: object
                          x-kubernetes-validations:
                          - fieldPath: .hostnames
                            message: 'hostnames must be set for passthrough, because
                              a TLSRoute selects connections by their server name:
                              add a host name'
                            reason: FieldValueRequired
                            rule: '!(has(self.passthrough) && self.passthrough) ||
                              (has(self.hostnames) && size(self.hostnames) > 0)'
                        targetPort:
                          description: |-
                            TargetPort is the port on which the gateways listen.
                            Default: the value of port.
                          format: int32
                          maximum: 65535
                          minimum: 1
                          type: integer
                      required:
                      - name
                      - port
                      type: object
                    maxItems: 50
                    minItems: 1
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                    x-kubernetes-validations:
                    - message: 'ports must not contain a port twice: choose another
                        port, and name the gateway''s in targetPort'
                      reason: FieldValueForbidden
                      rule: self.all(a, self.exists_one(b, b.port == a.port))
                  sessionAffinity:
                    description: |-
                      SessionAffinity ClientIP sends all connections from one address to the same gateway.
                      Default: unset, which Kubernetes treats as None.
                    enum:
                    - None
                    - ClientIP
                    type: string
                  type:
                    description: |-
                      Type of the Service.
                      Default: ClusterIP.
                    enum:
                    - ClusterIP
                    - NodePort
                    - LoadBalancer
                    type: string
                required:
                - ports
                type: object
              extraExe:
                description: |-
                  ExtraExe names ConfigMaps whose keys become executable files in /usr/local/extra.
                  If several ConfigMaps have the same key, the last one is used.
                  A change of their content starts a rollout.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              extraInitContainers:
                description: |-
                  ExtraInitContainers start in this order before the gateway.
                  A list replaces that of the chart values, even if it is empty.
                items:
                  description: |-
                    ExtraContainer is an init container or a sidecar.
                    It runs as the pod's user, never as root.
                  properties:
                    args:
                      description: Args are the arguments of the command.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    command:
                      description: Command replaces the image's entry point.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    env:
                      description: Env has the container's variables, in the form
                        of spec.env.
                      items:
                        properties:
                          name:
                            type: string
                          value:
                            type: string
                          valueFrom:
                            properties:
                              configMapKeyRef:
                                properties:
                                  key:
                                    type: string
                                  name:
                                    default: ""
                                    type: string
                                  optional:
                                    type: boolean
                                required:
                                - key
                                type: object
                                x-kubernetes-map-type: atomic
                              fieldRef:
                                properties:
                                  apiVersion:
                                    type: string
                                  fieldPath:
                                    type: string
                                required:
                                - fieldPath
                                type: object
                                x-kubernetes-map-type: atomic
                              fileKeyRef:
                                properties:
                                  key:
                                    type: string
                                  optional:
                                    default: false
                                    type: boolean
                                  path:
                                    type: string
                                  volumeName:
                                    type: string
                                required:
                                - key
                                - path
                                - volumeName
                                type: object
                                x-kubernetes-map-type: atomic
                              resourceFieldRef:
                                properties:
                                  containerName:
                                    type: string
                                  divisor:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                    x-kubernetes-int-or-string: true
                                  resource:
                                    type: string
                                required:
                                - resource
                                type: object
                                x-kubernetes-map-type: atomic
                              secretKeyRef:
                                properties:
                                  key:
                                    type: string
                                  name:
                                    default: ""
                                    type: string
                                  optional:
                                    type: boolean
                                required:
                                - key
                                type: object
                                x-kubernetes-map-type: atomic
                            type: object
                        required:
                        - name
                        type: object
                      maxItems: 100
                      type: array
                      x-kubernetes-list-type: atomic
                    image:
                      description: Image of the container.
                      pattern: ^\S+$
                      type: string
                    imagePullPolicy:
                      description: ImagePullPolicy of the container.
                      enum:
                      - Always
                      - Never
                      - IfNotPresent
                      type: string
                    livenessProbe:
                      description: LivenessProbe of a sidecar.
                      properties:
                        exec:
                          properties:
                            command:
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                          type: object
                        failureThreshold:
                          format: int32
                          type: integer
                        grpc:
                          properties:
                            mode:
                              type: string
                            port:
                              format: int32
                              type: integer
                            service:
                              default: ""
                              type: string
                          required:
                          - port
                          type: object
                        httpGet:
                          properties:
                            host:
                              type: string
                            httpHeaders:
                              items:
                                properties:
                                  name:
                                    type: string
                                  value:
                                    type: string
                                required:
                                - name
                                - value
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            path:
                              type: string
                            port:
                              anyOf:
                              - type: integer
                              - type: string
                              x-kubernetes-int-or-string: true
                            protocol:
                              type: string
                            scheme:
                              type: string
                          required:
                          - port
                          type: object
                        initialDelaySeconds:
                          format: int32
                          type: integer
                        periodSeconds:
                          format: int32
                          type: integer
                        successThreshold:
                          format: int32
                          type: integer
                        tcpSocket:
                          properties:
                            host:
                              type: string
                            port:
                              anyOf:
                              - type: integer
                              - type: string
                              x-kubernetes-int-or-string: true
                          required:
                          - port
                          type: object
                        terminationGracePeriodSeconds:
                          format: int64
                          type: integer
                        timeoutSeconds:
                          format: int32
                          type: integer
                      type: object
                    name:
                      description: Name of the container.
                      maxLength: 63
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                    ports:
                      description: Ports on which the container listens.
                      items:
                        properties:
                          containerPort:
                            format: int32
                            maximum: 65535
                            minimum: 1
                            type: integer
                          name:
                            maxLength: 15
                            pattern: ^([0-9]+-?)*[a-z](-?[a-z0-9])*$
                            type: string
                          protocol:
                            enum:
                            - TCP
                            - UDP
                            - SCTP
                            type: string
                        required:
                        - containerPort
                        type: object
                      maxItems: 16
                      type: array
                      x-kubernetes-list-type: atomic
                    resources:
                      description: Resources of the container.
                      properties:
                        limits:
                          additionalProperties:
                            anyOf:
                            - type: integer
                            - type: string
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            x-kubernetes-int-or-string: true
                          type: object
                        requests:
                          additionalProperties:
                            anyOf:
                            - type: integer
                            - type: string
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            x-kubernetes-int-or-string: true
                          type: object
                      type: object
                    restartPolicy:
                      description: |-
                        RestartPolicy Always makes a sidecar, which runs until the gateway has stopped.
                        Default: the container must finish before the gateway starts.
                      enum:
                      - Always
                      type: string
                    startupProbe:
                      description: StartupProbe of a sidecar. The gateway starts after
                        this probe has passed.
                      properties:
                        exec:
                          properties:
                            command:
                              items:
                                type: string
                              type: array
                              x-kubernetes-list-type: atomic
                          type: object
                        failureThreshold:
                          format: int32
                          type: integer
                        grpc:
                          properties:
                            mode:
                              type: string
                            port:
                              format: int32
                              type: integer
                            service:
                              default: ""
                              type: string
                          required:
                          - port
                          type: object
                        httpGet:
                          properties:
                            host:
                              type: string
                            httpHeaders:
                              items:
                                properties:
                                  name:
                                    type: string
                                  value:
                                    type: string
                                required:
                                - name
                                - value
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            path:
                              type: string
                            port:
                              anyOf:
                              - type: integer
                              - type: string
                              x-kubernetes-int-or-string: true
                            protocol:
                              type: string
                            scheme:
                              type: string
                          required:
                          - port
                          type: object
                        initialDelaySeconds:
                          format: int32
                          type: integer
                        periodSeconds:
                          format: int32
                          type: integer
                        successThreshold:
                          format: int32
                          type: integer
                        tcpSocket:
                          properties:
                            host:
                              type: string
                            port:
                              anyOf:
                              - type: integer
                              - type: string
                              x-kubernetes-int-or-string: true
                          required:
                          - port
                          type: object
                        terminationGracePeriodSeconds:
                          format: int64
                          type: integer
                        timeoutSeconds:
                          format: int32
                          type: integer
                      type: object
                    volumeMounts:
                      description: VolumeMounts have the form of spec.extraVolumeMounts.
                      items:
                        properties:
                          mountPath:
                            maxLength: 1024
                            type: string
                          name:
                            maxLength: 63
                            type: string
                          readOnly:
                            type: boolean
                          subPath:
                            maxLength: 1024
                            type: string
                          subPathExpr:
                            maxLength: 1024
                            type: string
                        required:
                        - mountPath
                        - name
                        type: object
                      maxItems: 32
                      type: array
                      x-kubernetes-list-type: atomic
                  required:
                  - image
                  - name
                  type: object
                maxItems: 8
                type: array
                x-kubernetes-list-type: atomic
              extraVolumeMounts:
                description: |-
                  ExtraVolumeMounts are mounts of the DataPower container.
                  They must not overlap storage or the directories that the operator fills.
                  A list replaces that of the chart values, even if it is empty.
                items:
                  description: ExtraVolumeMount mounts an extra volume.
                  properties:
                    mountPath:
                      description: MountPath is an absolute path in the container.
                      maxLength: 1024
                      type: string
                    name:
                      description: Name of an entry of spec.extraVolumes.
                      maxLength: 63
                      type: string
                    readOnly:
                      description: ReadOnly forbids writes.
                      type: boolean
                    subPath:
                      description: SubPath selects a file or a directory of the volume.
                      maxLength: 1024
                      type: string
                    subPathExpr:
                      description: SubPathExpr is a subPath with variables of the
                        container, such as $(POD_NAME).
                      maxLength: 1024
                      type: string
                  required:
                  - mountPath
                  - name
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-map-keys:
                - mountPath
                x-kubernetes-list-type: map
              extraVolumes:
                description: |-
                  ExtraVolumes are the volumes for extraVolumeMounts and extraInitContainers.
                  A list replaces that of the chart values, even if it is empty.
                items:
                  description: |-
                    ExtraVolume is a volume with exactly one source.
                    Each source has the same fields as in a pod.
                  properties:
                    configMap:
                      description: ConfigMap is copied into the revision, so a change
                        of its content starts a rollout.
                      properties:
                        defaultMode:
                          format: int32
                          type: integer
                        defaultUser:
                          format: int64
                          type: integer
                        items:
                          items:
                            properties:
                              key:
                                type: string
                              mode:
                                format: int32
                                type: integer
                              path:
                                type: string
                              user:
                                format: int64
                                type: integer
                            required:
                            - key
                            - path
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                        name:
                          default: ""
                          type: string
                        optional:
                          type: boolean
                      type: object
                      x-kubernetes-map-type: atomic
                    csi:
                      description: CSI is an inline volume of a CSI driver.
                      properties:
                        driver:
                          type: string
                        fsType:
                          type: string
                        nodePublishSecretRef:
                          properties:
                            name:
                              default: ""
                              type: string
                          type: object
                          x-kubernetes-map-type: atomic
                        readOnly:
                          type: boolean
                        volumeAttributes:
                          additionalProperties:
                            type: string
                          type: object
                      required:
                      - driver
                      type: object
                    downwardAPI:
                      description: DownwardAPI has fields of the pod as files.
                      properties:
                        defaultMode:
                          format: int32
                          type: integer
                        defaultUser:
                          format: int64
                          type: integer
                        items:
                          items:
                            properties:
                              fieldRef:
                                properties:
                                  apiVersion:
                                    type: string
                                  fieldPath:
                                    type: string
                                required:
                                - fieldPath
                                type: object
                                x-kubernetes-map-type: atomic
                              mode:
                                format: int32
                                type: integer
                              path:
                                type: string
                              resourceFieldRef:
                                properties:
                                  containerName:
                                    type: string
                                  divisor:
                                    anyOf:
                                    - type: integer
                                    - type: string
                                    pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                    x-kubernetes-int-or-string: true
                                  resource:
                                    type: string
                                required:
                                - resource
                                type: object
                                x-kubernetes-map-type: atomic
                              user:
                                format: int64
                                type: integer
                            required:
                            - path
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                      type: object
                    emptyDir:
                      description: EmptyDir is a directory that lives as long as its
                        pod.
                      properties:
                        medium:
                          type: string
                        mode:
                          format: int32
                          type: integer
                        sizeLimit:
                          anyOf:
                          - type: integer
                          - type: string
                          pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                          x-kubernetes-int-or-string: true
                      type: object
                    name:
                      description: Name of the volume.
                      maxLength: 63
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                      type: string
                    persistentVolumeClaim:
                      description: PersistentVolumeClaim names an existing claim that
                        all pods share, so it must allow several nodes.
                      properties:
                        claimName:
                          type: string
                        readOnly:
                          type: boolean
                      required:
                      - claimName
                      type: object
                    projected:
                      description: Projected has tokens of the ServiceAccount, and
                        no other sources.
                      properties:
                        defaultMode:
                          format: int32
                          maximum: 511
                          minimum: 0
                          type: integer
                        sources:
                          items:
                            properties:
                              serviceAccountToken:
                                properties:
                                  audience:
                                    type: string
                                  expirationSeconds:
                                    format: int64
                                    type: integer
                                  path:
                                    type: string
                                  user:
                                    format: int64
                                    type: integer
                                required:
                                - path
                                type: object
                            required:
                            - serviceAccountToken
                            type: object
                          maxItems: 8
                          minItems: 1
                          type: array
                          x-kubernetes-list-type: atomic
                      required:
                      - sources
                      type: object
                    secret:
                      description: Secret is copied into the revision, so a change
                        of its content starts a rollout.
                      properties:
                        defaultMode:
                          format: int32
                          type: integer
                        defaultUser:
                          format: int64
                          type: integer
                        items:
                          items:
                            properties:
                              key:
                                type: string
                              mode:
                                format: int32
                                type: integer
                              path:
                                type: string
                              user:
                                format: int64
                                type: integer
                            required:
                            - key
                            - path
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                        optional:
                          type: boolean
                        secretName:
                          type: string
                      type: object
                  required:
                  - name
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              healthCheck:
                description: |-
                  HealthCheck sets up the health check inside the DataPower container.
                  Since 1.6.5.
                properties:
                  logLevel:
                    description: |-
                      LogLevel of the health check.
                      Default: info.
                    enum:
                    - debug
                    - info
                    - warn
                    - error
                    - dpanic
                    - panic
                    - fatal
                    type: string
                  probe:
                    description: Probe is the listener that responds to probes.
                    properties:
                      port:
                        description: |-
                          Port on which the health check listens.
                          Default: 7879.
                        format: int32
                        maximum: 65535
                        minimum: 1
                        type: integer
                    type: object
                  watchdog:
                    description: Watchdog restarts a container whose health check
                      does not respond.
                    properties:
                      enabled:
                        description: Enabled switches the watchdog on.
                        type: boolean
                      hardTimeoutSeconds:
                        description: |-
                          HardTimeoutSeconds is how long the health check may fail to respond before the container restarts.
                          Default: 80.
                        format: int64
                        minimum: 20
                        type: integer
                      softTimeoutSeconds:
                        description: |-
                          SoftTimeoutSeconds is how long the health check may fail to respond before warnings are logged.
                          Default: 60.
                        format: int64
                        minimum: 20
                        type: integer
                    required:
                    - enabled
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .softTimeoutSeconds
                      message: 'softTimeoutSeconds must be less than hardTimeoutSeconds:
                        warnings come before the restart'
                      reason: FieldValueForbidden
                      rule: '!has(self.softTimeoutSeconds) || !has(self.hardTimeoutSeconds)
                        || self.softTimeoutSeconds < self.hardTimeoutSeconds'
                type: object
              hostAliases:
                description: |-
                  HostAliases become entries of the pods' hosts files, which DataPower reads.
                  Each IP address must be unique.
                  Since 1.6.5.
                items:
                  description: |-
                    HostAlias holds the mapping between IP and hostnames that will be injected as an entry in the
                    pod's hosts file.
                  properties:
                    hostnames:
                      description: Hostnames for the above IP address.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    ip:
                      description: IP address of the host file entry.
                      type: string
                  required:
                  - ip
                  type: object
                maxItems: 256
                type: array
                x-kubernetes-list-map-keys:
                - ip
                x-kubernetes-list-type: map
              image:
                description: |-
                  Image replaces the image that version and license.use select.
                  The version must still be set to the DataPower version in the image.
                  Default: none.
                minLength: 1
                type: string
              imagePullPolicy:
                description: |-
                  ImagePullPolicy of the DataPower container.
                  Default: IfNotPresent.
                  Since 1.4.
                enum:
                - Always
                - Never
                - IfNotPresent
                type: string
              imagePullSecrets:
                description: |-
                  ImagePullSecrets names Secrets of type kubernetes.io/dockerconfigjson.
                  Default: ibm-entitlement-key, through the generated ServiceAccount.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              initCmds:
                description: |-
                  InitCmds are shell commands that run, in this order, after the operator's start script and before DataPower
                  starts.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              jaegerTracing:
                description: |-
                  JaegerTracing set up a Jaeger agent.

                  Deprecated: accepted and ignored.
                  DataPower no longer has this feature.
                properties:
                  agentImage:
                    description: |-
                      AgentImage was the agent's image.
                      Deprecated: accepted and ignored.
                    type: string
                  agentLivenessProbe:
                    description: |-
                      AgentLivenessProbe of the agent.
                      Deprecated: accepted and ignored.
                    properties:
                      failureThreshold:
                        description: |-
                          FailureThreshold of the probe.
                          Deprecated: accepted and ignored.
                        format: int32
                        type: integer
                      initialDelaySeconds:
                        description: |-
                          InitialDelaySeconds of the probe.
                          Deprecated: accepted and ignored.
                        format: int32
                        type: integer
                      periodSeconds:
                        description: |-
                          PeriodSeconds of the probe.
                          Deprecated: accepted and ignored.
                        format: int32
                        type: integer
                      timeoutSeconds:
                        description: |-
                          TimeoutSeconds of the probe.
                          Deprecated: accepted and ignored.
                        format: int32
                        type: integer
                    type: object
                  agentPullPolicy:
                    description: |-
                      AgentPullPolicy of the agent's image.
                      Deprecated: accepted and ignored.
                    enum:
                    - Always
                    - Never
                    - IfNotPresent
                    type: string
                  agentReadinessProbe:
                    description: |-
                      AgentReadinessProbe of the agent.
                      Deprecated: accepted and ignored.
                    properties:
                      failureThreshold:
                        description: |-
                          FailureThreshold of the probe.
                          Deprecated: accepted and ignored.
                        format: int32
                        type: integer
                      initialDelaySeconds:
                        description: |-
                          InitialDelaySeconds of the probe.
                          Deprecated: accepted and ignored.
                        format: int32
                        type: integer
                      periodSeconds:
                        description: |-
                          PeriodSeconds of the probe.
                          Deprecated: accepted and ignored.
                        format: int32
                        type: integer
                      timeoutSeconds:
                        description: |-
                          TimeoutSeconds of the probe.
                          Deprecated: accepted and ignored.
                        format: int32
                        type: integer
                    type: object
                  env:
                    description: |-
                      Env of the agent.
                      Deprecated: accepted and ignored.
                    items:
                      description: |-
                        TracingEnvVar was an environment variable of the Jaeger agent.
                        Accepted and ignored.
                      properties:
                        name:
                          description: |-
                            Name of the variable.
                            Deprecated: accepted and ignored.
                          type: string
                        value:
                          description: |-
                            Value of the variable.
                            Deprecated: accepted and ignored.
                          type: string
                        valueFrom:
                          description: |-
                            ValueFrom was the source of the value, as in a pod.
                            Deprecated: accepted and ignored.
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                      required:
                      - name
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  jaegerCollectorEndpoint:
                    description: |-
                      JaegerCollectorEndpoint was the address of the collector.
                      Deprecated: accepted and ignored.
                    type: string
                  propagationFormat:
                    description: |-
                      PropagationFormat of trace headers.
                      Deprecated: accepted and ignored.
                    enum:
                    - jaeger
                    - w3c
                    type: string
                  samplingRate:
                    description: |-
                      SamplingRate of traces.
                      Deprecated: accepted and ignored.
                    type: string
                  samplingType:
                    description: |-
                      SamplingType of traces.
                      Deprecated: accepted and ignored.
                    enum:
                    - remote
                    - const
                    - ratelimiting
                    - probabilistic
                    type: string
                  tls:
                    description: |-
                      TLS to the collector.
                      Deprecated: accepted and ignored.
                    properties:
                      collectorEndpoint:
                        description: |-
                          CollectorEndpoint was the identity of the collector.
                          Deprecated: accepted and ignored.
                        properties:
                          secretName:
                            description: |-
                              SecretName named the Secret with the collector's CA.
                              Deprecated: accepted and ignored.
                            type: string
                          serverName:
                            description: |-
                              ServerName was the expected name of the collector.
                              Deprecated: accepted and ignored.
                            type: string
                        required:
                        - secretName
                        type: object
                      disabled:
                        description: |-
                          Disabled switched TLS off.
                          Deprecated: accepted and ignored.
                        type: boolean
                      reporterClientSecretName:
                        description: |-
                          ReporterClientSecretName named the agent's client certificate.
                          Deprecated: accepted and ignored.
                        type: string
                      skipHostVerify:
                        description: |-
                          SkipHostVerify left the collector's name unchecked.
                          Deprecated: accepted and ignored.
                        type: boolean
                    required:
                    - disabled
                    type: object
                type: object
              labels:
                additionalProperties:
                  type: string
                description: |-
                  Labels of the pods.
                  They override the operator's labels, except datapower.ibm.com/service, which selects the pods.
                type: object
                x-kubernetes-validations:
                - message: 'labels must not set datapower.ibm.com/service: the StatefulSet
                    selects its pods by it; use another key'
                  reason: FieldValueForbidden
                  rule: '!(''datapower.ibm.com/service'' in self)'
              license:
                description: License accepts the licence and names it.
                properties:
                  accept:
                    description: Accept must be true. It accepts the licence that
                      the field license names.
                    type: boolean
                    x-kubernetes-validations:
                    - message: 'license.accept must be true: accept the licence named
                        in license.license to run DataPower'
                      reason: FieldValueForbidden
                      rule: self
                  license:
                    description: |-
                      License is the identifier of the licence, for example L-EYGU-PVGRBC.
                      The licence must match the version and the use. The admission webhook requires this field.
                    pattern: ^L-[A-Z0-9]{4}-[A-Z0-9]{6}$
                    type: string
                  use:
                    description: Use selects the edition of DataPower, and with it
                      the image and the default CPU request.
                    enum:
                    - production
                    - nonproduction
                    - developers
                    - developers-limited
                    type: string
                required:
                - accept
                - use
                type: object
              lifecycle:
                description: |-
                  Lifecycle hooks of the DataPower container.
                  Default: a preStop hook that waits for 20 seconds, so that clients and peerings can move to other gateways.
                  Since 1.3.
                properties:
                  postStart:
                    description: |-
                      PostStart is called immediately after a container is created. If the handler fails,
                      the container is terminated and restarted according to its restart policy.
                      Other management of the container blocks until the hook completes.
                      More info: https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/#container-hooks
                    properties:
                      exec:
                        description: Exec specifies a command to execute in the container.
                        properties:
                          command:
                            description: |-
                              Command is the command line to execute inside the container, the working directory for the
                              command  is root ('/') in the container's filesystem. The command is simply exec'd, it is
                              not run inside a shell, so traditional shell instructions ('|', etc) won't work. To use
                              a shell, you need to explicitly call out to that shell.
                              Exit status of 0 is treated as live/healthy and non-zero is unhealthy.
                            items:
                              type: string
                            type: array
                            x-kubernetes-list-type: atomic
                        type: object
                      httpGet:
                        description: HTTPGet specifies an HTTP GET request to perform.
                        properties:
                          host:
                            description: |-
                              Host name to connect to, defaults to the pod IP. You probably want to set
                              "Host" in httpHeaders instead.
                            type: string
                          httpHeaders:
                            description: Custom headers to set in the request. HTTP
                              allows repeated headers.
                            items:
                              description: HTTPHeader describes a custom header to
                                be used in HTTP probes
                              properties:
                                name:
                                  description: |-
                                    The header field name.
                                    This will be canonicalized upon output, so case-variant names will be understood as the same header.
                                  type: string
                                value:
                                  description: The header field value
                                  type: string
                              required:
                              - name
                              - value
                              type: object
                            type: array
                            x-kubernetes-list-type: atomic
                          path:
                            description: Path to access on the HTTP server.
                            type: string
                          port:
                            anyOf:
                            - type: integer
                            - type: string
                            description: |-
                              Name or number of the port to access on the container.
                              Number must be in the range 1 to 65535.
                              Name must be an IANA_SVC_NAME.
                            x-kubernetes-int-or-string: true
                          protocol:
                            description: |-
                              Protocol selects the wire protocol for the probe connection.
                              Nil defaults to HTTP/1.1.
                            type: string
                          scheme:
                            description: |-
                              Scheme to use for connecting to the host.
                              Defaults to HTTP.
                            type: string
                        required:
                        - port
                        type: object
                      sleep:
                        description: Sleep represents a duration that the container
                          should sleep.
                        properties:
                          seconds:
                            description: Seconds is the number of seconds to sleep.
                            format: int64
                            type: integer
                        required:
                        - seconds
                        type: object
                      tcpSocket:
                        description: |-
                          Deprecated. TCPSocket is NOT supported as a LifecycleHandler and kept
                          for backward compatibility. There is no validation of this field and
                          lifecycle hooks will fail at runtime when it is specified.
                        properties:
                          host:
                            description: 'Optional: Host name to connect to, defaults
                              to the pod IP.'
                            type: string
                          port:
                            anyOf:
                            - type: integer
                            - type: string
                            description: |-
                              Number or name of the port to access on the container.
                              Number must be in the range 1 to 65535.
                              Name must be an IANA_SVC_NAME.
                            x-kubernetes-int-or-string: true
                        required:
                        - port
                        type: object
                    type: object
                  preStop:
                    description: |-
                      PreStop is called immediately before a container is terminated due to an
                      API request or management event such as liveness/startup probe failure,
                      preemption, resource contention, etc. The handler is not called if the
                      container crashes or exits. The Pod's termination grace period countdown begins before the
                      PreStop hook is executed. Regardless of the outcome of the handler, the
                      container will eventually terminate within the Pod's termination grace
                      period (unless delayed by finalizers). Other management of the container blocks until the hook completes
                      or until the termination grace period is reached.
                      More info: https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/#container-hooks
                    properties:
                      exec:
                        description: Exec specifies a command to execute in the container.
                        properties:
                          command:
                            description: |-
                              Command is the command line to execute inside the container, the working directory for the
                              command  is root ('/') in the container's filesystem. The command is simply exec'd, it is
                              not run inside a shell, so traditional shell instructions ('|', etc) won't work. To use
                              a shell, you need to explicitly call out to that shell.
                              Exit status of 0 is treated as live/healthy and non-zero is unhealthy.
                            items:
                              type: string
                            type: array
                            x-kubernetes-list-type: atomic
                        type: object
                      httpGet:
                        description: HTTPGet specifies an HTTP GET request to perform.
                        properties:
                          host:
                            description: |-
                              Host name to connect to, defaults to the pod IP. You probably want to set
                              "Host" in httpHeaders instead.
                            type: string
                          httpHeaders:
                            description: Custom headers to set in the request. HTTP
                              allows repeated headers.
                            items:
                              description: HTTPHeader describes a custom header to
                                be used in HTTP probes
                              properties:
                                name:
                                  description: |-
                                    The header field name.
                                    This will be canonicalized upon output, so case-variant names will be understood as the same header.
                                  type: string
                                value:
                                  description: The header field value
                                  type: string
                              required:
                              - name
                              - value
                              type: object
                            type: array
                            x-kubernetes-list-type: atomic
                          path:
                            description: Path to access on the HTTP server.
                            type: string
                          port:
                            anyOf:
                            - type: integer
                            - type: string
                            description: |-
                              Name or number of the port to access on the container.
                              Number must be in the range 1 to 65535.
                              Name must be an IANA_SVC_NAME.
                            x-kubernetes-int-or-string: true
                          protocol:
                            description: |-
                              Protocol selects the wire protocol for the probe connection.
                              Nil defaults to HTTP/1.1.
                            type: string
                          scheme:
                            description: |-
                              Scheme to use for connecting to the host.
                              Defaults to HTTP.
                            type: string
                        required:
                        - port
                        type: object
                      sleep:
                        description: Sleep represents a duration that the container
                          should sleep.
                        properties:
                          seconds:
                            description: Seconds is the number of seconds to sleep.
                            format: int64
                            type: integer
                        required:
                        - seconds
                        type: object
                      tcpSocket:
                        description: |-
                          Deprecated. TCPSocket is NOT supported as a LifecycleHandler and kept
                          for backward compatibility. There is no validation of this field and
                          lifecycle hooks will fail at runtime when it is specified.
                        properties:
                          host:
                            description: 'Optional: Host name to connect to, defaults
                              to the pod IP.'
                            type: string
                          port:
                            anyOf:
                            - type: integer
                            - type: string
                            description: |-
                              Number or name of the port to access on the container.
                              Number must be in the range 1 to 65535.
                              Name must be an IANA_SVC_NAME.
                            x-kubernetes-int-or-string: true
                        required:
                        - port
                        type: object
                    type: object
                  stopSignal:
                    description: |-
                      StopSignal defines which signal will be sent to a container when it is being stopped.
                      If not specified, the default is defined by the container runtime in use.
                      StopSignal can only be set for Pods with a non-empty .spec.os.name
                    type: string
                type: object
              livenessProbe:
                description: |-
                  LivenessProbe of the DataPower container.
                  Default: HTTP GET of / on port 7879 every 5 seconds, after 5 seconds.
                  Fields that you omit keep their defaults, and so does the handler.
                properties:
                  exec:
                    description: Exec specifies a command to execute in the container.
                    properties:
                      command:
                        description: |-
                          Command is the command line to execute inside the container, the working directory for the
                          command  is root ('/') in the container's filesystem. The command is simply exec'd, it is
                          not run inside a shell, so traditional shell instructions ('|', etc) won't work. To use
                          a shell, you need to explicitly call out to that shell.
                          Exit status of 0 is treated as live/healthy and non-zero is unhealthy.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  failureThreshold:
                    description: |-
                      Minimum consecutive failures for the probe to be considered failed after having succeeded.
                      Defaults to 3. Minimum value is 1.
                    format: int32
                    type: integer
                  grpc:
                    description: GRPC specifies a GRPC HealthCheckRequest.
                    properties:
                      mode:
                        description: |-
                          mode specifies the connection mode for the gRPC health probe.
                          Set to "TLS" to use TLS without certificate verification.
                          Set to "Plaintext" to use a plaintext (insecure) connection explicitly.
                          If not specified, the probe uses a plaintext (insecure) connection.
                        type: string
                      port:
                        description: Port number of the gRPC service. Number must
                          be in the range 1 to 65535.
                        format: int32
                        type: integer
                      service:
                        default: ""
                        description: |-
                          Service is the name of the service to place in the gRPC HealthCheckRequest
                          (see https://github.com/grpc/grpc/blob/master/doc/health-checking.md).

                          If this is not specified, the default behavior is defined by gRPC.
                        type: string
                    required:
                    - port
                    type: object
                  httpGet:
                    description: HTTPGet specifies an HTTP GET request to perform.
                    properties:
                      host:
                        description: |-
                          Host name to connect to, defaults to the pod IP. You probably want to set
                          "Host" in httpHeaders instead.
                        type: string
                      httpHeaders:
                        description: Custom headers to set in the request. HTTP allows
                          repeated headers.
                        items:
                          description: HTTPHeader describes a custom header to be
                            used in HTTP probes
                          properties:
                            name:
                              description: |-
                                The header field name.
                                This will be canonicalized upon output, so case-variant names will be understood as the same header.
                              type: string
                            value:
                              description: The header field value
                              type: string
                          required:
                          - name
                          - value
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      path:
                        description: Path to access on the HTTP server.
                        type: string
                      port:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          Name or number of the port to access on the container.
                          Number must be in the range 1 to 65535.
                          Name must be an IANA_SVC_NAME.
                        x-kubernetes-int-or-string: true
                      protocol:
                        description: |-
                          Protocol selects the wire protocol for the probe connection.
                          Nil defaults to HTTP/1.1.
                        type: string
                      scheme:
                        description: |-
                          Scheme to use for connecting to the host.
                          Defaults to HTTP.
                        type: string
                    required:
                    - port
                    type: object
                  initialDelaySeconds:
                    description: |-
                      Number of seconds after the container has started before liveness probes are initiated.
                      More info: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes
                    format: int32
                    type: integer
                  periodSeconds:
                    description: |-
                      How often (in seconds) to perform the probe.
                      Default to 10 seconds. Minimum value is 1.
                    format: int32
                    type: integer
                  successThreshold:
                    description: |-
                      Minimum consecutive successes for the probe to be considered successful after having failed.
                      Defaults to 1. Must be 1 for liveness and startup. Minimum value is 1.
                    format: int32
                    type: integer
                  tcpSocket:
                    description: TCPSocket specifies a connection to a TCP port.
                    properties:
                      host:
                        description: 'Optional: Host name to connect to, defaults
                          to the pod IP.'
                        type: string
                      port:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          Number or name of the port to access on the container.
                          Number must be in the range 1 to 65535.
                          Name must be an IANA_SVC_NAME.
                        x-kubernetes-int-or-string: true
                    required:
                    - port
                    type: object
                  terminationGracePeriodSeconds:
                    description: |-
                      Optional duration in seconds the pod needs to terminate gracefully upon probe failure.
                      The grace period is the duration in seconds after the processes running in the pod are sent
                      a termination signal and the time when the processes are forcibly halted with a kill signal.
                      Set this value longer than the expected cleanup time for your process.
                      If this value is nil, the pod's terminationGracePeriodSeconds will be used. Otherwise, this
                      value overrides the value provided by the pod spec.
                      Value must be non-negative integer. The value zero indicates stop immediately via
                      the kill signal (no opportunity to shut down).
                      This is a beta field and requires enabling ProbeTerminationGracePeriod feature gate.
                      Minimum value is 1. spec.terminationGracePeriodSeconds is used if unset.
                    format: int64
                    type: integer
                  timeoutSeconds:
                    description: |-
                      Number of seconds after which the probe times out.
                      Defaults to 1 second. Minimum value is 1.
                      More info: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes
                    format: int32
                    type: integer
                type: object
              nodeSelector:
                additionalProperties:
                  type: string
                description: |-
                  NodeSelector of the pods.
                  Default: none.
                  Since 1.1.
                type: object
              odTracing:
                description: |-
                  ODTracing set up tracing for Cloud Pak for Integration.

                  Deprecated: accepted and ignored.
                  DataPower no longer has this feature.
                properties:
                  agent:
                    description: |-
                      Agent held the probes of the agent.
                      Deprecated: accepted and ignored.
                    properties:
                      livenessProbe:
                        description: |-
                          LivenessProbe of the container.
                          Deprecated: accepted and ignored.
                        properties:
                          failureThreshold:
                            description: |-
                              FailureThreshold of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          initialDelaySeconds:
                            description: |-
                              InitialDelaySeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          periodSeconds:
                            description: |-
                              PeriodSeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          timeoutSeconds:
                            description: |-
                              TimeoutSeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                        type: object
                      readinessProbe:
                        description: |-
                          ReadinessProbe of the container.
                          Deprecated: accepted and ignored.
                        properties:
                          failureThreshold:
                            description: |-
                              FailureThreshold of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          initialDelaySeconds:
                            description: |-
                              InitialDelaySeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          periodSeconds:
                            description: |-
                              PeriodSeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          timeoutSeconds:
                            description: |-
                              TimeoutSeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                        type: object
                    type: object
                  collector:
                    description: |-
                      Collector held the probes of the collector.
                      Deprecated: accepted and ignored.
                    properties:
                      livenessProbe:
                        description: |-
                          LivenessProbe of the container.
                          Deprecated: accepted and ignored.
                        properties:
                          failureThreshold:
                            description: |-
                              FailureThreshold of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          initialDelaySeconds:
                            description: |-
                              InitialDelaySeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          periodSeconds:
                            description: |-
                              PeriodSeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          timeoutSeconds:
                            description: |-
                              TimeoutSeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                        type: object
                      readinessProbe:
                        description: |-
                          ReadinessProbe of the container.
                          Deprecated: accepted and ignored.
                        properties:
                          failureThreshold:
                            description: |-
                              FailureThreshold of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          initialDelaySeconds:
                            description: |-
                              InitialDelaySeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          periodSeconds:
                            description: |-
                              PeriodSeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                          timeoutSeconds:
                            description: |-
                              TimeoutSeconds of the probe.
                              Deprecated: accepted and ignored.
                            format: int32
                            type: integer
                        type: object
                    type: object
                  enabled:
                    description: |-
                      Enabled switched tracing on.
                      Deprecated: accepted and ignored.
                    type: boolean
                  imageAgent:
                    description: |-
                      ImageAgent was the agent's image.
                      Deprecated: accepted and ignored.
                    minLength: 1
                    type: string
                  imageCollector:
                    description: |-
                      ImageCollector was the collector's image.
                      Deprecated: accepted and ignored.
                    minLength: 1
                    type: string
                  imagePullPolicy:
                    description: |-
                      ImagePullPolicy of both images.
                      Deprecated: accepted and ignored.
                    type: string
                  odTracingDataHostname:
                    description: |-
                      ODTracingDataHostname was the host of the data store.
                      Deprecated: accepted and ignored.
                    minLength: 1
                    type: string
                  odTracingRegistrationHostname:
                    description: |-
                      ODTracingRegistrationHostname was the host of the registration.
                      Deprecated: accepted and ignored.
                    minLength: 1
                    type: string
                required:
                - enabled
                - imageAgent
                - imageCollector
                - imagePullPolicy
                - odTracingDataHostname
                - odTracingRegistrationHostname
                type: object
              peering:
                description: |-
                  Peering lists gateway peerings that all pods of the service form.
                  It enables REST management, and the operator monitors these peerings whatever the DataPowerMonitor says.
                  Default: none.
                items:
                  description: Peering is a gateway peering whose members are all
                    pods of the service.
                  properties:
                    domain:
                      description: 'Domain of the peering: "default" or one of spec.domains.'
                      maxLength: 253
                      minLength: 1
                      pattern: ^[a-zA-Z0-9_.-]+$
                      type: string
                      x-kubernetes-validations:
                      - message: 'API Connect configures the peerings of the domain
                          apiconnect: remove the entry'
                        rule: self != 'apiconnect'
                    monitorPort:
                      description: |-
                        MonitorPort on which the members elect the primary.
                        Default: a port from 27000 to 27999 that depends only on domain and name.
                      format: int32
                      maximum: 65535
                      minimum: 1024
                      type: integer
                    name:
                      description: Name of the gateway-peering object, by which the
                        domain's configuration refers to it.
                      maxLength: 64
                      minLength: 1
                      pattern: ^[a-zA-Z0-9_.-]+$
                      type: string
                    passwordSecret:
                      description: |-
                        PasswordSecret names a Secret whose key password protects the peering's data.
                        Default: a generated Secret.
                      maxLength: 253
                      type: string
                    port:
                      description: |-
                        Port on which the members replicate data.
                        Default: a port from 17000 to 17999 that depends only on domain and name.
                      format: int32
                      maximum: 65535
                      minimum: 1024
                      type: integer
                    tlsSecret:
                      description: |-
                        TLSSecret names a Secret with the keys tls.crt, tls.key and ca.crt, with which the members authenticate each other.
                        Default: a generated Secret.
                      maxLength: 253
                      type: string
                  required:
                  - domain
                  - name
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-map-keys:
                - domain
                - name
                x-kubernetes-list-type: map
              podAutoScaling:
                description: |-
                  PodAutoScaling changes the number or the size of the pods with their load.
                  Default: none.
                  Since 1.3.
                properties:
                  hpa:
                    description: HPA holds the settings of method HPA.
                    properties:
                      maxReplicas:
                        description: |-
                          MaxReplicas is the largest number of pods.
                          It must be greater than minReplicas.
                        format: int32
                        type: integer
                      minReplicas:
                        default: 1
                        description: MinReplicas is the smallest number of pods.
                        format: int32
                        minimum: 1
                        type: integer
                      targetCPUUtilizationPercentage:
                        description: |-
                          TargetCPUUtilizationPercentage is the CPU use to aim for, in percent of the request.
                          With 0, the autoscaler ignores CPU.
                          Default: 80 when neither target is given, else 0.
                        format: int32
                        minimum: 0
                        type: integer
                      targetMemoryUtilizationPercentage:
                        description: |-
                          TargetMemoryUtilizationPercentage is the memory use to aim for, in percent of the request.
                          With 0, the autoscaler ignores memory.
                          Default: 0.
                        format: int32
                        minimum: 0
                        type: integer
                    required:
                    - maxReplicas
                    type: object
                    x-kubernetes-validations:
                    - fieldPath: .maxReplicas
                      message: 'maxReplicas must be greater than minReplicas: raise
                        maxReplicas or lower minReplicas'
                      reason: FieldValueForbidden
                      rule: self.maxReplicas > self.minReplicas
                  method:
                    description: |-
                      Method is HPA to change the number of pods, VPA to change their size, or None.
                      Default: None.
                    enum:
                    - None
                    - HPA
                    - VPA
                    type: string
                  vpa:
                    description: VPA holds the settings of method VPA.
                    properties:
                      maxAllowedCPU:
                        anyOf:
                        - type: integer
                        - type: string
                        description: MaxAllowedCPU is the largest CPU limit. Without
                          it, or with 0, CPU is not scaled.
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        x-kubernetes-int-or-string: true
                      maxAllowedMemory:
                        anyOf:
                        - type: integer
                        - type: string
                        description: MaxAllowedMemory is the largest memory limit.
                          Without it, or with 0, memory is not scaled.
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        x-kubernetes-int-or-string: true
                    type: object
                type: object
                x-kubernetes-validations:
                - fieldPath: .hpa
                  message: 'hpa is required when method is HPA: give at least hpa.maxReplicas'
                  reason: FieldValueRequired
                  rule: '!has(self.method) || self.method != ''HPA'' || has(self.hpa)'
                - fieldPath: .vpa
                  message: 'vpa is required when method is VPA: give vpa.maxAllowedCPU,
                    vpa.maxAllowedMemory or both'
                  reason: FieldValueRequired
                  rule: '!has(self.method) || self.method != ''VPA'' || has(self.vpa)'
              podManagementPolicy:
                description: |-
                  PodManagementPolicy of the StatefulSet: Parallel starts all pods at once, OrderedReady one after the other.
                  Default: Parallel.
                  Cannot be changed later.
                enum:
                - Parallel
                - OrderedReady
                type: string
              priorityClassName:
                description: |-
                  PriorityClassName names the PriorityClass of the pods.
                  Default: the cluster's default priority.
                maxLength: 253
                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                type: string
              rbm:
                description: |-
                  RBM sets up role-based management.
                  Since 1.13.
                properties:
                  passwordHashAlgorithm:
                    description: |-
                      PasswordHashAlgorithm hashes the passwords of users.
                      The key method in a user's Secret takes precedence.
                      Default: md5, or sha256 with cryptoMode fips-140-3-l1.
                    enum:
                    - md5
                    - sha256
                    type: string
                type: object
              readOnlyRootFilesystem:
                description: |-
                  ReadOnlyRootFilesystem makes the root file system of the gateway read-only under IBM's operator.
                  This operator accepts only false, because IBM does not document which folders a gateway writes.
                  Since 1.18.4.
                type: boolean
              readinessProbe:
                description: |-
                  ReadinessProbe of the DataPower container.
                  Default: as for livenessProbe.
                properties:
                  exec:
                    description: Exec specifies a command to execute in the container.
                    properties:
                      command:
                        description: |-
                          Command is the command line to execute inside the container, the working directory for the
                          command  is root ('/') in the container's filesystem. The command is simply exec'd, it is
                          not run inside a shell, so traditional shell instructions ('|', etc) won't work. To use
                          a shell, you need to explicitly call out to that shell.
                          Exit status of 0 is treated as live/healthy and non-zero is unhealthy.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  failureThreshold:
                    description: |-
                      Minimum consecutive failures for the probe to be considered failed after having succeeded.
                      Defaults to 3. Minimum value is 1.
                    format: int32
                    type: integer
                  grpc:
                    description: GRPC specifies a GRPC HealthCheckRequest.
                    properties:
                      mode:
                        description: |-
                          mode specifies the connection mode for the gRPC health probe.
                          Set to "TLS" to use TLS without certificate verification.
                          Set to "Plaintext" to use a plaintext (insecure) connection explicitly.
                          If not specified, the probe uses a plaintext (insecure) connection.
                        type: string
                      port:
                        description: Port number of the gRPC service. Number must
                          be in the range 1 to 65535.
                        format: int32
                        type: integer
                      service:
                        default: ""
                        description: |-
                          Service is the name of the service to place in the gRPC HealthCheckRequest
                          (see https://github.com/grpc/grpc/blob/master/doc/health-checking.md).

                          If this is not specified, the default behavior is defined by gRPC.
                        type: string
                    required:
                    - port
                    type: object
                  httpGet:
                    description: HTTPGet specifies an HTTP GET request to perform.
                    properties:
                      host:
                        description: |-
                          Host name to connect to, defaults to the pod IP. You probably want to set
                          "Host" in httpHeaders instead.
                        type: string
                      httpHeaders:
                        description: Custom headers to set in the request. HTTP allows
                          repeated headers.
                        items:
                          description: HTTPHeader describes a custom header to be
                            used in HTTP probes
                          properties:
                            name:
                              description: |-
                                The header field name.
                                This will be canonicalized upon output, so case-variant names will be understood as the same header.
                              type: string
                            value:
                              description: The header field value
                              type: string
                          required:
                          - name
                          - value
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      path:
                        description: Path to access on the HTTP server.
                        type: string
                      port:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          Name or number of the port to access on the container.
                          Number must be in the range 1 to 65535.
                          Name must be an IANA_SVC_NAME.
                        x-kubernetes-int-or-string: true
                      protocol:
                        description: |-
                          Protocol selects the wire protocol for the probe connection.
                          Nil defaults to HTTP/1.1.
                        type: string
                      scheme:
                        description: |-
                          Scheme to use for connecting to the host.
                          Defaults to HTTP.
                        type: string
                    required:
                    - port
                    type: object
                  initialDelaySeconds:
                    description: |-
                      Number of seconds after the container has started before liveness probes are initiated.
                      More info: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes
                    format: int32
                    type: integer
                  periodSeconds:
                    description: |-
                      How often (in seconds) to perform the probe.
                      Default to 10 seconds. Minimum value is 1.
                    format: int32
                    type: integer
                  successThreshold:
                    description: |-
                      Minimum consecutive successes for the probe to be considered successful after having failed.
                      Defaults to 1. Must be 1 for liveness and startup. Minimum value is 1.
                    format: int32
                    type: integer
                  tcpSocket:
                    description: TCPSocket specifies a connection to a TCP port.
                    properties:
                      host:
                        description: 'Optional: Host name to connect to, defaults
                          to the pod IP.'
                        type: string
                      port:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          Number or name of the port to access on the container.
                          Number must be in the range 1 to 65535.
                          Name must be an IANA_SVC_NAME.
                        x-kubernetes-int-or-string: true
                    required:
                    - port
                    type: object
                  terminationGracePeriodSeconds:
                    description: |-
                      Optional duration in seconds the pod needs to terminate gracefully upon probe failure.
                      The grace period is the duration in seconds after the processes running in the pod are sent
                      a termination signal and the time when the processes are forcibly halted with a kill signal.
                      Set this value longer than the expected cleanup time for your process.
                      If this value is nil, the pod's terminationGracePeriodSeconds will be used. Otherwise, this
                      value overrides the value provided by the pod spec.
                      Value must be non-negative integer. The value zero indicates stop immediately via
                      the kill signal (no opportunity to shut down).
                      This is a beta field and requires enabling ProbeTerminationGracePeriod feature gate.
                      Minimum value is 1. spec.terminationGracePeriodSeconds is used if unset.
                    format: int64
                    type: integer
                  timeoutSeconds:
                    description: |-
                      Number of seconds after which the probe times out.
                      Defaults to 1 second. Minimum value is 1.
                      More info: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes
                    format: int32
                    type: integer
                type: object
              readinessTimeoutSeconds:
                description: |-
                  ReadinessTimeoutSeconds is how long a running gateway may be not ready before the operator replaces its pod.
                  The limit also applies while the gateway starts.
                  A pod that may have the last copy of the data of a monitored peering is not replaced.
                  Default: no limit.
                  Since 1.6.5.
                format: int64
                minimum: 60
                type: integer
              replicas:
                default: 1
                description: |-
                  Replicas is the number of gateway pods.
                  It has no effect if podAutoScaling.method is HPA.
                format: int32
                minimum: 0
                type: integer
              resources:
                description: Resources of the DataPower container.
                properties:
                  limits:
                    description: Limits are the maximum resources that the container
                      may use.
                    properties:
                      cpu:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          CPU, at least 500m.
                          Default: the CPU request.
                          Since 1.10.
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        x-kubernetes-int-or-string: true
                        x-kubernetes-validations:
                        - message: 'limits.cpu must be at least 500m: raise it'
                          rule: '!isQuantity(string(self)) || quantity(string(self)).compareTo(quantity(''500m''))
                            >= 0'
                      ephemeral-storage:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          EphemeralStorage is the space on the node's disk above which Kubernetes evicts the gateway.
                          Default: no limit.
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        x-kubernetes-int-or-string: true
                      memory:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          Memory, at least 2Gi.
                          Default: 8Gi, or the memory request when that is more.
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        x-kubernetes-int-or-string: true
                        x-kubernetes-validations:
                        - message: 'limits.memory must be at least 2Gi: raise it (a
                            G is less than a Gi)'
                          rule: '!isQuantity(string(self)) || quantity(string(self)).compareTo(quantity(''2Gi''))
                            >= 0'
                    type: object
                  requests:
                    description: Requests are the resources that are reserved for
                      the container.
                    properties:
                      cpu:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          CPU, at least 100m.
                          Default: 4 if license.use is production, and 1 otherwise. The default never exceeds the CPU limit.
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        x-kubernetes-int-or-string: true
                        x-kubernetes-validations:
                        - message: 'requests.cpu must be at least 100m: raise it'
                          rule: '!isQuantity(string(self)) || quantity(string(self)).compareTo(quantity(''100m''))
                            >= 0'
                      ephemeral-storage:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          EphemeralStorage is the space on the node's disk for the gateway's files and logs.
                          Default: the limit, or no request if there is no limit.
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        x-kubernetes-int-or-string: true
                      memory:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          Memory, at least 2Gi.
                          Default: 4Gi, or the memory limit when that is less.
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        x-kubernetes-int-or-string: true
                        x-kubernetes-validations:
                        - message: 'requests.memory must be at least 2Gi: raise it
                            (a G is less than a Gi)'
                          rule: '!isQuantity(string(self)) || quantity(string(self)).compareTo(quantity(''2Gi''))
                            >= 0'
                    type: object
                type: object
                x-kubernetes-validations:
                - fieldPath: .requests.cpu
                  message: 'requests.cpu must not exceed limits.cpu: lower the request
                    or raise the limit'
                  reason: FieldValueForbidden
                  rule: '!has(self.requests) || !has(self.requests.cpu) || !has(self.limits)
                    || !has(self.limits.cpu) || !isQuantity(string(self.requests.cpu))
                    || !isQuantity(string(self.limits.cpu)) || quantity(string(self.requests.cpu)).compareTo(quantity(string(self.limits.cpu)))
                    <= 0'
                - fieldPath: .requests.memory
                  message: 'requests.memory must not exceed limits.memory: lower the
                    request or raise the limit'
                  reason: FieldValueForbidden
                  rule: '!has(self.requests) || !has(self.requests.memory) || !has(self.limits)
                    || !has(self.limits.memory) || !isQuantity(string(self.requests.memory))
                    || !isQuantity(string(self.limits.memory)) || quantity(string(self.requests.memory)).compareTo(quantity(string(self.limits.memory)))
                    <= 0'
                - fieldPath: .requests.ephemeral-storage
                  message: 'requests.ephemeral-storage must not exceed limits.ephemeral-storage:
                    lower the request or raise the limit'
                  reason: FieldValueForbidden
                  rule: '!has(self.requests) || !has(self.requests.ephemeral__dash__storage)
                    || !has(self.limits) || !has(self.limits.ephemeral__dash__storage)
                    || !isQuantity(string(self.requests.ephemeral__dash__storage))
                    || !isQuantity(string(self.limits.ephemeral__dash__storage)) ||
                    quantity(string(self.requests.ephemeral__dash__storage)).compareTo(quantity(string(self.limits.ephemeral__dash__storage)))
                    <= 0'
              rolloutGate:
                description: |-
                  RolloutGate stops a change that takes objects of the gateways down, and returns to the previous revision.
                  New pods become ready only while the operator runs.
                  Default: no gate.
                properties:
                  autoPromote:
                    description: |-
                      AutoPromote is true if it is absent. With false, the updated gateway of an edit serves clients until you run
                      kubectl datapower rollout promote, and soakSeconds has no effect.
                      A return to the previous release needs no promotion.
                    type: boolean
                  ignore:
                    description: Ignore selects the objects that the rollout gate
                      does not check.
                    items:
                      description: |-
                        IgnoredObject selects objects of a gateway.
                        In each field "*" matches any text, and an absent field matches everything.
                      minProperties: 1
                      properties:
                        class:
                          description: Class of the objects as the status provider
                            ObjectStatus names it, for example MQManager.
                          maxLength: 253
                          type: string
                        domain:
                          description: Domain of the objects.
                          maxLength: 253
                          type: string
                        name:
                          description: Name of the objects.
                          maxLength: 253
                          type: string
                      type: object
                    maxItems: 100
                    type: array
                    x-kubernetes-list-type: atomic
                  requests:
                    description: Requests are sent to the updated gateway, which gets
                      traffic only after every request has passed.
                    items:
                      description: GateRequest is an HTTP request that the rollout
                        gate sends to the pod of the first updated gateway.
                      properties:
                        body:
                          description: Body is the body of the request.
                          maxLength: 8192
                          type: string
                        expect:
                          description: |-
                            Expect describes a correct response.
                            Default: any status from 200 to 299.
                          properties:
                            bodyContains:
                              description: BodyContains is a text that the first MiB
                                of the response's body must contain.
                              maxLength: 1024
                              type: string
                            status:
                              description: |-
                                Status is the HTTP status code. Redirects are not followed.
                                Default: any status from 200 to 299.
                              format: int32
                              maximum: 599
                              minimum: 200
                              type: integer
                          type: object
                        headers:
                          description: Headers are further headers of the request.
                          items:
                            description: RequestHeader is a header of a request. Its
                              value is either written in the spec or read from a Secret.
                            properties:
                              name:
                                description: Name is the name of the header.
                                maxLength: 128
                                minLength: 1
                                pattern: ^[a-zA-Z0-9_.-]+$
                                type: string
                              value:
                                description: Value is the value of the header. Use
                                  valueFrom for credentials.
                                maxLength: 1024
                                type: string
                              valueFrom:
                                description: ValueFrom names the Secret that has the
                                  value.
                                properties:
                                  secretKeyRef:
                                    description: SecretKeyRef selects a key of a Secret
                                      in the namespace of the service.
                                    properties:
                                      key:
                                        description: Key is the key in the Secret.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                      name:
                                        description: Name is the name of the Secret.
                                        maxLength: 253
                                        minLength: 1
                                        type: string
                                    required:
                                    - key
                                    - name
                                    type: object
                                required:
                                - secretKeyRef
                                type: object
                            required:
                            - name
                            type: object
                          maxItems: 20
                          type: array
                          x-kubernetes-list-type: atomic
                        host:
                          description: |-
                            Host is the value of the header Host. With TLS, it is also the server name, and the gateway's certificate must be
                            valid for it. The request always goes to the pod's address. An entry Host in headers replaces only the header.
                            Default: the pod's address and the port.
                          maxLength: 259
                          pattern: ^[a-zA-Z0-9_.-]+(:[0-9]{1,5})?$
                          type: string
                        method:
                          description: |-
                            Method is the HTTP method. The request may be sent many times, so it must be safe to repeat.
                            Default: GET.
                          enum:
                          - GET
                          - HEAD
                          - POST
                          - PUT
                          - PATCH
                          - DELETE
                          - OPTIONS
                          type: string
                        name:
                          description: Name identifies the request in messages.
                          maxLength: 63
                          minLength: 1
                          pattern: ^[a-zA-Z0-9_.-]+$
                          type: string
                        path:
                          description: |-
                            Path is the path of the URL, with an optional query. It begins with a slash.
                            Default: /.
                          maxLength: 2048
                          pattern: ^/[!-~]*$
                          type: string
                        port:
                          description: Port is the port on which the gateway listens.
                            For an entry of spec.expose, that is the target port.
                          format: int32
                          maximum: 65535
                          minimum: 1
                          type: integer
                        timeoutSeconds:
                          description: |-
                            TimeoutSeconds is how long the gateway has to respond.
                            Default: 5.
                          format: int32
                          maximum: 10
                          minimum: 1
                          type: integer
                        tls:
                          description: TLS sends the request with HTTPS. An empty
                            object is enough.
                          properties:
                            caSecret:
                              description: |-
                                CASecret names a Secret with the key ca.crt. The gateway's certificate must be issued by one of these CAs.
                                Default: the issuer is not checked.
                              maxLength: 253
                              type: string
                            clientSecret:
                              description: ClientSecret names a Secret with the keys
                                tls.crt and tls.key, which the request uses as its
                                client certificate.
                              maxLength: 253
                              type: string
                          type: object
                      required:
                      - name
                      - port
                      type: object
                    maxItems: 20
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  soakSeconds:
                    description: |-
                      SoakSeconds is how long the updated gateway serves clients before the other gateways are replaced.
                      Only an edit of the spec or of a ConfigMap soaks, and a return to the previous release does not.
                      If the field is absent or 0, no time has to pass.
                    format: int32
                    maximum: 86400
                    minimum: 0
                    type: integer
                  timeoutSeconds:
                    default: 120
                    description: TimeoutSeconds is how long the updated gateway may
                      fail a check before the change is rejected.
                    format: int32
                    maximum: 3600
                    minimum: 1
                    type: integer
                type: object
              runAsRoot:
                description: |-
                  RunAsRoot runs DataPower as root.
                  Default: false.
                  On OpenShift, this needs the SCC datapower-root.
                  Since 1.4.
                type: boolean
              serviceAccountName:
                description: |-
                  ServiceAccountName of the pods.
                  The named ServiceAccount must exist and hold the pull Secrets it needs.
                  Default: a ServiceAccount that the operator creates.
                type: string
              snmp:
                description: |-
                  SNMP sets up DataPower's SNMP agent and a Prometheus exporter for it.
                  Since 1.15.
                properties:
                  config:
                    description: Config of the agent.
                    properties:
                      port:
                        description: |-
                          Port of the agent.
                          Default: 1161.
                        format: int32
                        maximum: 65535
                        minimum: 1
                        type: integer
                    type: object
                  exporter:
                    description: Exporter is a container in each pod that serves the
                      agent's data to Prometheus.
                    properties:
                      enabled:
                        description: |-
                          Enabled adds the exporter to each pod. Its module dpStatusMIB reports CPU, load, memory, storage, connections and
                          the HTTP transactions of services in the default domain.
                        type: boolean
                      port:
                        description: |-
                          Port of the exporter.
                          Gateway images of 2018 need another port, because they use the default port themselves.
                          Default: 63512.
                        format: int32
                        maximum: 65535
                        minimum: 1
                        type: integer
                    required:
                    - enabled
                    type: object
                  generator:
                    description: Generator of the exporter's configuration.
                    properties:
                      config:
                        description: |-
                          Config names a ConfigMap with the key generator.yaml and MIB files. The generated configuration replaces the
                          exporter's own. It needs a module dpStatusMIB, and an auth public_v2 with the community of the agent.
                        minLength: 1
                        type: string
                    required:
                    - config
                    type: object
                type: object
              storage:
                description: |-
                  Storage of the pods.
                  Each path must be unique.
                  Persistent entries cannot be added or removed later, and only their size and deleteClaim can change.
                items:
                  description: Storage is a volume of every pod.
                  properties:
                    class:
                      description: |-
                        Class of persistent storage: the name of a StorageClass.
                        Default: the cluster's default StorageClass.
                      maxLength: 253
                      type: string
                    deleteClaim:
                      description: |-
                        DeleteClaim deletes the PVCs of this storage when the DataPowerService is deleted.
                        You can change it at any time. Hibernating or stopping the service never deletes a PVC.
                        Default: false.
                      type: boolean
                    path:
                      description: Path in the container, for example /opt/ibm/datapower/drouter/config.
                      maxLength: 1024
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: 'path must be absolute: begin it with /'
                        rule: self == '' || self.startsWith('/')
                      - message: 'path must not contain '':'', because Kubernetes
                          refuses such a mount: choose another directory'
                        rule: '!self.contains('':'')'
                    selector:
                      description: Selector restricts persistent storage to volumes
                        with these labels.
                      properties:
                        matchExpressions:
                          description: matchExpressions is a list of label selector
                            requirements. The requirements are ANDed.
                          items:
                            description: |-
                              A label selector requirement is a selector that contains values, a key, and an operator that
                              relates the key and values.
                            properties:
                              key:
                                description: key is the label key that the selector
                                  applies to.
                                type: string
                              operator:
                                description: |-
                                  operator represents a key's relationship to a set of values.
                                  Valid operators are In, NotIn, Exists and DoesNotExist.
                                type: string
                              values:
                                description: |-
                                  values is an array of string values. If the operator is In or NotIn,
                                  the values array must be non-empty. If the operator is Exists or DoesNotExist,
                                  the values array must be empty. This array is replaced during a strategic
                                  merge patch.
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                            required:
                            - key
                            - operator
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                        matchLabels:
                          additionalProperties:
                            type: string
                          description: |-
                            matchLabels is a map of {key,value} pairs. A single {key,value} in the matchLabels
                            map is equivalent to an element of matchExpressions, whose key field is "key", the
                            operator is "In", and the values array contains only "value". The requirements are ANDed.
                          type: object
                      type: object
                      x-kubernetes-map-type: atomic
                    size:
                      anyOf:
                      - type: integer
                      - type: string
                      description: |-
                        Size of the volume.
                        Persistent storage requires a size. For ephemeral storage, the size is a limit.
                        Raising it expands the PVCs, if their StorageClass allows that.
                      pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                      x-kubernetes-int-or-string: true
                    type:
                      description: Type is ephemeral for a directory that lives as
                        long as its pod, or persistent for one PVC for each pod.
                      enum:
                      - ephemeral
                      - persistent
                      type: string
                    volumeMode:
                      description: |-
                        VolumeMode was the mode of the volume.

                        Deprecated: accepted and ignored.
                        The mode is always Filesystem.
                        Since 1.2.
                      type: string
                  required:
                  - path
                  - type
                  type: object
                  x-kubernetes-validations:
                  - fieldPath: .size
                    message: 'size is required when type is persistent: say how much
                      storage to claim, for example 5Gi'
                    reason: FieldValueRequired
                    rule: self.type != 'persistent' || has(self.size)
                  - fieldPath: .class
                    message: 'class of persistent storage must not change: undo the
                      edit; docs/guides/persistence.md shows how to change storage
                      and keep the data'
                    reason: FieldValueForbidden
                    rule: self.type != 'persistent' || oldSelf.type != 'persistent'
                      || (has(self.class) == has(oldSelf.class) && (!has(self.class)
                      || self.class == oldSelf.class))
                  - fieldPath: .selector
                    message: 'selector of persistent storage must not change: undo
                      the edit; docs/guides/persistence.md shows how to change storage
                      and keep the data'
                    reason: FieldValueForbidden
                    rule: self.type != 'persistent' || oldSelf.type != 'persistent'
                      || (has(self.selector) == has(oldSelf.selector) && (!has(self.selector)
                      || self.selector == oldSelf.selector))
                maxItems: 24
                type: array
                x-kubernetes-list-map-keys:
                - path
                x-kubernetes-list-type: map
              terminationGracePeriodSeconds:
                description: |-
                  TerminationGracePeriodSeconds is how long a pod may take to stop.
                  Default: 60.
                  Since 1.6.
                format: int64
                minimum: 0
                type: integer
              tolerations:
                description: |-
                  Tolerations of the pods.
                  Default: none.
                  Since 1.1.
                items:
                  description: |-
                    The pod this Toleration is attached to tolerates any taint that matches
                    the triple <key,value,effect> using the matching operator <operator>.
                  properties:
                    effect:
                      description: |-
                        Effect indicates the taint effect to match. Empty means match all taint effects.
                        When specified, allowed values are NoSchedule, PreferNoSchedule and NoExecute.
                      type: string
                    key:
                      description: |-
                        Key is the taint key that the toleration applies to. Empty means match all taint keys.
                        If the key is empty, operator must be Exists; this combination means to match all values and all keys.
                      type: string
                    operator:
                      description: |-
                        Operator represents a key's relationship to the value.
                        Valid operators are Exists, Equal, Lt, and Gt. Defaults to Equal.
                        Exists is equivalent to wildcard for value, so that a pod can
                        tolerate all taints of a particular category.
                        Lt and Gt perform numeric comparisons (requires feature gate TaintTolerationComparisonOperators).
                      type: string
                    tolerationSeconds:
                      description: |-
                        TolerationSeconds represents the period of time the toleration (which must be
                        of effect NoExecute, otherwise this field is ignored) tolerates the taint. By default,
                        it is not set, which means tolerate the taint forever (do not evict). Zero and
                        negative values will be treated as 0 (evict immediately) by the system.
                      format: int64
                      type: integer
                    value:
                      description: |-
                        Value is the taint value the toleration matches to.
                        If the operator is Exists, the value should be empty, otherwise just a regular string.
                      type: string
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              topologySpreadConstraints:
                description: |-
                  TopologySpreadConstraints of the pods.
                  A constraint without a labelSelector selects the pods of this service.
                  Default: none.
                items:
                  description: TopologySpreadConstraint specifies how to spread matching
                    pods among the given topology.
                  properties:
                    labelSelector:
                      description: |-
                        LabelSelector is used to find matching pods.
                        Pods that match this label selector are counted to determine the number of pods
                        in their corresponding topology domain.
                      properties:
                        matchExpressions:
                          description: matchExpressions is a list of label selector
                            requirements. The requirements are ANDed.
                          items:
                            description: |-
                              A label selector requirement is a selector that contains values, a key, and an operator that
                              relates the key and values.
                            properties:
                              key:
                                description: key is the label key that the selector
                                  applies to.
                                type: string
                              operator:
                                description: |-
                                  operator represents a key's relationship to a set of values.
                                  Valid operators are In, NotIn, Exists and DoesNotExist.
                                type: string
                              values:
                                description: |-
                                  values is an array of string values. If the operator is In or NotIn,
                                  the values array must be non-empty. If the operator is Exists or DoesNotExist,
                                  the values array must be empty. This array is replaced during a strategic
                                  merge patch.
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                            required:
                            - key
                            - operator
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                        matchLabels:
                          additionalProperties:
                            type: string
                          description: |-
                            matchLabels is a map of {key,value} pairs. A single {key,value} in the matchLabels
                            map is equivalent to an element of matchExpressions, whose key field is "key", the
                            operator is "In", and the values array contains only "value". The requirements are ANDed.
                          type: object
                      type: object
                      x-kubernetes-map-type: atomic
                    matchLabelKeys:
                      description: |-
                        MatchLabelKeys is a set of pod label keys to select the pods over which
                        spreading will be calculated. The keys are used to lookup values from the
                        incoming pod labels, those key-value labels are ANDed with labelSelector
                        to select the group of existing pods over which spreading will be calculated
                        for the incoming pod. The same key is forbidden to exist in both MatchLabelKeys and LabelSelector.
                        MatchLabelKeys cannot be set when LabelSelector isn't set.
                        Keys that don't exist in the incoming pod labels will
                        be ignored. A null or empty list means only match against labelSelector.

                        This is a beta field and requires the MatchLabelKeysInPodTopologySpread feature gate to be enabled (enabled by default).
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                    maxSkew:
                      description: |-
                        MaxSkew describes the degree to which pods may be unevenly distributed.
                        When `whenUnsatisfiable=DoNotSchedule`, it is the maximum permitted difference
                        between the number of matching pods in the target topology and the global minimum.
                        The global minimum is the minimum number of matching pods in an eligible domain
                        or zero if the number of eligible domains is less than MinDomains.
                        For example, in a 3-zone cluster, MaxSkew is set to 1, and pods with the same
                        labelSelector spread as 2/2/1:
                        In this case, the global minimum is 1.
                        | zone1 | zone2 | zone3 |
                        |  P P  |  P P  |   P   |
                        - if MaxSkew is 1, incoming pod can only be scheduled to zone3 to become 2/2/2;
                        scheduling it onto zone1(zone2) would make the ActualSkew(3-1) on zone1(zone2)
                        violate MaxSkew(1).
                        - if MaxSkew is 2, incoming pod can be scheduled onto any zone.
                        When `whenUnsatisfiable=ScheduleAnyway`, it is used to give higher precedence
                        to topologies that satisfy it.
                        It's a required field. Default value is 1 and 0 is not allowed.
                      format: int32
                      type: integer
                    minDomains:
                      description: |-
                        MinDomains indicates a minimum number of eligible domains.
                        When the number of eligible domains with matching topology keys is less than minDomains,
                        Pod Topology Spread treats "global minimum" as 0, and then the calculation of Skew is performed.
                        And when the number of eligible domains with matching topology keys equals or greater than minDomains,
                        this value has no effect on scheduling.
                        As a result, when the number of eligible domains is less than minDomains,
                        scheduler won't schedule more than maxSkew Pods to those domains.
                        If value is nil, the constraint behaves as if MinDomains is equal to 1.
                        Valid values are integers greater than 0.
                        When value is not nil, WhenUnsatisfiable must be DoNotSchedule.

                        For example, in a 3-zone cluster, MaxSkew is set to 2, MinDomains is set to 5 and pods with the same
                        labelSelector spread as 2/2/2:
                        | zone1 | zone2 | zone3 |
                        |  P P  |  P P  |  P P  |
                        The number of domains is less than 5(MinDomains), so "global minimum" is treated as 0.
                        In this situation, new pod with the same labelSelector cannot be scheduled,
                        because computed skew will be 3(3 - 0) if new Pod is scheduled to any of the three zones,
                        it will violate MaxSkew.
                      format: int32
                      type: integer
                    nodeAffinityPolicy:
                      description: |-
                        NodeAffinityPolicy indicates how we will treat Pod's nodeAffinity/nodeSelector
                        when calculating pod topology spread skew. Options are:
                        - Honor: only nodes matching nodeAffinity/nodeSelector are included in the calculations.
                        - Ignore: nodeAffinity/nodeSelector are ignored. All nodes are included in the calculations.

                        If this value is nil, the behavior is equivalent to the Honor policy.
                      type: string
                    nodeTaintsPolicy:
                      description: |-
                        NodeTaintsPolicy indicates how we will treat node taints when calculating
                        pod topology spread skew. Options are:
                        - Honor: nodes without taints, along with tainted nodes for which the incoming pod
                        has a toleration, are included.
                        - Ignore: node taints are ignored. All nodes are included.

                        If this value is nil, the behavior is equivalent to the Ignore policy.
                      type: string
                    topologyKey:
                      description: |-
                        TopologyKey is the key of node labels. Nodes that have a label with this key
                        and identical values are considered to be in the same topology.
                        We consider each <key, value> as a "bucket", and try to put balanced number
                        of pods into each bucket.
                        We define a domain as a particular instance of a topology.
                        Also, we define an eligible domain as a domain whose nodes meet the requirements of
                        nodeAffinityPolicy and nodeTaintsPolicy.
                        e.g. If TopologyKey is "kubernetes.io/hostname", each Node is a domain of that topology.
                        And, if TopologyKey is "topology.kubernetes.io/zone", each zone is a domain of that topology.
                        It's a required field.
                      type: string
                    whenUnsatisfiable:
                      description: |-
                        WhenUnsatisfiable indicates how to deal with a pod if it doesn't satisfy
                        the spread constraint.
                        - DoNotSchedule (default) tells the scheduler not to schedule it.
                        - ScheduleAnyway tells the scheduler to schedule the pod in any location,
                          but giving higher precedence to topologies that would help reduce the
                          skew.
                        A constraint is considered "Unsatisfiable" for an incoming pod
                        if and only if every possible node assignment for that pod would violate
                        "MaxSkew" on some topology.
                        For example, in a 3-zone cluster, MaxSkew is set to 1, and pods with the same
                        labelSelector spread as 3/1/1:
                        | zone1 | zone2 | zone3 |
                        | P P P |   P   |   P   |
                        If WhenUnsatisfiable is set to DoNotSchedule, incoming pod can only be scheduled
                        to zone2(zone3) to become 3/2/1(3/1/2) as ActualSkew(2-1) on zone2(zone3) satisfies
                        MaxSkew(1). In other words, the cluster can still be imbalanced, but scheduler
                        won't make it *more* imbalanced.
                        It's a required field.
                      type: string
                  required:
                  - maxSkew
                  - topologyKey
                  - whenUnsatisfiable
                  type: object
                maxItems: 16
                type: array
                x-kubernetes-list-type: atomic
              updateStrategy:
                description: |-
                  UpdateStrategy says how a change reaches the pods.
                  Default: all pods are updated, one by one.
                  Since 1.6.
                properties:
                  maxSurge:
                    description: |-
                      MaxSurge is 1 to start an extra pod during an update, so that the service keeps all its replicas.
                      It cannot be combined with persistent volumes, peering, an HPA or mode manual.
                      Default: 0.
                    format: int32
                    maximum: 1
                    minimum: 0
                    type: integer
                  mode:
                    description: Mode is manual to hold back pods by partition, or
                      automatic to update all pods, one by one.
                    enum:
                    - manual
                    - automatic
                    type: string
                  partition:
                    description: |-
                      Partition is the lowest ordinal of the pods that are updated.
                      Required when mode is manual.
                    format: int32
                    minimum: 0
                    type: integer
                  rolloutHistoryLimit:
                    description: |-
                      RolloutHistoryLimit is the number of DataPowerRollouts to keep when mode is automatic; 0 keeps all.
                      Default: 10.
                    format: int32
                    minimum: 0
                    type: integer
                required:
                - mode
                type: object
                x-kubernetes-validations:
                - fieldPath: .partition
                  message: 'partition is required when mode is manual: pods with a
                    smaller ordinal keep the old revision'
                  reason: FieldValueRequired
                  rule: self.mode != 'manual' || has(self.partition)
              users:
                description: |-
                  Users of the gateways.
                  Default, also for an empty list: the privileged user admin, whose password is in the Secret admin-credentials.
                  Each name must be unique.
                items:
                  description: User is a user of the gateways.
                  properties:
                    accessLevel:
                      description: AccessLevel is privileged for all permissions,
                        or group-defined for the permissions of the user's group.
                      enum:
                      - group-defined
                      - privileged
                      type: string
                    group:
                      description: |-
                        Group of a user whose accessLevel is group-defined.
                        The configuration of the domain "default" must define it.
                        Ignored for privileged users.
                      maxLength: 253
                      type: string
                    name:
                      description: |-
                        Name of the user.
                        It must not contain control characters, double quotes or backslashes.
                        DataPower's convention for names is letters, digits, '_', '-' and '.'.
                      maxLength: 253
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                      - message: 'name must not contain control characters, double
                          quotes or backslashes: use letters, digits, ''_'', ''-''
                          and ''.'''
                        rule: '!self.matches(r''[\p{Cc}"\\]'')'
                    passwordKey:
                      description: |-
                        PasswordKey names another key with the clear-text password.
                        The key password-hashed is then ignored.
                      maxLength: 253
                      pattern: ^[-._a-zA-Z0-9]+$
                      type: string
                    passwordSecret:
                      description: |-
                        PasswordSecret names the Secret with the password.
                        The Secret needs the key password-hashed with a crypt(3) hash, or the key password with clear text.
                        The hash is preferred. The optional keys salt and method say how clear text is hashed.
                        A change of the Secret starts a rollout.
                        The operator needs a clear-text password to log in to the gateways.
                      minLength: 1
                      type: string
                  required:
                  - accessLevel
                  - name
                  - passwordSecret
                  type: object
                  x-kubernetes-validations:
                  - fieldPath: .group
                    message: 'group is required when accessLevel is group-defined:
                      name a user group of the default domain'
                    reason: FieldValueRequired
                    rule: self.accessLevel != 'group-defined' || (has(self.group)
                      && self.group.size() > 0)
                maxItems: 1000
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              version:
                description: |-
                  Version is an exact DataPower version such as 10.6.0.1, or a channel such as 10.6-lts.
                  A channel means the newest version of that channel that the operator knows.
                  An update of the operator can therefore update the gateways.
                minLength: 1
                type: string
            required:
            - license
            - version
            type: object
            x-kubernetes-validations:
            - fieldPath: .storage
              message: 'persistent storage must not be added to an existing service:
                undo the edit; docs/guides/persistence.md shows how to change storage
                and keep the data'
              reason: FieldValueForbidden
              rule: '!has(self.storage) || self.storage.all(s, s.type != ''persistent''
                || (has(oldSelf.storage) && oldSelf.storage.exists(o, o.type == ''persistent''
                && o.path == s.path)))'
            - fieldPath: .storage
              message: 'persistent storage must not be removed from an existing service:
                undo the edit; docs/guides/persistence.md shows how to change storage
                and keep the data'
              reason: FieldValueForbidden
              rule: '!has(oldSelf.storage) || oldSelf.storage.all(o, o.type != ''persistent''
                || (has(self.storage) && self.storage.exists(s, s.type == ''persistent''
                && s.path == o.path)))'
            - fieldPath: .podManagementPolicy
              message: 'podManagementPolicy must not change, because it is immutable
                in a StatefulSet: keep the previous value'
              reason: FieldValueForbidden
              rule: '(has(self.podManagementPolicy) ? self.podManagementPolicy : ''Parallel'')
                == (has(oldSelf.podManagementPolicy) ? oldSelf.podManagementPolicy
                : ''Parallel'')'
          status:
            default:
              observedGeneration: -1
            description: |-
              Status is the observed state.
              Only the operator writes it.
            properties:
              canary:
                description: Canary has the results of the rollout gate. It is absent
                  once the rollout is complete.
                properties:
                  checks:
                    description: Checks are the checks of the objects and of the errors
                      in a soak, followed by the requests of spec.rolloutGate.
                    items:
                      description: Check is one check of the rollout gate.
                      properties:
                        message:
                          description: Message says why the check has not passed,
                            and has the numbers that the check has counted.
                          maxLength: 300
                          type: string
                        name:
                          description: Name is "objects", "errors", or "request" followed
                            by the name of a request.
                          maxLength: 80
                          type: string
                        result:
                          description: |-
                            Result is Pending, Retrying, Passed, Failed or Skipped. A check that is Retrying may still pass before the
                            deadline. A check is Skipped if it has no result, or if an old gateway fails the request in the same way.
                          enum:
                          - Pending
                          - Retrying
                          - Passed
                          - Failed
                          - Skipped
                          type: string
                      required:
                      - name
                      - result
                      type: object
                    maxItems: 22
                    type: array
                    x-kubernetes-list-type: atomic
                  deadline:
                    description: Deadline is when the rollout gate rejects the change,
                      unless the canary makes progress.
                    format: date-time
                    type: string
                  pod:
                    description: Pod is the name of the canary. It is empty after
                      the verdict.
                    maxLength: 253
                    type: string
                type: object
              change:
                description: Change describes the newest change that replaces gateways.
                  It is absent after the installation.
                properties:
                  canUndo:
                    description: |-
                      CanUndo is true while an edit of the spec or of a ConfigMap has not become the stable revision.
                      kubectl datapower rollout undo takes that edit back.
                    type: boolean
                  cause:
                    description: Cause names the fields, files and Secrets that have
                      changed, for example "shop-local/hello.js, spec.env".
                    type: string
                  id:
                    description: ID differs between two successive changes.
                    type: string
                type: object
              conditions:
                description: |-
                  Conditions describe the gateways (Available, Ready, Pending, Error, Warning) and the Helm release (Initialized,
                  Deployed, ReleaseFailed, Irreconcilable).
                  Reconciling is present while the operator works on the spec, and Stalled while it needs your action.
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: |-
                        lastTransitionTime is the last time the condition transitioned from one status to another.
                        This should be when the underlying condition changed.  If that is not known, then using the time when the API field changed is acceptable.
                      format: date-time
                      type: string
                    message:
                      description: |-
                        message is a human readable message indicating details about the transition.
                        This may be an empty string.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: |-
                        observedGeneration represents the .metadata.generation that the condition was set based upon.
                        For instance, if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration is 9, the condition is out of date
                        with respect to the current state of the instance.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: |-
                        reason contains a programmatic identifier indicating the reason for the condition's last transition.
                        Producers of specific condition types may define expected values and meanings for this field,
                        and whether the values are considered a guaranteed API.
                        The value should be a CamelCase string.
                        This field may not be empty.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: type of condition in CamelCase or in foo.example.com/CamelCase.
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              customImages:
                description: CustomImages says whether spec.image replaces the image
                  of the catalogue.
                type: boolean
              deployedRelease:
                description: DeployedRelease is the Helm release that is deployed.
                properties:
                  chart:
                    description: 'Chart that was released: <name>-<version>.'
                    type: string
                  inventoryDigest:
                    description: InventoryDigest is a hash of the release's inputs
                      and of the state of its objects.
                    type: string
                  manifest:
                    description: |-
                      Manifest of the release.
                      This operator leaves it empty. Other helm-operators fill it.
                    type: string
                  name:
                    description: Name of the release.
                    type: string
                  revision:
                    description: 'Revision of the release: the generation of the DataPowerService
                      that is deployed.'
                    format: int64
                    type: integer
                type: object
              desiredReplicas:
                description: DesiredReplicas is the number of gateways that should
                  run. It is 0 during a stop or hibernation.
                format: int32
                type: integer
              firmware:
                description: |-
                  Firmware is the firmware that the gateways report.
                  Since 1.8.
                items:
                  description: Firmware is the firmware that some of the pods run.
                  properties:
                    info:
                      description: Info is the firmware that the gateways report.
                      properties:
                        build:
                          description: Build of the firmware.
                          type: string
                        buildDate:
                          description: BuildDate of the firmware, as the gateway writes
                            it.
                          type: string
                        version:
                          description: Version of the firmware.
                          type: string
                      required:
                      - build
                      - buildDate
                      - version
                      type: object
                    pods:
                      description: Pods are the names of the pods that run this firmware.
                      items:
                        type: string
                      type: array
                      x-kubernetes-list-type: atomic
                  required:
                  - info
                  - pods
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              gateways:
                description: Gateways has the ready and the desired gateways for kubectl
                  get, for example 2/3.
                type: string
              generated:
                description: |-
                  Generated are the objects that the operator generated because the spec says "generate: true".
                  Since 1.6.7.
                items:
                  description: Generated is an object that the operator generated.
                  properties:
                    context:
                      description: Context says why the object exists.
                      properties:
                        alias:
                          description: Alias is the password alias that uses the object.
                          type: string
                        domain:
                          description: Domain that uses the object.
                          type: string
                        path:
                          description: Path of the field that asks for the object,
                            for example spec.domains[0].settings.passphrase.
                          type: string
                      required:
                      - path
                      type: object
                    kind:
                      description: Kind of the object.
                      type: string
                    name:
                      description: Name of the object.
                      type: string
                  required:
                  - context
                  - kind
                  - name
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              labelSelector:
                description: |-
                  LabelSelector selects the pods, in text form.
                  Autoscalers find the pods by it.
                type: string
              mgmtPorts:
                description: MgmtPorts are the management ports that the gateways
                  serve.
                items:
                  description: MgmtPort is a management port that the gateways serve.
                  properties:
                    name:
                      description: Name of the port, for example rest-mgmt.
                      type: string
                    port:
                      description: Port number.
                      format: int32
                      type: integer
                  required:
                  - name
                  - port
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              observedGeneration:
                description: |-
                  ObservedGeneration is the generation of the spec that the status describes.
                  It is -1 until the operator has seen the resource.
                format: int64
                type: integer
              observedVersions:
                additionalProperties:
                  type: string
                description: |-
                  ObservedVersions has the resourceVersion of each Secret and ConfigMap that the operator has applied, and a hash
                  of each annotation that operates the service. Changes of these do not raise the generation.
                  The map lists at most 1,000 objects, under keys such as Secret/shop-admin.
                type: object
                x-kubernetes-map-type: atomic
              phase:
                description: Phase is Pending (no error, not ready yet), Running (ready)
                  or Failed (the last reconcile failed).
                enum:
                - Pending
                - Running
                - Failed
                type: string
              pods:
                description: |-
                  Pods are the names of the gateway pods.
                  Up to operator 1.15 the field was called nodes.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              readyReplicas:
                description: ReadyReplicas is the number of gateways that get traffic.
                format: int32
                type: integer
              refusedObjects:
                description: |-
                  RefusedObjects are the rendered objects that the API server refused in the last attempt.
                  The list is present only while the condition ReleaseFailed is True.
                items:
                  description: RefusedObject is a rendered object that the API server
                    refused.
                  properties:
                    kind:
                      description: Kind of the object.
                      type: string
                    name:
                      description: Name of the object.
                      type: string
                  required:
                  - kind
                  - name
                  type: object
                maxItems: 20
                type: array
                x-kubernetes-list-type: atomic
              replicas:
                description: |-
                  Replicas is the number of pods.
                  The scale subresource shows it.
                format: int32
                type: integer
              requestedVersion:
                description: RequestedVersion is the last value of spec.version that
                  no missing licence has held back.
                type: string
              rolloutHistory:
                description: |-
                  RolloutHistory names the DataPowerRollouts, which exist while peering is monitored or spec.rolloutGate is set.
                  Since 1.6.
                properties:
                  current:
                    description: Current rollout.
                    type: string
                  previous:
                    description: Previous rollouts, newest first.
                    items:
                      type: string
                    type: array
                    x-kubernetes-list-type: atomic
                type: object
              rolloutState:
                description: |-
                  RolloutState is Stable, Verifying, Soaking, Progressing, Waiting, Paused, Rejected, Blocked, Stalled
                  or Hibernating.
                  In the states Rejected, Blocked and Stalled, the rollout needs your action.
                type: string
              siteChange:
                description: |-
                  SiteChange is Waiting while a change of the chart values or of the operator waits for its turn.
                  It is Updating while the service holds one of the places for such a change.
                type: string
              step:
                description: Step is what the rollout does or waits for. It is absent
                  unless a rollout is running.
                properties:
                  message:
                    description: Message describes the step, for example "checking
                      shop-3" or "updated 2/3, replacing pod shop-0".
                    type: string
                  reason:
                    description: Reason names the step, for example GatewayStarting.
                    type: string
                required:
                - message
                - reason
                type: object
              summary:
                description: |-
                  Summary is the cause of the first problem, the step of a rollout, or else the number of ready pods.
                  It is shortened for kubectl get. The conditions have the complete text.
                type: string
              versions:
                description: Versions are the DataPower version in use and the available
                  versions.
                properties:
                  available:
                    description: Available are the versions and channels that spec.version
                      can name.
                    properties:
                      channels:
                        description: Channels that the operator knows.
                        items:
                          description: AvailableVersion is a version or a channel
                            and the licences that allow its use.
                          properties:
                            licenses:
                              description: Licenses of the version or channel.
                              items:
                                description: AvailableLicense is a licence that allows
                                  the use of a version.
                                properties:
                                  displayName:
                                    description: DisplayName is the licence's name
                                      for people.
                                    type: string
                                  link:
                                    description: Link to the licence's text.
                                    type: string
                                  matchesCurrentType:
                                    description: MatchesCurrentType says whether the
                                      licence fits spec.license.use.
                                    type: boolean
                                  name:
                                    description: Name is the licence's identifier.
                                    type: string
                                required:
                                - matchesCurrentType
                                - name
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            name:
                              description: Name of the version or channel.
                              type: string
                          required:
                          - name
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      versions:
                        description: |-
                          Versions that the operator knows, oldest first. If the chart value catalogue.listOlderVersions is false, the
                          list omits the versions that are older than the version in use.
                        items:
                          description: AvailableVersion is a version or a channel
                            and the licences that allow its use.
                          properties:
                            licenses:
                              description: Licenses of the version or channel.
                              items:
                                description: AvailableLicense is a licence that allows
                                  the use of a version.
                                properties:
                                  displayName:
                                    description: DisplayName is the licence's name
                                      for people.
                                    type: string
                                  link:
                                    description: Link to the licence's text.
                                    type: string
                                  matchesCurrentType:
                                    description: MatchesCurrentType says whether the
                                      licence fits spec.license.use.
                                    type: boolean
                                  name:
                                    description: Name is the licence's identifier.
                                    type: string
                                required:
                                - matchesCurrentType
                                - name
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                            name:
                              description: Name of the version or channel.
                              type: string
                          required:
                          - name
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  reconciled:
                    description: Reconciled is the exact version in use. It does not
                      change while an upgrade is verified, paused or rejected.
                    type: string
                type: object
              warnings:
                description: Warnings has the first message of each kind in the condition
                  Warning, the most urgent kind first.
                items:
                  description: Warning is something that needs attention.
                  properties:
                    kind:
                      description: Kind groups warnings for alerts, for example CertificateExpired.
                      type: string
                    message:
                      description: Message has the cause and the remedy.
                      type: string
                  required:
                  - kind
                  - message
                  type: object
                type: array
                x-kubernetes-list-type: atomic
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - fieldPath: .metadata
          message: 'metadata.name must have at most 52 characters, because names of
            pods and labels are built from it: choose a shorter name'
          optionalOldSelf: true
          reason: FieldValueForbidden
          rule: oldSelf.hasValue() || self.metadata.name.size() <= 52
        - fieldPath: .metadata
          message: 'metadata.name must start with a letter and contain only lower-case
            letters, digits and ''-'', because a Service is named after it: choose
            another name'
          optionalOldSelf: true
          reason: FieldValueForbidden
          rule: oldSelf.hasValue() || self.metadata.name.matches('^[a-z][-a-z0-9]*$')
    served: true
    storage: true
    subresources:
      scale:
        labelSelectorPath: .status.labelSelector
        specReplicasPath: .spec.replicas
        statusReplicasPath: .status.replicas
      status: {}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: old-versions.datapower.ibm.com
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Exact
    resourceRules:
    - apiGroups:
      - datapower.ibm.com
      apiVersions:
      - v1beta1
      - v1beta2
      operations:
      - CREATE
      - UPDATE
      resources:
      - datapowerservices
  paramKind:
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
  validations:
  - expression: params.spec.conversion.strategy == 'Webhook'
    message: 'this version of DataPowerService cannot be written before the operator
      has set up conversion, because fields would be lost: start the DataPower operator,
      or use apiVersion datapower.ibm.com/v1beta3'
    reason: Invalid
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: old-versions.datapower.ibm.com
spec:
  paramRef:
    name: datapowerservices.datapower.ibm.com
    parameterNotFoundAction: Allow
  policyName: old-versions.datapower.ibm.com
  validationActions:
  - Deny
