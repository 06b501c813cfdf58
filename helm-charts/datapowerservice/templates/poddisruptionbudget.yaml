{{- if and .Values.podDisruptionBudget.enabled (include "datapowerservice.several" .) (not (.Values.operator).budgeted) -}}
{{- $budget := .Values.podDisruptionBudget -}}
{{- if has (toString $budget.maxUnavailable) (list "0" "0%") -}}
{{- fail "podDisruptionBudget.maxUnavailable: 0 would block every drain of a node" -}}
{{- end -}}
{{- /* A minAvailable that would block every drain of this service is lowered. Kubernetes rounds a percentage up. */ -}}
{{- $fewest := include "datapowerservice.fewest" . | int64 -}}
{{- $asked := toString $budget.minAvailable -}}
{{- $staying := int64 $budget.minAvailable -}}
{{- if hasSuffix "%" $asked -}}
{{- $staying = div (add (mul (trimSuffix "%" $asked | int64) $fewest) 99) 100 -}}
{{- end -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "datapowerservice.metadata" (dict "root" .) | nindent 2 }}
spec:
  {{- if not $budget.minAvailable }}
  maxUnavailable: {{ $budget.maxUnavailable }}
  {{- else if lt $staying $fewest }}
  minAvailable: {{ $budget.minAvailable }}
  {{- else if gt $fewest 1 }}
  minAvailable: {{ sub $fewest 1 }}
  {{- else }}
  {{- /* With minAvailable: 0, a drain could evict all pods that the autoscaler has added. */}}
  maxUnavailable: 1
  {{- end }}
  {{- with $budget.unhealthyPodEvictionPolicy }}
  unhealthyPodEvictionPolicy: {{ . }}
  {{- end }}
  selector:
    matchLabels:
      {{- include "datapowerservice.selectorLabels" . | nindent 6 }}
{{- end }}
