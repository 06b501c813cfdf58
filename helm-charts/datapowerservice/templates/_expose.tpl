{{/*
The Service for clients, as JSON with the keys of `expose`: from `expose`, else from `service`; {} for none. An unset field
is not rendered, so that another field manager or a mutating policy can set it.
*/}}
{{- define "datapowerservice.clientService" -}}
{{- if .Values.expose -}}
{{- $ports := list -}}
{{- $fixed := list -}}
{{- range .Values.expose.ports -}}
{{- $port := dict "name" .name "port" .port "targetPort" (.targetPort | default .port) -}}
{{- range $key, $value := pick . "appProtocol" "nodePort" -}}
{{- if $value -}}
{{- $_ := set $port $key $value -}}
{{- end -}}
{{- end -}}
{{- $ports = append $ports $port -}}
{{- if .nodePort -}}
{{- $fixed = append $fixed $port -}}
{{- end -}}
{{- end -}}
{{- /*
In a dry run, the API server gives a port without nodePort the number after the preceding node ports, and then refuses a
port that names this number. So if node ports are that close, the ports without one come first.
*/ -}}
{{- $free := sub (len $ports) (len $fixed) -}}
{{- $areClose := false -}}
{{- range $a := $fixed -}}
{{- range $fixed -}}
{{- $gap := sub .nodePort $a.nodePort -}}
{{- $areClose = or $areClose (and (gt $gap 0) (le $gap $free)) -}}
{{- end -}}
{{- end -}}
{{- if $areClose -}}
{{- range $fixed -}}
{{- $ports = append (without $ports .) . -}}
{{- end -}}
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
