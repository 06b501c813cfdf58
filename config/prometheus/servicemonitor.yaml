# Both containers of every replica. The certificate is verified with the operator's own CA.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: datapower-operator
  namespace: datapower-system
  labels:
    app.kubernetes.io/name: datapower-operator
    app.kubernetes.io/component: metrics
spec:
  selector:
    # Only the Service datapower-operator-metrics: the Services for the leaders have another component label.
    matchLabels:
      app.kubernetes.io/part-of: datapower-operator
      app.kubernetes.io/component: metrics
  endpoints:
    - &endpoint
      port: https-helm
      path: /metrics
      scheme: https
      # DataPowerServiceDown needs this interval to fire within two minutes.
      interval: 30s
      # Metrics of resources keep their own label namespace.
      honorLabels: true
      # For a Prometheus that overrides honorLabels. OpenShift then enforces namespace again; exported_namespace stays.
      metricRelabelings:
        - {action: replace, sourceLabels: [exported_namespace], regex: (.+), targetLabel: namespace}
        - {action: replace, sourceLabels: [exported_service], regex: (.+), targetLabel: service}
        - {action: replace, sourceLabels: [exported_pod], regex: (.+), targetLabel: pod}
      authorization:
        type: Bearer
        credentials: {name: datapower-operator-metrics-reader, key: token}
      tlsConfig:
        serverName: datapower-operator-metrics.datapower-system.svc
        ca:
          secret: {name: datapower-operator, key: ca.crt}
    - <<: *endpoint
      port: https-sidecar
