{{- /*
Clusters without the kind of a route get the other objects, and the operator reports the missing kind.
The lists of a route are atomic. They include the API server's defaults, so the stored route equals the rendered one.
*/ -}}
{{- $group := "gateway.networking.k8s.io" -}}
{{- $service := include "datapowerservice.name" . -}}
{{- range $port := (.Values.expose).ports }}
{{- with .route }}
{{- $kind := .passthrough | default false | ternary "TLSRoute" "HTTPRoute" }}
{{- if include "capabilities.has" (dict "root" $ "kind" (printf "%s/v1/%s" $group $kind)) }}
---
apiVersion: {{ $group }}/v1
kind: {{ $kind }}
metadata:
  {{- $name := printf "%s-%s" $service $port.name }}
  {{- include "datapowerservice.metadata" (dict "root" $ "name" $name "annotations" .annotations) | nindent 2 }}
spec:
  parentRefs:
    {{- range .parentRefs }}
    - group: {{ .group | default $group | quote }}
      kind: {{ .kind | default "Gateway" | quote }}
      name: {{ include "datapowerservice.json" .name }}
      {{- with .namespace }}
      namespace: {{ . | quote }}
      {{- end }}
      {{- with .sectionName }}
      sectionName: {{ . | quote }}
      {{- end }}
      {{- with .port }}
      port: {{ . }}
      {{- end }}
    {{- end }}
  {{- with .hostnames }}
  hostnames:
    {{- range . }}
    - {{ . | quote }}
    {{- end }}
  {{- end }}
  rules:
    - backendRefs:
        - group: ""
          kind: Service
          name: {{ $service | quote }}
          port: {{ $port.port }}
          weight: 1
      {{- if not .passthrough }}
      matches:
        - path:
            type: PathPrefix
            value: /
      {{- end }}
{{- end }}
{{- end }}
{{- end }}
