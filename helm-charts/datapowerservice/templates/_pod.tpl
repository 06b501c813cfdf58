{{/*
Parts of the pod: resources, probes, environment, ports, affinity, security.
*/}}

{{/*
Request and limit of one resource, as JSON {"request", "limit"}. The user's values stay. A default request is
lowered to the user's limit, a default limit is raised to the request, and a missing limit equals the request.

Arguments (dict): root, resource ("cpu" or "memory").
*/}}
{{- define "datapowerservice.resource" -}}
{{- $default := get .root.Values.defaults.resources (include "datapowerservice.use" .root) | default dict -}}
{{- $given := .root.Values.resources | default dict -}}
{{- $request := get ($given.requests | default dict) .resource -}}
{{- $limit := get ($given.limits | default dict) .resource -}}
{{- if and $request $limit (include "datapowerservice.quantity.less" (dict "a" $limit "b" $request)) -}}
{{- fail (printf "spec.resources.requests.%s: %v exceeds the limit %v" .resource $request $limit) -}}
{{- end -}}
{{- if not $request -}}
{{- $request = get ($default.requests | default dict) .resource -}}
{{- if and $limit (include "datapowerservice.quantity.less" (dict "a" $limit "b" $request)) -}}
{{- $request = $limit -}}
{{- end -}}
{{- end -}}
{{- if not $limit -}}
{{- $limit = get ($default.limits | default dict) .resource | default $request -}}
{{- if include "datapowerservice.quantity.less" (dict "a" $limit "b" $request) -}}
{{- $limit = $request -}}
{{- end -}}
{{- end -}}
{{- dict "request" (include "datapowerservice.quantity" $request) "limit" (include "datapowerservice.quantity" $limit) | toJson -}}
{{- end -}}

{{/* Resources of the gateway's container. ephemeral-storage has no default, because a limit would evict gateways. */}}
{{- define "datapowerservice.resources" -}}
{{- $cpu := include "datapowerservice.resource" (dict "root" . "resource" "cpu") | fromJson -}}
{{- $memory := include "datapowerservice.resource" (dict "root" . "resource" "memory") | fromJson -}}
{{- $diskRequest := get ((.Values.resources).requests | default dict) "ephemeral-storage" -}}
{{- $diskLimit := get ((.Values.resources).limits | default dict) "ephemeral-storage" -}}
{{- if and $diskRequest $diskLimit (include "datapowerservice.quantity.less" (dict "a" $diskLimit "b" $diskRequest)) -}}
{{- fail (printf "spec.resources.requests.ephemeral-storage: %v exceeds the limit %v" $diskRequest $diskLimit) -}}
{{- end -}}
requests:
  cpu: {{ $cpu.request | quote }}
  memory: {{ $memory.request | quote }}
  {{- with $diskRequest }}
  ephemeral-storage: {{ include "datapowerservice.quantity" . | quote }}
  {{- end }}
limits:
  cpu: {{ $cpu.limit | quote }}
  memory: {{ $memory.limit | quote }}
  {{- with $diskLimit }}
  ephemeral-storage: {{ include "datapowerservice.quantity" . | quote }}
  {{- end }}
{{- end -}}

{{/* Port of the health check listener and of the default probes. */}}
{{- define "datapowerservice.healthPort" -}}
{{- ((.Values.healthCheck).probe).port | default .Values.defaults.healthCheck.port | int64 -}}
{{- end -}}

{{/* The watchdog's hard timeout in seconds, "" when it is disabled. */}}
{{- define "datapowerservice.hardTimeout" -}}
{{- $watchdog := (.Values.healthCheck).watchdog | default dict -}}
{{- if $watchdog.enabled -}}
{{- $watchdog.hardTimeoutSeconds | default .Values.defaults.healthCheck.hardTimeoutSeconds | int64 -}}
{{- end -}}
{{- end -}}

{{/*
"true" if no pod can become ready, because the readiness probe names the port health-check and the value containerPorts has
given that port another name. The probes then use the port's number.
*/}}
{{- define "datapowerservice.lacksHealthPortName" -}}
{{- if eq (toString ((.Values.readinessProbe).httpGet).port) "health-check" -}}
{{- $names := list -}}
{{- range (include "datapowerservice.ports" . | fromJson).ports -}}
{{- $names = append $names .name -}}
{{- end -}}
{{- if not (has "health-check" $names) -}}true{{- end -}}
{{- end -}}
{{- end -}}

{{/*
A probe: the user's, with absent scalars and an absent handler from the default.

Arguments (dict): root, probe, default.
*/}}
{{- define "datapowerservice.probe" -}}
{{- $handlers := list "exec" "grpc" "httpGet" "tcpSocket" -}}
{{- $probe := dict -}}
{{- $named := false -}}
{{- range $key, $value := .probe -}}
{{- if not (kindIs "invalid" $value) -}}
{{- $_ := set $probe $key $value -}}
{{- $named = or $named (has $key $handlers) -}}
{{- end -}}
{{- end -}}
{{- range $key, $value := deepCopy .default -}}
{{- if not (or (hasKey $probe $key) (and $named (has $key $handlers))) -}}
{{- if and (kindIs "map" $value) (not (hasKey $value "port")) (ne $key "exec") -}}
{{- $_ := set $value "port" (include "datapowerservice.healthPort" $.root | int64) -}}
{{- end -}}
{{- $_ := set $probe $key $value -}}
{{- end -}}
{{- end -}}
{{- $namesHealthPort := eq (toString ($probe.httpGet).port) "health-check" -}}
{{- if and $namesHealthPort (include "datapowerservice.lacksHealthPortName" .root) -}}
{{- $number := include "datapowerservice.healthPort" .root | int64 -}}
{{- $_ := set $probe "httpGet" (set (deepCopy $probe.httpGet) "port" $number) -}}
{{- end -}}
{{- include "datapowerservice.yaml" $probe -}}
{{- end -}}

{{- define "datapowerservice.readinessProbe" -}}
{{- include "datapowerservice.probe" (dict "root" . "probe" .Values.readinessProbe "default" .Values.defaults.readinessProbe) -}}
{{- end -}}

{{/*
The liveness probe. With a watchdog, a probe without failureThreshold must fail for at least the hard timeout before the
container is restarted.
*/}}
{{- define "datapowerservice.livenessProbe" -}}
{{- $probe := include "datapowerservice.probe" (dict "root" . "probe" .Values.livenessProbe "default" .Values.defaults.livenessProbe) | fromYaml -}}
{{- $hard := include "datapowerservice.hardTimeout" . | int64 -}}
{{- if and $hard (not (.Values.livenessProbe).failureThreshold) -}}
{{- $_ := set $probe "failureThreshold" (divf $hard ($probe.periodSeconds | default 10) | ceil | int64) -}}
{{- end -}}
{{- include "datapowerservice.yaml" $probe -}}
{{- end -}}

{{/*
The startup probe: the liveness probe's handler, which may fail for a long time while the gateway starts. It lasts at least
until the user's liveness probe would end the container. The operator's listener responds before the application domains
have loaded, so a script that waits for them replaces a request to it.
*/}}
{{- define "datapowerservice.startupProbe" -}}
{{- $liveness := include "datapowerservice.livenessProbe" . | fromYaml -}}
{{- $probe := merge (deepCopy .Values.defaults.startupProbe) (pick $liveness "exec" "grpc" "httpGet" "tcpSocket" "timeoutSeconds") -}}
{{- $port := include "datapowerservice.healthPort" . -}}
{{- if and .Values.healthCheckListener (has (toString ($probe.httpGet).port) (list $port "health-check")) -}}
{{- $script := printf "%s/started.sh" (include "datapowerservice.revisionPath" .) -}}
{{- $probe = set (omit $probe "httpGet") "exec" (dict "command" (list "/bin/sh" $script $port)) -}}
{{- end -}}
{{- $patience := add ($liveness.initialDelaySeconds | default 0) (mul ($liveness.failureThreshold | default 3) ($liveness.periodSeconds | default 10)) -}}
{{- $_ := set $probe "failureThreshold" (max $probe.failureThreshold (divf $patience $probe.periodSeconds | ceil | int64)) -}}
{{- include "datapowerservice.yaml" $probe -}}
{{- end -}}

{{/* Seconds that a pod has to end. */}}
{{- define "datapowerservice.gracePeriod" -}}
{{- $given := .Values.terminationGracePeriodSeconds -}}
{{- ternary .Values.defaults.terminationGracePeriodSeconds $given (kindIs "invalid" $given) | int64 -}}
{{- end -}}

{{/*
Hooks of the gateway's container: the user's, and by default a pause before the gateway is told to end. Meanwhile new
connections go to other gateways, and the operator moves the primaries of its peerings. It takes at most half of the grace
period.
*/}}
{{- define "datapowerservice.lifecycle" -}}
{{- $hooks := deepCopy (.Values.lifecycle | default dict) -}}
{{- $pause := min .Values.defaults.drainSeconds (div (include "datapowerservice.gracePeriod" .) 2) -}}
{{- if and (not $hooks.preStop) (gt $pause 0) -}}
{{- $_ := set $hooks "preStop" (dict "sleep" (dict "seconds" $pause)) -}}
{{- end -}}
{{- if $hooks -}}
{{- include "datapowerservice.yaml" $hooks -}}
{{- end -}}
{{- end -}}

{{/* Environment of the gateway: the operator's variables, then the user's. */}}
{{- define "datapowerservice.env" -}}
{{- $license := ternary "true" "false" ((.Values.license).accept | default false) -}}
{{- $cpu := (include "datapowerservice.resource" (dict "root" . "resource" "cpu") | fromJson).limit -}}
{{- $threads := dict "name" "DATAPOWER_WORKER_THREADS" "value" (include "datapowerservice.quantity.ceil" $cpu) -}}
{{- if eq (include "datapowerservice.autoscaling" .) "VPA" -}}
{{- /* The autoscaler changes the limits of running pods, so use the pod's own limit, rounded up. */ -}}
{{- $limit := dict "containerName" "datapower" "resource" "limits.cpu" "divisor" "1" -}}
{{- $threads = dict "name" "DATAPOWER_WORKER_THREADS" "valueFrom" (dict "resourceFieldRef" $limit) -}}
{{- end -}}
{{- $own := list
      (dict "name" "DATAPOWER_ACCEPT_LICENSE" "value" $license)
      (dict "name" "DATAPOWER_LICENSE_ACCEPT" "value" $license)
      (dict "name" "DATAPOWER_INTERACTIVE" "value" "true")
      (dict "name" "DATAPOWER_LOG_COLOR" "value" "false")
      $threads -}}
{{- if .Values.peering -}}
{{- /* A pod finds its peers by DNS when it starts, so scaling changes no pod. */ -}}
{{- $peers := printf "%s.%s.svc" (include "datapowerservice.headlessName" .) .Release.Namespace -}}
{{- $own = concat $own (list
      (dict "name" "DATAPOWER_OPERATOR_PEERS" "value" $peers)
      (dict "name" "DATAPOWER_OPERATOR_POD_IP" "valueFrom" (dict "fieldRef" (dict "apiVersion" "v1" "fieldPath" "status.podIP")))
      (dict "name" "DATAPOWER_OPERATOR_POD_NAME" "valueFrom" (dict "fieldRef" (dict "apiVersion" "v1" "fieldPath" "metadata.name")))) -}}
{{- end -}}
{{- $all := dict "env" (concat $own (.Values.env | default list | deepCopy)) -}}
{{- include "datapowerservice.resolveEnv" (dict "root" . "container" $all) -}}
{{- include "datapowerservice.yaml" $all.env -}}
{{- end -}}

{{/*
Changes the variables of a container in place, so that they read the revision's copies. Of several with the same name
only the last stays, at its position, because a variable may refer to earlier ones.

Arguments (dict): root, container.
*/}}
{{- define "datapowerservice.resolveEnv" -}}
{{- $env := list -}}
{{- $seen := dict -}}
{{- range reverse .container.env -}}
{{- if not (hasKey $seen .name) -}}
{{- $_ := set $seen .name true -}}
{{- $from := .valueFrom -}}
{{- with (($from).secretKeyRef).name -}}
{{- $_ := set $from.secretKeyRef "name" (include "datapowerservice.copyOfSecret" (dict "root" $.root "name" .)) -}}
{{- end -}}
{{- with (($from).configMapKeyRef).name -}}
{{- with include "datapowerservice.copyOfConfigMap" (dict "root" $.root "name" .) -}}
{{- $_ := set $from "secretKeyRef" (set $from.configMapKeyRef "name" .) -}}
{{- $_ := unset $from "configMapKeyRef" -}}
{{- end -}}
{{- end -}}
{{- $env = prepend $env . -}}
{{- end -}}
{{- end -}}
{{- $_ := set .container "env" $env -}}
{{- end -}}

{{/*
Ports of the gateway, as JSON {"ports": [{"name", "containerPort", "protocol"}]}. The health check, SNMP and peerings add
theirs, unless the list already has the number.
*/}}
{{- define "datapowerservice.ports" -}}
{{- $wanted := .Values.containerPorts | default list -}}
{{- $wanted = append $wanted (dict "name" "health-check" "containerPort" (include "datapowerservice.healthPort" .)) -}}
{{- with include "datapowerservice.snmp.port" . -}}
{{- $wanted = append $wanted (dict "name" "snmp" "containerPort" . "protocol" "UDP") -}}
{{- end -}}
{{- range .Values.peering -}}
{{- /* The defaults are those of Peering.Ports in api/datapower/v1beta3. */ -}}
{{- $offset := mod (printf "%s/%s" .domain .name | adler32sum) 1000 -}}
{{- range list (.port | default (add 17000 $offset)) (.monitorPort | default (add 27000 $offset)) -}}
{{- $wanted = append $wanted (dict "name" (printf "peering-%d" (int64 .)) "containerPort" .) -}}
{{- end -}}
{{- end -}}
{{- $ports := list -}}
{{- $seen := dict -}}
{{- range $wanted -}}
{{- $port := dict "name" .name "containerPort" (int64 .containerPort) "protocol" (.protocol | default "TCP") -}}
{{- $key := printf "%d/%s" $port.containerPort $port.protocol -}}
{{- if not (hasKey $seen $key) -}}
{{- $_ := set $seen $key true -}}
{{- $ports = append $ports $port -}}
{{- end -}}
{{- end -}}
{{- dict "ports" $ports | toJson -}}
{{- end -}}

{{/*
Affinity of the pods: the user's, else the default. A pod anti-affinity term without labelSelector, which selects no
pods in Kubernetes, selects the pods of this service.
*/}}
{{- define "datapowerservice.affinity" -}}
{{- $affinity := ternary .Values.defaults.affinity .Values.affinity (kindIs "invalid" .Values.affinity) | deepCopy -}}
{{- $own := dict "matchLabels" (include "datapowerservice.selectorLabels" . | fromYaml) -}}
{{- range ($affinity.podAntiAffinity).preferredDuringSchedulingIgnoredDuringExecution -}}
{{- if not (hasKey .podAffinityTerm "labelSelector") -}}
{{- $_ := set .podAffinityTerm "labelSelector" $own -}}
{{- end -}}
{{- end -}}
{{- range ($affinity.podAntiAffinity).requiredDuringSchedulingIgnoredDuringExecution -}}
{{- if not (hasKey . "labelSelector") -}}
{{- $_ := set . "labelSelector" $own -}}
{{- end -}}
{{- end -}}
{{- toYaml $affinity -}}
{{- end -}}

{{/*
Topology spread constraints of the pods. A constraint without labelSelector, which selects no pods in Kubernetes, selects
the pods of this service. Kubernetes refuses a key that is both in the selector and in matchLabelKeys, so matchLabelKeys
then loses the key of that selector, which has the same meaning.
*/}}
{{- define "datapowerservice.topologySpreadConstraints" -}}
{{- $constraints := deepCopy .Values.topologySpreadConstraints -}}
{{- $own := include "datapowerservice.selectorLabels" . | fromYaml -}}
{{- range $constraint := $constraints -}}
{{- if kindIs "invalid" .labelSelector -}}
{{- $_ := set $constraint "labelSelector" (dict "matchLabels" $own) -}}
{{- range keys $own -}}
{{- with without ($constraint.matchLabelKeys | default list) . -}}
{{- $_ := set $constraint "matchLabelKeys" . -}}
{{- else -}}
{{- $_ := unset $constraint "matchLabelKeys" -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- include "datapowerservice.yaml" $constraints -}}
{{- end -}}

{{/* "true" on OpenShift, whose security context constraints assign user and group of a pod, and reject others. */}}
{{- define "datapowerservice.openshift" -}}
{{- if .Capabilities.APIVersions.Has "security.openshift.io/v1" -}}true{{- end -}}
{{- end -}}

{{/* Security context of the pods. */}}
{{- define "datapowerservice.podSecurityContext" -}}
runAsNonRoot: true
{{- $openshift := include "datapowerservice.openshift" . }}
{{- if or (not $openshift) .Values.runAsRoot }}
{{- /* The constraints for root assign no user to the other containers. */}}
{{- with .Values.securityContext.runAsUser }}
runAsUser: {{ if and ($.Values.operator).legacyVolumes (eq (int64 .) 1000) }}101{{ else }}{{ int64 . }}{{ end }}
{{- end }}
{{- end }}
{{- if not $openshift }}
{{- /* Container runtimes reject a group without a user. */}}
{{- if and .Values.securityContext.runAsUser (not (kindIs "invalid" .Values.securityContext.runAsGroup)) }}
runAsGroup: {{ int64 .Values.securityContext.runAsGroup }}
{{- end }}
{{- with .Values.securityContext.supplementalGroups }}
supplementalGroups: {{ toJson . }}
{{- end }}
{{- with .Values.securityContext.fsGroup }}
fsGroup: {{ int64 . }}
fsGroupChangePolicy: OnRootMismatch
{{- end }}
{{- end }}
{{- with .Values.securityContext.seccompProfile }}
seccompProfile:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}

{{/*
Security context of the gateway's container. A gateway that runs as root keeps the container runtime's default
capabilities: root without any of them can do less than the user drouter, not even read that user's files.
*/}}
{{- define "datapowerservice.gatewaySecurityContext" -}}
{{- $context := .Values.securityContext.container -}}
{{- if .Values.runAsRoot -}}
{{- $context = omit ($context | default dict) "capabilities" -}}
{{- $_ := set $context "runAsNonRoot" false -}}
{{- $_ := set $context "runAsUser" 0 -}}
{{- end -}}
{{- toYaml $context -}}
{{- end -}}
