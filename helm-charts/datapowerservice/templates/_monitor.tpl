{{/* The spec of the default DataPowerMonitor, as JSON. The CRD has the defaults of all other fields. */}}
{{- define "datapowerservice.monitor.spec" -}}
{{- $spec := deepCopy (.Values.defaults.monitor | default dict) -}}
{{- if ((.Values.operator).monitor).foreignCRD -}}
{{- /* IBM's CRD has only these fields. */ -}}
{{- $spec = pick $spec "lifecycleDebounceMs" "monitorGatewayPeering" "peeringRecoveryCheckIntervalMs" -}}
{{- end -}}
{{- if or .Values.peering (include "datapowerservice.leftover" (dict "root" . "kind" "DataPowerMonitor")) -}}
{{- $_ := set $spec "monitorGatewayPeering" true -}}
{{- end -}}
{{- toJson $spec -}}
{{- end -}}

{{/*
The fields of defaults.monitor that a user can override, as JSON pointers. restManagement.tls counts as one field,
because a mix of two trust settings can be invalid or less safe than either.
*/}}
{{- define "datapowerservice.monitor.overridable" -}}
{{- $pointers := list -}}
{{- range $name, $value := .Values.defaults.monitor -}}
{{- if kindIs "map" $value -}}
{{- range $inner, $_ := $value -}}
{{- $pointers = append $pointers (printf "/spec/%s/%s" $name $inner) -}}
{{- end -}}
{{- else if not (and $.Values.peering (eq $name "monitorGatewayPeering")) -}}
{{- $pointers = append $pointers (printf "/spec/%s" $name) -}}
{{- end -}}
{{- end -}}
{{- join "," $pointers -}}
{{- end -}}

{{/* "true" if peering is monitored. Without the operator's values, as in helm template, the default monitor decides. */}}
{{- define "datapowerservice.monitor.peering" -}}
{{- $monitored := ((.Values.operator).monitor).peering -}}
{{- if not (or (kindIs "bool" $monitored) ((.Values.operator).monitor).external) -}}
{{- $monitored = (include "datapowerservice.monitor.spec" . | fromJson).monitorGatewayPeering -}}
{{- end -}}
{{- if and .Values.peering (not (kindIs "bool" $monitored)) -}}
{{- $monitored = true -}}
{{- end -}}
{{- if $monitored -}}true{{- end -}}
{{- end -}}
