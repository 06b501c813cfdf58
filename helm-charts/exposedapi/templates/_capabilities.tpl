{{/*
The charts render an optional kind only if the cluster serves it. Without a cluster, as in `helm template`, the charts
assume that all optional kinds exist, so that a reviewer sees every object.

Edit only the file in the chart exposedapi. `make generate` copies it into the chart datapowerservice.
*/}}

{{/* `kubectl datapower render --local` assumes the same kinds. */}}
{{- define "capabilities.optionalKinds" -}}
autoscaling.k8s.io/v1/VerticalPodAutoscaler
gateway.networking.k8s.io/v1/HTTPRoute
gateway.networking.k8s.io/v1/TLSRoute
monitoring.coreos.com/v1/ServiceMonitor
networking.istio.io/v1/VirtualService
networking.istio.io/v1alpha3/VirtualService
networking.istio.io/v1beta1/VirtualService
{{- end -}}

{{/*
"true" if Helm has no cluster, and --api-versions names no optional kind. Every cluster serves StatefulSets, but Helm's
built-in capabilities list only groups and versions.
*/}}
{{- define "capabilities.areAssumed" -}}
{{- $served := .Capabilities.APIVersions -}}
{{- if not ($served.Has "apps/v1/StatefulSet") -}}
{{- $isNamed := false -}}
{{- range regexFindAll `\S+` (include "capabilities.optionalKinds" .) -1 -}}
{{- $isNamed = or $isNamed ($served.Has .) -}}
{{- end -}}
{{- if not $isNamed -}}true{{- end -}}
{{- end -}}
{{- end -}}

{{/* "true" if an optional kind is served or assumed. Arguments (dict): root, kind. */}}
{{- define "capabilities.has" -}}
{{- if include "capabilities.areAssumed" .root -}}
{{- $optional := regexFindAll `\S+` (include "capabilities.optionalKinds" .root) -1 -}}
{{- if has .kind $optional -}}true{{- end -}}
{{- else if .root.Capabilities.APIVersions.Has .kind -}}true{{- end -}}
{{- end -}}

{{/* Ends the error about a missing field, and adds a sentence for `helm template`. Arguments (dict): root, field. */}}
{{- define "capabilities.valuesHint" -}}
{{- if include "capabilities.areAssumed" .root -}}
. The values of this chart are the content of spec, so set "{{ .field }}" without "spec."
{{- end -}}
{{- end -}}
