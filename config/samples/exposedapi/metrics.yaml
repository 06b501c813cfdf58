# Metrics that Prometheus collects. The Service needs a label `name` with its own name. The segment keeps the
# API inside the cluster.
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
