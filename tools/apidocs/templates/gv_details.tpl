{{- define "gvDetails" -}}
{{- $gv := . -}}
# {{ join ", " $gv.SortedKinds }}

<!-- Generated from the Go types in api/ by tools/apidocs; `make generate` writes it and `make verify` checks it. -->

{{ $omitsStatus := eq $gv.Version "v1beta1" -}}
{{ if $omitsStatus -}}
These are the fields of `{{ $gv.GroupVersionString }}`, except for the [status](#status). [All references](README.md).
{{- else -}}
Every field of `{{ $gv.GroupVersionString }}`. `kubectl explain` tells the same. [All references](README.md).
{{- end }}
{{- $found := dict "types" list "names" dict "omitsStatus" $omitsStatus }}
{{- range $gv.SortedKinds }}{{ template "reach" (dict "type" ($gv.TypeForKind .) "found" $found) }}{{ end }}
{{- range $found.types }}{{ template "type" (dict "type" . "names" $found.names) }}{{ end }}
{{- if $omitsStatus }}{{ template "status" (dict "gv" $gv "names" $found.names) }}{{ end }}
{{ end -}}

{{- /* Stands for the types that the page omits. Their anchors stay, because fields and released pages link to them. */ -}}
{{- define "status" -}}
{{- $names := .names -}}
{{- $gv := .gv -}}
{{- $all := dict "types" list "names" dict "omitsStatus" false -}}
{{- range $gv.SortedKinds }}{{ template "reach" (dict "type" ($gv.TypeForKind .) "found" $all) }}{{ end }}

## Status

{{ range $all.types }}{{ if not (hasKey $names .UID) }}<a id="{{ lower .Name }}"></a>{{ end }}{{ end }}

Only the operator writes the status. These commands describe its fields:

```sh
{{- range $gv.SortedKinds }}
kubectl explain {{ lower . }}.status
{{- end }}
```
{{- end -}}

{{- /* Finds a type of ours, and then those of its fields which were not there yet. */ -}}
{{- define "reach" -}}
{{- $found := .found -}}
{{- with .type -}}
{{- if and (hasPrefix "github.com/datapower-operator/" .Package) (markdownShouldRenderType .) (not (hasKey $found.names .UID)) -}}
{{- $_ := set $found.names .UID true -}}
{{- $_ := set $found "types" (append $found.types .) -}}
{{- range .Members -}}
{{- if not (and $found.omitsStatus (eq .Name "status")) }}{{ template "reach" (dict "type" .Type "found" $found) }}{{ end -}}
{{- end -}}
{{- end -}}
{{- template "reach" (dict "type" .UnderlyingType "found" $found) -}}
{{- template "reach" (dict "type" .ValueType "found" $found) -}}
{{- end -}}
{{- end -}}
