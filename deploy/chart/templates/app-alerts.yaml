{{- if (.Values.appAlerts).enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: signalman-apps
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "signalman.labels" . | nindent 4 }}
    {{- with .Values.alerts.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- .Files.Get "files/app-alerts.yaml" | nindent 2 }}
{{- end }}
