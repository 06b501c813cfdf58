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
