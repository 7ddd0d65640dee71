{{/* The map without its null entries, as JSON. Helm leaves a null in place if values.yaml has no default for it. */}}
{{- define "signalman.withoutNulls" -}}
{{- $kept := dict -}}
{{- range $name, $value := . }}{{ if not (kindIs "invalid" $value) }}{{ $_ := set $kept $name $value }}{{ end }}{{ end -}}
{{- toJson $kept -}}
{{- end }}

{{/* A scalar as text. `toString` would write a large number from a values file with an exponent. */}}
{{- define "signalman.text" -}}
{{- if kindIs "string" . }}{{ . }}{{ else }}{{ toJson . }}{{ end -}}
{{- end }}
