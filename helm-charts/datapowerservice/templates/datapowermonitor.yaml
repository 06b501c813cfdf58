{{- if not ((.Values.operator).monitor).external -}}
{{- $spec := include "datapowerservice.monitor.spec" . | fromJson -}}
apiVersion: datapower.ibm.com/v1beta2
kind: DataPowerMonitor
metadata:
  {{- include "datapowerservice.metadata" (dict "root" .) | nindent 2 }}
{{- if $spec }}
  annotations:
    helm.sdk.operatorframework.io/enforce: "true"
    {{- with include "datapowerservice.monitor.overridable" . }}
    helm.sdk.operatorframework.io/overridable: {{ . | quote }}
    {{- end }}
spec:
  {{- toYaml $spec | nindent 2 }}
{{- else }}
spec: {}
{{- end }}
{{- end }}
