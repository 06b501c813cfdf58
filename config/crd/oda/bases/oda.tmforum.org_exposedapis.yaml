---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.23.0
  labels:
    app.kubernetes.io/managed-by: datapower-operator
    app.kubernetes.io/name: exposedapis.oda.tmforum.org
  name: exposedapis.oda.tmforum.org
spec:
  group: oda.tmforum.org
  names:
    kind: ExposedAPI
    listKind: ExposedAPIList
    plural: exposedapis
    singular: exposedapi
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.apiStatus.url
      name: API_endpoint
      type: string
    - jsonPath: .status.implementation.ready
      name: Implementation_ready
      type: boolean
    - jsonPath: .status.conditions[?(@.type=="Routed")].reason
      name: Routed
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.conditions[?(@.type=="PoliciesEnforced")].reason
      name: Policies
      type: string
    name: v1
    schema:
      openAPIV3Schema:
        description: ExposedAPI is an API of an ODA Component that is published through
          the API gateway, or whose metrics are collected.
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
            description: Spec says what is exposed.
            properties:
              CORS:
                description: CORS lets pages of other origins use the API.
                properties:
                  allowCredentials:
                    description: AllowCredentials lets browsers send credentials.
                    type: boolean
                  allowOrigins:
                    description: AllowOrigins are the allowed origins, separated by
                      commas. An empty value allows all origins.
                    type: string
                  enabled:
                    description: Enabled switches the policy on.
                    type: boolean
                  handlePreflightRequests:
                    description: HandlePreflightRequests configures the responses
                      to CORS preflight requests.
                    properties:
                      allowHeaders:
                        description: AllowHeaders are the request headers that may
                          be used, separated by commas.
                        type: string
                      allowMethods:
                        description: AllowMethods are the methods that may be used,
                          separated by commas.
                        type: string
                      enabled:
                        description: 'Enabled switches the responses on. Default:
                          true.'
                        type: boolean
                      maxAge:
                        description: MaxAge is how long browsers may cache the response,
                          in seconds.
                        format: int32
                        type: integer
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                type: object
                x-kubernetes-preserve-unknown-fields: true
              OASValidation:
                description: OASValidation validates requests and responses against
                  the specification.
                properties:
                  allowUnspecifiedCookies:
                    description: AllowUnspecifiedCookies lets cookies pass that the
                      specification does not name.
                    type: boolean
                  allowUnspecifiedHeaders:
                    description: AllowUnspecifiedHeaders lets headers pass that the
                      specification does not name.
                    type: boolean
                  allowUnspecifiedQueryParams:
                    description: AllowUnspecifiedQueryParams lets query parameters
                      pass that the specification does not name.
                    type: boolean
                  requestEnabled:
                    description: RequestEnabled validates requests.
                    type: boolean
                  responseEnabled:
                    description: ResponseEnabled validates responses.
                    type: boolean
                type: object
                x-kubernetes-preserve-unknown-fields: true
              apiKeyVerification:
                description: |-
                  APIKeyVerification asks the gateway to require an API key.
                  Istio cannot do that, so by default the API is closed.
                properties:
                  enabled:
                    description: Enabled switches the policy on.
                    type: boolean
                  location:
                    description: Location of the key in a request, for example the
                      name of a header.
                    type: string
                type: object
                x-kubernetes-preserve-unknown-fields: true
              apiType:
                description: |-
                  APIType is the kind of API.
                  For the types prometheus and openmetrics, the operator sets up the collection of metrics.
                enum:
                - openapi
                - prometheus
                - openmetrics
                - mcp
                - a2a
                - sse
                type: string
              basicAuth:
                description: BasicAuth names the Secret and the keys with the credentials
                  of a metrics API, as in a ServiceMonitor.
                properties:
                  password:
                    description: Password names a key of a Secret.
                    properties:
                      key:
                        description: Key in the Secret.
                        type: string
                      name:
                        description: Name of the Secret.
                        type: string
                      optional:
                        description: Optional says whether the Secret or its key may
                          be missing.
                        type: boolean
                    required:
                    - key
                    type: object
                  username:
                    description: Username names a key of a Secret.
                    properties:
                      key:
                        description: Key in the Secret.
                        type: string
                      name:
                        description: Name of the Secret.
                        type: string
                      optional:
                        description: Optional says whether the Secret or its key may
                          be missing.
                        type: boolean
                    required:
                    - key
                    type: object
                type: object
                x-kubernetes-preserve-unknown-fields: true
              developerUI:
                description: DeveloperUI is the path of a page for developers.
                type: string
              hostname:
                description: |-
                  Hostname that the API is published under.
                  By default it appears only in the URL, as with TM Forum's operator. A setting of the operator routes by it.
                type: string
              implementation:
                description: |-
                  Implementation is the name of the Service, in the same namespace, that serves the API.
                  The value <external> means that the API is not served in this cluster.
                type: string
              name:
                description: Name of the API in its Component.
                type: string
              path:
                description: Path is the prefix of the API's URLs.
                type: string
              port:
                description: Port of the Service.
                format: int32
                type: integer
              quota:
                description: Quota limits the number of requests in a long period.
                properties:
                  identifier:
                    description: Identifier distinguishes callers.
                    type: string
                  limit:
                    description: Limit is a number of requests.
                    type: string
                type: object
                x-kubernetes-preserve-unknown-fields: true
              rateLimit:
                description: RateLimit limits the number of requests in a short period.
                properties:
                  enabled:
                    description: Enabled switches the policy on.
                    type: boolean
                  identifier:
                    description: Identifier distinguishes callers, for example IP.
                    type: string
                  interval:
                    description: Interval is ps (a second) or pm (a minute).
                    enum:
                    - ps
                    - pm
                    type: string
                  limit:
                    description: Limit is a number of requests.
                    type: string
                type: object
                x-kubernetes-preserve-unknown-fields: true
              required:
                description: |-
                  Required says whether the Component must have the API.
                  Not used by this operator.
                type: boolean
              resources:
                description: |-
                  Resources of the API.
                  Not used by this operator.
                x-kubernetes-preserve-unknown-fields: true
              segment:
                description: |-
                  Segment of the Component that the API belongs to.
                  By default, an API of managementFunction or securityFunction gets no route.
                  A metrics API without a segment counts as managementFunction.
                enum:
                - coreFunction
                - managementFunction
                - securityFunction
                type: string
              specification:
                description: |-
                  Specification of the API: an object with url and version.
                  The operator does not read this field, and accepts the formats of all API versions.
                x-kubernetes-preserve-unknown-fields: true
              template:
                description: |-
                  Template is the URL of gateway configuration.
                  Istio cannot apply it, so by default the API is closed.
                type: string
            required:
            - apiType
            - implementation
            - name
            - path
            - port
            type: object
            x-kubernetes-preserve-unknown-fields: true
          status:
            default:
              observedGeneration: -1
            description: |-
              Status is the observed state.
              Only operators write it.
            properties:
              apiStatus:
                description: APIStatus describes the exposed API and its URL.
                properties:
                  developerUI:
                    description: DeveloperUI is the URL of the page for developers.
                    type: string
                  implementation:
                    description: Implementation as in the spec.
                    type: string
                  ip:
                    description: IP is the address, or the host name, of the gateway's
                      load balancer.
                    type: string
                  name:
                    description: Name of the ExposedAPI.
                    type: string
                  path:
                    description: Path as in the spec.
                    type: string
                  port:
                    description: Port as in the spec.
                    format: int32
                    type: integer
                  uid:
                    description: UID of the VirtualService.
                    type: string
                  url:
                    description: URL of the API.
                    type: string
                type: object
                x-kubernetes-preserve-unknown-fields: true
              conditions:
                description: |-
                  Conditions describe the API (Routed, Monitored, Ready, PoliciesEnforced) and the Helm release (Initialized,
                  Deployed, ReleaseFailed, Irreconcilable).
                  Reconciling is present while the API waits for something, and Stalled while it needs your action.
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
                  name:
                    description: Name of the release.
                    type: string
                  revision:
                    description: Revision of the release.
                    format: int64
                    type: integer
                type: object
                x-kubernetes-preserve-unknown-fields: true
              implementation:
                description: Implementation says whether the API's Service has a ready
                  endpoint.
                properties:
                  ready:
                    description: Ready is true while the Service has a ready endpoint.
                    type: boolean
                type: object
                x-kubernetes-preserve-unknown-fields: true
              observedGeneration:
                description: |-
                  ObservedGeneration is the generation that the helm-operator last acted on.
                  It is -1 until the operator has seen the resource, and absent if the CRD has no status subresource.
                format: int64
                type: integer
            type: object
            x-kubernetes-preserve-unknown-fields: true
        type: object
    served: true
    storage: true
    subresources:
      status: {}
  - additionalPrinterColumns:
    - jsonPath: .status.apiStatus.url
      name: API_endpoint
      type: string
    - jsonPath: .status.implementation.ready
      name: Implementation_ready
      type: boolean
    - jsonPath: .status.conditions[?(@.type=="Routed")].reason
      name: Routed
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.conditions[?(@.type=="PoliciesEnforced")].reason
      name: Policies
      type: string
    name: v1beta3
    schema:
      openAPIV3Schema:
        description: ExposedAPI is an API of an ODA Component that is published through
          the API gateway, or whose metrics are collected.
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
            description: Spec says what is exposed.
            properties:
              apiType:
                description: |-
                  APIType is the kind of API.
                  For the types prometheus and openmetrics, the operator sets up the collection of metrics.
                enum:
                - openapi
                - prometheus
                - openmetrics
                - mcp
                - a2a
                - sse
                type: string
              developerUI:
                description: DeveloperUI is the path of a page for developers.
                type: string
              implementation:
                description: |-
                  Implementation is the name of the Service, in the same namespace, that serves the API.
                  The value <external> means that the API is not served in this cluster.
                type: string
              name:
                description: Name of the API in its Component.
                type: string
              path:
                description: Path is the prefix of the API's URLs.
                type: string
              port:
                description: Port of the Service.
                format: int32
                type: integer
              specification:
                description: |-
                  Specification of the API: a list of URLs.
                  The operator does not read this field, and accepts the formats of all API versions.
                x-kubernetes-preserve-unknown-fields: true
            required:
            - apiType
            - implementation
            - name
            - path
            - port
            type: object
            x-kubernetes-preserve-unknown-fields: true
          status:
            default:
              observedGeneration: -1
            description: |-
              Status is the observed state.
              Only operators write it.
            properties:
              apiStatus:
                description: APIStatus describes the exposed API and its URL.
                properties:
                  developerUI:
                    description: DeveloperUI is the URL of the page for developers.
                    type: string
                  implementation:
                    description: Implementation as in the spec.
                    type: string
                  ip:
                    description: IP is the address, or the host name, of the gateway's
                      load balancer.
                    type: string
                  name:
                    description: Name of the ExposedAPI.
                    type: string
                  path:
                    description: Path as in the spec.
                    type: string
                  port:
                    description: Port as in the spec.
                    format: int32
                    type: integer
                  uid:
                    description: UID of the VirtualService.
                    type: string
                  url:
                    description: URL of the API.
                    type: string
                type: object
                x-kubernetes-preserve-unknown-fields: true
              conditions:
                description: |-
                  Conditions describe the API (Routed, Monitored, Ready, PoliciesEnforced) and the Helm release (Initialized,
                  Deployed, ReleaseFailed, Irreconcilable).
                  Reconciling is present while the API waits for something, and Stalled while it needs your action.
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
                  name:
                    description: Name of the release.
                    type: string
                  revision:
                    description: Revision of the release.
                    format: int64
                    type: integer
                type: object
                x-kubernetes-preserve-unknown-fields: true
              implementation:
                description: Implementation says whether the API's Service has a ready
                  endpoint.
                properties:
                  ready:
                    description: Ready is true while the Service has a ready endpoint.
                    type: boolean
                type: object
                x-kubernetes-preserve-unknown-fields: true
              observedGeneration:
                description: |-
                  ObservedGeneration is the generation that the helm-operator last acted on.
                  It is -1 until the operator has seen the resource, and absent if the CRD has no status subresource.
                format: int64
                type: integer
            type: object
            x-kubernetes-preserve-unknown-fields: true
        type: object
    served: true
    storage: false
    subresources:
      status: {}
  - additionalPrinterColumns:
    - jsonPath: .status.apiStatus.url
      name: API_endpoint
      type: string
    - jsonPath: .status.implementation.ready
      name: Implementation_ready
      type: boolean
    - jsonPath: .status.conditions[?(@.type=="Routed")].reason
      name: Routed
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.conditions[?(@.type=="PoliciesEnforced")].reason
      name: Policies
      type: string
    name: v1beta4
    schema:
      openAPIV3Schema:
        description: ExposedAPI is an API of an ODA Component that is published through
          the API gateway, or whose metrics are collected.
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
            description: Spec says what is exposed.
            properties:
              apiType:
                description: |-
                  APIType is the kind of API.
                  For the types prometheus and openmetrics, the operator sets up the collection of metrics.
                enum:
                - openapi
                - prometheus
                - openmetrics
                - mcp
                - a2a
                - sse
                type: string
              developerUI:
                description: DeveloperUI is the path of a page for developers.
                type: string
              implementation:
                description: |-
                  Implementation is the name of the Service, in the same namespace, that serves the API.
                  The value <external> means that the API is not served in this cluster.
                type: string
              name:
                description: Name of the API in its Component.
                type: string
              path:
                description: Path is the prefix of the API's URLs.
                type: string
              port:
                description: Port of the Service.
                format: int32
                type: integer
              specification:
                description: |-
                  Specification of the API: a list of objects with url and version.
                  The operator does not read this field, and accepts the formats of all API versions.
                x-kubernetes-preserve-unknown-fields: true
            required:
            - apiType
            - implementation
            - name
            - path
            - port
            type: object
            x-kubernetes-preserve-unknown-fields: true
          status:
            default:
              observedGeneration: -1
            description: |-
              Status is the observed state.
              Only operators write it.
            properties:
              apiStatus:
                description: APIStatus describes the exposed API and its URL.
                properties:
                  developerUI:
                    description: DeveloperUI is the URL of the page for developers.
                    type: string
                  implementation:
                    description: Implementation as in the spec.
                    type: string
                  ip:
                    description: IP is the address, or the host name, of the gateway's
                      load balancer.
                    type: string
                  name:
                    description: Name of the ExposedAPI.
                    type: string
                  path:
                    description: Path as in the spec.
                    type: string
                  port:
                    description: Port as in the spec.
                    format: int32
                    type: integer
                  uid:
                    description: UID of the VirtualService.
                    type: string
                  url:
                    description: URL of the API.
                    type: string
                type: object
                x-kubernetes-preserve-unknown-fields: true
              conditions:
                description: |-
                  Conditions describe the API (Routed, Monitored, Ready, PoliciesEnforced) and the Helm release (Initialized,
                  Deployed, ReleaseFailed, Irreconcilable).
                  Reconciling is present while the API waits for something, and Stalled while it needs your action.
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
                  name:
                    description: Name of the release.
                    type: string
                  revision:
                    description: Revision of the release.
                    format: int64
                    type: integer
                type: object
                x-kubernetes-preserve-unknown-fields: true
              implementation:
                description: Implementation says whether the API's Service has a ready
                  endpoint.
                properties:
                  ready:
                    description: Ready is true while the Service has a ready endpoint.
                    type: boolean
                type: object
                x-kubernetes-preserve-unknown-fields: true
              observedGeneration:
                description: |-
                  ObservedGeneration is the generation that the helm-operator last acted on.
                  It is -1 until the operator has seen the resource, and absent if the CRD has no status subresource.
                format: int64
                type: integer
            type: object
            x-kubernetes-preserve-unknown-fields: true
        type: object
    served: true
    storage: false
    subresources:
      status: {}
