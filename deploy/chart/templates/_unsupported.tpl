{{/* Rejects `auto` and the values that files/other-values.yaml lists, all in one error. */}}
{{- define "signalman.checkUnsupported" -}}
{{- $prefix := include "signalman.valuePrefix" . -}}
{{- if not .Values.clusterNotification -}}
  {{- fail (printf "%sclusterNotification is null. Remove this value. To do without the ClusterNotification, set %sclusterNotification.enabled=false." $prefix $prefix) -}}
{{- else if not (kindIs "map" .Values.secrets) -}}
  {{- fail (printf "%ssecrets is null. Remove this value. To allow no Secrets, set %ssecrets.namespaces to an empty list." $prefix $prefix) -}}
{{- end -}}
{{- $lines := list -}}
{{- $flags := list (list "--reset-then-reuse-values") -}}
{{- /* Null would not restore a default: for a value that the release does not have, it removes the default. */ -}}
{{- $defaults := dict "secrets.namespaces" `["fleet-default"]` "leaseReaderGroups" "[]" "clusterNotification.enabled" `""` "clusterNotification.unchanged" "null" "clusterNotification.history" "true" -}}
{{- $automatic := list -}}
{{- range $path, $default := $defaults -}}
  {{- if eq (include "signalman.valueAt" (list $ $path)) `"auto"` -}}
    {{- $automatic = append $automatic (print $prefix $path) -}}
    {{- $flags = append $flags (list "--set-json" (print $prefix $path "=" $default)) -}}
  {{- end -}}
{{- end -}}
{{- range $path, $entry := (.Files.Get "files/other-values.yaml" | fromYaml).unsupported -}}
  {{- $value := include "signalman.valueAt" (list $ $path) -}}
  {{- $accepted := list "null" "{}" "[]" -}}
  {{- if not $entry.rejectsEmpty }}{{ $accepted = append $accepted `""` }}{{ end -}}
  {{- range $entry.accepts }}{{ $accepted = concat $accepted (list (toJson .) (toString . | toJson)) }}{{ end -}}
  {{- if not (has $value $accepted) -}}
    {{- if eq $value `"auto"` -}}
      {{- $automatic = append $automatic (print $prefix $path) -}}
    {{- else -}}
      {{- $lines = append $lines (printf "%s%s is not supported. %s" $prefix $path $entry.remedy) -}}
    {{- end -}}
    {{- $flags = append $flags (list "--set-json" (print $prefix $path "=null")) -}}
  {{- end -}}
{{- end -}}
{{- with $automatic -}}
  {{- $lines = append $lines (printf "`auto` is not supported. Remove it from %s. Do not use --reuse-values, which brings it back from the previous chart." (sortAlpha . | join ", ")) -}}
{{- end -}}
{{- if and $lines .Release.IsUpgrade -}}
  {{- $lines = append $lines (print "To remove these from the values that the release has stored, upgrade with:\n  " (include "signalman.command" $flags)) -}}
{{- end -}}
{{- with $lines }}{{ fail (join "\n" .) }}{{ end -}}
{{- end }}

{{/* A value as JSON. The argument is a list: the root, and a path such as image.tag. A group with `enabled` counts as that field. */}}
{{- define "signalman.valueAt" -}}
{{- $value := (first .).Values -}}
{{- range splitList "." (last .) }}{{ $value = index ($value | default dict) . }}{{ end -}}
{{- if and (kindIs "map" $value) (hasKey $value "enabled") }}{{ $value = $value.enabled }}{{ end -}}
{{- toJson $value -}}
{{- end }}
