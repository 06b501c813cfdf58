{{/*
Content hashes in the annotations of the pods. They show which user or domain differs between two pods.

Templates cannot read Secrets and ConfigMaps, so the operator passes hashes of their used keys in operator.references.
*/}}

{{/*
Hash of a value and of the Secrets and ConfigMaps that it refers to.

Arguments (dict): root, value (any), secrets (list of names), configMaps (list of names).
*/}}
{{- define "datapowerservice.hash" -}}
{{- $known := (.root.Values.operator).references | default dict -}}
{{- $parts := list (toJson .value) -}}
{{- range .secrets -}}
{{- $parts = append $parts (printf "secret/%s=%s" . (dig "secrets" . "" $known)) -}}
{{- end -}}
{{- range .configMaps -}}
{{- $parts = append $parts (printf "configmap/%s=%s" . (dig "configMaps" . "" $known)) -}}
{{- end -}}
{{- join "\n" $parts | sha256sum | trunc 16 -}}
{{- end -}}

{{/* Names of the Secrets of a domain, as JSON {"names": [...]}. Arguments (dict): root, domain. */}}
{{- define "datapowerservice.domain.secrets" -}}
{{- $names := list -}}
{{- range .domain.certs -}}
{{- $names = append $names .secret -}}
{{- end -}}
{{- $passphrase := include "datapowerservice.domain.passphraseSecret" . -}}
{{- if $passphrase -}}
{{- $names = append $names $passphrase -}}
{{- end -}}
{{- range .domain.passwordMap -}}
{{- $names = append $names (include "datapowerservice.domain.passwordSecret" (dict "root" $.root "domain" $.domain "entry" .)) -}}
{{- end -}}
{{- dict "names" $names | toJson -}}
{{- end -}}

{{/* All reconciled annotations and the names of the revision's Secrets that no pod mounts, as YAML. */}}
{{- define "datapowerservice.hashes" -}}
{{- $hashes := dict -}}
{{- $users := (include "datapowerservice.users" . | fromJson).users -}}
{{- /* More would fill the StatefulSet. The hash of the revision covers them all. */ -}}
{{- $most := 100 -}}
{{- range $users | chunk $most | first -}}
{{- $key := include "datapowerservice.reconciledKey" (dict "kind" "user" "name" .name) -}}
{{- $_ := set $hashes $key (include "datapowerservice.hash" (dict "root" $ "value" . "secrets" (list .passwordSecret))) -}}
{{- end -}}
{{- range .Values.domains | default list | chunk $most | first -}}
{{- $key := include "datapowerservice.reconciledKey" (dict "kind" "domains" "name" .name) -}}
{{- $secrets := (include "datapowerservice.domain.secrets" (dict "root" $ "domain" .) | fromJson).names -}}
{{- $configMaps := concat ((.dpApp).config | default list) ((.dpApp).local | default list) -}}
{{- $_ := set $hashes $key (include "datapowerservice.hash" (dict "root" $ "value" . "secrets" $secrets "configMaps" $configMaps)) -}}
{{- end -}}
{{- $_ := set $hashes "datapower.ibm.com/username.commands.reconciled" (include "datapowerservice.hash" (dict "root" $ "value" $users)) -}}
{{- $revision := omit ((.Values.operator).revision | default dict) "leftovers" -}}
{{- if not $revision -}}
{{- $revision = include "datapowerservice.revisionSettings" . -}}
{{- end -}}
{{- $_ := set $hashes "datapower.ibm.com/init.reconciled" (include "datapowerservice.hash" (dict "root" $ "value" $revision)) -}}
{{- with ((.Values.operator).revision).login -}}
{{- $_ := set $hashes "datapower.ibm.com/login" . -}}
{{- end -}}
{{- with ((.Values.operator).revision).generated -}}
{{- $_ := set $hashes "datapower.ibm.com/generated-secrets" . -}}
{{- end -}}
{{- $_ := set $hashes "datapower.ibm.com/references.reconciled" (include "datapowerservice.hash.others" .) -}}
{{- toYaml $hashes -}}
{{- end -}}

{{/*
The settings from which the operator builds the files of a revision, as JSON. Without the operator, they are hashed
instead of the revision, so that helm template shows each restart. Defaults are applied, because the webhook stores some.
*/}}
{{- define "datapowerservice.revisionSettings" -}}
{{- $settings := pick .Values "cryptoMode" "debug" "domains" "healthCheckListener" "initCmds" "peering" "rbm" -}}
{{- $defaults := .Values.defaults.healthCheck -}}
{{- $_ := set $settings "logLevel" ((.Values.healthCheck).logLevel | default $defaults.logLevel) -}}
{{- with include "datapowerservice.hardTimeout" . -}}
{{- $usual := min (int64 .) (int64 $defaults.softTimeoutSeconds) -}}
{{- $_ := set $settings "softTimeout" ($.Values.healthCheck.watchdog.softTimeoutSeconds | default $usual | int64) -}}
{{- end -}}
{{- with include "datapowerservice.snmp.port" . -}}
{{- $needed := ternary "0.0.0.0/0" "127.0.0.1/32" (empty $.Values.snmp.exporter) -}}
{{- $agent := dict "community" $.Values.snmpAgent.community "allowedHosts" ($.Values.snmpAgent.allowedHosts | default $needed) -}}
{{- $_ := set $settings "snmp" (list . $agent) -}}
{{- end -}}
{{- toJson $settings -}}
{{- end -}}

{{/* Hash of the objects that variables, extraExe, snmp and extraVolumes refer to. */}}
{{- define "datapowerservice.hash.others" -}}
{{- $secrets := list -}}
{{- $configMaps := (.Values.extraExe | default list) -}}
{{- $env := .Values.env | default list -}}
{{- range .Values.extraInitContainers -}}
{{- $env = concat $env (.env | default list) -}}
{{- end -}}
{{- range .Values.extraVolumes -}}
{{- with (.secret).secretName -}}
{{- $secrets = append $secrets . -}}
{{- end -}}
{{- with (.configMap).name -}}
{{- $configMaps = append $configMaps . -}}
{{- end -}}
{{- end -}}
{{- range $env -}}
{{- with ((.valueFrom).secretKeyRef).name -}}
{{- $secrets = append $secrets . -}}
{{- end -}}
{{- with ((.valueFrom).configMapKeyRef).name -}}
{{- $configMaps = append $configMaps . -}}
{{- end -}}
{{- end -}}
{{- with ((.Values.snmp).generator).config -}}
{{- $configMaps = append $configMaps . -}}
{{- end -}}
{{- include "datapowerservice.hash" (dict "root" . "value" "" "secrets" $secrets "configMaps" $configMaps) -}}
{{- end -}}
