# workload-reader.yaml as a cluster role of Rancher: docs/guide/workloads.md. Apply it on the management cluster.
apiVersion: management.cattle.io/v3
kind: RoleTemplate
metadata:
  name: signalman-workload-reader
  labels:
    app.kubernetes.io/name: signalman
displayName: Signalman workload reader
context: cluster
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
