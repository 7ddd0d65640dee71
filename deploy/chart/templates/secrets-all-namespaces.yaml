{{- $values := include "signalman.values" . | fromJson -}}
{{- if has "*" $values.secrets.namespaces }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: signalman-secrets
  {{- include "signalman.metadata" (dict "root" .) | nindent 2 }}
rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get]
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
