# Made by `npm run generate` from deploy/chart. Do not edit.
#
# Signalman may read the Secrets of fleet-default, by name.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: signalman-secrets
  namespace: fleet-default
  labels:
    app.kubernetes.io/name: signalman
rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: signalman-secrets
  namespace: fleet-default
  labels:
    app.kubernetes.io/name: signalman
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: signalman-secrets
subjects:
  - kind: ServiceAccount
    name: signalman
    namespace: signalman
