# Made by `npm run generate` from deploy/chart. Do not edit.
#
# Lets Signalman read the Secrets that Notifications name, in any namespace: by name, one at a time, never listed or watched.
# overlays/recommended leaves this file out, and has the Role of secrets-one-namespace.yaml instead.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: signalman-secrets
  labels:
    app.kubernetes.io/name: signalman
rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: signalman-secrets
  labels:
    app.kubernetes.io/name: signalman
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: signalman-secrets
subjects:
  - kind: ServiceAccount
    name: signalman
    namespace: signalman
