{{- with include "signalman.otherHost" . | fromJson }}
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: signalman-host-token
  namespace: {{ $.Release.Namespace }}
  {{- include "signalman.metadata" (dict "root" $) | nindent 2 }}
rules:
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [{{ .secretName | quote }}]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: signalman-host-token
  namespace: {{ $.Release.Namespace }}
  {{- include "signalman.metadata" (dict "root" $) | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: signalman-host-token
subjects:
  - kind: ServiceAccount
    name: signalman
    namespace: {{ $.Release.Namespace }}
{{- end }}
