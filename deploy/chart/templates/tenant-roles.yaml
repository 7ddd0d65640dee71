{{- /*
The roles are not aggregated into `edit` and `view`, because a Notification may hold a receiver's secret URL.
*/ -}}
{{- $read := list "get" "list" "watch" }}
{{- $write := list "create" "update" "patch" "delete" "deletecollection" }}
{{- range $role, $verbs := dict "viewer" $read "editor" (concat $read $write) }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: signalman-{{ $role }}
  {{- include "signalman.metadata" (dict "root" $) | nindent 2 }}
rules:
  - apiGroups: [signalman.dev]
    resources: [notifications]
    verbs: [{{ join ", " $verbs }}]
  - apiGroups: [signalman.dev]
    resources: [deliveries, rollouthistories]
    verbs: [{{ join ", " $read }}]
{{- end }}
