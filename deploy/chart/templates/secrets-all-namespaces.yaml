{{- $readsAll := has "*" .Values.secrets.namespaces -}}
{{- if or $readsAll (include "signalman.adopts" (list . "ClusterRole" "" "signalman-secrets")) }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: signalman-secrets
  {{- /* With this annotation, `doctor` can tell that the access was chosen, and that an upgrade keeps it. */}}
  {{- $annotations := ternary (dict "signalman.dev/all-namespaces" "true") dict $readsAll }}
  {{- include "signalman.metadata" (dict "root" . "annotations" $annotations) | nindent 2 }}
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
