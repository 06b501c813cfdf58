{{/* Items of a list or of a comma-separated text, as JSON. */}}
{{- define "exposedapi.items" -}}
{{- $items := list -}}
{{- $given := . -}}
{{- if kindIs "slice" . }}{{ $given = join "," . }}{{ end -}}
{{- range splitList "," $given -}}{{- with trim . -}}{{- $items = append $items . -}}{{- end -}}{{- end -}}
{{- $items | toJson -}}
{{- end -}}

{{/* The match of one origin. https://*.example.com matches all subdomains of example.com. */}}
{{- define "exposedapi.origin" -}}
{{- if not (contains "*" .) -}}
exact: {{ toJson . }}
{{- else if regexMatch `^https?://\*(\.[-a-zA-Z0-9]+){2,}(:[0-9]+)?$` . -}}
regex: {{ regexQuoteMeta . | replace `\*` `[-a-zA-Z0-9.]+` | toJson }}
{{- else -}}
{{- fail (printf "spec.CORS.allowOrigins: %q is not supported; a wildcard has the form https://*.example.com" .) -}}
{{- end -}}
{{- end -}}

{{/* The corsPolicy of the route, empty without CORS settings. helm-operator/exposedapi/cors.go must agree. */}}
{{- define "exposedapi.corsPolicy" -}}
{{- $cors := .Values.CORS | default dict -}}
{{- if and .Values.settings.cors (not .Values.operator.withoutCORS) $cors.enabled -}}
{{- $preflight := $cors.handlePreflightRequests | default dict -}}
{{- $origins := include "exposedapi.items" ($cors.allowOrigins | default "*") | fromJsonArray -}}
{{- $any := has "*" $origins -}}
{{- if and $any $cors.allowCredentials -}}
{{- fail "spec.CORS.allowCredentials: with it, spec.CORS.allowOrigins must name the origins, or every site could act for its visitors" -}}
{{- end -}}
allowOrigins:
{{- if $any }}
  - regex: ".*"
{{- else }}
{{- range $origins }}
  - {{ include "exposedapi.origin" . }}
{{- end }}
{{- end }}
allowMethods: {{ include "exposedapi.items" ($preflight.allowMethods | default "GET, POST, HEAD, OPTIONS") }}
allowHeaders: {{ include "exposedapi.items" ($preflight.allowHeaders | default "Origin, Accept, X-Requested-With, Content-Type, Access-Control-Request-Method, Access-Control-Request-Headers") }}
{{- /* Istio refuses 0 and fractions of a second, so 1s is the shortest maxAge. */}}
maxAge: {{ ternary 1800 $preflight.maxAge (kindIs "invalid" $preflight.maxAge) | int | default 1 }}s
allowCredentials: {{ $cors.allowCredentials | default false }}
{{- end -}}
{{- end -}}
