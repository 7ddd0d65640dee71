# The role in workload-reader.yaml as a Rancher RoleTemplate. Apply it to the management cluster. See docs/guide/workloads.md.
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
