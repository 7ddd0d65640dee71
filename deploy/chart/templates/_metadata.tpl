{{/*
An object's `metadata` with commonLabels and commonAnnotations, as JSON. Its own labels and annotations take precedence.
Their values become text, because `--set` makes numbers and booleans, which the API server rejects there.
*/}}
{{- define "signalman.withCommonMetadata" -}}
{{- $metadata := omit .metadata "labels" "annotations" -}}
{{- range $field, $common := dict "labels" .root.Values.commonLabels "annotations" .root.Values.commonAnnotations -}}
  {{- $merged := dict -}}
  {{- range list $common (index $.metadata $field) -}}
    {{- range $name, $value := . -}}
      {{- if not (kindIs "invalid" $value) }}{{ $_ := set $merged $name (include "signalman.text" $value) }}{{ end -}}
    {{- end -}}
  {{- end -}}
  {{- with $merged }}{{ $_ := set $metadata $field . }}{{ end -}}
{{- end -}}
{{- toJson $metadata -}}
{{- end }}

{{/* The labels and annotations of one of the chart's objects. `labels` and `annotations` are optional additions. */}}
{{- define "signalman.metadata" -}}
{{- $labels := merge (dict) (.labels | default dict) (dict "app.kubernetes.io/name" "signalman") -}}
{{- $metadata := dict "labels" $labels "annotations" .annotations -}}
{{- include "signalman.withCommonMetadata" (dict "root" .root "metadata" $metadata) | fromJson | toYaml -}}
{{- end }}

{{/* The labels and annotations of the Pods that `selector` selects. */}}
{{- define "signalman.podMetadata" -}}
{{- $labels := merge (fromYaml .selector) (.root.Values.podLabels | default dict) -}}
{{- $metadata := dict "labels" $labels "annotations" .root.Values.podAnnotations -}}
{{- include "signalman.withCommonMetadata" (dict "root" .root "metadata" $metadata) | fromJson | toYaml -}}
{{- end }}

{{/* A whole `object` with the common labels and annotations. Its metadata is last, because Helm trims the end of a document. */}}
{{- define "signalman.manifest" -}}
{{ omit .object "metadata" | toYaml }}
metadata:
  {{- include "signalman.withCommonMetadata" (dict "root" .root "metadata" .object.metadata) | fromJson | toYaml | nindent 2 }}
{{- end }}
