{{- if (.Values.board).enabled }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: signalman-board
  namespace: {{ .Release.Namespace }}
  {{- include "signalman.metadata" (dict "root" . "annotations" (.Values.serviceAccount).annotations) | nindent 2 }}
---
# The board has read-only access and cannot read Secrets.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: signalman-board
  {{- include "signalman.metadata" (dict "root" .) | nindent 2 }}
rules:
  - apiGroups: [signalman.dev]
    resources: [rollouthistories]
    verbs: [get, list, watch]
  # The remaining rules let the board show the current rollout for each cluster.
  - apiGroups: [signalman.dev]
    resources: [notifications, clusternotifications, deliveries]
    verbs: [get, list]
  - apiGroups: [fleet.cattle.io]
    resources: [gitrepos, helmops, bundles, bundledeployments, clusters, clustergroups]
    verbs: [get, list]
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [list]
  # Fleet's configuration has the interval at which its agents check in. Its namespace varies.
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [fleet-controller]
    verbs: [get]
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
# Bind this Role to users who are allowed to open the board through the API server proxy.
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
