{{/*
The values as JSON, with each `auto` replaced as files/auto-values.yaml says. `overrides` names those that differ from what
`recommended` would give. The default is `auto` and not null, because people write null to empty a list.
*/}}
{{- define "signalman.values" -}}
{{- $values := .Values | toJson | fromJson -}}
{{- $table := .Files.Get "files/auto-values.yaml" | fromYaml -}}
{{- /* Rancher's form gives strings, and "false" would count as set. */ -}}
{{- $recommended := toString $values.recommended -}}
{{- if include "signalman.formMarker" . }}{{ $recommended = "byApp" }}{{ end -}}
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

{{/*
The ServiceAccount's annotation if `recommended: byAppIfNew` means byApp, or else "". Rancher's form fills in its default on an
upgrade too, where byApp would cut off the unlabelled Secrets of an existing install. The annotation keeps the first decision.
*/}}
{{- define "signalman.formMarker" -}}
{{- if eq (toString .Values.recommended) "byAppIfNew" -}}
  {{- $live := or (lookup "v1" "ServiceAccount" .Release.Namespace "signalman") (lookup "apps/v1" "Deployment" .Release.Namespace "signalman") -}}
  {{- if or (not $live) (dig "metadata" "annotations" "signalman.dev/recommended" "" $live) -}}
signalman.dev/recommended: byApp
  {{- end -}}
{{- end -}}
{{- end }}

{{/*
The values that have two names, by their documented name, as JSON. An alias that has the default yields, because it may be the
default of an earlier chart that `--reuse-values` has kept. values.yaml sets neither name, so the documented one is the user's own.
*/}}
{{- define "signalman.aliased" -}}
{{- $resolved := dict -}}
{{- range list
  (dict "name" "replicaCount" "value" .Values.replicaCount "alias" "replicas" "old" (ternary .Values.replicas 2 (hasKey .Values "replicas")) "default" 2)
  (dict "name" "podDisruptionBudget.enabled" "value" (.Values.podDisruptionBudget).enabled "alias" "disruptionBudget.enabled" "old" (dig "enabled" true (.Values.disruptionBudget | default dict)) "default" true) -}}
  {{- $isSet := not (kindIs "invalid" .value) -}}
  {{- if and $isSet (not (has (toJson .old) (list "null" (toJson .default) (toJson .value)))) -}}
    {{- /* With `--reuse-values`, null would not remove the alias. */ -}}
    {{- $reset := printf "%s%s=%v" (include "signalman.valuePrefix" $) .alias .default -}}
    {{- fail (printf "%s is %v, but its alias %s is %v. Remove the alias from your values, or reset it to its default, which is then ignored: --set %s" .name .value .alias .old $reset) -}}
  {{- end -}}
  {{- $_ := set $resolved .name (ternary .value .old $isSet) -}}
{{- end -}}
{{- toJson $resolved -}}
{{- end }}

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
