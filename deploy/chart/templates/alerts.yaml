{{- if or .Values.alerts.enabled (.Values.appAlerts).enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: signalman
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "signalman.labels" . | nindent 4 }}
    {{- with .Values.alerts.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- .Files.Get "files/alerts.yaml" | replace `"namespace", "signalman"` (printf `"namespace", %q` .Release.Namespace) | nindent 2 }}
{{- end }}
