{{/*
Deployment tools track their objects with these labels and annotations. If an object of the operator had one of them,
the tool would take the object for its own, and prune it.

Edit only the file in the chart exposedapi. `make generate` copies it into the chart datapowerservice.

The list has one regular expression for each line. It omits labels such as app.kubernetes.io/instance and
app.kubernetes.io/managed-by, because users select objects by them.
*/}}
{{- define "tracking.keys" -}}
applyset\.kubernetes\.io/.+
kubectl\.kubernetes\.io/last-applied-configuration
argocd\.argoproj\.io/(instance|tracking-id|installation-id)
(kustomize|helm)\.toolkit\.fluxcd\.io/(name|namespace|checksum)
(resourceset\.)?fluxcd\.controlplane\.io/(name|namespace)
fluxcd\.io/sync-(gc-mark|checksum)
meta\.helm\.sh/release-(name|namespace)
kapp\.k14s\.io/(app|association|identity|original|original-diff-md5)
config\.k8s\.io/owning-inventory
(configmanagement|configsync)\.gke\.io/.+
objectset\.rio\.cattle\.io/.+
olm\.(managed|owner|owner\.kind|owner\.namespace)
kluctl\.io/discriminator
qbec\.io/(application|environment|tag|component)
skaffold\.dev/run-id
tanka\.dev/environment
{{- end -}}

{{/* Removes the tracking keys from a map of labels or annotations. It changes its argument, and prints nothing. */}}
{{- define "tracking.remove" -}}
{{- $pattern := printf "^(%s)$" (include "tracking.keys" . | replace "\n" "|") -}}
{{- range $key := keys . -}}
{{- if regexMatch $pattern $key -}}{{- $_ := unset $ $key -}}{{- end -}}
{{- end -}}
{{- end -}}
