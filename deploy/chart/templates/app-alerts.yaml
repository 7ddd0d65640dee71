{{- if (.Values.appAlerts).enabled }}
{{- $file := .Files.Get "files/app-alerts.yaml" | fromYaml -}}
{{- $group := first $file.groups -}}
{{- $board := (include "signalman.variables" (dict "root" . "shard" "") | fromJson).SIGNALMAN_BOARD_URL -}}
{{- range .Values.extraEnv }}{{ if eq .name "SIGNALMAN_BOARD_URL" }}{{ $board = .value }}{{ end }}{{ end -}}
{{- $board = $board | default "" | trimSuffix "/" -}}
{{- if $board -}}
  {{- /* Prometheus fills in the labels. The address is the one of `boardLink`, and ends the text so that no mail program adds to it. */ -}}
  {{- $query := `?app={{ $labels.gitrepo_namespace }}%2F{{ $labels.gitrepo | urlquery }}{{ with $labels.bundle }}&bundle={{ . | urlquery }}{{ end }}` -}}
  {{- range $group.rules -}}
    {{- $_ := set .annotations "description" (printf "The clusters and the cause: %s/%s" $board $query) -}}
  {{- end -}}
{{- end -}}
{{- if (.Values.appAlerts.trial).enabled -}}
  {{- /* The trial asks for a series of Signalman, so it fires only if the scrape works too. */ -}}
  {{- $labels := dict "severity" "critical" "app" "trial" "stage" "prod" "production" "true" "harm" "down" -}}
  {{- $annotations := dict "summary" "This is a test alert. No app is failing." "description" "To resolve it, set the chart value appAlerts.trial.enabled to false." -}}
  {{- $trial := dict "alert" "FleetAppFailing" "expr" "max by (cluster, namespace) (signalman_apps_known)" "annotations" $annotations -}}
  {{- $_ := set $trial "labels" (merge (dict) (.Values.appAlerts.trial.labels | default dict) $labels) -}}
  {{- $_ := set $group "rules" (append $group.rules $trial) -}}
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: signalman-apps
  namespace: {{ .Release.Namespace }}
  {{- include "signalman.metadata" (dict "root" . "labels" .Values.alerts.labels) | nindent 2 }}
spec:
  {{- toYaml $file | nindent 2 }}
{{- end }}
