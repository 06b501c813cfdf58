{{- with include "datapowerservice.clientService" . | fromJson -}}
apiVersion: v1
kind: Service
metadata:
  {{- include "datapowerservice.metadata" (dict "root" $ "annotations" .annotations) | nindent 2 }}
spec:
  type: {{ .type | default "ClusterIP" }}
  {{- with .externalTrafficPolicy }}
  externalTrafficPolicy: {{ . | quote }}
  {{- end }}
  {{- with .loadBalancerClass }}
  loadBalancerClass: {{ . | quote }}
  {{- end }}
  {{- with .loadBalancerSourceRanges }}
  loadBalancerSourceRanges:
    {{- include "datapowerservice.yaml" . | nindent 4 }}
  {{- end }}
  selector:
    {{- include "datapowerservice.selectorLabels" $ | nindent 4 }}
  ports:
    {{- toYaml .ports | nindent 4 }}
{{- end }}
