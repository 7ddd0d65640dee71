{{- if .Values.github.enabled }}
# Receives GitHub webhooks at /api/github/webhooks.
apiVersion: v1
kind: Service
metadata:
  name: signalman
  namespace: {{ .Release.Namespace }}
  {{- include "signalman.metadata" (dict "root" .) | nindent 2 }}
spec:
  selector:
    {{- include "signalman.selector" "" | nindent 4 }}
  ports:
    - name: hooks
      port: 80
      targetPort: hooks
{{- end }}
