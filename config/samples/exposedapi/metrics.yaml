# Metrics that Prometheus collects. The Service needs a label `name` with its own name. The path also gets a public route
# without authentication, unless the operator has APIOPERATORISTIO_INTERNALSEGMENTS=managementFunction.
apiVersion: oda.tmforum.org/v1
kind: ExposedAPI
metadata:
  name: r1-productcatalogmanagement-metrics
spec:
  name: metrics
  apiType: openmetrics
  segment: managementFunction
  implementation: r1-productcatalogmanagement-sm
  path: /r1-productcatalogmanagement/metrics
  port: 4000
