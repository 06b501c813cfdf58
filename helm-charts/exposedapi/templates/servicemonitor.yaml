{{- $served := include "capabilities.has" (dict "root" . "kind" "monitoring.coreos.com/v1/ServiceMonitor") -}}
{{- if and (include "exposedapi.monitored" .) $served -}}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  {{- include "exposedapi.metadata" . | nindent 2 }}
spec:
  selector:
    matchLabels:
      name: {{ .Values.implementation | toJson }}
  endpoints:
    - path: {{ include "exposedapi.path" . | toJson }}
      interval: 15s
      scheme: http
      {{- $port := include "exposedapi.port" . }}
      {{- with .Values.operator.metricsPort }}
      {{- /* A number in targetPort finds only ports that a container declares, so the target's address is matched. */}}
      {{- $byAddress := and (not .name) (regexMatch "^[0-9]+$" .targetPort) }}
      {{- if .name }}
      port: {{ .name | toJson }}
      {{- else if not $byAddress }}
      targetPort: {{ .targetPort | toJson }}
      {{- end }}
      relabelings:
        {{- /* Another Service can have the same label, and would double the targets. */}}
        - {action: keep, sourceLabels: [__meta_kubernetes_service_name], regex: {{ $.Values.implementation | toJson }}}
        {{- if $byAddress }}
        - {action: keep, sourceLabels: [__address__], regex: {{ print ".+:" .targetPort | toJson }}}
        {{- end }}
        {{- /* The series have the same labels as with upstream's operator. */}}
        - {action: replace, targetLabel: endpoint, replacement: {{ $port | toJson }}}
      {{- else }}
      targetPort: {{ $port }}
      {{- end }}
      {{- with .Values.basicAuth }}
      basicAuth:
        {{- toYaml . | nindent 8 }}
      {{- end }}
{{- end -}}
