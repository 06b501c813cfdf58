# promtool test rules; rules.yaml is taken from config/prometheus by the Go test beside.
rule_files: [rules.yaml]
evaluation_interval: 1m
tests:
  - name: DataPowerGatewayNotAnswering fires
    interval: 1m
    input_series:
      - series: 'datapower_gateway_up{namespace="prod",service="gw",pod="gw-0"}'
        values: '0x30'
    alert_rule_test:
      - alertname: DataPowerGatewayNotAnswering
        eval_time: 20m
        exp_alerts:
          - exp_labels: {namespace: "prod", service: "gw", pod: "gw-0", severity: "warning"}
            exp_annotations:
              summary: "A gateway does not answer the operator"
              description: "Gateway prod/gw-0 runs, but its management interface has not answered for 10 minutes."
              runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerGatewayNotAnswering.md
  - name: DataPowerGatewayNotAnswering stays silent
    interval: 1m
    input_series:
      - series: 'datapower_gateway_up{namespace="prod",service="gw",pod="gw-0"}'
        values: '0x5 1x5 0x8 1x30'
    alert_rule_test:
      - alertname: DataPowerGatewayNotAnswering
        eval_time: 20m
        exp_alerts: []
  - name: DataPowerGatewayMemoryHigh fires
    interval: 1m
    input_series:
      - series: 'datapower_memory_usage_ratio{namespace="prod",service="gw",pod="gw-0"}'
        values: '0.95x30'
    alert_rule_test:
      - alertname: DataPowerGatewayMemoryHigh
        eval_time: 20m
        exp_alerts:
          - exp_labels: {namespace: "prod", service: "gw", pod: "gw-0", severity: "warning"}
            exp_annotations:
              summary: "A gateway is short of memory"
              description: "Gateway prod/gw-0 has used more than 90% of its memory for 15 minutes, now 95%."
              runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerGatewayMemoryHigh.md
  - name: DataPowerGatewayMemoryHigh stays silent
    interval: 1m
    input_series:
      - series: 'datapower_memory_usage_ratio{namespace="prod",service="gw",pod="gw-0"}'
        values: '0.95x10 0.85x30'
    alert_rule_test:
      - alertname: DataPowerGatewayMemoryHigh
        eval_time: 20m
        exp_alerts: []
  - name: DataPowerGatewayObjectDown fires
    interval: 1m
    input_series:
      - series: 'datapower_object_down{namespace="prod",service="gw",pod="gw-0",domain="shop",class="HTTPSourceProtocolHandler",object="web"}'
        values: '1x30'
    alert_rule_test:
      - alertname: DataPowerGatewayObjectDown
        eval_time: 20m
        exp_alerts:
          - exp_labels: {namespace: "prod", service: "gw", domain: "shop", class: "HTTPSourceProtocolHandler", object: "web", severity: "info"}
            exp_annotations:
              summary: "A service or another object of a gateway is down"
              description: "HTTPSourceProtocolHandler web of domain shop has been down for 10 minutes, on 1 gateways of prod/gw."
              runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerGatewayObjectDown.md
  - name: DataPowerGatewayObjectDown stays silent
    interval: 1m
    input_series:
      - series: 'datapower_object_down{namespace="prod",service="gw",pod="gw-0",domain="shop",class="HTTPSourceProtocolHandler",object="web"}'
        values: '1x5 _x30'
    alert_rule_test:
      - alertname: DataPowerGatewayObjectDown
        eval_time: 20m
        exp_alerts: []
  - name: DataPowerGatewayLogTargetFailing fires
    interval: 1m
    input_series:
      - series: 'datapower_logtarget_events_dropped{namespace="prod",service="gw",pod="gw-0",domain="shop",logtarget="audit"}'
        values: '0+5x30'
    alert_rule_test:
      - alertname: DataPowerGatewayLogTargetFailing
        eval_time: 20m
        exp_alerts:
          - exp_labels: {namespace: "prod", service: "gw", pod: "gw-0", domain: "shop", logtarget: "audit", severity: "warning"}
            exp_annotations:
              summary: "A log target of a gateway loses events"
              description: "Log target audit of domain shop in gateway prod/gw-0 loses events."
              runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerGatewayLogTargetFailing.md
  - name: DataPowerGatewayLogTargetFailing stays silent
    interval: 1m
    input_series:
      - series: 'datapower_logtarget_events_dropped{namespace="prod",service="gw",pod="gw-0",domain="shop",logtarget="audit"}'
        values: '500x30'
    alert_rule_test:
      - alertname: DataPowerGatewayLogTargetFailing
        eval_time: 20m
        exp_alerts: []
  - name: DataPowerGatewayCertificateExpiring fires
    interval: 1m
    input_series:
      - series: 'datapower_certificate_notice_timestamp_seconds{namespace="prod",service="gw",pod="gw-0",domain="shop",certificate="tls"}'
        values: '600x90'
    alert_rule_test:
      - alertname: DataPowerGatewayCertificateExpiring
        eval_time: 80m
        exp_alerts:
          - exp_labels: {namespace: "prod", service: "gw", domain: "shop", certificate: "tls", severity: "warning"}
            exp_annotations:
              summary: "A certificate of a gateway expires soon"
              description: "Certificate tls of domain shop in prod/gw expires soon."
              runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerGatewayCertificateExpiring.md
  - name: DataPowerGatewayCertificateExpiring stays silent
    interval: 1m
    input_series:
      - series: 'datapower_certificate_notice_timestamp_seconds{namespace="prod",service="gw",pod="gw-0",domain="shop",certificate="tls"}'
        values: '518400x90'
      # The certificate is new, and expires in seven days.
      - series: 'datapower_certificate_expiry_timestamp_seconds{namespace="prod",service="gw",pod="gw-0",domain="shop",certificate="tls"}'
        values: '604800x90'
    alert_rule_test:
      - alertname: DataPowerGatewayCertificateExpiring
        eval_time: 80m
        exp_alerts: []
  - name: DataPowerGatewayCertificateExpiring fires without the metrics of gateways
    interval: 1m
    input_series:
      - series: 'datapower_operator_service_warning{namespace="prod",name="gw",service="gw",kind="CertificateExpiring"}'
        values: '1x90'
    alert_rule_test:
      - alertname: DataPowerGatewayCertificateExpiring
        eval_time: 80m
        exp_alerts:
          - exp_labels: {namespace: "prod", service: "gw", severity: "warning"}
            exp_annotations:
              summary: "A certificate of a gateway expires soon"
              description: "A certificate in prod/gw expires soon."
              runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerGatewayCertificateExpiring.md
  - name: DataPowerGatewayCertificateExpired fires
    interval: 1m
    input_series:
      - series: 'datapower_operator_service_warning{namespace="prod",name="gw",service="gw",kind="CertificateExpired"}'
        values: '1x20'
    alert_rule_test:
      - alertname: DataPowerGatewayCertificateExpired
        eval_time: 10m
        exp_alerts:
          - exp_labels: {namespace: "prod", service: "gw", severity: "critical"}
            exp_annotations:
              summary: "A certificate of a gateway has expired"
              description: "A certificate in prod/gw has expired."
              runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerGatewayCertificateExpired.md
  - name: DataPowerGatewayCertificateExpired stays silent
    interval: 1m
    input_series:
      - series: 'datapower_operator_service_warning{namespace="prod",name="gw",service="gw",kind="CertificateExpired"}'
        values: '1x2 stale'
    alert_rule_test:
      - alertname: DataPowerGatewayCertificateExpired
        eval_time: 10m
        exp_alerts: []
