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
