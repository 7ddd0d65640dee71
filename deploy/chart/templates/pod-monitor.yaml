{{- if or .Values.podMonitor.enabled (.Values.appAlerts).enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: signalman
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "signalman.labels" . | nindent 4 }}
    {{- with .Values.podMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    {{- include "signalman.allPods" . | nindent 4 }}
  podMetricsEndpoints:
    - port: ops
{{- end }}
