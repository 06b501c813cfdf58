# Values of the chart exposedapi. The defaults inside an optional object, such as `CORS`, are in the templates.
#
# The first sections are the spec of an ExposedAPI. The operator passes the spec of a custom resource on top of this
# file; keys that are not listed here pass, too, and have no effect. `settings` are the operator's: watches.yaml fills
# them from the environment, so that no spec can change them.
#
#   null        there is no default
#   (object)    free-form data: the keys below are data and not documented one by one
#
# The README and values.schema.json are generated from this file: `go run ./hack/chartdoc`.

# @section -- The API

# -- (string) Name of the API in its Component. Has no effect.
name: null

# -- (string) `openapi`, `mcp`, `a2a`, `sse`, or `prometheus` or `openmetrics` for metrics, which are also monitored.
apiType: null

# -- (string) `apiType` in the former kind API (before November 2024).
apitype: null

# -- (string) Required. Name of the Service, in the same namespace, that serves the API; `<external>` for one that is not
# in the cluster, for which nothing is rendered.
implementation: null

# -- (string) Required. Path prefix of the API's requests.
path: null

# -- (int) Required. Port of the Service.
port: null

# -- (string) Path of a page for developers. The status shows it; it has a route only if it begins with `path`.
developerUI: null

# -- (string) Host name of the published API. It is part of the URL in the status; with `settings.hostFromSpec` it is
# also the host of the route.
hostname: null

# -- (string) `coreFunction`, `managementFunction` or `securityFunction`; see `settings.internalSegments`. A metrics API
# without a segment counts as `managementFunction`.
segment: null

# -- (object) Credentials for the metrics, copied unchanged into the ServiceMonitor. In another type of API, the
# field closes the API by default.
basicAuth: null

# @section -- Policies

# -- (object) Cross-origin requests; see `settings.cors`.
CORS: null

# -- (object) Verification of an API key. It closes the API by default; see `settings.unsupportedPolicies`.
apiKeyVerification: null

# -- (object) Rate limit for short intervals. It is not enforced; see `settings.unsupportedPolicies`.
rateLimit: null

# -- (object) Quota for long intervals. It is not enforced; see `settings.unsupportedPolicies`.
quota: null

# -- (object) Validation against the specification. It is not enforced; see `settings.unsupportedPolicies`.
OASValidation: null

# -- (string) URL of gateway configuration. It closes the API by default; see `settings.unsupportedPolicies`.
template: null

# @section -- Fields without effect

# -- (object) The API's specification.
specification: null

# -- (list) Resources of the API.
resources: null

# -- (bool) Whether the Component must have the API.
required: null

# @section -- Settings of the operator

settings:
  # -- Istio Gateway that routes are bound to: `name`, in the API's namespace, or `namespace/name`.
  # Environment: `APIOPERATORISTIO_COMPONENTGATEWAY`.
  gateway: component-gateway

  # -- Host of the routes; every host when empty. Environment: `APIOPERATORISTIO_PUBLICHOSTNAME`.
  publicHostname: ""

  # -- Scheme of the URLs in the status, `http` or `https`. When empty, the Gateway determines the scheme. Environment:
  # `APIOPERATORISTIO_PUBLICSCHEME`.
  publicScheme: ""

  # -- Port of the URLs in the status. When 0, the standard port of `publicScheme`, or else the port of the Gateway's
  # Service. Environment: `APIOPERATORISTIO_PUBLICPORT`.
  publicPort: 0

  # -- Allow routes to Services of the type ExternalName. Such a Service can publish a Service of any namespace.
  # Environment: `APIOPERATORISTIO_ALLOWEXTERNALNAME`.
  allowExternalName: false

  # -- How metrics APIs are monitored, case-insensitive: `ServiceMonitor`, or annotations of the operator with
  # `PrometheusAnnotation(s)` or `DataDogAnnotation(s)`. Environment: `OPENMETRICS_IMPLEMENTATION`.
  metrics: ServiceMonitor

  # -- Version of networking.istio.io for routes. When empty, the first of `v1alpha3`, `v1beta1` and `v1` that the
  # cluster serves. Environment: `APIOPERATORISTIO_VIRTUALSERVICEVERSION`.
  virtualServiceVersion: ""

  # -- Bind an API that has a `hostname` to that host only. Environment: `APIOPERATORISTIO_HOSTFROMSPEC`.
  hostFromSpec: false

  # -- Do not match `/v4x` for the path `/v4`: match only `/v4` itself and paths that begin with `/v4/`. Environment:
  # `APIOPERATORISTIO_SEGMENTSAFEPREFIX`.
  segmentSafePrefix: true

  # -- Segments whose APIs get no route. `[]` publishes all segments. Environment:
  # `APIOPERATORISTIO_INTERNALSEGMENTS`, separated by commas.
  internalSegments: [managementFunction, securityFunction]

  # -- Render `CORS` into the route. Environment: `APIOPERATORISTIO_CORS`.
  cors: true

  # -- Which policies close an API, because a route cannot enforce them: `refuseAccessControl` (`apiKeyVerification`,
  # `template` and `basicAuth`), `refuse` (all but `CORS`) or `ignore`, which opens the closed APIs of all namespaces.
  # Environment: `APIOPERATORISTIO_UNSUPPORTEDPOLICIES`.
  unsupportedPolicies: refuseAccessControl

# @section -- Set by the operator

# -- (object) From the operator: `name` and `labels` of the ExposedAPI; `conflict`, the reason why the API gets no
# route; `closed`, true if its rule responds with 503; `withoutCORS`, true if the rule gets no CORS policy;
# `longerPaths`, the rules of other APIs that must precede its own; `rewrite`, the mask of its rule; `ignoresRules`,
# true if an ignore-drift rule covers the route's rules (no template reads it, but its change deploys the route);
# `metricsPort`, the `name` and `targetPort` of the Service's port.
operator: {}
