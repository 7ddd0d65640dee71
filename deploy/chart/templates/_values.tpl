{{/*
The values as JSON, with each `auto` replaced as files/auto-values.yaml says. `overrides` names those that differ from what
`recommended` would give. The default is `auto` and not null, because people write null to empty a list.
*/}}
{{- define "signalman.values" -}}
{{- $values := .Values | toJson | fromJson -}}
{{- $table := .Files.Get "files/auto-values.yaml" | fromYaml -}}
{{- /* Rancher's form gives strings, and "false" would count as set. */ -}}
{{- $recommended := toString $values.recommended -}}
{{- $_ := set $values "recommended" (has $recommended (list "true" "byApp")) -}}
{{- /* Workflows may rely on what the statuses of an installation with `true` mean. */ -}}
{{- if ne $recommended "byApp" -}}
  {{- $_ := set (get $table "clusterNotification.scope") "recommended" "" -}}
{{- end -}}
{{- /* `--reuse-values` keeps the defaults of a chart that may lack this value. */ -}}
{{- if not (hasKey $values.clusterNotification "scope") -}}
  {{- $_ := set $values.clusterNotification "scope" "auto" -}}
{{- end -}}
{{- /* The ClusterNotification writes statuses and comments, so it needs a git host. */ -}}
{{- if not (include "signalman.hasGitHost" .) -}}
  {{- $_ := set (get $table "clusterNotification.enabled") "recommended" false -}}
{{- end -}}
{{- $overrides := list -}}
{{- range $path, $meanings := $table -}}
  {{- $parent := $values -}}
  {{- range splitList "." $path | initial }}{{ $parent = get $parent . | default dict }}{{ end -}}
  {{- $name := splitList "." $path | last -}}
  {{- $written := get $parent $name | toJson -}}
  {{- if eq $written (toJson "auto") -}}
    {{- $_ := set $parent $name (ternary $meanings.otherwise $meanings.recommended (not $values.recommended)) -}}
  {{- else if ne $written (toJson $meanings.recommended) -}}
    {{- $overrides = append $overrides $path -}}
  {{- end -}}
{{- end -}}
{{- set $values "overrides" $overrides | toJson -}}
{{- end }}
