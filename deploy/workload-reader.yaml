# The role with which Signalman reads a downstream cluster: docs/guide/workloads.md. Apply it there, not on the management cluster.
# It allows no logs, no Events, no Secrets and no watch.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: signalman-workload-reader
  labels:
    app.kubernetes.io/name: signalman
rules:
  - apiGroups: [apps]
    resources: [deployments, statefulsets, daemonsets]
    verbs: [get]
  - apiGroups: [apps]
    resources: [replicasets]
    verbs: [list]
  - apiGroups: [batch]
    resources: [jobs, cronjobs]
    verbs: [get]
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list]
