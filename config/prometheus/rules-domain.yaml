# Alerts for gateways, releases and APIs. test/weekly/prometheus tests that each one fires and stays silent when it should.
# The labels exported_* are those of the resource where Prometheus overrides honorLabels, as on OpenShift.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: datapower-operator-domain-alerts
  namespace: datapower-system
  labels:
    app.kubernetes.io/name: datapower-operator
    app.kubernetes.io/component: alerts
spec:
  groups:
    - name: datapower-domain.rules
      interval: 30s
      rules:
        - record: namespace:datapower_operator_gateway_requests_errors:ratio_rate10m
          expr: |
            sum by (namespace) (rate(datapower_operator_gateway_requests_total{result!="ok"}[10m]))
            /
            (sum by (namespace) (rate(datapower_operator_gateway_requests_total[10m])) > 0)
        # The services without a ready gateway, with the labels that their probes have. While the operator is down, the
        # last known state stays.
        - record: namespace_service:datapower_operator_service_unavailable:max
          expr: |
            max by (namespace, service) (
              label_replace(
                label_replace(datapower_operator_service_reason{condition="Available", reason!="GatewaysReady"}, "service", "$1", "name", "(.+)"),
                "namespace", "$1", "exported_namespace", "(.+)"
              )
            )
            or (namespace_service:datapower_operator_service_unavailable:max unless on () datapower_operator_service_reason)
    - name: datapower-domain
      interval: 30s
      rules:
        # The scrape, the evaluation and the wait each take up to 30 seconds.
        - alert: DataPowerServiceDown
          expr: |
            max by (namespace, name, service, exported_namespace, exported_service) (datapower_operator_service_reason{condition="Available", reason="Outage"})
          for: 30s
          labels:
            severity: critical
          annotations:
            summary: "A DataPowerService has no ready gateway"
            description: "No gateway of DataPowerService {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name }} gets traffic."
            runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerServiceDown.md
        # This alert needs a Probe like config/samples/prometheus/probe.yaml. An outage has its own alert.
        - alert: DataPowerClientRequestsFailing
          expr: |
            max by (namespace, service, instance, exported_namespace, exported_service) (probe_success{job="datapower-clients"}) == 0
            unless on (namespace, service, exported_namespace, exported_service) namespace_service:datapower_operator_service_unavailable:max
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: "Clients of a DataPowerService get errors"
            description: "Each request for {{ $labels.instance }} of DataPowerService {{ $labels.namespace }}/{{ $labels.service }} has failed for 2 minutes."
            runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerClientRequestsFailing.md
        # An outage and a failed release have their own alerts.
        - alert: DataPowerServiceError
          expr: |
            max by (namespace, name, exported_namespace) (datapower_operator_service_condition{condition="Error"}) == 1
            unless on (namespace, name, exported_namespace) datapower_operator_service_reason{condition="Available", reason="Outage"}
            unless on (namespace, name, exported_namespace) datapower_operator_release_state{kind="DataPowerService", state=~"Failed|Irreconcilable"} == 1
          for: 5m
          labels:
            severity: warning
            service: "{{ $labels.name }}"
          annotations:
            summary: "A DataPowerService has an error"
            description: "DataPowerService {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name }} has had the condition Error for 5 minutes."
            runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerServiceError.md
        - alert: DataPowerReleaseFailed
          expr: |
            max by (namespace, kind, name, state, exported_namespace) (datapower_operator_release_state{state=~"Failed|Irreconcilable"}) == 1
          for: 10m
          labels:
            severity: warning
            service: "{{ $labels.name }}"
          annotations:
            summary: "A Helm release failed"
            description: "The release of {{ $labels.kind }} {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name }} has been {{ $labels.state }} for 10 minutes."
            runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerReleaseFailed.md
        # An API without a route and a service that is not ready have their own alerts.
        - alert: DataPowerReleasePending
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
            severity: warning
            service: "{{ $labels.name }}"
          annotations:
            summary: "A Helm release does not get done"
            description: "The release of {{ $labels.kind }} {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name }} has been pending for 45 minutes."
            runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerReleasePending.md
        - alert: DataPowerReleaseDriftLoop
          expr: |
            sum by (namespace, kind, object_kind) (increase(datapower_operator_drift_corrections_total[1h])) > 10
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: "Something changes rendered objects again and again"
            description: "Objects of kind {{ $labels.object_kind }} rendered for {{ $labels.kind }} were changed back more than 10 times within an hour (operator in {{ $labels.namespace }})."
            runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerReleaseDriftLoop.md
        - alert: DataPowerMonitorWorkOverdue
          expr: |
            time() - max by (namespace, name, exported_namespace) (datapower_operator_monitor_work_pending_since_timestamp_seconds)
            > on (namespace, name, exported_namespace)
            3 * max by (namespace, name, exported_namespace) (datapower_operator_monitor_debounce_seconds) + 300
          for: 5m
          labels:
            severity: warning
            service: "{{ $labels.name }}"
          annotations:
            summary: "A DataPowerMonitor does not do its work"
            description: "Work of DataPowerMonitor {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name }} has been pending for {{ $value | humanizeDuration }} since the last pod event."
            runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerMonitorWorkOverdue.md
        - alert: DataPowerPeeringStalePeers
          expr: |
            count by (namespace, service, exported_namespace, exported_service) (
              max by (namespace, service, pod, exported_namespace, exported_service, exported_pod) (datapower_operator_peering_unhealthy_gateways{reason="StalePeers"}) == 1
            )
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: "Gateways list peers that are gone"
            description: "{{ $value }} gateways of {{ or $labels.exported_namespace $labels.namespace }}/{{ or $labels.exported_service $labels.service }} have listed stale peers for 15 minutes."
            runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerPeeringStalePeers.md
        - alert: DataPowerPeeringBroken
          expr: |
            max by (namespace, service, reason, exported_namespace, exported_service) (datapower_operator_peering_unhealthy_gateways{reason=~"SplitBrain|QuorumLost"}) > 0
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: "A peering has a split brain or no quorum"
            description: "The peering of {{ or $labels.exported_namespace $labels.namespace }}/{{ or $labels.exported_service $labels.service }} has had the problem {{ $labels.reason }} for 2 minutes."
            runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerPeeringBroken.md
        - alert: DataPowerPeeringUnhealthy
          expr: |
            max by (namespace, service, reason, exported_namespace, exported_service) (datapower_operator_peering_unhealthy_gateways{reason!~"StalePeers|ResetFailed|PodNotReady"}) > 0
            unless on (namespace, service, exported_namespace, exported_service) datapower_operator_peering_unhealthy_gateways{reason=~"SplitBrain|QuorumLost"}
          for: 30m
          labels:
            severity: warning
          annotations:
            summary: "The peering of a DataPowerService is not healthy"
            description: "The peering of {{ or $labels.exported_namespace $labels.namespace }}/{{ or $labels.exported_service $labels.service }} has had the problem {{ $labels.reason }} for 30 minutes."
            runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerPeeringUnhealthy.md
        - alert: DataPowerPeeringResetFailing
          expr: |
            sum by (namespace, strategy, result) (increase(datapower_operator_peering_resets_total{strategy="admin-state", result=~"failed|no-effect"}[30m])) > 0
          for: 0m
          labels:
            severity: warning
          annotations:
            summary: "Resets of gateway peerings fail"
            description: "Resets by {{ $labels.strategy }} ended with {{ $labels.result }} within the last 30 minutes (operator in {{ $labels.namespace }})."
            runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerPeeringResetFailing.md
        - alert: DataPowerPeeringResetStorm
          expr: |
            sum by (namespace) (increase(datapower_operator_peering_resets_total[1h]))
            > 50 * scalar(count(count by (namespace, name, exported_namespace) (datapower_operator_monitor_debounce_seconds)))
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "Gateway peerings are reset very often"
            description: "{{ $value | humanize }} resets of peerings within an hour, more than 50 for each service (operator in {{ $labels.namespace }})."
            runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerPeeringResetStorm.md
        - alert: DataPowerRolloutStopped
          expr: |
            max by (namespace, name, service, reason, exported_namespace, exported_service) (datapower_operator_service_reason{condition="Stalled"})
            unless on (namespace, name, exported_namespace) datapower_operator_service_condition{condition="Error"} == 1
            unless on (namespace, name, exported_namespace) datapower_operator_service_reason{condition="Available", reason=~"Stopped|Hibernated"}
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "The update of a DataPowerService has stopped"
            description: "The update of {{ or $labels.exported_namespace $labels.namespace }}/{{ or $labels.exported_service $labels.service }} has been stopped for 5 minutes: {{ $labels.reason }}."
            runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerRolloutStopped.md
        - alert: DataPowerSiteChangeHeldUp
          expr: |
            max by (namespace, name, service, exported_namespace, exported_service) (datapower_operator_site_change_place)
            unless on (namespace, name, exported_namespace) datapower_operator_service_reason{condition="Reconciling", reason=~"Soaking|AwaitingPromotion"}
            and on () max(datapower_operator_site_change_waiting_services) > 0
          for: 30m
          labels:
            severity: warning
          annotations:
            summary: "A site change is held up"
            description: "The rollout of {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name }} has held up a site change for 30 minutes, and other services wait."
            runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerSiteChangeHeldUp.md
        # This alert covers what the alerts above do not report. It yields only to an alert that fires, because a cause
        # that comes and goes would otherwise raise no alert at all.
        - alert: DataPowerServiceNotReady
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
            severity: warning
            service: "{{ $labels.name }}"
          annotations:
            summary: "A DataPowerService is not ready"
            description: "DataPowerService {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name }} has not been ready for 15 minutes."
            runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerServiceNotReady.md
        # The second group of series can result from an unfinished change, which has its own alert.
        - alert: DataPowerServiceWarning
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
          annotations:
            summary: "A DataPowerService has a warning that can affect clients"
            description: "DataPowerService {{ or $labels.exported_namespace $labels.namespace }}/{{ or $labels.exported_service $labels.service }} has had a warning of kind {{ $labels.kind }} for 10 minutes."
            runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerServiceWarning.md
        - alert: DataPowerGatewayRequestsFailing
          expr: |
            namespace:datapower_operator_gateway_requests_errors:ratio_rate10m > 0.5
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: "Most calls of gateways' management interfaces fail"
            description: "{{ $value | humanizePercentage }} of the calls of gateways have failed for 15 minutes (operator in {{ $labels.namespace }})."
            runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerGatewayRequestsFailing.md
        - alert: DataPowerNamespaceQuotaNearlyUsed
          expr: |
            max by (namespace, resourcequota, resource, exported_namespace) (datapower_operator_namespace_quota{type="used"})
            / on (namespace, resourcequota, resource, exported_namespace)
            (max by (namespace, resourcequota, resource, exported_namespace) (datapower_operator_namespace_quota{type="hard"}) > 0)
            > 0.9
          for: 15m
          labels:
            severity: info
          annotations:
            summary: "A quota of a namespace with gateways is nearly used"
            description: "{{ $value | humanizePercentage }} of {{ $labels.resource }} of ResourceQuota {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.resourcequota }} is used."
            runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerNamespaceQuotaNearlyUsed.md
        - alert: DataPowerExposedAPINotReady
          expr: |
            max by (namespace, kind, name, exported_namespace) (datapower_operator_exposed_api_failing{condition="Ready"})
          for: 30m
          labels:
            severity: warning
            service: "{{ $labels.name }}"
          annotations:
            summary: "An exposed API is not ready"
            description: "{{ $labels.kind }} {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name }} has not been ready for 30 minutes."
            runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerExposedAPINotReady.md
        - alert: DataPowerExposedAPINotRouted
          expr: |
            max by (namespace, kind, name, exported_namespace) (datapower_operator_exposed_api_failing{condition="Routed"})
          for: 15m
          labels:
            severity: warning
            service: "{{ $labels.name }}"
          annotations:
            summary: "An exposed API has no route"
            description: "{{ $labels.kind }} {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name }} has had no route for 15 minutes."
            runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerExposedAPINotRouted.md
        - alert: DataPowerExposedAPIUnprotected
          expr: |
            max by (namespace, kind, name, exported_namespace) (datapower_operator_exposed_api_failing{condition="PoliciesEnforced"})
          for: 5m
          labels:
            severity: warning
            service: "{{ $labels.name }}"
          annotations:
            summary: "An exposed API is published without its policies"
            description: "{{ $labels.kind }} {{ or $labels.exported_namespace $labels.namespace }}/{{ $labels.name }} asks for a policy that the gateway does not enforce."
            runbook_url: https://github.com/datapower-operator/datapower-operator/blob/main/docs/runbooks/DataPowerExposedAPIUnprotected.md
