{{/*
Rules of the NetworkPolicy in mode Restricted. NetworkPolicies never block the kubelet's probes, because they come from
the node. Ports are numbers, because OVN-Kubernetes takes a named port as all ports.
*/}}

{{/* Peer that selects the pods of this service. */}}
{{- define "datapowerservice.networkPolicy.self" -}}
- podSelector:
    matchLabels:
      {{- include "datapowerservice.selectorLabels" . | nindent 6 }}
{{- end -}}

{{/*
Rule for the requests of the rollout gate. It names the operator's namespace, because any tenant can give a pod the
operator's label, and a handler may ask for no password.
*/}}
{{- define "datapowerservice.networkPolicy.requests" -}}
{{- $ports := list -}}
{{- range (.Values.rolloutGate | default dict).requests -}}
{{- $ports = append $ports (int .port) -}}
{{- end -}}
{{- if $ports -}}
- from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: datapower-operator
      {{- with .Values.operator.namespace }}
      namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: {{ quote . }}
      {{- else }}
      namespaceSelector: {}
      {{- end }}
  ports:
    {{- range uniq $ports }}
    - port: {{ . }}
    {{- end }}
{{- end -}}
{{- end -}}

{{- define "datapowerservice.networkPolicy.ingress" -}}
{{- $numbers := dict -}}
{{- range (include "datapowerservice.ports" . | fromJson).ports -}}
{{- $_ := set $numbers .name .containerPort -}}
{{- end -}}
- from:
    {{- include "datapowerservice.networkPolicy.self" . | nindent 4 }}
- from:
    - namespaceSelector: {}
      podSelector:
        matchLabels:
          app.kubernetes.io/name: datapower-operator
  ports:
    - port: {{ get $numbers "rest-mgmt" | default 5554 }}
{{- with (include "datapowerservice.clientService" . | fromJson).ports }}
- ports:
    {{- range . }}
    - port: {{ get $numbers (toString .targetPort) | default .targetPort | default .port }}
      {{- with .protocol }}
      protocol: {{ . }}
      {{- end }}
    {{- end }}
{{- end }}
{{- with include "datapowerservice.snmp.exporterPort" . }}
- ports:
    - port: {{ . }}
{{- end }}
{{- with include "datapowerservice.networkPolicy.requests" . }}
{{ . }}
{{- end }}
{{- with .Values.networkPolicy.ingress }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{- define "datapowerservice.networkPolicy.egress" -}}
- to:
    {{- include "datapowerservice.networkPolicy.self" . | nindent 4 }}
- ports:
    - port: 53
      protocol: UDP
    - port: 53
      protocol: TCP
    {{- /* Policies see the port of the DNS pods, which is 5353 on OpenShift. */}}
    - port: 5353
      protocol: UDP
    - port: 5353
      protocol: TCP
{{- with .Values.networkPolicy.egress }}
{{ toYaml . }}
{{- end }}
{{- end -}}
