{{/*
Validation that the schema cannot express. Each message starts with the path of the field. The webhooks reject most of
this earlier; these checks are for `helm template` and for clusters without the webhooks.
*/}}

{{/*
"true" if the operator renders a spec from the rollout record, which it then names as the only input. That spec has
passed these checks with earlier chart values. The operator must still be able to scale, stop and repair the service, so
no check that compares a chart value with the spec may fail.
*/}}
{{- define "datapowerservice.isFallback" -}}
{{- $inputs := ((.Values.operator).references).configMaps | default dict -}}
{{- if and (eq (len $inputs) 1) (hasKey $inputs (print .Release.Name "-rollout-record")) -}}true{{- end -}}
{{- end -}}

{{- define "datapowerservice.validate" -}}
{{- if not (.Values.license).accept -}}
{{- $hint := include "capabilities.valuesHint" (dict "root" . "field" "license.accept") -}}
{{- fail (print "spec.license.accept: must be true, which accepts the licence named in spec.license.license" $hint) -}}
{{- end -}}
{{- include "datapowerservice.validate.users" . -}}
{{- include "datapowerservice.validate.domains" . -}}
{{- include "datapowerservice.validate.storage" . -}}
{{- if not (include "datapowerservice.isFallback" .) -}}
{{- include "datapowerservice.validate.scaling" . -}}
{{- end -}}
{{- include "datapowerservice.validate.extra" . -}}
{{- if and (.Values.operator).claimTemplates (not (include "datapowerservice.isFallback" .)) -}}
{{- include "datapowerservice.validate.claimTemplates" . -}}
{{- end -}}
{{- with .Values.expose -}}
{{- include "datapowerservice.validate.expose" $ -}}
{{- end -}}
{{- with .Values.topologySpreadConstraints -}}
{{- include "datapowerservice.validate.spread" . -}}
{{- end -}}
{{- end -}}

{{/* Fails when two entries of a list have the same key. Arguments (dict): path, list, key. */}}
{{- define "datapowerservice.validate.unique" -}}
{{- $seen := dict -}}
{{- range $i, $entry := .list -}}
{{- $value := get $entry $.key -}}
{{- if hasKey $seen $value -}}
{{- fail (printf "%s[%d].%s: %q is used twice" $.path $i $.key $value) -}}
{{- end -}}
{{- $_ := set $seen $value true -}}
{{- end -}}
{{- end -}}

{{/* Fails for a name that the gateway's command language does not support. Arguments (dict): path, name. */}}
{{- define "datapowerservice.validate.name" -}}
{{- if or (not .name) (regexMatch "[[:cntrl:]]" .name) -}}
{{- fail (printf "%s: must not be empty or contain control characters" .path) -}}
{{- end -}}
{{- end -}}

{{- define "datapowerservice.validate.users" -}}
{{- $users := (include "datapowerservice.users" . | fromJson).users -}}
{{- include "datapowerservice.validate.unique" (dict "path" "spec.users" "list" $users "key" "name") -}}
{{- range $i, $user := $users -}}
{{- $path := printf "spec.users[%d]" $i -}}
{{- include "datapowerservice.validate.name" (dict "path" (printf "%s.name" $path) "name" $user.name) -}}
{{- if eq $user.accessLevel "group-defined" -}}
{{- include "datapowerservice.validate.name" (dict "path" (printf "%s.group" $path) "name" $user.group) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{- define "datapowerservice.validate.domains" -}}
{{- include "datapowerservice.validate.unique" (dict "path" "spec.domains" "list" .Values.domains "key" "name") -}}
{{- range $i, $domain := .Values.domains -}}
{{- $path := printf "spec.domains[%d]" $i -}}
{{- include "datapowerservice.validate.name" (dict "path" (printf "%s.name" $path) "name" $domain.name) -}}
{{- if or (contains "/" $domain.name) (has $domain.name (list "." "..")) -}}
{{- fail (printf "%s.name: %q cannot name a directory" $path $domain.name) -}}
{{- end -}}
{{- range $j, $cert := $domain.certs -}}
{{- if and $cert.subPath (ne $cert.certType "usrcerts") -}}
{{- fail (printf "%s.certs[%d].subPath: only allowed with certType usrcerts" $path $j) -}}
{{- end -}}
{{- if regexMatch "^/|(^|/)\\.\\.(/|$)|[[:cntrl:]]" ($cert.subPath | default "") -}}
{{- fail (printf "%s.certs[%d].subPath: must be relative and without .." $path $j) -}}
{{- end -}}
{{- end -}}
{{- with ($domain.settings).passphrase -}}
{{- if and .secret .generate -}}
{{- fail (printf "%s.settings.passphrase: secret and generate exclude each other" $path) -}}
{{- end -}}
{{- if and .key (not .secret) -}}
{{- fail (printf "%s.settings.passphrase.key: needs secret: name your own Secret, or remove the key" $path) -}}
{{- end -}}
{{- end -}}
{{- include "datapowerservice.validate.unique" (dict "path" (printf "%s.passwordMap" $path) "list" $domain.passwordMap "key" "alias") -}}
{{- range $j, $entry := $domain.passwordMap -}}
{{- include "datapowerservice.validate.name" (dict "path" (printf "%s.passwordMap[%d].alias" $path $j) "name" $entry.alias) -}}
{{- if eq (empty $entry.secret) (empty $entry.generate) -}}
{{- fail (printf "%s.passwordMap[%d]: needs either secret or generate" $path $j) -}}
{{- end -}}
{{- if and $entry.key (not $entry.secret) -}}
{{- fail (printf "%s.passwordMap[%d].key: needs secret: name your own Secret, or remove the key" $path $j) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{- define "datapowerservice.validate.storage" -}}
{{- include "datapowerservice.validate.unique" (dict "path" "spec.storage" "list" .Values.storage "key" "path") -}}
{{- range $i, $storage := .Values.storage -}}
{{- if and (eq $storage.type "persistent") (not $storage.size) -}}
{{- fail (printf "spec.storage[%d].size: required for persistent storage" $i) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{- define "datapowerservice.validate.scaling" -}}
{{- if and (eq (.Values.updateStrategy).mode "manual") (kindIs "invalid" .Values.updateStrategy.partition) -}}
{{- fail "spec.updateStrategy.partition: required with mode manual" -}}
{{- end -}}
{{- if eq (include "datapowerservice.autoscaling" .) "HPA" -}}
{{- $hpa := .Values.podAutoScaling.hpa | default dict -}}
{{- if not $hpa.maxReplicas -}}
{{- fail "spec.podAutoScaling.hpa.maxReplicas: required with method HPA" -}}
{{- end -}}
{{- if le (int64 $hpa.maxReplicas) (int64 ($hpa.minReplicas | default 1)) -}}
{{- fail "spec.podAutoScaling.hpa.maxReplicas: must be greater than minReplicas" -}}
{{- end -}}
{{- if not (include "datapowerservice.hpa.metrics" .) -}}
{{- fail "spec.podAutoScaling.hpa: needs a target above 0 for CPU or memory" -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* Fails for a name without the syntax of a label's key. Arguments (dict): path, name. */}}
{{- define "datapowerservice.validate.qualified" -}}
{{- if not (regexMatch `^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-\w.]{0,61}[A-Za-z0-9])?$` .name) -}}
{{- fail (printf "%s: must be an optional domain and '/', then at most 63 letters, digits, '-', '_' and '.'" .path) -}}
{{- end -}}
{{- end -}}

{{- define "datapowerservice.validate.expose" -}}
{{- $expose := .Values.expose -}}
{{- $type := $expose.type | default "ClusterIP" -}}
{{- with $expose.loadBalancerClass -}}
{{- include "datapowerservice.validate.qualified" (dict "path" "spec.expose.loadBalancerClass" "name" .) -}}
{{- end -}}
{{- range $i, $cidr := $expose.loadBalancerSourceRanges -}}
{{- if not (regexMatch `^((\d{1,3}\.){3}\d{1,3}/(3[0-2]|[12]?\d)|[[:xdigit:]]*:[[:xdigit:]:.]+/\d{1,3})$` $cidr) -}}
{{- fail (printf "spec.expose.loadBalancerSourceRanges[%d]: must be a CIDR, for example 192.0.2.0/24" $i) -}}
{{- end -}}
{{- end -}}
{{- $nodePorts := list -}}
{{- range $i, $port := $expose.ports -}}
{{- with .appProtocol -}}
{{- include "datapowerservice.validate.qualified" (dict "path" (printf "spec.expose.ports[%d].appProtocol" $i) "name" .) -}}
{{- end -}}
{{- with .nodePort -}}
{{- if has (int64 .) $nodePorts -}}
{{- fail (printf "spec.expose.ports[%d].nodePort: must differ from the node ports of the other ports" $i) -}}
{{- end -}}
{{- $nodePorts = append $nodePorts (int64 .) -}}
{{- if and (eq $type "ClusterIP") (not (include "datapowerservice.isFallback" $)) -}}
{{- fail (printf "spec.expose.ports[%d].nodePort: needs the type NodePort or LoadBalancer: set spec.expose.type, or remove the field" $i) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* Argument: the value of `topologySpreadConstraints`. */}}
{{- define "datapowerservice.validate.spread" -}}
{{- $seen := list -}}
{{- range $i, $constraint := . -}}
{{- $path := printf "spec.topologySpreadConstraints[%d]" $i -}}
{{- if lt (int64 .maxSkew) 1 -}}
{{- fail (printf "%s.maxSkew: must be at least 1" $path) -}}
{{- end -}}
{{- include "datapowerservice.validate.qualified" (dict "path" (printf "%s.topologyKey" $path) "name" (.topologyKey | default "")) -}}
{{- if not (has .whenUnsatisfiable (list "DoNotSchedule" "ScheduleAnyway")) -}}
{{- fail (printf "%s.whenUnsatisfiable: must be DoNotSchedule or ScheduleAnyway" $path) -}}
{{- end -}}
{{- if has (list .topologyKey .whenUnsatisfiable) $seen -}}
{{- fail (printf "%s: must differ from the other constraints in topologyKey or whenUnsatisfiable" $path) -}}
{{- end -}}
{{- $seen = append $seen (list .topologyKey .whenUnsatisfiable) -}}
{{- if and .minDomains (ne .whenUnsatisfiable "DoNotSchedule") -}}
{{- fail (printf "%s.minDomains: needs whenUnsatisfiable: DoNotSchedule" $path) -}}
{{- end -}}
{{- $keys := keys ((.labelSelector).matchLabels | default dict) -}}
{{- range (.labelSelector).matchExpressions -}}
{{- $keys = append $keys .key -}}
{{- end -}}
{{- range $j, $key := .matchLabelKeys -}}
{{- if has $key $keys -}}
{{- fail (printf "%s.matchLabelKeys[%d]: must occur only once in labelSelector and matchLabelKeys together" $path $j) -}}
{{- end -}}
{{- $keys = append $keys $key -}}
{{- end -}}
{{- end -}}
{{- end -}}
