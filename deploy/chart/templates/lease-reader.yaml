{{- $values := .Values -}}
# `status`, `history` and the board read the Leases to check whether Signalman is running. A Lease exposes a Pod name and two timestamps.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: signalman-lease-reader
  namespace: {{ .Release.Namespace }}
  {{- include "signalman.metadata" (dict "root" .) | nindent 2 }}
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [signalman{{ range $values.shards }}, signalman-shard-{{ . }}{{ end }}]
    verbs: [get]
{{- $hasSubjects := or $values.leaseReaderGroups ($values.board).enabled }}
{{- if or $hasSubjects (include "signalman.adopts" (list . "RoleBinding" .Release.Namespace "signalman-lease-reader")) }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: signalman-lease-reader
  namespace: {{ .Release.Namespace }}
  {{- include "signalman.metadata" (dict "root" .) | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: signalman-lease-reader
subjects:{{ if not $hasSubjects }} []{{ end }}
  {{- range $values.leaseReaderGroups }}
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: {{ quote . }}
  {{- end }}
  {{- if ($values.board).enabled }}
  - kind: ServiceAccount
    name: signalman-board
    namespace: {{ .Release.Namespace }}
  {{- end }}
{{- end }}
