{{/*
Number and size of the pods, rollout.
*/}}

{{/* The autoscaling method: None, HPA or VPA. */}}
{{- define "datapowerservice.autoscaling" -}}
{{- (.Values.podAutoScaling).method | default "None" -}}
{{- end -}}

{{/*
`replicas` of the StatefulSet, "" when an autoscaler owns the field, 0 for a stopped service.
*/}}
{{- define "datapowerservice.replicas" -}}
{{- if (.Values.operator).stopped -}}
0
{{- else if and (ne (include "datapowerservice.autoscaling" .) "HPA") (not (kindIs "invalid" .Values.replicas)) -}}
{{- int64 .Values.replicas -}}
{{- end -}}
{{- end -}}

{{/*
The minimum of the autoscaler that owns `replicas`, else "". The operator sets at least this number before the
hand-over, because an autoscaler does not scale from zero.
*/}}
{{- define "datapowerservice.minReplicas" -}}
{{- if and (eq (include "datapowerservice.autoscaling" .) "HPA") (not (.Values.operator).stopped) -}}
{{- include "datapowerservice.fewest" . -}}
{{- end -}}
{{- end -}}

{{/* "true" when the service can have more than one pod, else "". */}}
{{- define "datapowerservice.several" -}}
{{- if or (eq (include "datapowerservice.autoscaling" .) "HPA") (gt (int64 .Values.replicas) 1) }}true{{ end -}}
{{- end -}}

{{/* The minimum number of pods of a running service. */}}
{{- define "datapowerservice.fewest" -}}
{{- if eq (include "datapowerservice.autoscaling" .) "HPA" -}}
{{- .Values.podAutoScaling.hpa.minReplicas | default 1 | int64 -}}
{{- else -}}
{{- int64 .Values.replicas -}}
{{- end -}}
{{- end -}}

{{/*
Metrics of the HorizontalPodAutoscaler, as a YAML list, "" when all are disabled. Without a target of the user, the
default target for CPU applies. With extra containers, only the gateway's container counts, because a sidecar would
distort the pod's total, and a sidecar without requests would disable the autoscaler.
*/}}
{{- define "datapowerservice.hpa.metrics" -}}
{{- $hpa := (.Values.podAutoScaling).hpa | default dict -}}
{{- $cpu := $hpa.targetCPUUtilizationPercentage -}}
{{- $memory := $hpa.targetMemoryUtilizationPercentage -}}
{{- if and (kindIs "invalid" $cpu) (kindIs "invalid" $memory) -}}
{{- $cpu = .Values.defaults.podAutoScaling.targetCPUUtilizationPercentage -}}
{{- end -}}
{{- $hadSidecar := include "datapowerservice.leftover" (dict "root" . "kind" "HorizontalPodAutoscaler") -}}
{{- range $name, $target := dict "cpu" $cpu "memory" $memory }}
{{- with $target }}
{{- if or $.Values.extraInitContainers $hadSidecar }}
- type: ContainerResource
  containerResource:
    container: datapower
{{- else }}
- type: Resource
  resource:
{{- end }}
    name: {{ $name }}
    target:
      type: Utilization
      averageUtilization: {{ int64 . }}
{{- end }}
{{- end }}
{{- end -}}

{{/*
Bounds of the VerticalPodAutoscaler for the requests, as JSON {"cpu" or "memory": {"least", "most"}}. A resource without a
maximum is not scaled. The user's maximum is for the limit, which the autoscaler changes by the same factor as the request.
*/}}
{{- define "datapowerservice.vpa.bounds" -}}
{{- $vpa := (.Values.podAutoScaling).vpa | default dict -}}
{{- $bounds := dict -}}
{{- range $resource, $most := dict "cpu" $vpa.maxAllowedCPU "memory" $vpa.maxAllowedMemory -}}
{{- if and $most (include "datapowerservice.quantity.less" (dict "a" 0 "b" $most)) -}}
{{- $own := include "datapowerservice.resource" (dict "root" $ "resource" $resource) | fromJson -}}
{{- if ne $own.request $own.limit -}}
{{- $factor := divf (include "datapowerservice.quantity.milli" $own.request) (include "datapowerservice.quantity.milli" $own.limit) -}}
{{- $most = printf "%dm" (mulf (include "datapowerservice.quantity.milli" $most) $factor | floor | int64) -}}
{{- end -}}
{{- if include "datapowerservice.quantity.less" (dict "a" $most "b" $own.request) -}}
{{- $most = $own.request -}}
{{- end -}}
{{- $_ := set $bounds $resource (dict "least" $own.request "most" (include "datapowerservice.quantity" $most)) -}}
{{- end -}}
{{- end -}}
{{- toJson $bounds -}}
{{- end -}}

{{/*
"true" when an update may start an extra pod, else "". The operator decides that. Without its value,
volumes, peering and an HPA rule the extra pod out.
*/}}
{{- define "datapowerservice.surge" -}}
{{- $surge := (.Values.operator).surge -}}
{{- if not (kindIs "bool" $surge) -}}
{{- $surge = and (gt (int64 (.Values.updateStrategy).maxSurge) 0) (not .Values.peering) (ne (include "datapowerservice.autoscaling" .) "HPA") -}}
{{- range .Values.storage -}}
{{- $surge = and $surge (ne .type "persistent") -}}
{{- end -}}
{{- end -}}
{{- if $surge }}true{{ end -}}
{{- end -}}

{{/*
Update strategy of the StatefulSet. With OnDelete the operator deletes the pods one by one, after it moved the primaries
of their gateway peerings away, and as far as the rollout gate allows. The partition 0 is explicit: without
rollingUpdate, Kubernetes creates a deleted pod from the previous revision until the update reaches its ordinal, so a
broken pod would never get its fix.
*/}}
{{- define "datapowerservice.updateStrategy" -}}
{{- if eq (.Values.updateStrategy).mode "manual" -}}
type: RollingUpdate
rollingUpdate:
  partition: {{ int64 .Values.updateStrategy.partition }}
{{- else if or (kindIs "map" .Values.rolloutGate) (include "datapowerservice.monitor.peering" .) (include "datapowerservice.surge" .) -}}
type: OnDelete
{{- else -}}
type: RollingUpdate
rollingUpdate:
  partition: 0
{{- end -}}
{{- end -}}
