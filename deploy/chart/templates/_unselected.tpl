{{/*
A line for the rules, and one for the PodMonitor, if every Prometheus in the cluster asks for a label that they lack. The operator
ignores such objects without a word. Only `matchLabels` is compared, because kube-prometheus-stack writes nothing else. A JSON list.
*/}}
{{- define "signalman.unselected" -}}
{{- $lines := list -}}
{{- $kinds := list
  (dict "value" "alerts" "selector" "ruleSelector" "loss" "loads Signalman's rules, so its alerts cannot fire")
  (dict "value" "podMonitor" "selector" "podMonitorSelector" "loss" "scrapes Signalman") -}}
{{- range $kind := $kinds -}}
  {{- $own := get $.Values $kind.value -}}
  {{- if and (or $own.enabled ($.Values.appAlerts).enabled) ($.Capabilities.APIVersions.Has "monitoring.coreos.com/v1/Prometheus") -}}
    {{- $labels := (include "signalman.metadata" (dict "root" $ "labels" $own.labels) | fromYaml).labels -}}
    {{- $all := (lookup "monitoring.coreos.com/v1" "Prometheus" "" "").items | default list -}}
    {{- $remedies := list -}}
    {{- range $prometheus := $all -}}
      {{- $flags := list -}}
      {{- $isValid := true -}}
      {{- range $name, $value := dig "spec" $kind.selector "matchLabels" dict $prometheus -}}
        {{- if ne (get $labels $name) $value -}}
          {{- $flags = append $flags (list "--set-string" (printf "%s%s.labels.%s=%s" (include "signalman.valuePrefix" $) $kind.value (replace "." `\.` $name) $value)) -}}
          {{- /* The API server does not validate a selector, and Helm would read text after a comma as a further value. */ -}}
          {{- $isValid = and $isValid (regexMatch `^[-./\w]+$` $name) (regexMatch `^[-.\w]*$` $value) -}}
        {{- end -}}
      {{- end -}}
      {{- $id := include "signalman.word" (print $prometheus.metadata.namespace "/" $prometheus.metadata.name) -}}
      {{- if not $isValid -}}
        {{- $remedies = append $remedies (printf "The %s of %s contains an invalid label. Correct it in that Prometheus object." $kind.selector $id) -}}
      {{- else if $flags -}}
        {{- $command := include "signalman.command" (prepend $flags (list "--reset-then-reuse-values")) -}}
        {{- $remedies = append $remedies (printf "For %s, upgrade with: %s" $id $command) -}}
      {{- end -}}
    {{- end -}}
    {{- if and $all (eq (len $remedies) (len $all)) -}}
      {{- $lines = append $lines (printf "No Prometheus %s. %s" $kind.loss (join "\n    " $remedies)) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- toJson $lines -}}
{{- end }}
