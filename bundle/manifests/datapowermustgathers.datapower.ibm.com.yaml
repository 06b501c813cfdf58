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
