{{- $version := include "exposedapi.istioVersion" . -}}
{{- if include "exposedapi.routed" . -}}
{{- include "exposedapi.checkHostname" . -}}
{{- $cors := include "exposedapi.corsPolicy" . -}}
{{- if $version -}}
apiVersion: networking.istio.io/{{ $version }}
kind: VirtualService
metadata:
  {{- include "exposedapi.metadata" . | nindent 2 }}
spec:
  hosts:
    - {{ include "exposedapi.host" . | toJson }}
  gateways:
    - {{ .Values.settings.gateway | default "component-gateway" | toJson }}
  http:
    {{- with .Values.operator.longerPaths }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
    - match:
        {{- include "exposedapi.match" . | nindent 8 }}
      {{- if .Values.operator.closed }}
      directResponse:
        status: 503
      {{- else }}
      {{- with $cors }}
      corsPolicy:
        {{- . | nindent 8 }}
      {{- end }}
      {{- with .Values.operator.rewrite }}
      rewrite:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      route:
        - destination:
            host: {{ .Values.implementation | toJson }}
            port:
              number: {{ include "exposedapi.port" . }}
      {{- end }}
{{- end -}}
{{- end -}}
