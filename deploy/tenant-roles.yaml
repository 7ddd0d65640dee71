# Made by `npm run generate` from deploy/chart. Do not edit.
#
# Roles for the people who write or read Notifications. Bind them in a workspace: docs/guide/rancher.md.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: signalman-editor
  labels:
    app.kubernetes.io/name: signalman
rules:
  - apiGroups: [signalman.dev]
    resources: [notifications]
    verbs: [get, list, watch, create, update, patch, delete, deletecollection]
  - apiGroups: [signalman.dev]
    resources: [deliveries, rollouthistories]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: signalman-viewer
  labels:
    app.kubernetes.io/name: signalman
rules:
  - apiGroups: [signalman.dev]
    resources: [notifications]
    verbs: [get, list, watch]
  - apiGroups: [signalman.dev]
    resources: [deliveries, rollouthistories]
    verbs: [get, list, watch]
---
# `status`, `history` and the board read the Leases to see whether Signalman is running. A Lease shows a Pod's name and two times.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: signalman-lease-reader
  namespace: signalman
  labels:
    app.kubernetes.io/name: signalman
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [signalman]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: signalman-lease-reader
  namespace: signalman
  labels:
    app.kubernetes.io/name: signalman
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: signalman-lease-reader
subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: "system:authenticated"
