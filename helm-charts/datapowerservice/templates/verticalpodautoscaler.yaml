{{- /* Clusters without this kind get the other objects, and the operator reports the missing kind. */ -}}
{{- $served := include "capabilities.has" (dict "root" . "kind" "autoscaling.k8s.io/v1/VerticalPodAutoscaler") -}}
{{- if and $served (eq (include "datapowerservice.autoscaling" .) "VPA") -}}
{{- $bounds := include "datapowerservice.vpa.bounds" . | fromJson -}}
apiVersion: autoscaling.k8s.io/v1
kind: VerticalPodAutoscaler
metadata:
  {{- include "datapowerservice.metadata" (dict "root" .) | nindent 2 }}
spec:
  {{- /* The autoscaler accepts only the topmost owner that has a scale subresource. */}}
  targetRef:
    apiVersion: datapower.ibm.com/v1beta3
    kind: DataPowerService
    name: {{ include "datapowerservice.name" . | quote }}
  updatePolicy:
    updateMode: {{ .Values.verticalPodAutoscaler.updateMode | quote }}
  resourcePolicy:
    containerPolicies:
      - containerName: datapower
        {{- if $bounds }}
        controlledResources:
          {{- keys $bounds | sortAlpha | toYaml | nindent 10 }}
        controlledValues: RequestsAndLimits
        minAllowed:
          {{- range $resource, $bound := $bounds }}
          {{ $resource }}: {{ $bound.least | quote }}
          {{- end }}
        maxAllowed:
          {{- range $resource, $bound := $bounds }}
          {{ $resource }}: {{ $bound.most | quote }}
          {{- end }}
        {{- else }}
        mode: "Off"
        {{- end }}
      - containerName: "*"
        mode: "Off"
{{- end }}
