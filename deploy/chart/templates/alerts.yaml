{{- if or .Values.alerts.enabled (.Values.appAlerts).enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: signalman
  namespace: {{ .Release.Namespace }}
  {{- include "signalman.metadata" (dict "root" . "labels" .Values.alerts.labels) | nindent 2 }}
spec:
  {{- .Files.Get "files/alerts.yaml" | replace `"namespace", "signalman"` (printf `"namespace", %q` .Release.Namespace) | nindent 2 }}
{{- end }}
