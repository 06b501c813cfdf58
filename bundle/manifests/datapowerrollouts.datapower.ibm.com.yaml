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
