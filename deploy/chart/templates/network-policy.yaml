{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: signalman
  namespace: {{ .Release.Namespace }}
  {{- include "signalman.metadata" (dict "root" .) | nindent 2 }}
spec:
  podSelector:
    {{- include "signalman.allPods" . | nindent 4 }}
  policyTypes: [Ingress, Egress]
  ingress:
    {{- if .Values.publicUrl }}
    - ports:
        - port: hooks
    {{- end }}
    - ports:
        - port: ops
      {{- with .Values.networkPolicy.metricsFrom }}
      from:
        {{- toYaml . | nindent 8 }}
      {{- end }}
  # All egress is allowed, because Signalman checks each webhook address itself before it connects (see the value `egress`).
  egress:
    - {}
{{- end }}
