{{- $service := include "datapowerservice.name" . -}}
{{- range $port := (.Values.expose).ports }}
{{- with .ingress }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  {{- include "datapowerservice.metadata" (dict "root" $ "name" (printf "%s-%s" $service $port.name) "annotations" .annotations) | nindent 2 }}
spec:
  {{- with .className }}
  ingressClassName: {{ . | quote }}
  {{- end }}
  rules:
    - host: {{ .host | quote }}
      http:
        paths:
          {{- /* Without a path: OpenShift makes no Route that passes TLS through for an Ingress with one. */}}
          - pathType: ImplementationSpecific
            backend:
              service:
                name: {{ $service | quote }}
                port:
                  number: {{ $port.port }}
  {{- with .tlsSecret }}
  tls:
    - hosts:
        - {{ $port.ingress.host | quote }}
      secretName: {{ . | quote }}
  {{- end }}
{{- end }}
{{- end }}
