# Alerts about what gateways say of themselves, with spec.metrics in their DataPowerMonitor. test/weekly/prometheus tests that each one
# fires and stays silent when it should.
# The labels exported_* are those of the resource where Prometheus overrides honorLabels, as on OpenShift.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: datapower-operator-gateway-alerts
  namespace: datapower-system
  labels:
    app.kubernetes.io/name: datapower-operator
    app.kubernetes.io/component: alerts
spec:
  groups:
    - name: datapower-gateways
      interval: 30s
      rules:
        - alert: DataPowerGatewayNotAnswering
          expr: |
            max by (namespace, service, pod, exported_namespace, exported_service, exported_pod) (datapower_gateway_up) == 0
          for: 10m
          labels:
            severity: warning
          annotations:
            summary: "A gateway does not answer the operator"
            description: "Gateway {{ or $labels.exported_namespace $labels.namespace }}/{{ or $labels.exported_pod $labels.pod }} runs, but its management interface has not answered for 10 minutes."
            runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerGatewayNotAnswering.md
        - alert: DataPowerGatewayMemoryHigh
          expr: |
            max by (namespace, service, pod, exported_namespace, exported_service, exported_pod) (datapower_memory_usage_ratio) > 0.9
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: "A gateway is short of memory"
            description: "Gateway {{ or $labels.exported_namespace $labels.namespace }}/{{ or $labels.exported_pod $labels.pod }} has used more than 90% of its memory for 15 minutes, now {{ $value | humanizePercentage }}."
            runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerGatewayMemoryHigh.md
        # One fault takes many objects down, so DataPowerServiceWarning is the one warning for all of them.
        - alert: DataPowerGatewayObjectDown
          expr: |
            count by (namespace, service, domain, class, object, exported_namespace, exported_service) (
              max by (namespace, service, pod, domain, class, object, exported_namespace, exported_service, exported_pod) (datapower_object_down) == 1
            )
          for: 10m
          labels:
            severity: info
          annotations:
            summary: "A service or another object of a gateway is down"
            description: "{{ $labels.class }} {{ $labels.object }} of domain {{ $labels.domain }} has been down for 10 minutes, on {{ $value }} gateways of {{ or $labels.exported_namespace $labels.namespace }}/{{ or $labels.exported_service $labels.service }}."
            runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerGatewayObjectDown.md
        - alert: DataPowerGatewayLogTargetFailing
          expr: |
            max by (namespace, service, pod, domain, logtarget, exported_namespace, exported_service, exported_pod) (increase(datapower_logtarget_events_dropped[15m])) > 0
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "A log target of a gateway loses events"
            description: "Log target {{ $labels.logtarget }} of domain {{ $labels.domain }} in gateway {{ or $labels.exported_namespace $labels.namespace }}/{{ or $labels.exported_pod $labels.pod }} loses events."
            runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerGatewayLogTargetFailing.md
        # The alerts about certificates also read the status of the service, so they need no spec.metrics.
        - alert: DataPowerGatewayCertificateExpiring
          expr: |
            (
              min by (namespace, service, domain, certificate, exported_namespace, exported_service) (datapower_certificate_notice_timestamp_seconds) <= time()
              unless on (namespace, service, exported_namespace, exported_service) datapower_operator_service_warning{kind="CertificateExpired"}
            ) or on (namespace, service, exported_namespace, exported_service) (
              max by (namespace, service, exported_namespace, exported_service) (datapower_operator_service_warning{kind="CertificateExpiring"})
              unless on (namespace, service, exported_namespace, exported_service) datapower_operator_service_reason{condition="Available", reason=~"Stopped|Hibernated"}
            )
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: "A certificate of a gateway expires soon"
            description: "{{ if $labels.certificate }}Certificate {{ $labels.certificate }} of domain {{ $labels.domain }}{{ else }}A certificate{{ end }} in {{ or $labels.exported_namespace $labels.namespace }}/{{ or $labels.exported_service $labels.service }} expires soon."
            runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerGatewayCertificateExpiring.md
        # The metrics of gateways do not count here, because they include certificates whose expiry is ignored.
        - alert: DataPowerGatewayCertificateExpired
          expr: |
            max by (namespace, service, exported_namespace, exported_service) (datapower_operator_service_warning{kind="CertificateExpired"})
            unless on (namespace, service, exported_namespace, exported_service) datapower_operator_service_reason{condition="Available", reason=~"Stopped|Hibernated"}
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: "A certificate of a gateway has expired"
            description: "A certificate in {{ or $labels.exported_namespace $labels.namespace }}/{{ or $labels.exported_service $labels.service }} has expired."
            runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerGatewayCertificateExpired.md
