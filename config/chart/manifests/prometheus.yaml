apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/part-of: datapower-operator
  name: datapower-operator-metrics-reader
  namespace: datapower-system
---
apiVersion: v1
kind: Secret
metadata:
  annotations:
    kubernetes.io/service-account.name: datapower-operator-metrics-reader
  labels:
    app.kubernetes.io/part-of: datapower-operator
  name: datapower-operator-metrics-reader
  namespace: datapower-system
type: kubernetes.io/service-account-token
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/part-of: datapower-operator
  name: datapower-system.datapower-operator-metrics-reader
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: datapower-operator-metrics-reader
subjects:
- kind: ServiceAccount
  name: datapower-operator-metrics-reader
  namespace: datapower-system
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  labels:
    app.kubernetes.io/component: metrics
    app.kubernetes.io/name: datapower-operator
    app.kubernetes.io/part-of: datapower-operator
  name: datapower-operator
  namespace: datapower-system
spec:
  endpoints:
  - authorization:
      credentials:
        key: token
        name: datapower-operator-metrics-reader
      type: Bearer
    honorLabels: true
    interval: 30s
    metricRelabelings:
    - action: replace
      regex: (.+)
      sourceLabels:
      - exported_namespace
      targetLabel: namespace
    - action: replace
      regex: (.+)
      sourceLabels:
      - exported_service
      targetLabel: service
    - action: replace
      regex: (.+)
      sourceLabels:
      - exported_pod
      targetLabel: pod
    path: /metrics
    port: https-helm
    scheme: https
    tlsConfig:
      ca:
        secret:
          key: ca.crt
          name: datapower-operator
      serverName: datapower-operator-metrics.datapower-system.svc
  - authorization:
      credentials:
        key: token
        name: datapower-operator-metrics-reader
      type: Bearer
    honorLabels: true
    interval: 30s
    metricRelabelings:
    - action: replace
      regex: (.+)
      sourceLabels:
      - exported_namespace
      targetLabel: namespace
    - action: replace
      regex: (.+)
      sourceLabels:
      - exported_service
      targetLabel: service
    - action: replace
      regex: (.+)
      sourceLabels:
      - exported_pod
      targetLabel: pod
    path: /metrics
    port: https-sidecar
    scheme: https
    tlsConfig:
      ca:
        secret:
          key: ca.crt
          name: datapower-operator
      serverName: datapower-operator-metrics.datapower-system.svc
  selector:
    matchLabels:
      app.kubernetes.io/component: metrics
      app.kubernetes.io/part-of: datapower-operator
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  labels:
    app.kubernetes.io/component: metrics
    app.kubernetes.io/name: datapower-operator
    app.kubernetes.io/part-of: datapower-operator
  name: datapower-operator-conversion-webhook
  namespace: datapower-system
spec:
  podMetricsEndpoints:
  - path: /metrics
    port: health
  selector:
    matchLabels:
      app.kubernetes.io/name: datapower-operator-conversion-webhook
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  labels:
    app.kubernetes.io/component: alerts
    app.kubernetes.io/name: datapower-operator
    app.kubernetes.io/part-of: datapower-operator
  name: datapower-operator-alerts
  namespace: datapower-system
spec:
  groups:
  - interval: 30s
    name: datapower-operator.rules
    rules:
    - expr: |
        sum by (namespace, controller) (rate(controller_runtime_reconcile_errors_total{job="datapower-operator-metrics"}[5m]))
        /
        (sum by (namespace, controller) (rate(controller_runtime_reconcile_total{job="datapower-operator-metrics"}[5m])) > 0)
      record: namespace_controller:controller_runtime_reconcile_errors:ratio_rate5m
    - expr: |
        sum by (namespace, container) (rate(rest_client_requests_total{job="datapower-operator-metrics", code=~"5..|429|<error>"}[5m]))
        /
        (sum by (namespace, container) (rate(rest_client_requests_total{job="datapower-operator-metrics"}[5m])) > 0)
      record: namespace_container:rest_client_requests_errors:ratio_rate5m
  - interval: 30s
    name: datapower-operator
    rules:
    - alert: DataPowerOperatorDown
      annotations:
        description: Prometheus has reached no {{ $labels.container }} container of
          the DataPower operator for 5 minutes.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerOperatorDown.md
        summary: No replica of the DataPower operator can be scraped
      expr: |
        label_replace(absent(up{job="datapower-operator-metrics", container="helm-operator"} == 1), "container", "helm-operator", "", "")
        or
        label_replace(absent(up{job="datapower-operator-metrics", container="sidecar"} == 1), "container", "sidecar", "", "")
      for: 5m
      labels:
        severity: critical
    - alert: DataPowerOperatorReplicaDown
      annotations:
        description: Container {{ $labels.container }} of pod {{ $labels.namespace
          }}/{{ $labels.pod }} has not answered a scrape for 10 minutes.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerOperatorReplicaDown.md
        summary: A replica of the DataPower operator cannot be scraped
      expr: |
        up{job="datapower-operator-metrics"} == 0
      for: 10m
      labels:
        severity: warning
    - alert: DataPowerOperatorNoLeader
      annotations:
        description: Nobody has held the Lease {{ $labels.namespace }}/{{ $labels.name
          }} for 5 minutes, so nothing is reconciled.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerOperatorNoLeader.md
        summary: No replica leads the DataPower operator
      expr: |
        sum by (namespace, name) (leader_election_master_status{job="datapower-operator-metrics"}) == 0
      for: 5m
      labels:
        severity: critical
    - alert: DataPowerOperatorSplitBrain
      annotations:
        description: '{{ $value }} replicas say that they hold the Lease {{ $labels.namespace
          }}/{{ $labels.name }}.'
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerOperatorSplitBrain.md
        summary: Two replicas lead the DataPower operator
      expr: |
        sum by (namespace, name) (leader_election_master_status{job="datapower-operator-metrics"}) > 1
      for: 2m
      labels:
        severity: critical
    - alert: DataPowerOperatorReconcileErrors
      annotations:
        description: '{{ $value | humanizePercentage }} of the reconciles of {{ $labels.controller
          }} in {{ $labels.namespace }} have failed for 10 minutes.'
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerOperatorReconcileErrors.md
        summary: Many reconciles of the DataPower operator fail
      expr: |
        namespace_controller:controller_runtime_reconcile_errors:ratio_rate5m > 0.1
      for: 10m
      labels:
        severity: warning
    - alert: DataPowerOperatorStalled
      annotations:
        description: Controller {{ $labels.controller }} in {{ $labels.namespace }}
          has {{ $value }} items waiting and has finished none for 15 minutes.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerOperatorStalled.md
        summary: A controller of the DataPower operator has work and does none
      expr: |
        sum by (namespace, controller) (workqueue_depth{job="datapower-operator-metrics"}) > 0
        and on (namespace, controller)
        sum by (namespace, controller) (rate(controller_runtime_reconcile_total{job="datapower-operator-metrics"}[15m])) == 0
      for: 15m
      labels:
        severity: critical
    - alert: DataPowerOperatorQueueBackedUp
      annotations:
        description: Controller {{ $labels.controller }} in {{ $labels.namespace }}
          has had more than 100 items waiting for 15 minutes, now {{ $value }}.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerOperatorQueueBackedUp.md
        summary: The work queue of a controller of the DataPower operator is long
      expr: |
        sum by (namespace, controller) (workqueue_depth{job="datapower-operator-metrics"}) > 100
      for: 15m
      labels:
        severity: warning
    - alert: DataPowerOperatorWorkerStuck
      annotations:
        description: A reconcile of {{ $labels.controller }} in {{ $labels.namespace
          }} has run for {{ $value | humanizeDuration }}.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerOperatorWorkerStuck.md
        summary: A reconcile of the DataPower operator does not end
      expr: |
        max by (namespace, controller) (workqueue_longest_running_processor_seconds{job="datapower-operator-metrics"}) > 2400
      for: 5m
      labels:
        severity: warning
    - alert: DataPowerOperatorPanics
      annotations:
        description: Controller {{ $labels.controller }} in {{ $labels.namespace }}
          has panicked within the last 15 minutes.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerOperatorPanics.md
        summary: A reconcile of the DataPower operator panicked
      expr: |
        sum by (namespace, controller) (increase(controller_runtime_reconcile_panics_total{job="datapower-operator-metrics"}[15m])) > 0
      for: 0m
      labels:
        severity: critical
    - alert: DataPowerOperatorMemoryHigh
      annotations:
        description: Container {{ $labels.container }} of pod {{ $labels.namespace
          }}/{{ $labels.pod }} uses {{ $value | humanize1024 }}B, more than 95 % of
          its GOMEMLIMIT.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerOperatorMemoryHigh.md
        summary: The DataPower operator is close to its memory limit
      expr: |
        process_resident_memory_bytes{job="datapower-operator-metrics"} > 0.95 * go_gc_gomemlimit_bytes{job="datapower-operator-metrics"}
      for: 15m
      labels:
        severity: warning
    - alert: DataPowerOperatorAPIErrors
      annotations:
        description: '{{ $value | humanizePercentage }} of the API requests of {{
          $labels.container }} in {{ $labels.namespace }} have failed for 10 minutes.'
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerOperatorAPIErrors.md
        summary: Many requests of the DataPower operator to the API server fail
      expr: |
        namespace_container:rest_client_requests_errors:ratio_rate5m > 0.05
      for: 10m
      labels:
        severity: warning
    - alert: DataPowerOperatorAdmissionFailing
      annotations:
        description: The {{ $labels.webhook }} in {{ $labels.namespace }} could not
          judge requests for {{ $labels.kind }} within the last 15 minutes.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerOperatorAdmissionFailing.md
        summary: An admission webhook of the DataPower operator fails
      expr: |
        sum by (namespace, webhook, kind) (increase(datapower_operator_admission_requests_total{verdict="failed"}[15m])) > 0
      for: 0m
      labels:
        severity: critical
    - alert: DataPowerOperatorAdmissionRefusingAll
      annotations:
        description: In {{ $labels.namespace }} every request for {{ $labels.kind
          }} within the last 30 minutes was refused, more than 5.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerOperatorAdmissionRefusingAll.md
        summary: The validator of the DataPower operator refuses every request
      expr: |
        sum by (namespace, kind) (increase(datapower_operator_admission_requests_total{webhook="validator", verdict=~"refused|failed"}[30m])) > 5
        unless on (namespace, kind)
        sum by (namespace, kind) (increase(datapower_operator_admission_requests_total{webhook="validator", verdict!~"refused|failed"}[30m])) > 0
      for: 5m
      labels:
        severity: warning
    - alert: DataPowerOperatorConversionFailing
      annotations:
        description: Objects could not be converted from {{ $labels.from }} to {{
          $labels.to }} in {{ $labels.namespace }} within the last 15 minutes.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerOperatorConversionFailing.md
        summary: Conversion between API versions fails
      expr: |
        sum by (namespace, from, to) (increase(datapower_operator_conversion_objects_total{outcome="failed"}[15m])) > 0
      for: 0m
      labels:
        severity: critical
    - alert: DataPowerOperatorCertificateExpiring
      annotations:
        description: Certificate {{ $labels.certificate }} for {{ $labels.use }} in
          {{ $labels.namespace }} should have been renewed, and less than half of
          the time for it is left.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerOperatorCertificateExpiring.md
        summary: A certificate of the DataPower operator is not renewed
      expr: |
        min by (namespace, use, certificate) (
          (datapower_operator_certificate_expiry_timestamp_seconds - time())
          / (datapower_operator_certificate_expiry_timestamp_seconds - datapower_operator_certificate_renewal_timestamp_seconds)
        ) < 0.5
      for: 10m
      labels:
        severity: critical
    - alert: DataPowerOperatorCertificateFailing
      annotations:
        description: The certificates for {{ $labels.use }} in {{ $labels.namespace
          }} could not be kept for 15 minutes.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerOperatorCertificateFailing.md
        summary: The DataPower operator cannot keep its certificates
      expr: |
        max by (namespace, use) (datapower_operator_certificate_failing) == 1
      for: 15m
      labels:
        severity: warning
    - alert: DataPowerOperatorStorageMigrationStuck
      annotations:
        description: The storage migration in {{ $labels.namespace }} has been pending
          for an hour.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerOperatorStorageMigrationStuck.md
        summary: Objects stay stored in an old API version
      expr: |
        max by (namespace) (datapower_operator_storage_migration_pending) == 1
      for: 1h
      labels:
        severity: warning
    - alert: DataPowerOperatorLeaderLabelFailing
      annotations:
        description: Container {{ $labels.container }} in {{ $labels.namespace }}
          cannot write the label of the leader's pod.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerOperatorLeaderLabelFailing.md
        summary: The pod of the leader cannot be marked
      expr: |
        sum by (namespace, container) (increase(datapower_operator_leader_label_failures_total[15m])) > 0
      for: 10m
      labels:
        severity: warning
    - alert: DataPowerOperatorNamespaceUnreadable
      annotations:
        description: The operator in {{ $labels.namespace }} has skipped the namespace
          {{ $labels.watched_namespace }} for 5 minutes, because it is absent or forbidden.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerOperatorNamespaceUnreadable.md
        summary: The DataPower operator cannot read a watched namespace
      expr: |
        max by (namespace, watched_namespace) (datapower_operator_namespace_unreadable) == 1
      for: 5m
      labels:
        severity: warning
    - alert: DataPowerOperatorRestarting
      annotations:
        description: Container {{ $labels.container }} of pod {{ $labels.namespace
          }}/{{ $labels.pod }} has restarted {{ $value }} times within an hour.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerOperatorRestarting.md
        summary: A container of the DataPower operator restarts again and again
      expr: |
        changes(process_start_time_seconds{job="datapower-operator-metrics"}[1h]) > 2
      for: 5m
      labels:
        severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  labels:
    app.kubernetes.io/component: alerts
    app.kubernetes.io/name: datapower-operator
    app.kubernetes.io/part-of: datapower-operator
  name: datapower-operator-domain-alerts
  namespace: datapower-system
spec:
  groups:
  - interval: 30s
    name: datapower-domain.rules
    rules:
    - expr: |
        sum by (namespace) (rate(datapower_operator_gateway_requests_total{result!="ok"}[10m]))
        /
        (sum by (namespace) (rate(datapower_operator_gateway_requests_total[10m])) > 0)
      record: namespace:datapower_operator_gateway_requests_errors:ratio_rate10m
    - expr: |
        max by (namespace, service) (
          label_replace(
            label_replace(datapower_operator_service_reason{condition="Available", reason!="GatewaysReady"}, "service", "$1", "name", "(.+)"),
            "namespace", "$1", "exported_namespace", "(.+)"
          )
        )
        or (namespace_service:datapower_operator_service_unavailable:max unless on () datapower_operator_service_reason)
      record: namespace_service:datapower_operator_service_unavailable:max
  - interval: 30s
    name: datapower-domain
    rules:
    - alert: DataPowerServiceDown
      annotations:
        description: No gateway of DataPowerService {{ or $labels.exported_namespace
          $labels.namespace }}/{{ $labels.name }} gets traffic.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerServiceDown.md
        summary: A DataPowerService has no ready gateway
      expr: |
        max by (namespace, name, service, exported_namespace, exported_service) (datapower_operator_service_reason{condition="Available", reason="Outage"})
      for: 30s
      labels:
        severity: critical
    - alert: DataPowerClientRequestsFailing
      annotations:
        description: Each request for {{ $labels.instance }} of DataPowerService {{
          $labels.namespace }}/{{ $labels.service }} has failed for 2 minutes.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerClientRequestsFailing.md
        summary: Clients of a DataPowerService get errors
      expr: |
        max by (namespace, service, instance, exported_namespace, exported_service) (probe_success{job="datapower-clients"}) == 0
        unless on (namespace, service, exported_namespace, exported_service) namespace_service:datapower_operator_service_unavailable:max
      for: 2m
      labels:
        severity: critical
    - alert: DataPowerServiceError
      annotations:
        description: DataPowerService {{ or $labels.exported_namespace $labels.namespace
          }}/{{ $labels.name }} has had the condition Error for 5 minutes.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerServiceError.md
        summary: A DataPowerService has an error
      expr: |
        max by (namespace, name, exported_namespace) (datapower_operator_service_condition{condition="Error"}) == 1
        unless on (namespace, name, exported_namespace) datapower_operator_service_reason{condition="Available", reason="Outage"}
        unless on (namespace, name, exported_namespace) datapower_operator_release_state{kind="DataPowerService", state=~"Failed|Irreconcilable"} == 1
      for: 5m
      labels:
        service: '{{ $labels.name }}'
        severity: warning
    - alert: DataPowerReleaseFailed
      annotations:
        description: The release of {{ $labels.kind }} {{ or $labels.exported_namespace
          $labels.namespace }}/{{ $labels.name }} has been {{ $labels.state }} for
          10 minutes.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerReleaseFailed.md
        summary: A Helm release failed
      expr: |
        max by (namespace, kind, name, state, exported_namespace) (datapower_operator_release_state{state=~"Failed|Irreconcilable"}) == 1
      for: 10m
      labels:
        service: '{{ $labels.name }}'
        severity: warning
    - alert: DataPowerReleasePending
      annotations:
        description: The release of {{ $labels.kind }} {{ or $labels.exported_namespace
          $labels.namespace }}/{{ $labels.name }} has been pending for 45 minutes.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerReleasePending.md
        summary: A Helm release does not get done
      expr: |
        max by (namespace, kind, name, exported_namespace) (datapower_operator_release_state{state="Pending"}) == 1
        unless on (namespace, kind, name, exported_namespace) (
          datapower_operator_exposed_api_failing{condition="Routed"}
          or label_replace(
            datapower_operator_service_condition{condition="Ready"} == 0 or datapower_operator_service_reason{condition="Available", reason=~"Stopped|Hibernated"},
            "kind", "DataPowerService", "", ""
          )
        )
      for: 45m
      labels:
        service: '{{ $labels.name }}'
        severity: warning
    - alert: DataPowerReleaseDriftLoop
      annotations:
        description: Objects of kind {{ $labels.object_kind }} rendered for {{ $labels.kind
          }} were changed back more than 10 times within an hour (operator in {{ $labels.namespace
          }}).
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerReleaseDriftLoop.md
        summary: Something changes rendered objects again and again
      expr: |
        sum by (namespace, kind, object_kind) (increase(datapower_operator_drift_corrections_total[1h])) > 10
      for: 15m
      labels:
        severity: warning
    - alert: DataPowerMonitorWorkOverdue
      annotations:
        description: Work of DataPowerMonitor {{ or $labels.exported_namespace $labels.namespace
          }}/{{ $labels.name }} has been pending for {{ $value | humanizeDuration
          }} since the last pod event.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerMonitorWorkOverdue.md
        summary: A DataPowerMonitor does not do its work
      expr: |
        time() - max by (namespace, name, exported_namespace) (datapower_operator_monitor_work_pending_since_timestamp_seconds)
        > on (namespace, name, exported_namespace)
        3 * max by (namespace, name, exported_namespace) (datapower_operator_monitor_debounce_seconds) + 300
      for: 5m
      labels:
        service: '{{ $labels.name }}'
        severity: warning
    - alert: DataPowerPeeringStalePeers
      annotations:
        description: '{{ $value }} gateways of {{ or $labels.exported_namespace $labels.namespace
          }}/{{ or $labels.exported_service $labels.service }} have listed stale peers
          for 15 minutes.'
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerPeeringStalePeers.md
        summary: Gateways list peers that are gone
      expr: |
        count by (namespace, service, exported_namespace, exported_service) (
          max by (namespace, service, pod, exported_namespace, exported_service, exported_pod) (datapower_operator_peering_unhealthy_gateways{reason="StalePeers"}) == 1
        )
      for: 15m
      labels:
        severity: warning
    - alert: DataPowerPeeringBroken
      annotations:
        description: The peering of {{ or $labels.exported_namespace $labels.namespace
          }}/{{ or $labels.exported_service $labels.service }} has had the problem
          {{ $labels.reason }} for 2 minutes.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerPeeringBroken.md
        summary: A peering has a split brain or no quorum
      expr: |
        max by (namespace, service, reason, exported_namespace, exported_service) (datapower_operator_peering_unhealthy_gateways{reason=~"SplitBrain|QuorumLost"}) > 0
      for: 2m
      labels:
        severity: critical
    - alert: DataPowerPeeringUnhealthy
      annotations:
        description: The peering of {{ or $labels.exported_namespace $labels.namespace
          }}/{{ or $labels.exported_service $labels.service }} has had the problem
          {{ $labels.reason }} for 30 minutes.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerPeeringUnhealthy.md
        summary: The peering of a DataPowerService is not healthy
      expr: |
        max by (namespace, service, reason, exported_namespace, exported_service) (datapower_operator_peering_unhealthy_gateways{reason!~"StalePeers|ResetFailed|PodNotReady"}) > 0
        unless on (namespace, service, exported_namespace, exported_service) datapower_operator_peering_unhealthy_gateways{reason=~"SplitBrain|QuorumLost"}
      for: 30m
      labels:
        severity: warning
    - alert: DataPowerPeeringResetFailing
      annotations:
        description: Resets by {{ $labels.strategy }} ended with {{ $labels.result
          }} within the last 30 minutes (operator in {{ $labels.namespace }}).
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerPeeringResetFailing.md
        summary: Resets of gateway peerings fail
      expr: |
        sum by (namespace, strategy, result) (increase(datapower_operator_peering_resets_total{strategy="admin-state", result=~"failed|no-effect"}[30m])) > 0
      for: 0m
      labels:
        severity: warning
    - alert: DataPowerPeeringResetStorm
      annotations:
        description: '{{ $value | humanize }} resets of peerings within an hour, more
          than 50 for each service (operator in {{ $labels.namespace }}).'
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerPeeringResetStorm.md
        summary: Gateway peerings are reset very often
      expr: |
        sum by (namespace) (increase(datapower_operator_peering_resets_total[1h]))
        > 50 * scalar(count(count by (namespace, name, exported_namespace) (datapower_operator_monitor_debounce_seconds)))
      for: 5m
      labels:
        severity: warning
    - alert: DataPowerRolloutStopped
      annotations:
        description: 'The update of {{ or $labels.exported_namespace $labels.namespace
          }}/{{ or $labels.exported_service $labels.service }} has been stopped for
          5 minutes: {{ $labels.reason }}.'
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerRolloutStopped.md
        summary: The update of a DataPowerService has stopped
      expr: |
        max by (namespace, name, service, reason, exported_namespace, exported_service) (datapower_operator_service_reason{condition="Stalled"})
        unless on (namespace, name, exported_namespace) datapower_operator_service_condition{condition="Error"} == 1
        unless on (namespace, name, exported_namespace) datapower_operator_service_reason{condition="Available", reason=~"Stopped|Hibernated"}
      for: 5m
      labels:
        severity: warning
    - alert: DataPowerSiteChangeHeldUp
      annotations:
        description: The rollout of {{ or $labels.exported_namespace $labels.namespace
          }}/{{ $labels.name }} has held up a site change for 30 minutes, and other
          services wait.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerSiteChangeHeldUp.md
        summary: A site change is held up
      expr: |
        max by (namespace, name, service, exported_namespace, exported_service) (datapower_operator_site_change_place)
        unless on (namespace, name, exported_namespace) datapower_operator_service_reason{condition="Reconciling", reason=~"Soaking|AwaitingPromotion"}
        and on () max(datapower_operator_site_change_waiting_services) > 0
      for: 30m
      labels:
        severity: warning
    - alert: DataPowerServiceNotReady
      annotations:
        description: DataPowerService {{ or $labels.exported_namespace $labels.namespace
          }}/{{ $labels.name }} has not been ready for 15 minutes.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerServiceNotReady.md
        summary: A DataPowerService is not ready
      expr: |
        (
          max by (namespace, name, exported_namespace) (datapower_operator_service_condition{condition="Ready"}) == 0
          or max by (namespace, name, exported_namespace) (datapower_operator_service_reason{condition="Reconciling"})
        )
        unless on (namespace, name, exported_namespace) datapower_operator_service_reason{condition="Available", reason=~"Stopped|Hibernated"}
        unless on (namespace, name, exported_namespace) datapower_operator_service_reason{condition="Reconciling", reason=~"Soaking|AwaitingPromotion"}
        unless on (namespace, name, exported_namespace) ALERTS{
          alertname=~"DataPower(ServiceDown|ServiceError|ReleaseFailed|RolloutStopped)", alertstate="firing", kind=~"DataPowerService|"
        }
      for: 15m
      labels:
        service: '{{ $labels.name }}'
        severity: warning
    - alert: DataPowerServiceWarning
      annotations:
        description: DataPowerService {{ or $labels.exported_namespace $labels.namespace
          }}/{{ or $labels.exported_service $labels.service }} has had a warning of
          kind {{ $labels.kind }} for 10 minutes.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerServiceWarning.md
        summary: A DataPowerService has a warning that can affect clients
      expr: |
        max by (namespace, service, kind, exported_namespace, exported_service) (
          datapower_operator_service_warning{kind=~"NotExposed|ObjectsDown|PromotionOverdue"}
          or (
            datapower_operator_service_warning{kind=~"CertificateNotYetValid|Unknown"}
            unless on (namespace, service, exported_namespace, exported_service) datapower_operator_service_reason{condition=~"Stalled|Reconciling", reason!~"Soaking|AwaitingPromotion"}
          )
        )
        unless on (namespace, service, exported_namespace, exported_service) datapower_operator_service_reason{condition="Available", reason!="GatewaysReady"}
      for: 10m
      labels:
        severity: warning
    - alert: DataPowerGatewayRequestsFailing
      annotations:
        description: '{{ $value | humanizePercentage }} of the calls of gateways have
          failed for 15 minutes (operator in {{ $labels.namespace }}).'
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerGatewayRequestsFailing.md
        summary: Most calls of gateways' management interfaces fail
      expr: |
        namespace:datapower_operator_gateway_requests_errors:ratio_rate10m > 0.5
      for: 15m
      labels:
        severity: warning
    - alert: DataPowerNamespaceQuotaNearlyUsed
      annotations:
        description: '{{ $value | humanizePercentage }} of {{ $labels.resource }}
          of ResourceQuota {{ or $labels.exported_namespace $labels.namespace }}/{{
          $labels.resourcequota }} is used.'
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerNamespaceQuotaNearlyUsed.md
        summary: A quota of a namespace with gateways is nearly used
      expr: |
        max by (namespace, resourcequota, resource, exported_namespace) (datapower_operator_namespace_quota{type="used"})
        / on (namespace, resourcequota, resource, exported_namespace)
        (max by (namespace, resourcequota, resource, exported_namespace) (datapower_operator_namespace_quota{type="hard"}) > 0)
        > 0.9
      for: 15m
      labels:
        severity: info
    - alert: DataPowerExposedAPINotReady
      annotations:
        description: '{{ $labels.kind }} {{ or $labels.exported_namespace $labels.namespace
          }}/{{ $labels.name }} has not been ready for 30 minutes.'
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerExposedAPINotReady.md
        summary: An exposed API is not ready
      expr: |
        max by (namespace, kind, name, exported_namespace) (datapower_operator_exposed_api_failing{condition="Ready"})
      for: 30m
      labels:
        service: '{{ $labels.name }}'
        severity: warning
    - alert: DataPowerExposedAPINotRouted
      annotations:
        description: '{{ $labels.kind }} {{ or $labels.exported_namespace $labels.namespace
          }}/{{ $labels.name }} has had no route for 15 minutes.'
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerExposedAPINotRouted.md
        summary: An exposed API has no route
      expr: |
        max by (namespace, kind, name, exported_namespace) (datapower_operator_exposed_api_failing{condition="Routed"})
      for: 15m
      labels:
        service: '{{ $labels.name }}'
        severity: warning
    - alert: DataPowerExposedAPIUnprotected
      annotations:
        description: '{{ $labels.kind }} {{ or $labels.exported_namespace $labels.namespace
          }}/{{ $labels.name }} asks for a policy that the gateway does not enforce.'
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerExposedAPIUnprotected.md
        summary: An exposed API is published without its policies
      expr: |
        max by (namespace, kind, name, exported_namespace) (datapower_operator_exposed_api_failing{condition="PoliciesEnforced"})
      for: 5m
      labels:
        service: '{{ $labels.name }}'
        severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  labels:
    app.kubernetes.io/component: alerts
    app.kubernetes.io/name: datapower-operator
    app.kubernetes.io/part-of: datapower-operator
  name: datapower-operator-gateway-alerts
  namespace: datapower-system
spec:
  groups:
  - interval: 30s
    name: datapower-gateways
    rules:
    - alert: DataPowerGatewayNotAnswering
      annotations:
        description: Gateway {{ or $labels.exported_namespace $labels.namespace }}/{{
          or $labels.exported_pod $labels.pod }} runs, but its management interface
          has not answered for 10 minutes.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerGatewayNotAnswering.md
        summary: A gateway does not answer the operator
      expr: |
        max by (namespace, service, pod, exported_namespace, exported_service, exported_pod) (datapower_gateway_up) == 0
      for: 10m
      labels:
        severity: warning
    - alert: DataPowerGatewayMemoryHigh
      annotations:
        description: Gateway {{ or $labels.exported_namespace $labels.namespace }}/{{
          or $labels.exported_pod $labels.pod }} has used more than 90% of its memory
          for 15 minutes, now {{ $value | humanizePercentage }}.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerGatewayMemoryHigh.md
        summary: A gateway is short of memory
      expr: |
        max by (namespace, service, pod, exported_namespace, exported_service, exported_pod) (datapower_memory_usage_ratio) > 0.9
      for: 15m
      labels:
        severity: warning
    - alert: DataPowerGatewayObjectDown
      annotations:
        description: '{{ $labels.class }} {{ $labels.object }} of domain {{ $labels.domain
          }} has been down for 10 minutes, on {{ $value }} gateways of {{ or $labels.exported_namespace
          $labels.namespace }}/{{ or $labels.exported_service $labels.service }}.'
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerGatewayObjectDown.md
        summary: A service or another object of a gateway is down
      expr: |
        count by (namespace, service, domain, class, object, exported_namespace, exported_service) (
          max by (namespace, service, pod, domain, class, object, exported_namespace, exported_service, exported_pod) (datapower_object_down) == 1
        )
      for: 10m
      labels:
        severity: info
    - alert: DataPowerGatewayLogTargetFailing
      annotations:
        description: Log target {{ $labels.logtarget }} of domain {{ $labels.domain
          }} in gateway {{ or $labels.exported_namespace $labels.namespace }}/{{ or
          $labels.exported_pod $labels.pod }} loses events.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerGatewayLogTargetFailing.md
        summary: A log target of a gateway loses events
      expr: |
        max by (namespace, service, pod, domain, logtarget, exported_namespace, exported_service, exported_pod) (increase(datapower_logtarget_events_dropped[15m])) > 0
      for: 5m
      labels:
        severity: warning
    - alert: DataPowerGatewayCertificateExpiring
      annotations:
        description: '{{ if $labels.certificate }}Certificate {{ $labels.certificate
          }} of domain {{ $labels.domain }}{{ else }}A certificate{{ end }} in {{
          or $labels.exported_namespace $labels.namespace }}/{{ or $labels.exported_service
          $labels.service }} expires soon.'
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerGatewayCertificateExpiring.md
        summary: A certificate of a gateway expires soon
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
    - alert: DataPowerGatewayCertificateExpired
      annotations:
        description: A certificate in {{ or $labels.exported_namespace $labels.namespace
          }}/{{ or $labels.exported_service $labels.service }} has expired.
        runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerGatewayCertificateExpired.md
        summary: A certificate of a gateway has expired
      expr: |
        max by (namespace, service, exported_namespace, exported_service) (datapower_operator_service_warning{kind="CertificateExpired"})
        unless on (namespace, service, exported_namespace, exported_service) datapower_operator_service_reason{condition="Available", reason=~"Stopped|Hibernated"}
      for: 5m
      labels:
        severity: critical
