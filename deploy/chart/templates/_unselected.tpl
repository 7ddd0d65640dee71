{{/*
A line for the rules, and one for the PodMonitor, if every Prometheus in the cluster asks for a label that they lack. The operator
ignores such objects without a word. Only `matchLabels` is compared, because kube-prometheus-stack writes nothing else. A JSON list.
*/}}
{{- define "signalman.unselected" -}}
{{- $lines := list -}}
{{- $kinds := list
  (dict "value" "alerts" "selector" "ruleSelector" "loss" "loads Signalman's rules, so no alert fires")
  (dict "value" "podMonitor" "selector" "podMonitorSelector" "loss" "scrapes Signalman") -}}
{{- range $kind := $kinds -}}
  {{- $own := get $.Values $kind.value -}}
  {{- if and (or $own.enabled ($.Values.appAlerts).enabled) ($.Capabilities.APIVersions.Has "monitoring.coreos.com/v1/Prometheus") -}}
    {{- $labels := merge (include "signalman.labels" $ | fromYaml) ($own.labels | default dict) -}}
    {{- $all := (lookup "monitoring.coreos.com/v1" "Prometheus" "" "").items | default list -}}
    {{- $remedies := list -}}
    {{- range $prometheus := $all -}}
      {{- $flags := list -}}
      {{- range $name, $value := dig "spec" $kind.selector "matchLabels" dict $prometheus -}}
        {{- if ne (get $labels $name) $value -}}
          {{- $flags = append $flags (printf "--set-string '%s.labels.%s=%s'" $kind.value (replace "." `\.` $name) $value) -}}
        {{- end -}}
      {{- end -}}
      {{- if $flags -}}
        {{- $remedies = append $remedies (printf "For %s/%s, upgrade with: --reset-then-reuse-values %s" $prometheus.metadata.namespace $prometheus.metadata.name (join " " $flags)) -}}
      {{- end -}}
    {{- end -}}
    {{- if and $all (eq (len $remedies) (len $all)) -}}
      {{- $lines = append $lines (printf "No Prometheus %s. %s" $kind.loss (join "\n    " $remedies)) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- toJson $lines -}}
{{- end }}
