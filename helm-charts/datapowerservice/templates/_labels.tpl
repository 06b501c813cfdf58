{{/*
Labels, annotations and the metadata that all objects share.
*/}}

{{/*
Selector labels of the StatefulSet and the Services. Users cannot override them, and they do not change with the
version, because the selector of a StatefulSet is immutable.
*/}}
{{- define "datapowerservice.selectorLabels" -}}
datapower.ibm.com/service: {{ include "datapowerservice.name" . | quote }}
{{- end -}}

{{/* Labels of every object. */}}
{{- define "datapowerservice.labels" -}}
app.kubernetes.io/name: datapower
app.kubernetes.io/component: datapower
app.kubernetes.io/instance: {{ include "datapowerservice.instance" . | quote }}
app.kubernetes.io/managed-by: datapower-operator
app.kubernetes.io/version: {{ include "datapowerservice.version" . | quote }}
{{ include "datapowerservice.selectorLabels" . }}
{{- end -}}

{{/* Labels of the pods: common labels, overridden by the user's, overridden by the selector's. */}}
{{- define "datapowerservice.podLabels" -}}
{{- $labels := include "datapowerservice.labels" . | fromYaml -}}
{{- $selector := include "datapowerservice.selectorLabels" . | fromYaml -}}
{{- range $source := list (.Values.labels | default dict) $selector -}}
{{- range $key, $value := $source -}}
{{- $_ := set $labels $key $value -}}
{{- end -}}
{{- end -}}
{{- include "tracking.remove" $labels -}}
{{- toYaml $labels -}}
{{- end -}}

{{/* Annotations of the pods: the defaults and metering, overridden by the user's, overridden by the content hashes. */}}
{{- define "datapowerservice.podAnnotations" -}}
{{- $annotations := dict -}}
{{- $scrape := include "datapowerservice.snmp.annotations" . | fromYaml -}}
{{- $hashes := include "datapowerservice.hashes" . | fromYaml -}}
{{- $metering := get (.Values.metering | default dict) (include "datapowerservice.use" .) | default dict -}}
{{- range $source := list .Values.defaults.annotations $scrape $metering (.Values.annotations | default dict) $hashes -}}
{{- range $key, $value := $source -}}
{{- $_ := set $annotations $key $value -}}
{{- end -}}
{{- end -}}
{{- $peerings := list -}}
{{- range .Values.peering -}}
{{- $peerings = append $peerings (printf "%s/%s" .domain .name) -}}
{{- end -}}
{{- with $peerings -}}
{{- $_ := set $annotations "datapower.ibm.com/peerings" (sortAlpha . | join " ") -}}
{{- end -}}
{{- include "tracking.remove" $annotations -}}
{{- include "datapowerservice.yaml" $annotations -}}
{{- end -}}

{{/*
Metadata of an object: name, namespace, labels and annotations. The object's own keys win over spec.commonMetadata.

Arguments (dict): root, name (default: the name of the service), annotations (optional).
*/}}
{{- define "datapowerservice.metadata" -}}
name: {{ .name | default (include "datapowerservice.name" .root) | quote }}
namespace: {{ .root.Release.Namespace | quote }}
{{- include "datapowerservice.labelsAndAnnotations" (dict "root" .root "labels" (include "datapowerservice.labels" .root) "annotations" .annotations) }}
{{- end -}}
