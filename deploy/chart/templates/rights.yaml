apiVersion: v1
kind: ServiceAccount
metadata:
  name: signalman
  namespace: {{ .Release.Namespace }}
  {{- include "signalman.metadata" (dict "root" . "annotations" (.Values.serviceAccount).annotations) | nindent 2 }}
---
# Signalman's cluster-wide permissions. Secrets have separate roles.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: signalman
  {{- include "signalman.metadata" (dict "root" .) | nindent 2 }}
rules:
  - apiGroups: [fleet.cattle.io]
    resources: [gitrepos, helmops, bundles, bundledeployments, clusters, clustergroups]
    verbs: [get, list, watch]
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [get, list, watch]
  - apiGroups: [signalman.dev]
    resources: [notifications, clusternotifications]
    verbs: [get, list, watch]
  - apiGroups: [signalman.dev]
    resources: [notifications/status, clusternotifications/status]
    verbs: [patch]
  # Deliveries store the streams' cursors and unsent messages.
  - apiGroups: [signalman.dev]
    resources: [deliveries]
    verbs: [get, list, create, update, delete]
  # The `history` destination writes RolloutHistories and cleans them up some time after their GitRepo is deleted.
  - apiGroups: [signalman.dev]
    resources: [rollouthistories]
    verbs: [get, list, create, update, delete]
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create]
  # Fleet's configuration has the interval at which its agents check in. Its namespace varies.
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [fleet-controller]
    verbs: [get]
  # The UID of kube-system identifies a new installation in the hidden markers of pull request comments.
  - apiGroups: [""]
    resources: [namespaces]
    resourceNames: [kube-system]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: signalman
  {{- include "signalman.metadata" (dict "root" .) | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: signalman
subjects:
  - kind: ServiceAccount
    name: signalman
    namespace: {{ .Release.Namespace }}
---
# One Lease for each shard, in Signalman's own namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: signalman
  namespace: {{ .Release.Namespace }}
  {{- include "signalman.metadata" (dict "root" .) | nindent 2 }}
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [get, create, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: signalman
  namespace: {{ .Release.Namespace }}
  {{- include "signalman.metadata" (dict "root" .) | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: signalman
subjects:
  - kind: ServiceAccount
    name: signalman
    namespace: {{ .Release.Namespace }}
