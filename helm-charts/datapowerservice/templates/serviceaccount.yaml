{{- if or (not .Values.serviceAccountName) (include "datapowerservice.leftover" (dict "root" . "kind" "ServiceAccount")) -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "datapowerservice.metadata" (dict "root" . "name" (include "datapowerservice.ownServiceAccountName" .)) | nindent 2 }}
automountServiceAccountToken: false
{{- if and (not .Values.imagePullSecrets) .Values.defaults.imagePullSecret }}
imagePullSecrets:
  - name: {{ .Values.defaults.imagePullSecret | quote }}
{{- end }}
{{- end }}
