{{/*
The Service for clients, as JSON with the keys of `expose`: from `expose`, else from `service`; {} for none. An unset field
is not rendered, so that another field manager or a mutating policy can set it.
*/}}
{{- define "datapowerservice.clientService" -}}
{{- if .Values.expose -}}
{{- $ports := list -}}
{{- range .Values.expose.ports -}}
{{- $port := dict "name" .name "port" .port "targetPort" (.targetPort | default .port) -}}
{{- range $key, $value := pick . "appProtocol" "nodePort" -}}
{{- if $value -}}
{{- $_ := set $port $key $value -}}
{{- end -}}
{{- end -}}
{{- $ports = append $ports $port -}}
{{- end -}}
{{- set (omit .Values.expose "ports") "ports" $ports | toJson -}}
{{- else if (.Values.service).enabled -}}
{{- if not .Values.service.ports -}}
{{- fail "service.ports: a traffic Service needs at least one port" -}}
{{- end -}}
{{- toJson .Values.service -}}
{{- else -}}
{}
{{- end -}}
{{- end -}}
