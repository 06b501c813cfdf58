{{/*
Volumes of the pods: the revision, the executables of spec.extraExe, the user's storage and extra volumes.
*/}}

{{/* Folder in the container that holds the revision: RevisionPath of internal/gatewayconfig. */}}
{{- define "datapowerservice.revisionPath" -}}
/opt/datapower-operator
{{- end -}}

{{/* Name of the revision's copy of a Secret, else its own. Arguments (dict): root, name. */}}
{{- define "datapowerservice.copyOfSecret" -}}
{{- get (((.root.Values.operator).revision).copies | default dict) (printf "Secret/%s" .name) | default .name -}}
{{- end -}}

{{/* Name of the Secret with the revision's copy of a ConfigMap, else "". Arguments (dict): root, name. */}}
{{- define "datapowerservice.copyOfConfigMap" -}}
{{- get (((.root.Values.operator).revision).configMapCopies | default dict) .name -}}
{{- end -}}

{{/* "true" if pods of an earlier template may still need the chart's object of a kind. Arguments (dict): root, kind. */}}
{{- define "datapowerservice.leftover" -}}
{{- if has .kind (((.root.Values.operator).revision).leftovers | default list) -}}true{{- end -}}
{{- end -}}

{{/* Name of the volume of an entry of spec.storage. Arguments (dict): root, path. */}}
{{- define "datapowerservice.storageName" -}}
{{- get ((.root.Values.operator).claimTemplates | default dict) .path | default (include "datapowerservice.volumeName" .path) -}}
{{- end -}}

{{/* All volumes of a pod except the volume claims, as a YAML list. Without the operator, placeholders name the revision. */}}
{{- define "datapowerservice.volumes" -}}
{{- $revision := (.Values.operator).revision | default dict -}}
{{- $placeholder := list (dict "secret" (dict "name" (printf "%s-rev-placeholder" .Release.Name))) }}
- name: revision
  projected:
    {{- /* 0440 where the volumes have a group, through which the gateway reads them; else 0444. */}}
    defaultMode: {{ ternary 288 292 (not (empty .Values.securityContext.fsGroup)) }}
    sources:
      {{- $revision.sources | default $placeholder | toYaml | nindent 6 }}
{{- with $revision.inputs }}
{{- /* No container may mount this volume. It only tells rollout undo where the inputs of the revision are. */}}
- name: revision-inputs
  projected:
    sources:
      {{- toYaml . | nindent 6 }}
{{- end }}
{{- if .Values.extraExe }}
- name: extra-exe
  projected:
    {{- /* 0555 */}}
    defaultMode: 365
    {{- with ternary $placeholder $revision.extraExe (empty $revision) }}
    sources:
      {{- toYaml . | nindent 6 }}
    {{- end }}
{{- end }}
{{- if .Values.peering }}
{{- /* peers.sh reads from this volume whether the gateway may start. */}}
- name: peering-start
  downwardAPI:
    {{- /* 0444 */}}
    defaultMode: 292
    items:
      - path: sign
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.annotations['datapower.ibm.com/peering-start']
      - path: uid
        fieldRef:
          apiVersion: v1
          fieldPath: metadata.uid
{{- end }}
{{- range .Values.storage }}
{{- if eq .type "ephemeral" }}
- name: {{ include "datapowerservice.volumeName" .path }}
  {{- with .size }}
  emptyDir:
    sizeLimit: {{ include "datapowerservice.quantity" . | quote }}
  {{- else }}
  emptyDir: {}
  {{- end }}
{{- end }}
{{- end }}
{{- include "datapowerservice.snmp.volumes" . }}
{{- range .Values.extraVolumes }}
{{ include "datapowerservice.extra.volume" (dict "root" $ "volume" .) }}
{{- end }}
{{- end -}}

{{/* Volume mounts of the gateway's container, as a YAML list. */}}
{{- define "datapowerservice.volumeMounts" -}}
- name: revision
  mountPath: {{ include "datapowerservice.revisionPath" . }}
  readOnly: true
{{- with .Values.extraExe }}
- name: extra-exe
  mountPath: /usr/local/extra
  readOnly: true
{{- end }}
{{- if .Values.peering }}
- name: peering-start
  mountPath: /etc/datapower-operator-peering
  readOnly: true
{{- end }}
{{- range .Values.storage }}
- name: {{ include "datapowerservice.storageName" (dict "root" $ "path" .path) | quote }}
  mountPath: {{ include "datapowerservice.json" .path }}
{{- end }}
{{- range .Values.extraVolumeMounts }}
{{ include "datapowerservice.item" . }}
{{- end }}
{{- end -}}

{{/*
Volume claim templates, as a YAML list. They lack the standard labels, because they are immutable, and these labels
include the version. For the same reason, the operator gives them spec.commonMetadata only in a new StatefulSet.
*/}}
{{- define "datapowerservice.volumeClaimTemplates" -}}
{{- range .Values.storage }}
{{- if eq .type "persistent" }}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata:
    name: {{ include "datapowerservice.storageName" (dict "root" $ "path" .path) | quote }}
    {{- include "datapowerservice.labelsAndAnnotations" (dict "root" $) | indent 4 }}
  spec:
    accessModes:
      - ReadWriteOnce
    volumeMode: Filesystem
    {{- with .class }}
    storageClassName: {{ . | quote }}
    {{- end }}
    {{- with .selector }}
    selector:
      {{- toYaml . | nindent 6 }}
    {{- end }}
    resources:
      requests:
        storage: {{ include "datapowerservice.quantity" .size | quote }}
{{- end }}
{{- end }}
{{- end -}}

{{/* A claim template silently replaces a volume of the same name, and another operator may have chosen any name. */}}
{{- define "datapowerservice.validate.claimTemplates" -}}
{{- $taken := list -}}
{{- range (include "datapowerservice.volumes" . | print "volumes:" | fromYaml).volumes -}}
{{- $taken = append $taken (toString .name) -}}
{{- end -}}
{{- range $i, $storage := .Values.storage -}}
{{- if eq .type "persistent" -}}
{{- $name := include "datapowerservice.storageName" (dict "root" $ "path" .path) -}}
{{- if has $name $taken -}}
{{- $remedy := "if spec.extraVolumes has that volume, rename it, and otherwise see \"If a service cannot move\" in docs/guides/from-ibm-operator.md" -}}
{{- fail (printf "spec.storage[%d]: its PVCs need the volume name %q, which another volume of the pod has: %s" $i $name $remedy) -}}
{{- end -}}
{{- $taken = append $taken $name -}}
{{- end -}}
{{- end -}}
{{- end -}}
