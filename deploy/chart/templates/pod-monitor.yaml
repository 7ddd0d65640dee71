{{- if or .Values.podMonitor.enabled (.Values.appAlerts).enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: signalman
  namespace: {{ .Release.Namespace }}
  {{- include "signalman.metadata" (dict "root" . "labels" .Values.podMonitor.labels) | nindent 2 }}
spec:
  selector:
    {{- include "signalman.allPods" . | nindent 4 }}
  podMetricsEndpoints:
    - port: ops
{{- end }}
