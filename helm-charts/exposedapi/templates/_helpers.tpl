{{/* The name of the ExposedAPI and its objects. The release name is a shortened form if this is long. */}}
{{- define "exposedapi.name" -}}
{{ .Values.operator.name | default .Release.Name }}
{{- end -}}

{{/* The metadata of every object. */}}
{{- define "exposedapi.metadata" -}}
name: {{ include "exposedapi.name" . | toJson }}
namespace: {{ .Release.Namespace | toJson }}
{{- $labels := deepCopy (.Values.operator.labels | default dict) }}
{{- include "tracking.remove" $labels }}
{{- with $labels }}
labels:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}

{{/* "true" when the API is served in this cluster. A name with a dot would expose a Service of another namespace. */}}
{{- define "exposedapi.local" -}}
{{- $hint := include "capabilities.valuesHint" (dict "root" . "field" "implementation") -}}
{{- $missing := print "spec.implementation: the name of a Service is required" $hint -}}
{{- $name := toString (required $missing .Values.implementation) -}}
{{- if ne $name "<external>" -}}
{{- if not (regexMatch "^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$" $name) -}}
{{- fail (printf "spec.implementation: %q is not the name of a Service in the namespace of the API, such as \"orders\"" $name) -}}
{{- end -}}
true
{{- end -}}
{{- end -}}

{{/* "true" when the API serves metrics. */}}
{{- define "exposedapi.metrics" -}}
{{- if has (.Values.apiType | default .Values.apitype) (list "prometheus" "openmetrics") -}}true{{- end -}}
{{- end -}}

{{/* "true" when the API gets a route. API.EffectiveSegment in api/oda must agree. */}}
{{- define "exposedapi.routed" -}}
{{- $segment := ternary .Values.segment "" (kindIs "string" .Values.segment) -}}
{{- if and (not $segment) (include "exposedapi.metrics" .) -}}{{- $segment = "managementFunction" -}}{{- end -}}
{{- $internal := has $segment (.Values.settings.internalSegments | default list) -}}
{{- if and (include "exposedapi.local" .) (not $internal) (not .Values.operator.conflict) -}}true{{- end -}}
{{- end -}}

{{/* "true" when the API's metrics are collected through a ServiceMonitor. */}}
{{- define "exposedapi.monitored" -}}
{{- $metrics := include "exposedapi.metrics" . -}}
{{- $mode := .Values.settings.metrics | default "ServiceMonitor" | trim | lower -}}
{{- if and (include "exposedapi.local" .) $metrics (eq $mode "servicemonitor") -}}true{{- end -}}
{{- end -}}

{{/* The version of networking.istio.io for routes, "" when the cluster serves no supported one. */}}
{{- define "exposedapi.istioVersion" -}}
{{- $wanted := list "v1alpha3" "v1beta1" "v1" -}}
{{- with .Values.settings.virtualServiceVersion -}}{{- $wanted = list . -}}{{- end -}}
{{- $found := "" -}}
{{- range $wanted -}}
{{- $kind := printf "networking.istio.io/%s/VirtualService" . -}}
{{- if and (not $found) (include "capabilities.has" (dict "root" $ "kind" $kind)) -}}
{{- $found = . -}}
{{- end -}}
{{- end -}}
{{- $found -}}
{{- end -}}

{{/* The path. It must begin with a slash and must not contain characters that end the path of a URL. */}}
{{- define "exposedapi.path" -}}
{{- $path := toString (required "spec.path: a path is required" .Values.path) -}}
{{- if not (regexMatch "^/[^?#\\s]*$" $path) -}}
{{- fail (printf "spec.path: %q is no path of a URL; it begins with / and has no spaces, ? or #, such as \"/orders/v4\"" $path) -}}
{{- end -}}
{{- $path -}}
{{- end -}}

{{/* The port of the Service. */}}
{{- define "exposedapi.port" -}}
{{- $port := int (required "spec.port: the port of the Service is required" .Values.port) -}}
{{- if or (lt $port 1) (gt $port 65535) -}}
{{- fail (printf "spec.port: %d is no port; use 1 to 65535" $port) -}}
{{- end -}}
{{- $port -}}
{{- end -}}

{{/* Refuses a spec.hostname that cannot be in a URL or, with settings.hostFromSpec, in a route. */}}
{{- define "exposedapi.checkHostname" -}}
{{- with .Values.hostname -}}
{{- $name := `([a-z0-9]([-a-z0-9]*[a-z0-9])?\.)*[a-z0-9]([-a-z0-9]*[a-z0-9])?\.?` -}}
{{- $ipv6 := `[0-9a-f]*:[0-9a-f]*:[0-9a-f:.]*` -}}
{{- $hasPort := regexMatch (printf `^(?i)(%s|\[%s\]):[1-9][0-9]{0,4}$` $name $ipv6) . -}}
{{- if and $hasPort $.Values.settings.hostFromSpec -}}
{{- fail (printf "spec.hostname: %q has a port, which the host of a route cannot have; remove the port" .) -}}
{{- end -}}
{{- $hasPort = and $hasPort (le (atoi (regexFind "[0-9]+$" .)) 65535) -}}
{{- if not (or $hasPort (regexMatch (printf `^(?i)(\*|(\*\.)?%s|%s)$` $name $ipv6) .)) -}}
{{- fail (printf "spec.hostname: %q is not a host name, such as \"api.example.com\"" .) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* The host of the route. */}}
{{- define "exposedapi.host" -}}
{{- $host := .Values.settings.publicHostname | default "*" -}}
{{- if and .Values.settings.hostFromSpec .Values.hostname -}}{{- $host = lower .Values.hostname -}}{{- end -}}
{{- $host -}}
{{- end -}}

{{/* The path matches of the route. */}}
{{- define "exposedapi.match" -}}
{{- $path := include "exposedapi.path" . -}}
{{- if and (ne (toString .Values.settings.segmentSafePrefix) "false") (not (hasSuffix "/" $path)) -}}
- uri:
    exact: {{ $path | toJson }}
- uri:
    prefix: {{ printf "%s/" $path | toJson }}
{{- else -}}
- uri:
    prefix: {{ $path | toJson }}
{{- end -}}
{{- end -}}
