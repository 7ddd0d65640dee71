# The role that Signalman uses to read a downstream cluster. Apply it to the downstream cluster, not the management cluster.
# It does not allow watches or access to logs, Events or Secrets. See docs/guide/workloads.md.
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
