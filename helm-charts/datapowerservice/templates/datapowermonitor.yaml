{{- if not ((.Values.operator).monitor).external -}}
{{- $spec := include "datapowerservice.monitor.spec" . | fromJson -}}
apiVersion: datapower.ibm.com/v1beta2
kind: DataPowerMonitor
metadata:
  {{- $annotations := dict }}
  {{- if $spec }}
  {{- $_ := set $annotations "helm.sdk.operatorframework.io/enforce" "true" }}
  {{- with include "datapowerservice.monitor.overridable" . }}
  {{- $_ := set $annotations "helm.sdk.operatorframework.io/overridable" . }}
  {{- end }}
  {{- end }}
  {{- include "datapowerservice.metadata" (dict "root" . "annotations" $annotations) | nindent 2 }}
{{- if $spec }}
spec:
  {{- toYaml $spec | nindent 2 }}
{{- else }}
spec: {}
{{- end }}
{{- end }}
