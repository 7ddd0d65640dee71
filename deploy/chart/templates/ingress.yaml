{{- if and .Values.publicUrl .Values.ingress.enabled }}
{{- $url := urlParse .Values.publicUrl }}
{{- $host := regexReplaceAll ":[0-9]+$" $url.host "" }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: signalman
  namespace: {{ .Release.Namespace }}
  {{- include "signalman.metadata" (dict "root" . "annotations" .Values.ingress.annotations) | nindent 2 }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . }}
  {{- end }}
  rules:
    - host: {{ $host | quote }}
      http:
        paths:
          - path: /api/github/webhooks
            pathType: {{ .Values.ingress.pathType | default "Exact" }}
            backend:
              service:
                name: signalman
                port:
                  name: hooks
  {{- if eq $url.scheme "https" }}
  tls:
    - hosts: [{{ $host | quote }}]
      {{- with .Values.ingress.tlsSecretName }}
      secretName: {{ . }}
      {{- end }}
  {{- end }}
{{- end }}
