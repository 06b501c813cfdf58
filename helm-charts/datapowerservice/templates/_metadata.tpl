{{/*
spec.commonMetadata. The Go package commonmeta does the same for the objects that the chart does not render, and
explains the entries datapower.ibm.com/common-metadata.
*/}}

{{/*
The fields labels and annotations of an object. The object's own keys win over spec.commonMetadata.

Arguments (dict): root, labels (optional, as YAML), annotations (optional, as a map).
*/}}
{{- define "datapowerservice.labelsAndAnnotations" -}}
{{- $own := dict "labels" (dict) "annotations" (deepCopy (.annotations | default dict)) -}}
{{- if $own.annotations -}}
{{- include "tracking.remove" $own.annotations -}}
{{- end -}}
{{- $labels := .labels -}}
{{- with .root.Values.commonMetadata -}}
{{- if or .labels .annotations -}}
{{- $_ := set $own "labels" (fromYaml ($labels | default "{}")) -}}
{{- include "datapowerservice.addCommonMetadata" (dict "root" $.root "object" $own) -}}
{{- $labels = toYaml $own.labels -}}
{{- end -}}
{{- end -}}
{{- with $labels }}
labels:
  {{- . | nindent 2 }}
{{- end }}
{{- with $own.annotations }}
annotations:
  {{- range $key, $value := . }}
  {{ toJson $key }}: {{ include "datapowerservice.json" $value }}
  {{- end }}
{{- end }}
{{- end -}}

{{/* Adds the common metadata to the maps object.labels and object.annotations. Arguments (dict): root, object. */}}
{{- define "datapowerservice.addCommonMetadata" -}}
{{- $standard := omit (include "datapowerservice.labels" .root | fromYaml) "app.kubernetes.io/version" -}}
{{- $common := dict -}}
{{- $added := dict -}}
{{- range $field, $own := .object -}}
{{- $entries := dict -}}
{{- range $key, $value := get $.root.Values.commonMetadata $field | default dict -}}
{{- if and (eq $field "labels") (hasKey $standard $key) -}}
{{- $value = get $standard $key -}}
{{- end -}}
{{- $_ := set $entries $key $value -}}
{{- $_ := set $common $field $entries -}}
{{- if not (hasKey $own $key) -}}
{{- $_ := set $own $key $value -}}
{{- $_ := set $added $field (append (get $added $field | default list) $key) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- $_ := set .object.labels "datapower.ibm.com/common-metadata" (toJson $common | sha256sum | trunc 16) -}}
{{- $_ := set .object.annotations "datapower.ibm.com/common-metadata" (toJson $added) -}}
{{- end -}}

{{/* Fails for invalid common metadata. */}}
{{- define "datapowerservice.validate.commonMetadata" -}}
{{- $size := 0 -}}
{{- range $key, $value := (.Values.commonMetadata).labels -}}
{{- $path := printf "spec.commonMetadata.labels[%s]" $key -}}
{{- if not (regexMatch "^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$" $value) -}}
{{- fail (printf "%s: must have at most 63 letters, digits, '-', '_' or '.', and begin and end with a letter or digit" $path) -}}
{{- else if and (eq $key "owner") (eq $value "helm") -}}
{{- fail (printf "%s: the value helm marks a Secret as a Helm release: choose another value" $path) -}}
{{- end -}}
{{- include "datapowerservice.validate.commonKey" (dict "path" $path "key" $key) -}}
{{- end -}}
{{- range $key, $value := (.Values.commonMetadata).annotations -}}
{{- $path := printf "spec.commonMetadata.annotations[%s]" $key -}}
{{- if hasPrefix "helm.sh/" $key -}}
{{- fail (printf "%s: the annotations with this prefix are instructions for Helm: remove this key" $path) -}}
{{- end -}}
{{- include "datapowerservice.validate.commonKey" (dict "path" $path "key" $key) -}}
{{- $size = add $size (len $key) (len $value) -}}
{{- end -}}
{{- if and (gt $size 16384) (not (include "datapowerservice.isFallback" .)) -}}
{{- fail "spec.commonMetadata.annotations: must have at most 16384 bytes in total: shorten the values" -}}
{{- end -}}
{{- end -}}

{{/* Fails for a key that is invalid or reserved. Arguments (dict): path, key. */}}
{{- define "datapowerservice.validate.commonKey" -}}
{{- $part := "[a-z0-9]([-a-z0-9]*[a-z0-9])?" -}}
{{- $pattern := printf `^(%s(\.%s)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$` $part $part -}}
{{- $untracked := dict .key "" -}}
{{- include "tracking.remove" $untracked -}}
{{- if or (not (regexMatch $pattern .key)) (gt (len (splitList "/" .key | first)) 253) -}}
{{- fail (printf "%s: must be a key such as team or example.com/team, with at most 63 letters, digits, '-', '_' or '.' after the prefix" .path) -}}
{{- else if or (hasPrefix "datapower.ibm.com/" .key) (hasPrefix "helm.sdk.operatorframework.io/" .key) -}}
{{- fail (printf "%s: the keys with this prefix belong to the operator: choose another key" .path) -}}
{{- else if not $untracked -}}
{{- fail (printf "%s: a deployment tool would take the objects for its own, and prune them: remove this key" .path) -}}
{{- end -}}
{{- end -}}
