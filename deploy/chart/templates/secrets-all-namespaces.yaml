{{- $readsAll := has "*" .Values.secrets.namespaces -}}
{{- if or $readsAll (include "signalman.adopts" (list . "ClusterRole" "" "signalman-secrets")) }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: signalman-secrets
  {{- include "signalman.metadata" (dict "root" .) | nindent 2 }}
{{- if $readsAll }}
rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get]
{{- else }}
rules: []
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: signalman-secrets
  {{- include "signalman.metadata" (dict "root" .) | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: signalman-secrets
subjects:
  - kind: ServiceAccount
    name: signalman
    namespace: {{ .Release.Namespace }}
{{- end }}
