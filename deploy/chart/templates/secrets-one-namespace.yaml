{{- $values := .Values -}}
{{- range without ($values.secrets.namespaces | default list) "*" }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: signalman-secrets
  namespace: {{ . }}
  {{- include "signalman.metadata" (dict "root" $) | nindent 2 }}
rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: signalman-secrets
  namespace: {{ . }}
  {{- include "signalman.metadata" (dict "root" $) | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: signalman-secrets
subjects:
  - kind: ServiceAccount
    name: signalman
    namespace: {{ $.Release.Namespace }}
{{- end }}
