{{/*
The charts render an optional kind only if the cluster serves it. Without a cluster, as in `helm template`, the charts
assume that all optional kinds exist, so that a reviewer sees every object.

Edit only the file in the chart exposedapi. `make generate` copies it into the chart datapowerservice.

The list has one kind for each line. `kubectl datapower render --local` assumes the same kinds.
*/}}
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
{{- define "capabilities.unknown" -}}
{{- $served := .Capabilities.APIVersions -}}
{{- if not ($served.Has "apps/v1/StatefulSet") -}}
{{- $isNamed := false -}}
{{- range regexFindAll `\S+` (include "capabilities.optionalKinds" .) -1 -}}
{{- $isNamed = or $isNamed ($served.Has .) -}}
{{- end -}}
{{- if not $isNamed -}}true{{- end -}}
{{- end -}}
{{- end -}}

{{/* "true" if a kind is served or assumed. Arguments (dict): root, kind. */}}
{{- define "capabilities.has" -}}
{{- $isAssumed := and (include "capabilities.unknown" .root) (contains .kind (include "capabilities.optionalKinds" .)) -}}
{{- if or $isAssumed (.root.Capabilities.APIVersions.Has .kind) -}}true{{- end -}}
{{- end -}}

{{/* Continues the error about a missing field for a user of `helm template`. Arguments (dict): root, field. */}}
{{- define "capabilities.valuesHint" -}}
{{- if include "capabilities.unknown" .root -}}
. The values of this chart are the content of spec, so set the value {{ .field }}
{{- end -}}
{{- end -}}
