{{/*
What the Pods of `run` and of the board have in common: their user, where they run, and how they get the image. `selector` has
their labels. The secure defaults are here and not in values.yaml, so that `podSecurityContext: null` does not remove them.
*/}}
{{- define "signalman.podSettings" -}}
{{- $values := .root.Values -}}
{{- $defaults := dict "runAsNonRoot" true "seccompProfile" (dict "type" "RuntimeDefault") -}}
{{- $security := include "signalman.mergedOver" (list $defaults $values.podSecurityContext) | fromJson -}}
securityContext:
  {{- range list (pick $security "runAsNonRoot") (omit $security "runAsNonRoot") | compact }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- with include "signalman.pullSecrets" .root | fromJsonArray }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- range $field := list "nodeSelector" "affinity" "tolerations" }}
{{- with get $values $field }}
{{ $field }}:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}
{{- with $values.topologySpreadConstraints }}
topologySpreadConstraints:
  {{- range . }}
  {{- /* A constraint without a selector counts no Pods, and each Deployment needs its own. */}}
  {{- $selector := .labelSelector | default (dict "matchLabels" (fromYaml $.selector)) }}
  {{- set (deepCopy .) "labelSelector" $selector | list | toYaml | nindent 2 }}
  {{- end }}
{{- end }}
{{- with $values.priorityClassName }}
priorityClassName: {{ . }}
{{- end }}
{{- end }}

{{- define "signalman.containerSecurity" -}}
{{- $security := include "signalman.containerSecurityDefaults" . -}}
{{- with .Values.securityContext -}}
  {{- $security = include "signalman.mergedOver" (list (fromYaml $security) .) | fromJson | toYaml -}}
{{- end -}}
securityContext:
  {{- $security | nindent 2 }}
{{- end }}

{{- define "signalman.containerSecurityDefaults" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities:
  drop: [ALL]
{{- end }}

{{/* The second map of a list merged over the first, as JSON. Unlike with `merge`, false is kept and null removes a field. */}}
{{- define "signalman.mergedOver" -}}
{{- $merged := deepCopy (first .) -}}
{{- range $field, $value := last . -}}
  {{- if kindIs "map" $value -}}
    {{- $value = include "signalman.mergedOver" (list (get $merged $field | default dict) $value) | fromJson -}}
  {{- end -}}
  {{- $_ := set $merged $field $value -}}
{{- end -}}
{{- include "signalman.withoutNulls" $merged -}}
{{- end }}

{{/* The names of the pull Secrets from both values, as a JSON list. An entry is a name, or has one. */}}
{{- define "signalman.pullSecrets" -}}
{{- $names := list -}}
{{- range list .Values.imagePullSecrets (.Values.global).imagePullSecrets -}}
  {{- /* The schema does not check `global`, which belongs to other charts too. */ -}}
  {{- range ternary . (list .) (kindIs "slice" .) -}}
    {{- if kindIs "map" . }}{{ $names = append $names .name }}{{ else }}{{ $names = append $names . }}{{ end -}}
  {{- end -}}
{{- end -}}
{{- compact $names | uniq | toJson -}}
{{- end }}

{{/* extraEnv with each value as text, as a JSON list. */}}
{{- define "signalman.extraEnv" -}}
{{- $env := list -}}
{{- range .Values.extraEnv -}}
  {{- $entry := include "signalman.withoutNulls" . | fromJson -}}
  {{- if hasKey $entry "value" }}{{ $_ := set $entry "value" (include "signalman.text" .value) }}{{ end -}}
  {{- $env = append $env $entry -}}
{{- end -}}
{{- toJson $env -}}
{{- end }}
