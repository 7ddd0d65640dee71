{{- if (.Values.board).enabled }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: signalman-board
  namespace: {{ .Release.Namespace }}
  {{- include "signalman.metadata" (dict "root" . "annotations" (.Values.serviceAccount).annotations) | nindent 2 }}
---
# The board only reads, and it reads no Secret.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: signalman-board
  {{- include "signalman.metadata" (dict "root" .) | nindent 2 }}
rules:
  - apiGroups: [signalman.dev]
    resources: [rollouthistories]
    verbs: [get, list, watch]
  # The rest is for the current rollout, which is shown cluster by cluster.
  - apiGroups: [signalman.dev]
    resources: [notifications, clusternotifications, deliveries]
    verbs: [get, list]
  - apiGroups: [fleet.cattle.io]
    resources: [gitrepos, helmops, bundles, bundledeployments, clusters, clustergroups]
    verbs: [get, list]
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: signalman-board
  {{- include "signalman.metadata" (dict "root" .) | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: signalman-board
subjects:
  - kind: ServiceAccount
    name: signalman-board
    namespace: {{ .Release.Namespace }}
---
# Bind this to those who may open the board through the API server's service proxy.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: signalman-board-visitor
  namespace: {{ .Release.Namespace }}
  {{- include "signalman.metadata" (dict "root" .) | nindent 2 }}
rules:
  - apiGroups: [""]
    resources: [services/proxy]
    resourceNames: ["http:signalman-board:80"]
    verbs: [get]
{{- end }}
