{{- if .Values.dashboard.enabled }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: signalman-dashboard
  namespace: {{ .Values.dashboard.namespace | default .Release.Namespace }}
  {{- include "signalman.metadata" (dict "root" . "labels" .Values.dashboard.labels) | nindent 2 }}
data:
  signalman.json: |
    {{- .Files.Get "files/dashboard.json" | nindent 4 }}
{{- end }}
